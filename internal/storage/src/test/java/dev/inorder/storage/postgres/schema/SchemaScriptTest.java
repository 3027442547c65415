package dev.inorder.storage.postgres.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.Schema;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SchemaScriptTest {
  @Test
  void migrationWithPlaceholderSyntaxIsHiddenFromFlywayAndRunsUnchanged() {
    var schema = new Schema(81, SchemaScriptTest.class, List.of("001-placeholder.sql"));
    var script = new SchemaScript(schema, "test", "own", List.of()).create();

    assertThat(script).doesNotContain("${");
    try (var server = PostgresServer.with("fsync=off")) {
      server.query(script);
      assertThat(server.query("TABLE own.template")).isEqualTo("${name}");
    }
  }
}
