package dev.inorder.consumer.store;

import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records and lists operator actions. */
public record OperatorActionStore(Database database) {

  /** Records an operator's request to apply a flow. */
  public void applying(FlowId flow, Signature by, Instant now) {
    database.write(tx -> {
      OperatorActionTable.addApplying(tx, flow, by, now);
      return flow;
    });
  }

  /**
   * Lists the actions, the newest first.
   *
   * @param flow what was done to one flow, or everything where empty
   * @param before only what was done before this position
   */
  public List<OperatorAction> list(Optional<FlowId> flow, long before, int limit) {
    return database.read(view -> OperatorActionTable.list(view, flow, before, limit));
  }
}
