package dev.inorder.spring;

import dev.inorder.client.EraseRefusedException;
import org.springframework.dao.DataAccessException;

/** An erasure was refused. The transaction rolls back, even if this exception is caught. */
public final class FlowNotErasedException extends DataAccessException {
  private final EraseRefusedException.Reason reason;

  FlowNotErasedException(EraseRefusedException refusal) {
    super(refusal.getMessage(), refusal);
    this.reason = refusal.reason();
  }

  /** Why the erasure was refused. */
  public EraseRefusedException.Reason reason() {
    return reason;
  }
}
