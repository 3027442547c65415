package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.LoggedWarnings;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Isolated;

/** A proxy makes a reader and its producer look like release 0.3 to each other. */
@Tag("proof")
@Isolated("reads the log")
class OldPeerTest extends Network {
  private static final String ONLY_ORDERS = BEGINNING + ", types: [order]";

  @AutoClose private final LoggedWarnings log = new LoggedWarnings();

  @Test
  void droppedTypeMakesEachEndNameTheOtherOnce() throws Exception {
    var orders = orders(Engine.SQLITE);
    try (var proxy = asOld(orders)) {
      var mail = node(Engine.SQLITE, "mail").start(proxy.upstreams());
      deliver(orders, mail, "refund", "R");
      assertThat(warnings()).isEmpty();

      mail.start(proxy.upstreams(ONLY_ORDERS));
      deliver(orders, mail, "order", "A");
      deliver(orders, mail, "order", "B");

      var rest =
          " is too old for the erasures of a dropped type, so the reader keeps those payloads; upgrade it to release 0.4 or newer";
      assertThat(warnings()).containsExactly("reader mail" + rest, "upstream orders" + rest);
    }
  }

  @Test
  void droppedTypeBetweenCurrentNodesIsNoReasonToWarn() throws Exception {
    var orders = orders(Engine.SQLITE);
    var mail = reader(Engine.SQLITE, "mail", orders, BEGINNING);
    deliver(orders, mail, "refund", "R");

    mail.start(upstreams(orders.asUpstream(ONLY_ORDERS)));
    deliver(orders, mail, "order", "A");

    assertThat(warnings()).isEmpty();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void replicasWithDifferentTypesNameTheUpstream() throws Exception {
    var orders = orders(Engine.SQLITE);
    try (var proxy = asOld(orders)) {
      var mail = node(Engine.POSTGRES, "mail").start(proxy.upstreams(ONLY_ORDERS));
      deliver(orders, mail, "order", "A");
      assertThat(warnings()).isEmpty();

      node("mail", mail.database()).start(proxy.upstreams(BEGINNING + ", types: [refund]"));

      eventually(() ->
          assertThat(warnings())
              .anyMatch(line ->
                  line.matches("upstream orders .* replicas with different types.* 0\\.4 .*")));
    }
  }

  @Test
  void resumedProducerNamesTheReader() throws Exception {
    var orders = orders(Engine.SQLITE);
    try (var proxy = asOld(orders)) {
      var mail = node(Engine.SQLITE, "mail").start(proxy.upstreams());
      deliver(orders, mail, "order", "A");
      orders.inOutbox("UPDATE epoch SET incarnation = 'earlier'");
      orders.restart();
      at(orders, "resume --as-it-is").exit(0);

      deliver(orders, mail, "order", "B");

      assertThat(warnings())
          .singleElement()
          .asString()
          .contains("reader mail", "reused seqs", "release 0.4");
    }
  }

  private static FeedProxy asOld(TestNode producer) throws Exception {
    var proxy = new FeedProxy(producer);
    proxy.ignoresCopies = true;
    return proxy;
  }

  private static void deliver(TestNode producer, TestNode reader, String type, String flow) {
    producer.append(type + ".noted", flow, 1);
    eventually(
        () -> assertThat(reader.consumer("/projection/" + flow).path("last_seq").asInt()).isOne());
  }

  private List<String> warnings() {
    return log.containing("too old");
  }
}
