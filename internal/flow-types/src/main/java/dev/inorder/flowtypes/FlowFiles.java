package dev.inorder.flowtypes;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.Transaction.RowsLocked;
import dev.inorder.types.FlowFolder;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import dev.inorder.types.internal.FolderScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Definitions in files and folders. */
public final class FlowFiles {
  /** Each waits 5 seconds for an application's transaction. */
  private static final int ATTEMPTS_WHILE_LOCKED = 24;

  private FlowFiles() {}

  /**
   * Reads a file, or all in a folder and below it, without hidden ones and those that hold schemas.
   * Subfolders may also hold other data.
   */
  public static List<FlowFile> read(Path path) {
    if (!Files.exists(path)) {
      return List.of(FlowFile.faulty(path, "no such file or folder"));
    }
    return read(path, FlowFolder.around(path));
  }

  /** The same for a path that exists in a folder. */
  public static List<FlowFile> read(Path path, FlowFolder folder) {
    try {
      var files = folder.list(path).stream().map(file -> FlowFile.read(file, folder)).toList();
      return files.stream()
          .filter(file -> !folder.isSchema(file.path()))
          .filter(
              file -> file.fault().isEmpty() || !FolderScan.isOtherData(folder, path, file.path()))
          .toList();
    } catch (IOException e) {
      return List.of(FlowFile.faulty(path, "cannot be read: " + e));
    }
  }

  /** Makes each second definition of a type a fault. */
  public static List<FlowFile> withUniqueNames(List<FlowFile> files) {
    Map<String, Path> first = new HashMap<>();
    return files.stream()
        .map(file ->
            file.type()
                .or(file::unmerged)
                .map(FlowType::name)
                .filter(name -> first.putIfAbsent(name, file.path()) != null)
                .map(name ->
                    FlowFile.faulty(
                        file.path(),
                        "type %s is already defined in %s".formatted(name, first.get(name))))
                .orElse(file))
        .toList();
  }

  /**
   * Reads the folder that a variable names, if it is set.
   *
   * @throws SettingsInvalid if a definition is faulty
   */
  public static List<FlowFile> fromSetting(Settings settings, String variable) {
    return settings.has(variable)
        ? requireValid(read(settings.file(variable, "")), settings.get(variable, ""))
        : List.of();
  }

  /**
   * Returns the files that a setting names.
   *
   * @throws SettingsInvalid if a definition is faulty
   */
  public static List<FlowFile> requireValid(List<FlowFile> read, Setting setting) {
    var files = withUniqueNames(read);
    for (var file : files) {
      if (file.fault().isPresent() && file.unmerged().isEmpty()) {

        throw setting.locator().apply(setting.name() + ": " + file.fault().get());
      }
    }
    return files;
  }

  /**
   * Registers definitions when a service starts.
   *
   * @throws DefinitionRefused if one is refused
   */
  public static void register(List<FlowFile> files, FlowTypes types, Consumer<String> warnings) {
    for (var file : files) {
      var fault =
          file.type()
              .map(type -> register(file.path(), type, types))
              .filter(Registration::isRefused)
              .map(outcome -> file.path() + ": " + outcome.detail())
              .or(file::fault);
      if (fault.isPresent() && !keepUnmerged(file, types)) {
        throw new DefinitionRefused(fault.get());
      }
      fault.ifPresent(ignored ->
          warnings.accept(
              file.path()
                  + ": << is read as a name, as in the stored definition, so what it merges is not validated; put it in quotes, and add a schema version that uses the merge key"));
    }
  }

  /** A definition does not fit what the database has stored. */
  public static final class DefinitionRefused extends SettingsInvalid {
    DefinitionRefused(String message) {
      super(message);
    }
  }

  private static boolean keepUnmerged(FlowFile file, FlowTypes types) {
    return file.unmerged()
        .filter(type ->
            types.find(type.name()).filter(stored -> stored.json().contains("\"<<\":")).isPresent())
        .filter(type -> !register(file.path(), type, types).isRefused())
        .isPresent();
  }

  private static Registration register(Path file, FlowType type, FlowTypes types) {
    for (int attempt = 1; ; attempt++) {
      try {
        return types.register(type);
      } catch (StorageUnavailable e) {
        if (!(e.getCause() instanceof RowsLocked) || attempt == ATTEMPTS_WHILE_LOCKED) {
          throw new DatabaseUnusable(file + ": " + e.getMessage(), e);
        }
      }
    }
  }
}
