package dev.inorder.consumer.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.scratch.Engine;
import dev.inorder.scratch.PostgresServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class MarkAppliedPlanTest {
  private static final String FILL =
      """
      INSERT INTO inbox (position, event_id, flow_id, seq, body)
      SELECT n, 'e' || n, 'A', n, '{}' FROM generate_series(1, 30000) AS n\
      """;
  private static final String GENERIC_PLANS =
      "SELECT sum(generic_plans) FROM pg_prepared_statements WHERE statement LIKE 'UPDATE inbox%'";

  @Test
  void postgresCachesAGenericPlanForALargeInbox() {
    try (var database = new SqlStores(Engine.POSTGRES, PostgresServer.newPlace()).database()) {
      long reused =
          database.write(tx -> {
            tx.change(FILL);
            tx.change("ANALYZE inbox");
            InboxPages.listBySeq(tx, new FlowId("A"), 0, 30)
                .forEach(entry -> InboxTable.markApplied(tx, List.of(entry)));
            return tx.find(GENERIC_PLANS, row -> row.integer(1)).orElseThrow();
          });

      assertThat(reused).isGreaterThanOrEqualTo(20);
    }
  }
}
