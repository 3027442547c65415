package dev.inorder.client.internal;

import dev.inorder.types.FlowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A way to append the ordinary event that costs less than the function append_validated. */
public interface FastAppend {
  FastAppend NONE = (connection, event) -> OptionalLong.empty();

  /** Returns the seq, or nothing if it has written nothing and the function must decide. */
  OptionalLong append(Connection connection, Validated event) throws SQLException;

  /**
   * An event that is valid according to a definition, which may be outdated.
   *
   * @param outbox the name of the producer's schema, in quotes
   * @param payload in canonical form
   */
  record Validated(
      String outbox,
      FlowType type,
      String flowId,
      String kind,
      String payload,
      @Nullable String eventId,
      @Nullable Long expectedSeq,
      int schema,
      @Nullable String traceparent) {}
}
