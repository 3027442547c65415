package dev.inorder.storage.sqlite.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.inorder.kit.database.DatabaseUnusable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The user, group and mode that let a service open its files. Commands often run as another user,
 * usually root, and must give these to every file that they create.
 */
public record FileOwner(int user, int group, int mode) {
  private static final int ROOT = 0;
  private static final int PERMISSIONS = 0777;
  private static final int OWNER_WRITES = 0600;
  private static final int GROUP_WRITES = 0060;
  private static final int ALL_WRITE = 0666;

  /** Keeps only the permissions of the mode. */
  public FileOwner {
    mode &= PERMISSIONS;
  }

  /** The owner of an existing file or folder. */
  public static FileOwner of(Path file) {
    var found =
        DatabaseUnusable.ifFails(
            file + " cannot be read", () -> Files.readAttributes(file, "unix:uid,gid,mode"));
    return new FileOwner(
        (int) found.getOrDefault("uid", ROOT),
        (int) found.getOrDefault("gid", ROOT),
        (int) found.getOrDefault("mode", 0));
  }

  /** Creates an empty file that only this process's user can open. */
  public static Path createPrivate(Path file) throws IOException {
    return Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  public boolean isRoot() {
    return user == ROOT;
  }

  public boolean isGroupWritable() {
    return (mode & GROUP_WRITES) == GROUP_WRITES;
  }

  /** For a file in a folder of this owner. Under root's folder, a service relies on the group. */
  public FileOwner ofNewFile() {
    boolean isShared = isRoot() && isGroupWritable();
    return new FileOwner(user, group, isShared ? OWNER_WRITES | GROUP_WRITES : OWNER_WRITES);
  }

  /**
   * Gives a file or folder to this owner, as far as this process is permitted to.
   *
   * @return whether the owner can now read and write it
   */
  public boolean tryToOwn(Path file) throws IOException {
    int wanted = mode | OWNER_WRITES;
    // A folder can be searched by whoever can read it.
    if (!Files.isSymbolicLink(file)) {
      // NOFOLLOW_LINKS would open and close the file here, and so drop a lock on it.
      change(file, "unix:mode", Files.isDirectory(file) ? wanted | (wanted & 0444) >> 2 : wanted);
    }
    change(file, "unix:gid", group, NOFOLLOW_LINKS);
    change(file, "unix:uid", user, NOFOLLOW_LINKS);
    return canOpen(of(file));
  }

  /** Whether this owner can read and write a file of another. */
  public boolean canOpen(FileOwner other) {
    return isRoot()
        || other.user == user
        || (other.group == group && other.isGroupWritable())
        || (other.mode & ALL_WRITE) == ALL_WRITE;
  }

  public DatabaseUnusable mustOwn(Path file) {
    return new DatabaseUnusable(
        "%s must belong to user %d, or the service cannot open it; run this command as that user or as root"
            .formatted(file, user));
  }

  /**
   * Gives a new file to this owner.
   *
   * @throws DatabaseUnusable if the owner could not use it; the file is then deleted
   */
  public void own(Path file) throws IOException {
    if (!tryToOwn(file)) {
      Files.delete(file);
      throw mustOwn(file);
    }
  }

  private static void change(Path file, String attribute, int value, LinkOption... options)
      throws IOException {
    try {
      Files.setAttribute(file, attribute, value, options);
    } catch (FileSystemException e) {
      // Only root may give a file away. The caller checks the result.
    }
  }
}
