package dev.inorder.kit.operations;

import java.util.Optional;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * What a line of the log is about. In JSON each of these is a member of its own, by the same name
 * in every program; people read the text, which has to name them, too.
 */
public final class LogMembers {
  private LogMembers() {}

  /** Has a line be about an event, and about its trace where that is known. */
  public static LoggingEventBuilder of(
      LoggingEventBuilder line, String flowId, String eventId, Optional<String> traceId) {
    var event = of(line, flowId).addKeyValue("event_id", eventId);
    return traceId.map(trace -> event.addKeyValue("trace_id", trace)).orElse(event);
  }

  /** Has a line be about a flow. */
  public static LoggingEventBuilder of(LoggingEventBuilder line, String flowId) {
    return line.addKeyValue("flow_id", flowId);
  }
}
