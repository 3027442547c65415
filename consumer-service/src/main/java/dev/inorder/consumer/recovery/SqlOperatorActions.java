package dev.inorder.consumer.recovery;

import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What was done by hand, in consumer.db. */
public record SqlOperatorActions(Database database) implements OperatorActions {

  @Override
  public void applying(FlowId flow, Signature by, Instant now) {
    database.write(tx -> {
      OperatorActionTable.addApplying(tx, flow, by, now);
      return flow;
    });
  }

  @Override
  public List<Action> list(Optional<FlowId> flow, long before, int limit) {
    return database.read(view -> OperatorActionTable.list(view, flow, before, limit));
  }
}
