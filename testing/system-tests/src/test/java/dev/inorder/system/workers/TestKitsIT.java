package dev.inorder.system.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the projects in {@code src/test/kits} with the real test runners, and without a node. */
@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class TestKitsIT {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");
  private static final String SET_UP =
      """
      cp -R "$CHECKOUT/testing/system-tests/src/test/kits" "kits-$DATABASE" && cd "kits-$DATABASE"
      export PATH="$CHECKOUT:$PATH" PYTHONPATH="$OLDPWD"
      """;

  @BeforeAll
  static void createRole() {
    SERVER.query("CREATE USER tester CREATEDB");
  }

  @AfterAll
  static void stopServer() {
    SERVER.close();
  }

  @Test
  void pytestPasses() {
    assertThat(
            run(
                Packages.folder(),
                "plain",
                "\"$PYTHON\" -m pytest -q -W error::pytest.PytestWarning plain"))
        .containsPattern("\\d+ passed");
  }

  @Test
  void djangoPassesOnCopiesOfItsDatabaseAndOnAKeptOne() {
    var script =
        """
        cd library && export INORDER_NODE=.. DJANGO_SETTINGS_MODULE=settings
        "$PYTHON" -m django test --noinput --parallel 2
        "$PYTHON" -m django test --noinput --keepdb
        "$PYTHON" -m pytest -q --reuse-db shop/tests.py
        "$PYTHON" -m pytest -q --no-migrations -n 2 shop/tests.py
        "$PYTHON" -m django migrate
        """;

    assertThat(run(Packages.folder(), "library", script))
        .containsSubsequence("Ran 6 tests", "Ran 6 tests", "6 passed", "6 passed", "Applying");
    assertThat(
            SERVER.client(
                "psql", "--dbname=" + url("library"), "-qAtXc", "SELECT to_regnamespace('outbox')"))
        .as("migrate outside tests prepares nothing")
        .isBlank();
  }

  @Test
  void jestPassesAndExitsByItself() {
    assertThat(
            run(
                Packages.frameworks(),
                "jest",
                "../node_modules/.bin/jest --config '{}' --rootDir node"))
        .containsPattern("Tests: +\\d+ passed")
        .doesNotContain("did not exit");
  }

  private static String run(Path folder, String database, String script) {
    SERVER.query("CREATE DATABASE %s OWNER tester".formatted(database));
    var variables =
        Map.of(
            "DATABASE", database,
            "TEST_DATABASE_URL", url(database),
            "TEST_DATABASE_PORT", String.valueOf(SERVER.port()));
    return Packages.run(folder, SET_UP + script, variables);
  }

  private static String url(String database) {
    return "postgresql://tester@127.0.0.1:%d/%s".formatted(SERVER.port(), database);
  }
}
