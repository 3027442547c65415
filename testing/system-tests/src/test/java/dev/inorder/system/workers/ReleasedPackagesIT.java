package dev.inorder.system.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.StackTest;
import dev.inorder.system.release.Build;
import dev.inorder.system.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The previous release's Python and TypeScript packages, and the current ones on the releases'
 * grants and records; see src/test/released/README.md.
 */
@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class ReleasedPackagesIT {
  private static final String REVOKE =
      "REVOKE ALL ON ALL FUNCTIONS IN SCHEMA outbox, inbox FROM app; REVOKE ALL ON SCHEMA outbox, inbox FROM app;";

  @TempDir Path folder;

  enum Language {
    PYTHON(
        """
        cp -R "$RELEASE/libraries/python" sources
        "$PYTHON" -m pip install --quiet --no-index --no-deps --no-build-isolation --target . ./sources
        """,
        "\"$PYTHON\" %s.py",
        "webhooks/python.db",
        "webhooks/python.sql"),
    TYPESCRIPT(
        """
        mkdir -p sources/libraries; cp "$RELEASE/LICENSE" sources; cp -R "$RELEASE/libraries/typescript" sources/libraries
        (cd sources/libraries/typescript; npm ci --prefer-offline --no-audit --no-fund --loglevel=error; npm pack --silent --pack-destination ../..)
        echo {} > package.json; npm install --prefer-offline --no-audit --no-fund --loglevel=error ./sources/*.tgz
        """,
        "node %s.mjs",
        "webhooks/typescript",
        "webhooks/typescript.sql");

    private final String install;
    private final String run;
    private final String localRecords;
    private final String dumpedRecords;

    Language(String install, String run, String localRecords, String dumpedRecords) {
      this.install = install;
      this.run = run;
      this.localRecords = localRecords;
      this.dumpedRecords = dumpedRecords;
    }
  }

  static Stream<Arguments> packages() {
    return Release.since(Release.V0_4).stream()
        .flatMap(release -> Stream.of(Language.values()).map(each -> Arguments.of(release, each)));
  }

  @ParameterizedTest
  @EnumSource
  void previousPackageAppendsAndHandles(Language language) throws IOException {
    Packages.run(folder, language.install, Map.of("RELEASE", Build.PREVIOUS.home().toString()));

    runApplication(folder, language, Release.latest());
  }

  @ParameterizedTest
  @MethodSource("packages")
  void currentPackageAppendsAndHandlesWithOnlyTheReleasedGrants(Release release, Language language)
      throws IOException {
    runApplication(Packages.folder(), language, release);
  }

  /** Runs the previous release's application in a folder that has a package. */
  private void runApplication(Path installed, Language language, Release ofGrants)
      throws IOException {
    var sources = Map.of("SOURCES", Release.latest().file("packages").toString());
    Packages.run(installed, "cp \"$SOURCES\"/application.* .", sources);
    try (var node = new ApplicationNode(folder)) {
      node.server.query(REVOKE + Files.readString(ofGrants.file("packages/grants.sql")));
      if (ofGrants == Release.V0_4) {
        // Its packages checked no payloads, so the changelog has this upgrade step.
        node.server.query("GRANT EXECUTE ON FUNCTION outbox.append_validated TO app");
      }
      var script = language.run.formatted("application") + " \"$DATABASE\" \"$PRODUCER\"";
      var urls =
          Map.of(
              "DATABASE", withoutJdbc(node.appUrl),
              "PRODUCER", node.app.producer().url().toString());

      assertThat(Packages.run(installed, script, urls).lines())
          .filteredOn(line -> line.startsWith("> "))
          .containsExactly(
              "> appended 1",
              "> appended 1",
              "> refused Conflict",
              "> refused Stale",
              "> refused InvalidTransition",
              "> advanced 2",
              "> refused Stale",
              "> flow 2 placed order.noted order.paid",
              "> flow 2 placed order.noted order.paid",
              "> events e1 e2",
              "> events e1 e2",
              "> handled e1 order.placed {\"total\":12.50} attempt 2",
              "> handled e2 order.noted {} attempt 1",
              "> handled e3 order.paid {} attempt 1");
      var consumer = node.app.consumer();
      StackTest.await()
          .until(() -> consumer.get("/subscriptions/billing").body().path("lag").asInt(1) == 0);
    }
  }

  @ParameterizedTest
  @MethodSource("packages")
  void webhookThatTheReleaseRecordedInFilesIsARepeat(Release release, Language language) {
    var records = Map.of("RECORDS", release.file(language.localRecords).toString());
    Packages.run(folder, "cp -R \"$RECORDS\" records", records);

    assertOnlyOtherRequestsAreNew(release, language, folder.resolve("records").toString());
  }

  @ParameterizedTest
  @MethodSource("packages")
  void webhookThatTheReleaseRecordedInPostgresIsARepeat(Release release, Language language)
      throws IOException, SQLException {
    var url = PostgresServer.newDatabase("template1");
    release.run(url, language.dumpedRecords);

    assertOnlyOtherRequestsAreNew(release, language, withoutJdbc(url));
  }

  /** The records are of the SQLite node's requests. The other node sent the same events. */
  private static void assertOnlyOtherRequestsAreNew(
      Release release, Language language, String store) {
    assertThat(receive(language, store, release.webhookRequests(Engine.SQLITE)))
        .containsExactly("repeat", "repeat", "repeat");
    assertThat(receive(language, store, release.webhookRequests(Engine.POSTGRES)))
        .containsExactlyInAnyOrder("handled held1", "handled last2", "handled waiting1");
  }

  private static List<String> receive(Language language, String store, Path requests) {
    var script = language.run.formatted("receiver") + " \"$STORE\" \"$SECRET\" \"$REQUESTS\"";
    var variables =
        Map.of("STORE", store, "SECRET", Release.WEBHOOK_SECRET, "REQUESTS", requests.toString());
    return Packages.run(Packages.folder(), script, variables).lines().toList();
  }

  private static String withoutJdbc(String url) {
    return url.substring("jdbc:".length());
  }
}
