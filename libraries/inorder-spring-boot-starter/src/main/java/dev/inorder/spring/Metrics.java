package dev.inorder.spring;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;

/** What the starter measures. The defaults are for applications without Micrometer. */
interface Metrics {
  Metrics NONE = new Metrics() {};

  default void appended(String result) {}

  default void appendedFast() {}

  default Worker.Listener listener(String subscription) {
    return new Worker.Listener() {};
  }

  /** The meters that docs/develop/java.md lists. */
  record MicrometerMetrics(MeterRegistry registry) implements Metrics {
    static Metrics find(BeanFactory beans) {
      var registry = beans.getBeanProvider(MeterRegistry.class).getIfUnique();
      return registry == null ? NONE : new MicrometerMetrics(registry);
    }

    @Override
    public void appended(String result) {
      registry.counter("inorder.appends", "result", result).increment();
    }

    @Override
    public void appendedFast() {
      registry.counter("inorder.appends.fast").increment();
    }

    @Override
    public Worker.Listener listener(String subscription) {
      // The Micrometer of Spring Boot 3.5 lacks the overloads for Tags.
      Iterable<Tag> tags = Tags.of("subscription", subscription);
      Iterable<Tag> ofHandled = Tags.concat(tags, "result", "handled");
      Iterable<Tag> ofFailed = Tags.concat(tags, "result", "failed");
      var handled = registry.counter("inorder.handler.events", ofHandled);
      var failed = registry.counter("inorder.handler.events", ofFailed);
      var retries = registry.counter("inorder.handler.retries", tags);
      var batches = registry.timer("inorder.handler.batches", tags);
      return new Worker.Listener() {
        @Override
        public void handled(List<ReceivedEvent> events, Duration duration) {
          handled.increment(events.size());
          batches.record(duration);
        }

        @Override
        public void failed(ReceivedEvent event, Throwable error) {
          failed.increment();
        }

        @Override
        public void retrying(Throwable error) {
          retries.increment();
        }
      };
    }
  }
}
