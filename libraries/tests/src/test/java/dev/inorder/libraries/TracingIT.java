package dev.inorder.libraries;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Traces cross the services with the real tracers, as Spring Boot configures them. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class TracingIT {
  private static final String SHORT_UNSAMPLED =
      "00-0000000000000000a3ce929d0e0e4736-00f067aa0ba902b7-00";

  record Seen(ReceivedEvent event, Map<String, String> log) {
    String traceparent() {
      return requireNonNull(event.traceparent());
    }
  }

  /** Answers each flow's first event with a second one. */
  @EnableAutoConfiguration(
      excludeName = {
        "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
        "org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration",
        "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
        "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration"
      })
  record Application(InorderOutbox outbox) {
    static final Map<String, Seen> SEEN = new ConcurrentHashMap<>();

    @InorderHandler(subscription = "${name}")
    void handle(ReceivedEvent event) {
      if (event.seq() == 1) {
        outbox.append(event.flowId(), event.kind(), "{}");
      }
      SEEN.put(
          event.flowId() + event.seq(), new Seen(event, new HashMap<>(MDC.getCopyOfContextMap())));
    }
  }

  private final String name = Stack.newName();

  @ParameterizedTest(name = "{0} with {2}, sampling {3}")
  @CsvSource({
    "Otel, brave, W3C, 1",
    "Otel, brave, B3_MULTI, 0",
    "Brave, otel, W3C, 0",
    "Brave, otel, B3, 1"
  })
  void flowIsOneTrace(String bridge, String excluded, String propagation, int sampling) {
    Stack.subscribe(name, "log." + name);
    try (var context = start(excluded, propagation, sampling)) {
      var tracer = context.getBean(Tracer.class);
      assertThat(tracer.getClass().getSimpleName()).startsWith(bridge);
      var request = Observation.start("request", context.getBean(ObservationRegistry.class));
      String own =
          request.scoped(() -> {
            append(context, "own", "");
            append(context, "explicit", Stack.TRACE);
            append(context, "short", SHORT_UNSAMPLED);
            var span = requireNonNull(tracer.currentSpan()).context();
            return "00-%s-%s-0%d".formatted(span.traceId(), span.spanId(), sampling);
          });
      request.stop();
      append(context, "untraced", "");

      assertContinues("own", own);
      assertContinues("explicit", Stack.TRACE);
      assertContinues("short", SHORT_UNSAMPLED);
      var untraced = seen("untraced", 1);
      assertThat(untraced.event().traceparent()).isNull();
      assertThat(seen("untraced", 2).traceparent())
          .contains(untraced.log().get("traceId"))
          .doesNotContain(own.substring(3, 35));
    } finally {
      Stack.request(Stack.CONSUMER, "DELETE", "/subscriptions/" + name, "{\"force\":true}");
    }
  }

  private void assertContinues(String flow, String traceparent) {
    var first = seen(flow, 1);
    var second = seen(flow, 2);
    assertThat(first.traceparent()).isEqualTo(traceparent);
    var handlersSpan = requireNonNull(first.log().get("spanId"));
    assertThat(traceparent).doesNotContain(handlersSpan);
    assertThat(second.traceparent())
        .isEqualTo(traceparent.substring(0, 36) + handlersSpan + traceparent.substring(52));
    assertThat(traceparent).contains(second.log().get("traceId") + "-");
    assertThat(second.log())
        .containsEntry("flow_id", name + flow)
        .containsEntry("event_id", second.event().eventId());
  }

  private Seen seen(String flow, int seq) {
    Stack.eventually(() -> assertThat(Application.SEEN).containsKey(name + flow + seq));
    return requireNonNull(Application.SEEN.get(name + flow + seq));
  }

  private void append(ConfigurableApplicationContext context, String flow, String traceparent) {
    var outbox = context.getBean(InorderOutbox.class);
    var event = outbox.event(name + flow, "log." + name, "{}");
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(status ->
            outbox.append(traceparent.isEmpty() ? event : event.withTraceparent(traceparent)));
  }

  private ConfigurableApplicationContext start(String excluded, String propagation, int sampling) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .logStartupInfo(false)
        .run(
            "--name=" + name,
            "--spring.datasource.url=" + Stack.APP_URL,
            "--spring.autoconfigure.exclude=${%s-configurations},${unused-configurations}"
                .formatted(excluded),
            "--management.tracing.propagation.type=" + propagation,
            "--management.tracing.sampling.probability=" + sampling,
            "--inorder.handlers.declare=false",
            "--inorder.handlers.poll-interval=20ms");
  }
}
