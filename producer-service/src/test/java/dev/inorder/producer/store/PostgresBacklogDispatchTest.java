package dev.inorder.producer.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.scratch.Engine;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class PostgresBacklogDispatchTest extends BacklogDispatchContract {
  PostgresBacklogDispatchTest(@TempDir Path folder) {
    super(Engine.POSTGRES, folder);
  }

  /** Statistics are absent, from an outbox without a backlog, or current. */
  @ParameterizedTest
  @ValueSource(strings = {"never", "before", "after"})
  void postgresReadsNoMoreForALongerBacklog(String analyzed) throws InterruptedException {
    run("ALTER TABLE outbox SET (autovacuum_enabled = false)");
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
