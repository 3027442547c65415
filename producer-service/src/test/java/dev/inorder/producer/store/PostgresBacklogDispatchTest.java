package dev.inorder.producer.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.kit.postgres.PostgresDatabase;
import dev.inorder.scratch.PostgresServer;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class PostgresBacklogDispatchTest extends BacklogDispatchContract {
  /** Not shared: any open transaction on a server makes scans read dead index entries again. */
  @AutoClose private static PostgresServer server;

  @BeforeAll
  static void startServer() {
    server = PostgresServer.with("fsync=off", "autovacuum=off");
  }

  PostgresBacklogDispatchTest() {
    super(
        PostgresDatabase.open(
            server.place(), ProducerSchema.POSTGRES, InstantSource.system(), _ -> {}));
  }

  /** Statistics are absent, from an outbox without a backlog, or current. */
  @ParameterizedTest
  @ValueSource(strings = {"never", "before", "after"})
  @Tag("proof")
  void postgresReadsNoMoreForALongerBacklog(String analyzed) throws InterruptedException {
    run(APPEND, "long", LONG / 2, "{}", 1, 1);
    if (analyzed.equals("before")) {
      run("ANALYZE outbox");
    }
    run(APPEND, "long", LONG, "{}", LONG / 2 + 1, 0);
    if (analyzed.equals("after")) {
      run("ANALYZE outbox");
    }
    // The server switches to generic plans after ten executions.
    for (int round = 0; round < 12; round++) {
      failAndDeliver(new FlowId("long"));
    }
    assertThat(counter.most().values()).anyMatch(rows -> rows > 0);
    counter.most().forEach((sql, rows) -> assertThat(rows).as(sql).isLessThan(5_000));
  }
}
