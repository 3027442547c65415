package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresTwoConsumersTest extends TwoConsumersContract {
  PostgresTwoConsumersTest() {
    engine = Engine.POSTGRES;
  }

  @Test
  void relayWhoseConsumerComesBackOnAWrongDatabaseDeliversNothing() throws IOException {
    var replica = consumerOn(firstDatabase());
    startRelay();
    var relay = keep(Served.relay(producer.port(), replica.port()));
    commitAndAwait("A", replica);
    assertThat(id(replica)).isEqualTo(id(consumer));
    awaitText(replica, "/metrics", "route=\"/progress/consumer\"");
    awaitText(relay, "/health/ready", "200 ");

    shutDown(replica);
    var wrong = restarted(replica, newDatabase());
    commitAndAwait("B", consumer);

    awaitText(relay, "/health/ready", "503 ", id(wrong) + " at ");
    assertThat(flows(wrong, "/inbox")).isEmpty();
    assertNothingLost();
  }

  @Test
  void baseBackupOfTheConsumersServerIsRefusedAndARestartIsNot() throws IOException {
    var server = PostgresServer.with();
    keep(new Served(0, List.of(), server::close));
    consumer = consumerOn(server.url());
    startRelay();
    commitAndAwait("A", consumer);
    var copy = server.synchronousStandby();
    keep(new Served(0, List.of(), copy::close));
    server.query("ALTER SYSTEM RESET synchronous_standby_names");
    copy.promote();
    server.crash();
    server.start();
    commitAndAwait("B", consumer);

    assertCopyIsRefused(consumerOn(copy.url()));
  }
}
