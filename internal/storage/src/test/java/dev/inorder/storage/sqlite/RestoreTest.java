package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.sqlite.files.FileOwner;
import dev.inorder.storage.sqlite.files.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("proof")
class RestoreTest {
  private static final Schema SCHEMA = new Schema(77, RestoreTest.class, List.of("001-note.sql"));

  @TempDir Path folder;
  private Path file;
  private Path copy;

  @BeforeEach
  void copyWithOneNoteOfTwo() {
    file = folder.resolve("note.db");
    copy = folder.resolve("copy.db");
    insert("a");
    try (var database = FrozenFile.open(file, 77)) {
      database.copyTo(copy);
    }
    insert("b");
  }

  @Test
  void theCopyIsServedAgainAndWhatWasThereStaysWhole() {
    var aside = Restore.one(copy, file, 77).before().orElseThrow();
    assertThat(names(file)).containsExactly("a");
    assertThat(names(aside)).containsExactly("a", "b");
  }

  @Test
  void whatIsPutBackIsACopyHoweverItWasMade() throws SQLException {
    var other = folder.resolve("by hand.db");
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement()) {
      statement.execute("VACUUM INTO '" + other + "'");
    }
    String before;
    try (var database = open(file)) {
      before = database.incarnation();
    }
    Restore.one(other, file, 77);
    try (var database = open(file)) {
      assertThat(database.incarnation()).isNotEqualTo(before);
    }
  }

  @Test
  void repeatedRestoresKeepEveryPreviousFile() {
    var first = Restore.one(copy, file, 77).before().orElseThrow();
    var second = Restore.one(copy, file, 77).before().orElseThrow();
    assertThat(names(first)).containsExactly("a", "b");
    assertThat(names(second)).containsExactly("a");
  }

  @Test
  void restoreKilledBetweenDatabaseAndLogIsRepeatedWithoutSeparatingThem() throws IOException {
    var killed = snapshotWithLog();
    var aside = Files.move(killed, Path.of(killed + ".until-20260101T000000Z"));
    Files.copy(copy, Path.of(aside + ".next"));
    Files.writeString(Path.of(killed + ".restoring.tmp-journal"), "left over");
    assertThatThrownBy(() -> open(killed)).hasMessageContaining("a restore was interrupted");

    var before = Restore.one(copy, killed, 77).before().orElseThrow();

    assertThat(names(killed)).containsExactly("a");
    assertThat(names(before)).containsExactly("a", "b", "c");
    assertThat(Restore.interrupted(killed)).isEmpty();
  }

  @Test
  void snapshotIsRestoredWithItsLog() throws IOException {
    Restore.one(snapshotWithLog(), file, 77);
    assertThat(names(file)).containsExactly("a", "b", "c");
  }

  @Test
  void symbolicLinkStaysAndItsTargetIsRestored() throws IOException {
    var link = Files.createSymbolicLink(folder.resolve("link.db"), file.getFileName());
    try (var ignored = open(link)) {
      assertThatThrownBy(() -> Restore.one(copy, link, 77)).hasMessageContaining("is in use");
    }
    Restore.one(copy, link, 77);
    assertThat(names(file)).containsExactly("a");

    Files.delete(file);
    assertThatThrownBy(() -> open(link)).hasMessageContaining("note.db is missing");
    Restore.one(copy, link, 77);
    assertThat(link).isSymbolicLink();
    assertThat(names(file)).containsExactly("a");
  }

  @Test
  void danglingLinkToAFolderLeadsToTheRestoredFile() throws IOException {
    var link = Files.createSymbolicLink(folder.resolve("data"), Path.of("disk/data"));
    Restore.one(copy, link.resolve("note.db"), 77);
    assertThat(names(folder.resolve("disk/data/note.db"))).containsExactly("a");
  }

  @Test
  void secondHardLinkIsNeitherServedNorReadNorRestored() throws IOException {
    var link = Files.createLink(folder.resolve("link.db"), file);
    List<ThrowingCallable> uses =
        List.of(
            () -> open(link), () -> FrozenFile.open(link, 77), () -> Restore.one(copy, link, 77));
    try (var ignored = open(file)) {
      uses.forEach(use -> assertThatThrownBy(use).hasMessageContaining("is in use"));
    }
    uses.forEach(use -> assertThatThrownBy(use).hasMessageContaining("one of 2 hard links"));
    Restore.one(copy, file, 77);
    assertThat(names(file)).containsExactly("a");
  }

  @Test
  void otherProcessIsNoticedWithoutItsLockFile() throws Exception {
    var link = Files.createLink(folder.resolve("link.db"), file);
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classes = System.getProperty("java.class.path");
    var holder =
        new ProcessBuilder(java, "-cp", classes, Holder.class.getName(), link.toString()).start();
    try (var output = holder.inputReader()) {
      assertThat(output.readLine()).isEqualTo("2");
      assertThatThrownBy(() -> open(file)).hasMessageContaining("under another name");
      assertThatThrownBy(() -> FrozenFile.open(file, 77))
          .hasMessageContaining("under another name");
      Files.delete(file);
      assertThatThrownBy(() -> Restore.one(copy, link, 77))
          .hasMessageEndingWith("is in use by another process");
      FrozenFile.open(link, 77).close();
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  /** Keeps a database open with only SQLite's own locks. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] arguments) throws IOException, SQLException {
      try (var connection = DriverManager.getConnection("jdbc:sqlite:" + arguments[0])) {
        System.out.println(Connections.ask(connection, "SELECT count(*) FROM note"));
        System.in.read();
      }
    }
  }

  @Test
  void additionalDatabasesAreFoundBesideALinkAndItsTarget() throws IOException {
    var link = Files.createSymbolicLink(folder.resolve("link.db"), file);
    var old = UUID.randomUUID().toString();
    var added = UUID.randomUUID().toString();
    open(Path.of(link + "." + old)).close();
    open(Links.beside(link, added)).close();
    assertThat(Links.beside(link, old)).hasFileName("link.db." + old);
    assertThat(Links.beside(file, added)).exists();
    try (var database = open(link)) {
      assertThat(database.others()).containsExactlyInAnyOrder(old, added);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void restoreAsRootKeepsTheServicesOwnerAndRepairsRoots() throws IOException {
    var service = new FileOwner(10001, 10002, 0640);
    service.own(file);
    service.own(DatabaseLock.path(file));
    Restore.one(copy, file, 77);
    assertThat(FileOwner.of(file)).isEqualTo(service);

    new FileOwner(0, 0, 0600).own(file);
    Restore.one(copy, file, 77);
    assertThat(FileOwner.of(file)).isEqualTo(service);
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  @CsvSource({"10001, note.db", "10001, data/orders/note.db", "0, note.db", "0, data/note.db"})
  void restoreAsRootGivesAnEmptyVolumeToTheService(int volumeUser, String name) throws IOException {
    var volume = Files.createDirectory(folder.resolve("volume"));
    new FileOwner(volumeUser, volumeUser, 0755).own(volume);
    var recorded =
        Optional.of(new FileOwner(10001, 10001, 0600)).filter(ignored -> volumeUser == 0);

    Restore.all(List.of(new Restore.Request(copy, volume.resolve(name), 77, recorded)));

    try (var files = Files.walk(volume)) {
      assertThat(files.skip(1).toList())
          .contains(volume.resolve(name), volume.resolve(name + ".lock"))
          .allMatch(each -> FileOwner.of(each).user() == 10001);
    }
    assertThat(FileOwner.of(volume.resolve(name).resolveSibling(".")).user()).isEqualTo(10001);
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void filesThatRootCreatesWhileReadingOrMigratingBelongToTheService() throws IOException {
    var service = new FileOwner(10001, 10001, 0600);
    service.own(file);
    FrozenFile.open(file, 77).close();
    assertThat(FileOwner.of(Path.of(file + "-wal"))).isEqualTo(service);
    assertThat(FileOwner.of(Path.of(file + "-shm"))).isEqualTo(service);
    Files.delete(DatabaseLock.path(file));
    open(file).close();
    assertThat(FileOwner.of(DatabaseLock.path(file))).isEqualTo(service);
  }

  /** A copy of the files in which note c is only in the log. */
  private Path snapshotWithLog() throws IOException {
    var snapshot = folder.resolve("snapshot.db");
    try (var database = open(file)) {
      database.write(tx -> tx.change("INSERT INTO note (name, size) VALUES ('c', 1)"));
      Files.copy(file, snapshot);
      Files.copy(Path.of(file + "-wal"), Path.of(snapshot + "-wal"));
    }
    return snapshot;
  }

  /** Whatever an attempt that was killed has moved away already. */
  @Test
  void anAttemptThatWasBrokenOffIsDoneAgain() throws IOException {
    Files.delete(file);
    Files.writeString(Path.of(file + "-wal"), "an old log");
    assertThat(Restore.one(copy, file, 77).before()).isEmpty();
    assertThat(names(file)).containsExactly("a");
  }

  @Test
  void nothingIsChangedWhereAProgramServesTheDatabaseOrTheCopyIsOfAnother() throws IOException {
    try (var database = open(file)) {
      assertThat(database.fault()).isEmpty();
      assertThatThrownBy(() -> Restore.one(copy, file, 77))
          .hasMessageContaining("note.db is in use by another process");
    }
    var other = folder.resolve("other.db");
    open(other).close();
    assertThatThrownBy(() -> Restore.one(other, file, 77))
        .hasMessageContaining("other.db is a backup of another database");
    Files.write(copy, new byte[100]);
    assertThatThrownBy(() -> Restore.one(copy, file, 77)).isInstanceOf(DatabaseUnusable.class);
    assertThat(names(file)).containsExactly("a", "b");
    assertThat(Links.suffixes(file)).containsExactly("lock");
  }

  private void insert(String name) {
    try (var database = open(file)) {
      database.write(tx -> tx.change("INSERT INTO note (name, size) VALUES (?, 1)", name));
    }
  }

  private static Database open(Path file) {
    return SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {});
  }

  private static List<String> names(Path file) {
    try (var database = open(file)) {
      return database.read(
          view -> view.list("SELECT name FROM note ORDER BY name", row -> row.text(1)));
    }
  }
}
