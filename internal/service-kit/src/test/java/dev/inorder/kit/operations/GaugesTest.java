package dev.inorder.kit.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proof")
class GaugesTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void oneReadingIsEnoughForAllOfThem() {
    var readings = new AtomicInteger();
    new Gauges<>(registry, readings::incrementAndGet)
        .show("a", "", reading -> reading)
        .show("b", "", Tags.of("word", "one"), reading -> 10 * reading)
        .show("b", "", Tags.of("word", "two"), reading -> 20 * reading);
    assertThat(registry.scrape())
        .contains("\na 1.0\n", "\nb{word=\"one\"} 10.0\n", "\nb{word=\"two\"} 20.0\n");
    assertThat(readings).hasValue(1);
  }

  @Test
  void thoseThatCannotBeReadAreNotANumberAndTheOthersAreTold() {
    var attempts = new AtomicInteger();
    new Gauges<Integer>(
            registry,
            () -> {
              throw new IllegalStateException("attempt " + attempts.incrementAndGet());
            })
        .show("a", "", reading -> reading)
        .show("b", "", reading -> reading);
    new Gauges<>(registry, () -> 3).show("c", "", reading -> reading);
    assertThat(registry.scrape()).contains("\na NaN\n", "\nb NaN\n", "\nc 3.0\n");
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aReadingThatHangsKeepsNobodyWaitingAndHasNoSecondBesideIt() {
    var attempts = new AtomicInteger();
    var end = new CompletableFuture<Integer>();
    new Gauges<>(
            registry,
            () -> {
              attempts.incrementAndGet();
              return end.join();
            })
        .show("a", "", reading -> reading);
    assertThat(registry.scrape()).contains("\na NaN\n");
    assertThat(registry.scrape()).contains("\na NaN\n");
    assertThat(attempts).hasValue(1);
    end.complete(3);
    await().untilAsserted(() -> assertThat(registry.scrape()).contains("\na 3.0\n"));
  }

  @Test
  void whileAReadingTakesLongTheLastOneIsShown() {
    var attempts = new AtomicInteger();
    var end = new CompletableFuture<Integer>();
    new Gauges<>(registry, () -> attempts.incrementAndGet() == 1 ? 1 : end.join())
        .show("a", "", reading -> reading);
    await()
        .until(() -> {
          assertThat(registry.scrape()).contains("\na 1.0\n");
          return attempts.get() == 2;
        });
    end.complete(2);
    await().untilAsserted(() -> assertThat(registry.scrape()).contains("\na 2.0\n"));
  }
}
