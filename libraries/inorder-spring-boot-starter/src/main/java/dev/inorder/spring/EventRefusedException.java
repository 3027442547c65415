package dev.inorder.spring;

import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.Violation;
import java.util.List;
import org.springframework.dao.DataAccessException;

/** An event was not appended. The transaction rolls back, even if this exception is caught. */
public final class EventRefusedException extends DataAccessException {
  private final AppendRefusedException refusal;

  EventRefusedException(AppendRefusedException refusal) {
    super(refusal.getMessage(), refusal);
    this.refusal = refusal;
  }

  /** Why the event was refused. */
  public AppendRefusedException.Reason reason() {
    return refusal.reason();
  }

  /** The invalid values; empty if the database refused the event. */
  public List<Violation> violations() {
    return refusal.violations();
  }
}
