package dev.inorder.launcher.command;

import dev.inorder.types.FlowFiles;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The flow types in some files and folders, and an error for every file that is faulty. */
final class TypeFiles {
  private final Map<Path, FlowType> types = new LinkedHashMap<>();
  private final Map<String, Path> filesByType = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();

  TypeFiles(List<Path> paths) {
    paths.stream()
        .flatMap(path -> list(path).stream())
        .map(Path::normalize)
        .distinct()
        .forEach(this::read);
  }

  Map<Path, FlowType> types() {
    return types;
  }

  List<String> errors() {
    return errors;
  }

  private List<Path> list(Path path) {
    try {
      var files = FlowFiles.list(path);
      if (files.isEmpty()) {
        errors.add(path + ": has no .yaml, .yml or .json file");
      }
      return files;
    } catch (InvalidFlowType e) {
      errors.add(String.valueOf(e.getMessage()));
      return List.of();
    }
  }

  private void read(Path file) {
    try {
      var type = FlowFiles.read(file);
      var other = filesByType.putIfAbsent(type.name(), file);
      if (other == null) {
        types.put(file, type);
      } else {
        errors.add("%s: type %s is already defined in %s".formatted(file, type.name(), other));
      }
    } catch (InvalidFlowType e) {
      errors.add(String.valueOf(e.getMessage()));
    }
  }
}
