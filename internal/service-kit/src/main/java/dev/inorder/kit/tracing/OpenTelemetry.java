package dev.inorder.kit.tracing;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Redaction;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Spans by OTLP over HTTP, as the variables of OpenTelemetry say. */
final class OpenTelemetry implements Tracing {
  private static final int LONGEST_STOP_SECONDS = 2;

  /** Held here: the JVM forgets what is set for a logger that nobody holds. */
  private static final Logger LOG = Logger.getLogger("io.opentelemetry");

  /** Whatever the variables say: metrics and logs have ways of their own. */
  private static final Map<String, String> TRACES_ALONE =
      Map.of("otel.metrics.exporter", "none", "otel.logs.exporter", "none");

  private final SdkTracerProvider provider;
  private final Tracer tracer;

  private OpenTelemetry(SdkTracerProvider provider) {
    this.provider = provider;
    this.tracer = provider.get("dev.inorder");
  }

  /**
   * Starts as the variables say.
   *
   * @throws SettingsInvalid if they have no meaning
   */
  static OpenTelemetry start(String service, Settings settings) {
    var variables =
        settings.all().stream().filter(setting -> setting.name().startsWith("OTEL_")).toList();
    LOG.setUseParentHandlers(false);
    LOG.addHandler(new SLF4JBridgeHandler());
    try {
      var sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> defaults(service))
              .addPropertiesCustomizer(ignored -> trimmed(variables))
              .addPropertiesCustomizer(ignored -> TRACES_ALONE)
              .disableShutdownHook()
              .build()
              .getOpenTelemetrySdk();
      return new OpenTelemetry(sdk.getSdkTracerProvider());
    } catch (RuntimeException e) {
      var cause = e.getCause() == null ? e : e.getCause();
      throw new SettingsInvalid(
          "invalid OTEL_* settings: " + redacted(String.valueOf(cause.getMessage()), variables));
    }
  }

  /** The SDK reads the environment itself, with any quotes and trailing white space. */
  private static Map<String, String> trimmed(List<Setting> variables) {
    return variables.stream()
        .filter(setting -> !setting.text().equals(setting.raw()))
        .collect(
            Collectors.toMap(
                setting -> setting.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                Setting::text,
                (first, ignored) -> first));
  }

  /** The SDK's errors quote headers and URLs, which hold the collector's credentials. */
  private static String redacted(String message, List<Setting> variables) {
    var shown = message;
    for (var setting : variables) {
      shown =
          shown.replace(
              setting.text(),
              setting.name().endsWith("_HEADERS") ? "***" : Redaction.of(setting.text()));
    }
    return shown;
  }

  private static Map<String, String> defaults(String service) {
    return Map.of("otel.service.name", service, "otel.exporter.otlp.protocol", "http/protobuf");
  }

  @Override
  public Span begin(Kind kind, String name, Instant since, Optional<String> parent) {
    var builder =
        tracer
            .spanBuilder(name)
            .setNoParent()
            .setSpanKind(SpanKind.valueOf(kind.name()))
            .setStartTimestamp(since)
            .setAttribute("messaging.system", "inorder")
            .setAttribute("messaging.operation.name", name);
    parent
        .map(OpenTelemetry::context)
        .ifPresent(context -> {
          builder.setParent(Context.root().with(io.opentelemetry.api.trace.Span.wrap(context)));
          if (kind != Kind.PRODUCER) {
            // What the conventions for messages ask for, also where it is the parent.
            builder.addLink(context);
          }
        });
    return new Begun(builder.startSpan());
  }

  @Override
  public void close() {
    provider.shutdown().join(LONGEST_STOP_SECONDS, SECONDS);
  }

  private static SpanContext context(String traceParent) {
    return SpanContext.createFromRemoteParent(
        traceParent.substring(3, 35),
        traceParent.substring(36, 52),
        TraceFlags.fromHex(traceParent, 53),
        TraceState.getDefault());
  }

  private record Begun(io.opentelemetry.api.trace.Span span) implements Span {
    @Override
    public Optional<String> traceParent() {
      var context = span.getSpanContext();
      return context.isValid()
          ? Optional.of(
              "00-%s-%s-%s"
                  .formatted(
                      context.getTraceId(), context.getSpanId(), context.getTraceFlags().asHex()))
          : Optional.empty();
    }

    @Override
    public void end(String flowId, String eventId, String result) {
      span.setAttribute("messaging.message.id", eventId)
          .setAttribute("inorder.flow_id", flowId)
          .setAttribute("inorder.result", result)
          .end();
    }
  }
}
