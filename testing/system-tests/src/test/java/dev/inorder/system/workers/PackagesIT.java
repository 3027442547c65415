package dev.inorder.system.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.HangWatchdog;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packages' own tests on the installed archives, and the examples that use a package. */
@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class PackagesIT {
  @Test
  void installedPackagesPassTheirTests(@TempDir Path folder) throws IOException {
    try (var node = new ApplicationNode(folder)) {
      var variables =
          Map.of(
              "DATABASE_URL", node.appUrl.substring("jdbc:".length()),
              "PRODUCER_URL", node.app.producer().url().toString(),
              "CONSUMER_URL", node.app.consumer().url().toString());

      assertThat(Packages.run(Packages.folder(), "\"$PYTHON\" -m pytest -q tests", variables))
          .containsPattern("\\d+ passed")
          .doesNotContain("skipped");
      HangWatchdog.stepBegins();
      assertThat(
              Packages.run(
                  Packages.frameworks(), "node --test --test-reporter=tap *.test.mjs", variables))
          .containsPattern("# pass [1-9]")
          .contains("# skipped 0");
    }
  }

  @Test
  void pythonPackageInstallsFromAGitUrl(@TempDir Path folder) {
    var script =
        """
        mkdir -p origin/libraries && cp -R "$CHECKOUT/libraries/python" origin/libraries
        git -C origin init --quiet && git -C origin add . && git -C origin -c user.name=test -c user.email=test commit --quiet -m test
        "$PYTHON" -m pip install --quiet --no-index --no-deps --no-build-isolation --target . \\
          "inorder @ git+file://$PWD/origin#subdirectory=libraries/python"
        "$PYTHON" -c 'import inorder; print(inorder.Worker.__name__, inorder.__file__)'
        """;

    assertThat(Packages.run(folder, script, Map.of()))
        .containsPattern("Worker .*/inorder/__init__");
    assertThat(folder.resolve("inorder/py.typed")).exists();
  }

  @Test
  void drizzleExampleWritesOneInvoicePerOrder(@TempDir Path folder) {
    var script =
        """
        "$CHECKOUT/build/typescript" examples/drizzle
        cp -R "$CHECKOUT"/examples/drizzle/{flows,inorder.yaml} . && echo 'ports: 0' >> inorder.yaml
        "$CHECKOUT/inorder" node "$PWD/inorder.yaml" > node.log 2>&1 &
        trap "kill $!; wait" EXIT
        until grep -qs 'is ready' node.log; do kill -0 $! || { cat node.log; exit 1; }; sleep 0.1; done
        timeout 120 node "$CHECKOUT/examples/drizzle/target/main.js" 12 30
        """;
    var url = PostgresServer.newDatabase("template1").substring("jdbc:".length());

    assertThat(Packages.run(folder, script, Map.of("DATABASE_URL", url)))
        .endsWith(
            "Placed order:1\nPlaced order:2\nInvoice for order:1: 12\nInvoice for order:2: 30\n");
  }

  @Test
  void drizzleExamplePassesItsTest(@TempDir Path folder) {
    var script =
        """
        "$CHECKOUT/build/typescript" examples/drizzle
        cd "$CHECKOUT/examples/drizzle" && PATH="$CHECKOUT:$PATH" NO_COLOR=1 npm test
        """;
    var url = PostgresServer.newDatabase("template1").substring("jdbc:".length());

    assertThat(Packages.run(folder, script, Map.of("DATABASE_URL", url))).contains("1 passed");
  }

  @Test
  void agentResumesAndEachStepTakesEffectOnceAndInOrder(@TempDir Path folder) {
    var output = Packages.run(folder, "\"$CHECKOUT/examples/agent/run\"", Map.of());

    assertThat(output)
        .containsSubsequence(
            "starts at seq 0",
            "refused: booking.payment_requested is not legal in state held",
            "kills the agent and the executor",
            "starts at seq",
            "charge is called again with the same key, and does nothing",
            "The flow: room_requested, approval_requested, approval_expired, approval_requested",
            "approved, payment_requested, receipt_requested\n",
            "The tool's effects: hold, charge, mail\n")
        .containsOnlyOnce("starts at seq 0");
  }
}
