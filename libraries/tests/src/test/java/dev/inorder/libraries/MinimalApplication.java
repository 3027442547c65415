package dev.inorder.libraries;

import dev.inorder.client.NewEvent;
import dev.inorder.client.ProducerClient;
import dev.inorder.client.Stage;
import dev.inorder.client.WebhookVerifier;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Uses every part of the libraries once, and prints the results. {@link OptionalDependenciesIT}
 * runs it.
 */
@EnableAutoConfiguration
class MinimalApplication {
  private final CompletableFuture<Due> handled = new CompletableFuture<>();

  record Due(BigDecimal total, LocalDate date) {}

  @InorderHandler(subscription = "minimal")
  void handle(Due due) {
    handled.complete(due);
  }

  /** The arguments are the database, the producer and its token. */
  public static void main(String[] arguments) throws Exception {
    try (var context =
        SpringApplication.run(
            MinimalApplication.class,
            "--spring.datasource.url=" + arguments[0],
            "--spring.main.lazy-initialization=true")) {
      var outbox = context.getBean(InorderOutbox.class);
      var transaction = context.getBean(TransactionTemplate.class);
      var due = new Due(new BigDecimal("12.50"), LocalDate.of(2030, 1, 2));
      transaction.executeWithoutResult(status -> outbox.append("minimal", "log.minimal", due));
      System.out.println(context.getBean(MinimalApplication.class).handled.get());
      try {
        transaction.executeWithoutResult(
            status -> outbox.append("minimal:2", "order.placed", "{}"));
      } catch (EventRefusedException e) {
        System.out.println(e.violations());
      }
    }
    var producer = ProducerClient.builder(URI.create(arguments[1])).token(arguments[2]).build();
    var builtIn =
        NewEvent.of("minimal:3", "reserved", "{\"amount\":3}")
            .withExpectedSeq(0)
            .withEventId("minimal-3");
    System.out.println(producer.advance(builtIn, Stage.APPLIED));

    var secret = "whsec_" + "A".repeat(32);
    var body =
        "{\"event\":{\"payload\":{\"amount\":3},\"seq\":1}}".getBytes(StandardCharsets.UTF_8);
    var signed =
        Seal.ofMessage(
            "id", body, Instant.now(), List.of(SealingSecret.parse(secret).orElseThrow()));
    System.out.println(new WebhookVerifier(secret).verify(signed.headers()::get, body));

    var test = new KitJdbcSliceIT();
    new TestContextManager(KitJdbcSliceIT.class).prepareTestInstance(test);
    test.append("1", "diary.a");
    test.inorder.deliverAppended();
    System.out.println(test.warehouse.seen.get(0));
  }
}
