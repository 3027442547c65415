package dev.inorder.check;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.text.GitIgnore;
import dev.inorder.storage.sqlite.Restore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The subfolder in which a backup is written and checked. The copies then move up, and the manifest
 * moves last, so a folder with a draft and no manifest holds an incomplete backup.
 */
final class BackupDraft implements AutoCloseable {
  private final Path folder;
  private final Path draft;
  private final FileChannel lock;

  private BackupDraft(Path folder, FileChannel lock) {
    this.folder = folder;
    this.draft = in(folder);
    this.lock = lock;
  }

  /** The draft's path in a backup's folder. */
  static Path in(Path folder) {
    return folder.resolve("incomplete.tmp");
  }

  /**
   * Starts a draft, and removes whatever a killed backup left.
   *
   * @throws DatabaseUnusable if another backup is being written there
   */
  static BackupDraft begin(Path folder) {
    var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    DatabaseUnusable.ifFails(
        folder + " is not a folder and cannot be created",
        () -> Files.createDirectories(folder, owner));
    return DatabaseUnusable.ifFails(
        "failed to write to " + folder,
        () -> {
          var file = Files.createDirectories(in(folder), owner).resolve("lock");
          var lock = FileChannel.open(file, CREATE, WRITE);
          try {
            if (!tryLock(lock)) {
              throw new DatabaseUnusable("another backup is being written to " + folder);
            }
            var draft = new BackupDraft(folder, lock);
            draft.discard();
            Files.writeString(in(folder).resolve(GitIgnore.NAME), "*\n");
            return draft;
          } catch (IOException | DatabaseUnusable e) {
            lock.close();
            throw e;
          }
        });
  }

  /** Fails if a backup into this folder was interrupted, or is still running. */
  static void requireComplete(Path folder) {
    if (Files.exists(in(folder)) && !Files.exists(new Manifest(folder).file())) {
      throw new DatabaseUnusable(
          "the backup in %s is incomplete, because it was interrupted or is still running; restore another one"
              .formatted(folder));
    }
  }

  /** Fails if the folder has one of these copies. A manifest without copies may be replaced. */
  void requireAbsent(List<Path> copies) {
    var manifest = new Manifest(folder).file();
    var advice =
        Files.exists(manifest)
            ? "the folder holds a complete backup, so choose another one"
            : "choose another folder, or delete the copies in this one if an interrupted backup left them";
    for (var file : copies) {
      var taken = folder.resolve(file.getFileName());
      if (Files.exists(taken, LinkOption.NOFOLLOW_LINKS)) {
        throw new DatabaseUnusable(
            "%s already exists and will not be overwritten; %s".formatted(taken, advice));
      }
    }
  }

  /** Gives the copies and then the manifest their final names, durably. */
  void publish(List<Path> copies) {
    requireAbsent(copies);
    DatabaseUnusable.ifFails(
        "failed to complete the backup in " + folder,
        () -> {
          Files.deleteIfExists(new Manifest(folder).file());
          for (var files : List.of(copies, List.of(new Manifest(draft).file()))) {
            for (var file : files) {
              GitIgnore.add(folder.resolve(file.getFileName()));
              Files.move(Restore.sync(file), folder.resolve(file.getFileName()));
            }
            Restore.sync(folder);
          }
          return folder;
        });
  }

  /** Removes the draft. Unless it was published, nothing of the backup remains. */
  @Override
  public void close() {
    DatabaseUnusable.ifFails(
        "failed to delete " + draft,
        () -> {
          try (lock) {
            discard();
            Files.delete(draft.resolve("lock"));
            return Files.deleteIfExists(draft);
          }
        });
  }

  private void discard() throws IOException {
    var manifest = new Manifest(draft);
    for (var name : manifest.names()) {
      var published = folder.resolve(name);
      if (!Files.exists(draft.resolve(name)) && manifest.describes(published)) {
        Files.delete(published);
      }
    }
    Files.deleteIfExists(manifest.file());
    try (var files = Files.list(draft)) {
      for (var file : files.filter(file -> !file.endsWith("lock")).toList()) {
        Files.delete(file);
      }
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }
}
