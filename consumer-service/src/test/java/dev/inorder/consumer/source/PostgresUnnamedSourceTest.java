package dev.inorder.consumer.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.RunningConsumer;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresUnnamedSourceTest extends UnnamedSourceContract {
  PostgresUnnamedSourceTest() {
    engine = Engine.POSTGRES;
  }

  @Test
  void restoreUnderARunningConsumerDoesNotLeaveTheEarlierSourceInPlace() {
    try (var server = PostgresServer.with();
        var early =
            RunningConsumer.with(Map.of("CONSUMER_DB", server.url()), InstantSource.system())) {
      server.client("pg_dump", "--file=unnamed.sql");
      deliver(early, X, "A");
      assertThat(early.get("/progress?source=" + X).status()).isEqualTo(200);
      server.replace();
      server.client("psql", "--single-transaction", "--file=unnamed.sql");
      await().until(() -> early.get("/inbox").status() == 200);
      try (var late =
          RunningConsumer.with(Map.of("CONSUMER_DB", server.url()), InstantSource.system())) {
        deliver(late, Y, "B");
      }

      assertThat(Stream.of("/progress", "/inbox/B1", "/projection"))
          .allSatisfy(path -> assertThat(early.get(path + "?source=" + X)).isEqualTo(UNKNOWN));
    }
  }
}
