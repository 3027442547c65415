package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.Schema;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class FrozenSchemaTest {
  private static final int SERVICE = 78;

  /** The server evaluates only the rows that are fetched, so the setting holds their number. */
  private static final String COUNT_FETCHED =
      "SELECT set_config('test.fetched', n::text, true) FROM generate_series(1, 5000) AS n";

  @ParameterizedTest
  @CsvSource({"0, 1000", "8192, 1000", "262144, 32", "1048576, 8"})
  void fetchSizeFollowsTheLongestValue(int bytes, String fetched) {
    var place = PostgresServer.newPlace();
    var schema = new Schema(SERVICE, getClass(), List.of("001-note.sql"));
    try (var database =
        PostgresDatabase.open(place, schema, InstantSource.system(), ignored -> {})) {
      database.write(
          tx -> tx.change("CREATE TABLE large AS SELECT repeat('x', " + bytes + ") AS body"));
    }
    try (var frozen = FrozenSchema.open(place, SERVICE, Map.of("large", "body", "absent", "body"));
        var ignored = frozen.rows(COUNT_FETCHED, row -> row.text(1));
        var count = frozen.rows("SELECT current_setting('test.fetched')", row -> row.text(1))) {
      assertThat(count.present()).contains(fetched);
    }
  }
}
