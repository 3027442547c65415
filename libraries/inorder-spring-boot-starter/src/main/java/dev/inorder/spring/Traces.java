package dev.inorder.spring;

import dev.inorder.event.TraceParent;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Knows which trace the current thread is in. It looks its beans up when it first needs them. */
final class Traces {
  private static final boolean HAS_TRACING =
      ClassUtils.isPresent("io.micrometer.tracing.Tracer", Traces.class.getClassLoader());

  /** Lets a service without a tracer pass on the trace of the event that it handles. */
  private static final ThreadLocal<@Nullable String> HANDLED = new ThreadLocal<>();

  private final SingletonSupplier<ObservationRegistry> registry;
  private final SingletonSupplier<Optional<Supplier<Optional<String>>>> tracer;

  Traces(BeanFactory beans) {
    this.registry =
        SingletonSupplier.of(() ->
            beans
                .getBeanProvider(ObservationRegistry.class)
                .getIfUnique(() -> ObservationRegistry.NOOP));
    this.tracer =
        SingletonSupplier.of(() -> HAS_TRACING ? CurrentSpan.find(beans) : Optional.empty());
  }

  /** Saves a worker from looking them up, which it cannot do once the context is closing. */
  void findBeans() {
    registry.obtain();
    tracer.obtain();
  }

  ObservationRegistry registry() {
    return registry.obtain();
  }

  boolean hasTracer() {
    return tracer.obtain().isPresent();
  }

  /** The W3C trace context of the current span, or else of the event that is being handled. */
  @Nullable String current() {
    return tracer.obtain().flatMap(Supplier::get).orElse(HANDLED.get());
  }

  /** Sets the trace context of the event that this thread handles, and returns the previous one. */
  static @Nullable String handling(@Nullable String traceparent) {
    var previous = HANDLED.get();
    if (traceparent == null) {
      HANDLED.remove();
    } else {
      HANDLED.set(traceparent);
    }
    return previous;
  }

  /**
   * A class of its own, so that it is loaded only where Micrometer Tracing is present. It asks no
   * propagator, because the application's may not write W3C headers.
   */
  private record CurrentSpan(Tracer tracer) implements Supplier<Optional<String>> {
    static Optional<Supplier<Optional<String>>> find(BeanFactory beans) {
      return Optional.ofNullable(beans.getBeanProvider(Tracer.class).getIfUnique())
          .filter(found -> !found.equals(Tracer.NOOP))
          .map(CurrentSpan::new);
    }

    @Override
    public Optional<String> get() {
      var span = tracer.currentTraceContext().context();
      if (span == null) {
        return Optional.empty();
      }
      // Brave's trace IDs may have 64 bits.
      var traceId = "0".repeat(Math.max(0, 32 - span.traceId().length())) + span.traceId();
      var flags = Boolean.TRUE.equals(span.sampled()) ? "01" : "00";
      return TraceParent.parse(String.join("-", "00", traceId, span.spanId(), flags))
          .map(TraceParent::value);
    }
  }
}
