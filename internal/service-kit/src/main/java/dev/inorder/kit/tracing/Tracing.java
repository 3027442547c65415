package dev.inorder.kit.tracing;

import dev.inorder.kit.service.Settings;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells a collector of traces what was done, and how long it took. Where somebody stands in a trace
 * is said as in the W3C header {@code traceparent}.
 */
public interface Tracing extends AutoCloseable {

  /**
   * Starts to tell where the variables name a collector. Otherwise nothing of OpenTelemetry is
   * loaded.
   *
   * @param service what the spans come from, unless the variables say otherwise
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if the variables of OpenTelemetry have
   *     no meaning
   */
  static Optional<Tracing> start(String service, Settings settings) {
    boolean isOn =
        settings.has("OTEL_EXPORTER_OTLP_ENDPOINT")
            || settings.has("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
    return isOn ? Optional.of(OpenTelemetry.start(service, settings)) : Optional.empty();
  }

  /**
   * Begins a span.
   *
   * @param since when it began
   * @param parent where it belongs; without one it begins a trace
   */
  Span begin(Kind kind, String name, Instant since, Optional<String> parent);

  /** Gives up to two seconds to tell what was not told yet. */
  @Override
  void close();

  /** What a span is in the way of a message. */
  enum Kind {
    /** It makes the message. */
    PRODUCER,
    /** It hands messages on. */
    CLIENT,
    /** It acts on the message. */
    CONSUMER
  }

  /** Something that is being done. */
  interface Span {
    /** Where it stands, for those that come after it; nothing where no trace is known. */
    Optional<String> traceParent();

    /** Ends it, and says which message it was about and what came of that. */
    void end(String flowId, String eventId, String result);
  }
}
