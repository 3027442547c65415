package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An older state of a database in its place: it is served, and known to be one. */
class RestoredDatabaseTest {
  private static final Schema FIRST =
      new Schema(77, RestoredDatabaseTest.class, List.of("001-note.sql"));
  private static final Schema SECOND =
      new Schema(77, RestoredDatabaseTest.class, List.of("001-note.sql", "002-mark.sql"));

  @TempDir Path folder;
  private final List<DatabaseEvent> events = new ArrayList<>();
  private Path file;
  private Served first;

  /** What a database said of itself while it was served. */
  private record Served(String identity, String incarnation) {}

  @BeforeEach
  void make() {
    file = folder.resolve("note.db");
    first = serve(FIRST);
  }

  @Test
  void aDatabaseThatIsOpenedAgainIsTheSame() throws IOException {
    assertThat(serve(FIRST)).isEqualTo(first);
    Files.delete(Path.of(file + ".lock"));
    assertThat(serve(FIRST)).isEqualTo(first);
    assertThat(restored()).isEmpty();
  }

  @Test
  void aCopyIsAnotherIncarnationWhereverItIsServed() throws IOException {
    var copy = folder.resolve("elsewhere.db");
    copyTo(copy);
    file = copy;
    var served = serve(FIRST);
    assertThat(served.identity()).isEqualTo(first.identity());
    assertThat(served.incarnation()).isNotEqualTo(first.incarnation());
    assertThat(restored()).hasSize(1);
    assertThat(serve(FIRST)).isEqualTo(served);
    assertThat(restored()).hasSize(1);
  }

  @Test
  void anOlderFileThatSomebodyPutBackIsNoticed() throws IOException {
    var older = folder.resolve("older");
    Files.copy(file, older);
    serve(FIRST);
    Files.move(older, file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(serve(FIRST).incarnation()).isNotEqualTo(first.incarnation());
    assertThat(restored()).hasSize(1);
  }

  @Test
  void twoRestoresOfOneCopyAreTwoIncarnations() throws IOException {
    var copy = folder.resolve("copy.db");
    copyTo(copy);
    Files.copy(copy, file, StandardCopyOption.REPLACE_EXISTING);
    var once = serve(FIRST);
    Files.copy(copy, file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(serve(FIRST).incarnation()).isNotIn(once.incarnation(), first.incarnation());
  }

  /** The first version of the identity had neither a count nor an incarnation. */
  @Test
  void aDatabaseOfBeforeIsTakenAsItIs() throws IOException {
    try (var database = SqliteDatabase.open(file, FIRST, InstantSource.system(), events::add)) {
      database.write(tx -> tx.change("ALTER TABLE identity DROP COLUMN openings"));
      database.write(tx -> tx.change("ALTER TABLE identity DROP COLUMN incarnation"));
    }
    Files.writeString(Path.of(file + ".lock"), first.identity() + "\n");
    assertThat(serve(SECOND)).isEqualTo(first);
    assertThat(serve(SECOND)).isEqualTo(first);
  }

  private void copyTo(Path copy) {
    try (var database = FrozenFile.open(file, FIRST.applicationId())) {
      database.copyTo(copy);
    }
  }

  private Served serve(Schema schema) {
    try (var database = SqliteDatabase.open(file, schema, InstantSource.system(), events::add)) {
      return new Served(database.identity(), database.incarnation());
    }
  }

  private List<DatabaseEvent> restored() {
    return events.stream().filter(DatabaseEvent.Restored.class::isInstance).toList();
  }
}
