package dev.inorder.storage.sqlite;

import dev.inorder.storage.sqlite.files.FileOwner;
import dev.inorder.storage.sqlite.files.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Who gets a restored database.
 *
 * @param isCertain whether the service's own files show it; otherwise it is inferred
 */
record RestoreOwner(FileOwner owner, boolean isCertain) {

  /**
   * Finds the service's user, and creates the database's folder for it if that is missing. A lock
   * file with content was written by the service. Other files of root's may come from a command.
   *
   * @param recorded the owner at the time of the backup, which decides on an empty volume of root's
   */
  static RestoreOwner prepare(Path file, Optional<FileOwner> recorded) throws IOException {
    var existing = Optional.of(file).filter(Files::exists).map(FileOwner::of);
    var byUser = existing.filter(owner -> !owner.isRoot());
    if (DatabaseLock.wasServed(file)) {
      var served = FileOwner.of(DatabaseLock.path(file));
      var same = existing.filter(owner -> owner.user() == served.user());
      return new RestoreOwner(same.or(() -> byUser).orElse(served), true);
    }
    if (byUser.isPresent()) {
      return new RestoreOwner(byUser.get(), true);
    }
    var folder = file.toAbsolutePath().getParent();
    return new RestoreOwner(
        prepareFolder(Optional.ofNullable(folder).orElse(file), recorded), false);
  }

  void own(Path file) throws IOException {
    if (isCertain) {
      owner.own(file);
    } else {
      owner.tryToOwn(file);
    }
  }

  private static FileOwner prepareFolder(Path path, Optional<FileOwner> recorded)
      throws IOException {
    var folder = Links.follow(path);
    var ancestor = folder;
    while (!Files.exists(ancestor)) {
      ancestor = parent(ancestor);
    }
    var found = FileOwner.of(ancestor);
    boolean isEmpty = !Files.exists(folder) || isEmpty(folder);
    var owner =
        recorded
            .filter(before -> !before.isRoot() && found.isRoot())
            .filter(ignored -> isEmpty || found.isGroupWritable())
            .orElseGet(found::ofNewFile);
    if (!Files.exists(folder)) {
      create(folder, owner);
    } else if (owner.user() != found.user() && !found.isGroupWritable()) {
      owner.tryToOwn(folder);
    }
    return owner.user() != found.user() && found.isGroupWritable()
        ? new FileOwner(owner.user(), found.group(), found.ofNewFile().mode())
        : owner;
  }

  private static void create(Path folder, FileOwner owner) throws IOException {
    if (!Files.exists(folder)) {
      create(parent(folder), owner);
      owner.tryToOwn(Files.createDirectories(folder));
    }
  }

  private static Path parent(Path folder) {
    return Links.follow(Optional.ofNullable(folder.getParent()).orElseThrow());
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.allMatch(file -> file.endsWith("lost+found"));
    }
  }
}
