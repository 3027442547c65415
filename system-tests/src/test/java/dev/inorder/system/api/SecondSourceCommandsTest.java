package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.inorder.scratch.Engine;
import dev.inorder.scratch.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Two producers whose flows and events have the same ids: no command mixes them up. */
@ParameterizedClass
@MethodSource("dev.inorder.scratch.Engine#all")
class SecondSourceCommandsTest extends CommandStack {
  private Served second;

  @BeforeEach
  void deliverFromTheFirst() throws IOException {
    connect(producer);
    second = startSecondProducer();
    run(producer, "advance A reserved --amount=3 --event-id=A1 --wait=applied").ok();
    run(producer, "advance D door.opened --event-id=D1 --wait=accepted").ok();
    awaitJson(producer, "/flows/D", "'progress':'blocked'");
  }

  @Test
  void listsShowTheProducersOwnSource() throws IOException {
    deliverFromTheSecond();

    assertThat(run(second, "projection --progress=blocked").ok()).contains("OnlySecond");
    assertThat(run(producer, "projection --progress=blocked").ok()).doesNotContain("OnlySecond");
    assertThat(run(second, "projection A").ok()).contains("held 5");
    assertThat(run(second, "inbox").ok()).contains("OnlySecond");
    assertThat(run(second, "inbox A1 --json").ok()).contains("\"amount\":5");
    assertThat(run(second, "inbox A1 --json --source=" + sourceOf(producer)).ok())
        .contains("\"amount\":3");
    assertThat(run(second, "inbox --source=second").exit(2)).contains("--source must be");
  }

  @Test
  void advisedCommandActsOnTheExplainedSource() throws IOException {
    deliverFromTheSecond();

    var advice = "void D1 --reason TEXT --producer " + url(second);
    assertThat(run(second, "explain D").ok()).contains(advice);
    run(advice + " --consumer=" + url(consumer)).ok();

    assertThat(run(second, "projection D").ok()).contains("last_seq 1");
    assertThat(run(producer, "projection D").ok()).contains("last_seq 0");
  }

  @Test
  void producerThatTheConsumerLacksIsRefusedAndChangesNothing() throws IOException {
    for (var command :
        List.of("inbox", "projection", "void D1 --reason=r", "evict D1 --reason=r", "listen")) {
      assertThat(run(second, command).exit(1))
          .contains("PUT /sources/" + sourceOf(second), "has only " + sourceOf(producer));
    }
    assertThat(run("check" + databases(secondSettings)).exit(1))
        .contains("unknown source", sourceOf(second), "1 inconsistency found");
    assertThat(get(consumer, "/acts")).contains("\"items\":[]");
  }

  @Test
  void unreachableProducerMattersOnlyWithSeveralSources() throws IOException {
    var first = sourceOf(producer);
    shutDown(producer);
    assertThat(run(producer, "inbox").ok()).contains("A1");

    connect(second);
    assertThat(run(producer, "inbox").exit(3))
        .contains("several sources", first, sourceOf(second), "--source ID", "no response");
    assertThat(run(producer, "void D1 --reason=r --source=" + first).ok()).startsWith("voided");
  }

  @Test
  void checkPairsEachProducerWithItsOwnSource() throws IOException {
    deliverFromTheSecond();

    assertThat(run("check" + databases(settings)).ok()).contains("2 in the inbox");
    assertThat(run("check" + databases(secondSettings)).ok()).contains("3 in the inbox");
  }

  @Test
  void backupAndRestoreCoverEverySource() throws IOException {
    assumeThat(engine).isEqualTo(Engine.SQLITE);
    deliverFromTheSecond();
    var source = sourceOf(second);
    var backup = folder.resolve("backup");
    assertThat(run("backup " + backup + databases(secondSettings)).ok())
        .contains("consumer.db." + source, "3 in the inbox");

    var elsewhere = folder.resolve("elsewhere/consumer.db");
    run("restore consumer %s --consumer-db=%s".formatted(backup, elsewhere)).ok();
    settings.put("CONSUMER_DB", elsewhere.toString());
    var restored = keep(Served.consumer(folder, 1000, settings));

    assertThat(get(restored, "/projection/A")).contains("\"held\":3");
    assertThat(get(restored, "/projection/A?source=" + source)).contains("\"held\":5");
  }

  @Test
  void restoreOfSeveralSourcesChangesAllOrNothing() throws IOException {
    assumeThat(engine).isEqualTo(Engine.SQLITE);
    var early = folder.resolve("early");
    var late = folder.resolve("late");
    var databases = databases(settings);
    run("backup " + early + databases).ok();
    deliverFromTheSecond();
    run("backup " + late + databases).ok();
    var first = sourceOf(producer);
    var copy = late.resolve("consumer.db." + sourceOf(second));
    shutDown(consumer);
    var file = Path.of(settings.get("CONSUMER_DB"));
    var before = Files.readAllBytes(file);

    Files.writeString(copy, "damaged");
    assertThat(run("restore consumer " + late + databases).exit(2)).contains("has changed");
    Files.delete(copy);
    assertThat(run("restore consumer " + late + databases).exit(2)).contains(copy + " is missing");
    assertThat(file).hasBinaryContent(before);

    assertThat(run("restore consumer %s --source=%s%s".formatted(late, first, databases)).ok())
        .startsWith("Restored " + file + " from");
    Files.move(file, folder.resolve("lost"));
    assertThat(run("restore consumer " + early + databases).ok())
        .contains(sourceOf(second) + " is not in the backup and stays");
  }

  @Test
  void migrateRefusesToLeaveASourceOut() throws IOException {
    assumeThat(engine == Engine.SQLITE && PostgresServer.isInstalled()).isTrue();
    deliverFromTheSecond();
    var backup = folder.resolve("backup");
    run("backup " + backup + databases(settings)).ok();

    var migrate =
        "migrate --from=%s/consumer.db --to=%s".formatted(backup, PostgresServer.newPlace());
    assertThat(run(migrate).exit(2)).contains(sourceOf(second) + " would be left out");
  }

  private void deliverFromTheSecond() throws IOException {
    connect(second);
    run(second, "advance A reserved --amount=5 --event-id=A1 --wait=applied").ok();
    for (var flow : List.of("D", "OnlySecond")) {
      run(second, "advance %s door.opened --event-id=%<s1".formatted(flow)).ok();
      awaitJson(second, "/flows/" + flow, "'progress':'blocked'", "'accepted':1");
    }
  }

  private String databases(Map<String, String> of) {
    return " --producer-db=%s --consumer-db=%s"
        .formatted(of.get("PRODUCER_DB"), of.get("CONSUMER_DB"));
  }
}
