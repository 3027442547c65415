package dev.inorder.storage.sqlite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.sqlite.files.FileOwner;
import dev.inorder.storage.sqlite.files.Links;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces databases with their copies while no service uses them. All are locked and all copies
 * are written before the first is replaced. The previous files are renamed and stay usable.
 */
public final class Restore {
  /** The database itself first: it must never be there without its log. */
  private static final List<String> FILES = List.of("", "-wal", "-shm", "-journal");

  /** A source's name has no dot, so this is never a source's file. */
  private static final String STAGED = ".restoring.tmp";

  /** While files are renamed, the copy has their new name with this suffix. */
  private static final String NEXT = ".next";

  private final Request request;
  private final Path file;
  private final Path staged;
  private final DatabaseLock lock;
  private final RestoreOwner owner;

  /**
   * One database to restore.
   *
   * @param copy made by {@link FrozenFile#copyTo}, by SQLite itself, or as a snapshot with its log
   * @param database may be a symbolic link, whose target is then restored
   * @param owner of the database when it was copied, if that is known
   */
  public record Request(Path copy, Path database, int applicationId, Optional<FileOwner> owner) {}

  /**
   * A database that was replaced with its copy.
   *
   * @param before the new name of the file that was there, if there was one
   */
  public record Restored(Path database, Optional<Path> before) {}

  private Restore(Request request) {
    this.request = request;
    this.file = Links.follow(request.database);
    this.staged = Path.of(file + STAGED);
    if (Files.isDirectory(file)) {
      throw new DatabaseUnusable(file + " is a directory; expected a file");
    }
    this.owner =
        DatabaseUnusable.ifFails(
            "the directory of " + file + " cannot be used",
            () -> RestoreOwner.prepare(file, request.owner));
    this.lock = DatabaseLock.of(file);
  }

  /** Restores one database, like {@link #all}. */
  public static Restored one(Path copy, Path database, int applicationId) {
    return all(List.of(new Request(copy, database, applicationId, Optional.empty()))).getFirst();
  }

  /**
   * Restores all of these databases or none.
   *
   * @throws DatabaseUnusable if a copy is damaged or of another database, or a database is in use
   */
  public static List<Restored> all(List<Request> requests) {
    requests.forEach(Restore::requireSound);
    var restores = new ArrayList<Restore>();
    try {
      requests.forEach(request -> restores.add(new Restore(request)));
      restores.forEach(restore -> restore.attempt(restore::prepare));
      restores.forEach(restore -> restore.attempt(restore::stage));
      return replace(restores);
    } finally {
      restores.forEach(Restore::close);
    }
  }

  /** The new names of a database's files in restores that were killed while renaming them. */
  static List<Path> interrupted(Path file) {
    return Links.suffixes(file).stream()
        .filter(suffix -> suffix.matches("until-[^.]+\\" + NEXT))
        .map(suffix -> Path.of(file + "." + suffix.substring(0, suffix.indexOf('.'))))
        .toList();
  }

  /** Writes a file, or a folder's entries, to disk. */
  public static Path sync(Path file) throws IOException {
    try (var channel = FileChannel.open(file)) {
      channel.force(true);
      return file;
    }
  }

  private static void requireSound(Request request) {
    try (var copy = FrozenFile.open(request.copy, request.applicationId)) {
      var said = copy.soundness();
      if (!said.equals("ok")) {
        throw new DatabaseUnusable(request.copy + " is damaged: " + said);
      }
    }
  }

  private static List<Restored> replace(List<Restore> restores) {
    var done = new ArrayList<Restored>();
    var rollBacks = new ArrayList<Runnable>();
    try {
      for (var restore : restores) {
        var aside = restore.unusedName();
        rollBacks.addFirst(() -> restore.attempt(() -> restore.rollBack(aside)));
        done.add(restore.attempt(() -> restore.replace(aside)));
      }
      return done;
    } catch (DatabaseUnusable e) {
      rollBacks.forEach(Runnable::run);
      throw e;
    }
  }

  private Path prepare() throws IOException {
    FileUse.requireUnused(file);
    try (var copy = FrozenFile.open(request.copy, request.applicationId)) {
      var id = copy.identity();
      if (!lock.identity().orElse(id).equals(id)) {
        throw new DatabaseUnusable(
            "%s is a backup of another database (found %s, expected %s)"
                .formatted(request.copy, id, lock.identity().orElseThrow()));
      }
    }
    if (lock.identity().isEmpty()) {
      owner.own(lock.file());
    }
    for (var aside : interrupted(file)) {
      moveBack(aside);
    }
    return file;
  }

  private Path stage() throws IOException {
    deleteStaged();
    try (var copy = FrozenFile.open(request.copy, request.applicationId)) {
      copy.copyTo(FileOwner.createPrivate(staged));
    }
    owner.own(staged);
    return sync(staged);
  }

  private Restored replace(Path aside) throws IOException {
    boolean wasThere = Files.exists(file);
    var next = Files.move(staged, Path.of(aside + NEXT), ATOMIC_MOVE);
    // Also a log without its database, which SQLite would play into the copy.
    for (var suffix : FILES) {
      moveIfPresent(Path.of(file + suffix), Path.of(aside + suffix));
    }
    Files.move(next, file, ATOMIC_MOVE);
    sync(file.toAbsolutePath().resolveSibling("."));
    return new Restored(request.database, Optional.of(aside).filter(ignored -> wasThere));
  }

  /** Undoes {@link #replace}, however far that came. */
  private Path rollBack(Path aside) throws IOException {
    var next = Path.of(aside + NEXT);
    if (!Files.exists(staged) && !Files.exists(next)) {
      Files.move(file, next, ATOMIC_MOVE);
    }
    moveBack(aside);
    return file;
  }

  private void moveBack(Path aside) throws IOException {
    if (!Files.exists(file)) {
      for (var suffix : FILES.reversed()) {
        moveIfPresent(Path.of(aside + suffix), Path.of(file + suffix));
      }
    }
    Files.deleteIfExists(Path.of(aside + NEXT));
  }

  private Path unusedName() {
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    return Stream.iterate(1, number -> number + 1)
        .map(number -> Path.of(file + ".until-" + now + (number == 1 ? "" : "-" + number)))
        .filter(name -> FILES.stream().noneMatch(suffix -> exists(Path.of(name + suffix))))
        .findFirst()
        .orElseThrow();
  }

  private void close() {
    try (lock) {
      attempt(this::deleteStaged);
    }
  }

  /** A journal that a killed attempt left would be rolled back into the next copy. */
  private boolean deleteStaged() throws IOException {
    Files.deleteIfExists(Path.of(staged + "-journal"));
    return Files.deleteIfExists(staged);
  }

  private <T> T attempt(DatabaseUnusable.FileWork<T> work) {
    return DatabaseUnusable.ifFails(request.database + " cannot be restored", work);
  }

  private static void moveIfPresent(Path from, Path to) throws IOException {
    if (exists(from)) {
      Files.move(from, to);
    }
  }

  private static boolean exists(Path file) {
    return Files.exists(file, NOFOLLOW_LINKS);
  }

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
     * @param recorded the owner at the time of the backup, which decides on an empty volume of
     *     root's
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
}
