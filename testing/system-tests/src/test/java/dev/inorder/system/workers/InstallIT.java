package dev.inorder.system.workers;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.release.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Installs the node with pip and npm, and uses it with only Python or Node.js on the PATH. */
@Tag("proof")
@ExtendWith(NodePackages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@SuppressWarnings("InlineFormatString") // The scripts read better as whole texts.
class InstallIT {
  /**
   * pip resolves the extra without an index, against the tests' libraries. conda-forge lacks two of
   * them, so their metadata is written here.
   */
  private static final String INSTALL =
      """
      "$PYTHON" -m venv --without-pip python
      site=$(python/bin/python -c 'import sysconfig; print(sysconfig.get_path("purelib"))')
      "$PYTHON" -c 'import sysconfig; print(sysconfig.get_path("purelib"))' > "$site/tests.pth"
      cp -R "$CHECKOUT/libraries/python/tests/stand_in" . && echo "$PWD/stand_in" >> "$site/tests.pth"
      for each in standardwebhooks-1.0 "psycopg_binary-$("$PYTHON" -c 'import psycopg; print(psycopg.__version__)')"; do
        mkdir "stand_in/$each.dist-info"
        printf 'Metadata-Version: 2.1\\nName: %s\\nVersion: %s\\n' "${each%-*}" "${each#*-}" > "stand_in/$each.dist-info/METADATA"
      done
      python/bin/python -m pip install --quiet --no-index --find-links "$CHECKOUT/target/packages/python" 'inorder[node]'

      echo '{"private": true}' > package.json
      npm install --no-audit --no-fund --loglevel=error "$CHECKOUT"/target/packages/*.tgz
      npm ci --dry-run --no-audit --no-fund --loglevel=error
      mkdir node && ln -s "$(command -v node)" ../node_modules/.bin/inorder node
      """;

  private static final String HANDLED =
      "Committed demo_order.placed for (\\S+)\nHandled demo_order.placed for \\1: the invoice is for 12.5\n";

  private static Path installation;

  private Path project;
  private final Map<String, String> variables = new HashMap<>();

  enum Language {
    PYTHON("python/bin", "python first_event.py", "python/lib/*/site-packages/inorder_node/home"),
    TYPESCRIPT("node", "node first-event.mts", "node_modules/inorder-node-*/home");

    final String path;
    final String program;
    final String home;

    Language(String path, String program, String home) {
      this.path = path;
      this.program = program;
      this.home = home;
    }
  }

  @BeforeAll
  static void install(@TempDir Path temporary) throws IOException {
    // With "musl" in a mapped file's path, sqlite-jdbc would look for another native library.
    installation = Files.createDirectory(temporary.resolve("muslin shop"));
    Packages.run(installation, INSTALL, Map.of());
  }

  @BeforeEach
  void createProject() throws IOException {
    project = Files.createTempDirectory(installation, "shop");
    variables.put("DATABASE_URL", "");
    variables.put("PORT", String.valueOf(FreePort.findBlock(4)));
  }

  @ParameterizedTest
  @EnumSource
  void firstProgramHandlesAnEventOnSqlite(Language language) {
    assertThat(run(language, "inorder init --port $PORT"))
        .contains("SQLite", "\n    " + language.program + "\n");

    assertThat(run(language, language.program)).containsPattern(HANDLED);
    assertThat(run(language, language.program)).matches(HANDLED);
    assertThat(run(language, "inorder check")).contains("No inconsistencies");
    var count =
        "new (require('node:sqlite').DatabaseSync)('first_event.db').prepare('SELECT * FROM demo_invoice').all().length";
    assertThat(Packages.run(project, "node -p \"" + count + "\"", Map.of())).isEqualTo("2\n");
    assertThat(
            Packages.run(project, "git init -q . 2>/dev/null; git add .; git ls-files", Map.of())
                .lines())
        .allMatch(file -> file.matches("(.*/)?[.]gitignore|.*[.](yaml|py|mts)"))
        .contains("inorder.yaml");
  }

  @ParameterizedTest
  @EnumSource
  void firstProgramBillsEachOrderOnceOnPostgres(Language language) {
    var url = newDatabase();
    variables.put("DATABASE_URL", url.replace("postgresql:", "postgresql+asyncpg:"));
    assertThat(run(language, "inorder init --port $PORT")).contains("DATABASE_URL");

    assertThat(run(language, language.program)).containsPattern(HANDLED);
    assertThat(run(language, language.program)).containsPattern(HANDLED);

    var count =
        "psql -qAtX '%s' -c 'SELECT count(*), count(DISTINCT id) FROM demo_order FULL JOIN demo_invoice ON id = order_id'";
    assertThat(Packages.run(project, count.formatted(url), Map.of())).isEqualTo("2|2\n");
    assertThat(project.resolve("inorder.yaml")).content().doesNotContain("127.0.0.1");
  }

  @ParameterizedTest
  @EnumSource
  void firstProgramHandlesAnotherKindUnderTheSameSubscription(Language language) {
    variables.put("DATABASE_URL", newDatabase());
    run(language, "inorder init --port $PORT; " + language.program);
    var rename =
        """
        cp flows/demo_order.yaml flows/loan.yaml
        sed -i s/demo_order/loan/g flows/loan.yaml first*
        """;
    Packages.run(project, rename, Map.of());

    assertThat(run(language, language.program)).contains("Handled loan.placed");
  }

  /** The previous release creates the schemas, keeps running on them, and is the second source. */
  @ParameterizedTest
  @EnumSource
  void firstProgramBillsASecondSourceBesideAReleasedReplica(Language language) throws IOException {
    var url = newDatabase();
    variables.put("DATABASE_URL", url);
    project = Files.createDirectory(project.resolve("shop"));
    run(language, "inorder init --port $PORT");
    var file = project.resolve("inorder.yaml");
    try (var other = releasedNode("other", "")) {
      var upstream = "  other: { url: '%s', from: beginning }\n".formatted(other.producer().url());
      Files.writeString(file, Files.readString(file) + upstream);
      var keys =
          "database: %s\nupstreams:\n  shop: { from: beginning }\n%s".formatted(url, upstream);
      try (var replica = releasedNode("shop", keys)) {
        placeOrder(other, 1);
        placeOrder(replica, 2);
        assertThat(run(language, language.program)).containsPattern(HANDLED);
        placeOrder(other, 3);
        placeOrder(replica, 4);

        // The program ends with its own invoice, which may be before the others.
        var totals =
            "psql -qAtX \"$DATABASE_URL\" -c 'SELECT total FROM demo_invoice WHERE total < 5 ORDER BY 1'";
        await()
            .untilAsserted(() -> {
              assertThat(run(language, language.program)).containsPattern(HANDLED);
              assertThat(Packages.run(project, totals, variables)).isEqualTo("1\n2\n3\n4\n");
            });
        assertThat(replica.consumer().get("/missed").body().path("items")).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void commandBecomesTheNodeAndGetsItsSignals(Language language) {
    var script =
        """
        inorder init --port $PORT
        for signal in TERM KILL; do
          : > log
          inorder node >> log 2>&1 &
          until [[ $(<log) == *'is ready'* ]]; do kill -0 $!; /bin/sleep 0.1; done
          [[ $(/bin/ps -o args= -p $!) == */home/runtime/bin/java\\ * ]]
          kill -$signal $!
          wait $! && echo "$signal gives 0" || echo "$signal gives $?"
        done
        inorder flow A || echo "flow gives $?"
        inorder 'größe *' || echo "a wrong command gives $?"
        """;

    assertThat(run(language, script))
        .containsSubsequence(
            "TERM gives 0",
            "KILL gives 137",
            "flow gives 3",
            "unknown command 'größe *'",
            "a wrong command gives 2");
  }

  @ParameterizedTest
  @EnumSource
  void startedNodeRefusesASecondOneAndEndsWithItsKilledProgram(Language language) {
    var waiting =
        switch (language) {
          case PYTHON ->
              "python -c 'import inorder_node, time\nwith inorder_node.start(): print(flush=True); time.sleep(600)'";
          case TYPESCRIPT ->
              "node -e 'require(\"inorder-node\").start().then(() => console.log())'";
        };
    var script =
        """
        inorder init --port $PORT
        %s > ready &
        until [ -s ready ]; do kill -0 $!; /bin/sleep 0.1; done
        %s || true
        java=$(/usr/bin/pgrep -P $! java)
        kill -KILL $!
        while [[ $(/bin/ps -o stat= -p $java) == [^Z]* ]]; do /bin/sleep 0.1; done
        %<s
        """;

    assertThat(run(language, script.formatted(waiting, language.program)))
        .contains("If this node is already running, leave out start()")
        .containsPattern(HANDLED);
  }

  @ParameterizedTest
  @EnumSource
  void programReportsWhyItsNodeDidNotStart(Language language) {
    var script =
        "inorder init --port $PORT; echo 'prots: 1' >> inorder.yaml; ! " + language.program;

    assertThat(run(language, script))
        .containsPattern("exited with code 2 before it was ready: .*prots");
  }

  @ParameterizedTest
  @EnumSource
  void testKitUsesTheInstalledNodeAlthoughItIsNotOnThePath(Language language) {
    variables.put("DATABASE_URL", newDatabase());
    var test =
        switch (language) {
          case PYTHON ->
              """
              "$(type -P python)" -c 'import os, inorder.testing
              os.environ["PATH"] = ""
              print(inorder.testing.Tester(os.environ["DATABASE_URL"]).deliver("A", "a.b"))'
              """;
          case TYPESCRIPT ->
              """
              node -e 'process.env.PATH = "";
              new (require("inorder/testing").Tester)(process.env.DATABASE_URL).deliver("A", "a.b").then(console.log)'
              """;
        };

    assertThat(run(language, "inorder init > /dev/null\n" + test)).isEqualTo("1\n");
  }

  @ParameterizedTest
  @EnumSource
  void installedNodeIsUnder100MbAndHasItsLicences(Language language) {
    var script =
        """
        cd %s
        grep -q 'CLASSPATH.* EXCEPTION' runtime/legal/java.sql/LICENSE
        grep -q IMPLEMENTOR runtime/legal/release
        grep -q Apache LICENSE THIRD-PARTY.md
        [ "$(head -n 1 bin/inorder)" = '#!/bin/sh' ]
        find . -type f -exec cat {} + | wc -c
        """;

    var bytes = Packages.run(installation, script.formatted(language.home), Map.of());

    assertThat(Long.parseLong(bytes.strip())).isBetween(50_000_000L, 100_000_000L);
  }

  @Test
  void typeScriptProgramsPassTheTypeChecker() {
    variables.put("URL", newDatabase());
    run(Language.TYPESCRIPT, "inorder init; /bin/mkdir pg; cd pg; DATABASE_URL=$URL inorder init");
    var check =
        "\"$CHECKOUT\"/libraries/typescript/node_modules/.bin/tsc --strict --noEmit --module nodenext --types node --skipLibCheck *.mts pg/*.mts";

    assertThat(Packages.run(project, check, Map.of())).isEmpty();
  }

  @Test
  void missingPlatformPackageIsNamed(@TempDir Path folder) {
    variables.put("FROM", installation.toString());
    var script =
        """
        cp -R "$FROM/node_modules/inorder-node" .
        node inorder-node/target/inorder.js --version || echo "exit code $?"
        """;

    assertThat(Packages.run(folder, script, variables))
        .containsPattern("^inorder: The package inorder-node-\\w+-\\w+ is missing")
        .endsWith("exit code 70\n");
  }

  private NodeProcess releasedNode(String name, String keys) {
    var surroundings =
        Surroundings.closed(Build.PREVIOUS.home(), project.resolveSibling(name + "-released"));
    var node = new NodeProcess(name, surroundings.forAShortLife(), System.out::println);
    node.configure("flows: '%s'\n%s".formatted(project.resolve("flows"), keys));
    node.start(Map.of());
    node.awaitStart();
    return node;
  }

  private static void placeOrder(NodeProcess node, int total) {
    var path = "/flows/demo_order:%d/advance?event_id=new".formatted(total);
    var event = "{\"kind\":\"demo_order.placed\",\"payload\":{\"total\":%d}}".formatted(total);
    assertThat(node.producer().post(path, event).status()).isEqualTo(201);
  }

  private static String newDatabase() {
    return PostgresServer.newDatabase("template1").substring("jdbc:".length());
  }

  private String run(Language language, String script) {
    variables.put("ONLY", installation.resolve(language.path).toString());
    return Packages.run(project, "unset JAVA_HOME LANG LC_ALL; PATH=$ONLY\n" + script, variables);
  }
}
