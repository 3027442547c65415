package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.LedgerCheck;
import dev.inorder.check.Report;
import dev.inorder.event.AdvanceWord;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.PatientClient;
import dev.inorder.system.Processes;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@code ./inorder migrate}, with the programs before and after it. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Processes({})
class MigrateIT extends StackTest {
  private static final int FLOWS = 50;

  private final PatientClient client = new PatientClient(this::producer);
  private final Storage.Server producerDb = new Storage.Server(PostgresServer.newPlace());
  private final Storage.Server consumerDb = new Storage.Server(PostgresServer.newPlace());

  @Test
  void whatWasInFilesGoesOnOnAServerThoughTheMoveWasBrokenOff() throws Exception {
    stack.startAll();
    SampleFlow.registerTypes(producer(), consumer());
    var flows = SampleFlow.range(0, FLOWS);
    flows.forEach(client::advance);
    await().until(() -> consumerTables().count("effect") == SampleFlow.eventsOf(flows));
    stack.stop(Service.CONSUMER);
    var unfinished = SampleFlow.Script.ORDER.flow("A");
    var steps = unfinished.requests();
    assertThat(client.ask(steps.getFirst())).isEqualTo(AdvanceWord.COMMITTED);
    stack.close();

    var brokenOff = migrate(Service.PRODUCER, producerDb);
    assertThat(
            brokenOff.inputReader().lines().anyMatch(line -> line.endsWith(producerDb.toString())))
        .isTrue();
    assertThat(brokenOff.inputReader().lines().anyMatch("flow: 51"::equals)).isTrue();
    brokenOff.descendants().forEach(ProcessHandle::destroyForcibly);
    brokenOff.destroyForcibly().waitFor();
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      var whole = migrate(service, service == Service.PRODUCER ? producerDb : consumerDb);
      assertThat(whole.inputReader().lines())
          .last()
          .asString()
          .startsWith("migration complete")
          .endsWith(".db.moved");
      assertThat(whole.waitFor()).isZero();
      assertThat(stack.database(service)).doesNotExist();
    }

    prepare();
    stack.start(Service.PRODUCER, Map.of("PRODUCER_DB", producerDb.url()));
    stack.start(Service.CONSUMER, Map.of("CONSUMER_DB", consumerDb.url()));
    stack.start(Service.RELAY);
    assertThat(client.ask(steps.getFirst())).isEqualTo(AdvanceWord.EXISTING);
    assertThat(flows)
        .allMatch(flow -> client.ask(flow.requests().getLast()) == AdvanceWord.EXISTING);
    client.advance(unfinished);
    await()
        .until(() ->
            check().counted(Report.Count.APPLIED) == SampleFlow.eventsOf(flows) + steps.size());
    unfinished.assertApplied(consumer());
    assertThat(flows).allSatisfy(flow -> flow.assertApplied(consumer()));
    assertThat(check().faults()).isEmpty();
  }

  private Report check() {
    return LedgerCheck.of(producerDb, consumerDb, client.told());
  }

  private Process migrate(Service service, Storage.Server to) throws IOException {
    return startMigrate(stack.database(service).toString(), to.url());
  }
}
