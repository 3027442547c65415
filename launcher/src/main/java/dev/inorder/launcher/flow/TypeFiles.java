package dev.inorder.launcher.flow;

import dev.inorder.flowtypes.FlowFile;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.types.FlowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The flow types in some files and folders, and an error for every file that is faulty. */
record TypeFiles(Map<Path, FlowType> types, List<String> errors) {
  static TypeFiles read(List<Path> paths) {
    List<String> errors = new ArrayList<>();
    Map<Path, FlowFile> files = new LinkedHashMap<>();
    for (var path : paths) {
      var found = FlowFiles.read(path);
      found.forEach(file -> files.putIfAbsent(file.path().normalize(), file));
      if (found.isEmpty() && Files.isDirectory(path)) {
        errors.add(path + ": has no .yaml, .yml or .json file with a flow type");
      }
    }
    if (files.isEmpty() && errors.isEmpty()) {
      errors.add(paths.getFirst() + ": is a schema; name a flow type's file that refers to it");
    }
    Map<Path, FlowType> types = new LinkedHashMap<>();
    for (var file : FlowFiles.withUniqueNames(List.copyOf(files.values()))) {
      file.type().ifPresent(type -> types.put(file.path().normalize(), type));
      file.fault().ifPresent(errors::add);
    }
    return new TypeFiles(types, errors.stream().distinct().toList());
  }
}
