package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.test.AutoConfigureInorder;
import dev.inorder.test.Delivery;
import dev.inorder.test.InorderTester;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/** What the test kit does in every kind of Spring Boot test, here on H2. */
@AutoConfigureInorder(upstreamFlows = "classpath:upstream-flows/")
@Import(KitContract.Warehouse.class)
@TestPropertySource(
    properties = {
      "spring.application.name=Main Warehouse",
      "inorder.flows=classpath:kit-flows/",
      "spring.jackson.property-naming-strategy=SNAKE_CASE",
      "inorder.handlers.enabled=true"
    })
abstract class KitContract {
  private static final Weight ONE = new Weight(new BigDecimal("1.5"));

  @Autowired InorderTester inorder;
  @Autowired InorderOutbox outbox;
  @Autowired Warehouse warehouse;
  @Autowired JdbcTemplate jdbc;
  @Autowired TransactionTemplate transaction;

  record Weight(BigDecimal netWeight) {}

  interface Action {
    void run(ReceivedEvent event) throws Exception;
  }

  static class Warehouse {
    final StarterContract.Items items;
    final InorderOutbox outbox;
    final List<ReceivedEvent> seen = new ArrayList<>();
    Action then = event -> {};

    Warehouse(StarterContract.Items items, InorderOutbox outbox) {
      this.items = items;
      this.outbox = outbox;
    }

    @InorderHandler(subscription = "pack", kinds = "sale.made", schema = 1)
    void pack(Weight weight, ReceivedEvent event) throws Exception {
      items.add(event.flowId(), weight.netWeight());
      outbox.append("parcel:" + event.flowId(), "parcel.packed", weight);
      then.run(event);
    }

    @InorderHandler(subscription = "send", kinds = "parcel.packed")
    void send(ReceivedEvent event) {
      outbox.append(event.flowId(), "parcel.sent", "{}");
    }

    @InorderHandler(subscription = "audit", kinds = "sale.audited", source = "shop")
    void audit(ReceivedEvent event) {
      seen.add(event);
    }

    @InorderHandler(
        subscription = "watch",
        kinds = {"sale.noted", "sale.@erased", "diary.*", "diary.@erased", "parcel.*", "other.*"},
        schema = InorderHandler.ANY_SCHEMA)
    void watch(ReceivedEvent event) throws Exception {
      seen.add(event);
      then.run(event);
    }

    @InorderHandler(subscription = "zeal", kinds = "sale.noted")
    void note(ReceivedEvent event) {
      items.add("noted " + event.flowId(), BigDecimal.ONE);
    }
  }

  @BeforeEach
  void reset() {
    assertThat(inorder.appended()).isEmpty();
    jdbc.execute("DELETE FROM item");
    warehouse.seen.clear();
    warehouse.then = event -> {};
  }

  void append(String flow, String... kinds) {
    transaction.executeWithoutResult(
        status -> List.of(kinds).forEach(kind -> outbox.append(flow, kind, ONE)));
  }

  List<String> items() {
    return jdbc.query("SELECT id FROM item ORDER BY id", (row, number) -> row.getString(1));
  }

  @Test
  void handlerWritesAndAppendsWithTheApplicationsMapper() {
    inorder.deliver("1", "sale.made", ONE);

    assertThat(items()).containsExactly("1");
    assertThat(inorder.appended("parcel:2")).isEmpty();
    assertThat(inorder.appended("parcel:1"))
        .singleElement()
        .satisfies(event -> {
          assertThat(event.source()).isEqualTo("main-warehouse");
          assertThat(event.payload()).isEqualTo("{\"net_weight\":1.5}");
          assertThat(inorder.payload(event, Weight.class)).isEqualTo(ONE);
        });
  }

  @Test
  void failedHandlerRollsBackOnlyItsOwnWorkAndCanBeRetried() {
    transaction.executeWithoutResult(status -> warehouse.items.add("before", BigDecimal.ONE));
    append("d", "diary.a");
    var failure = new IOException("no label");
    warehouse.then =
        event -> {
          throw failure;
        };

    assertThatThrownBy(() -> inorder.deliver("1", "sale.made", ONE)).isSameAs(failure);
    assertThat(items()).containsExactly("before");
    assertThat(inorder.appended()).map(ReceivedEvent::kind).containsExactly("diary.a");

    warehouse.then = warehouse.seen::add;
    inorder.deliver("1", "sale.made", ONE);
    assertThat(items()).containsExactly("1", "before");
    assertThat(inorder.appended("parcel:1")).map(ReceivedEvent::seq).containsExactly(1L);
    assertThat(warehouse.seen).map(ReceivedEvent::seq).containsExactly(1L);
  }

  @Test
  void constraintViolationFailsTheDeliveryAndNotTheNextOne() {
    inorder.deliver("1", "sale.noted", "{}");
    assertThatThrownBy(() -> inorder.deliver("1", "sale.noted", "{}"))
        .isInstanceOf(DataAccessException.class);
    inorder.deliver("2", "sale.noted", "{}");
    assertThat(items()).containsExactly("noted 1", "noted 2");
  }

  @Test
  void swallowedRefusalFailsTheDeliveryEachTime() {
    warehouse.then =
        event ->
            assertThatThrownBy(() -> outbox.append("2", "parcel.sent", "{}"))
                .isInstanceOf(EventRefusedException.class)
                .hasNoSuppressedExceptions();
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> inorder.deliver("1", "sale.made", ONE))
          .isInstanceOf(UnexpectedRollbackException.class);
    }
    assertThat(items()).isEmpty();
    assertThat(inorder.appended()).isEmpty();
  }

  @Test
  void oneSubscriptionsFailureDoesNotStopAnother() {
    warehouse.then = event -> assertThat(event.flowId()).isEmpty();
    assertThatThrownBy(() -> inorder.deliver("1", "sale.noted", "{}"))
        .isInstanceOf(AssertionError.class);
    assertThat(items()).containsExactly("noted 1");
  }

  @Test
  void deliveryHasItsOptionsAndTheNextSeqOfItsSourcesFlow() {
    var noted = Delivery.of("1", "other.noted", "{ \"b\": 1, \"a\": 2 }");
    inorder.deliver(noted);
    inorder.deliver("1", "sale.audited", "{}");
    inorder.deliver(noted.withSource("shop").withSchema(3).withEventId("e"));
    inorder.deliver("1", "sale.@erased", "{}");

    assertThat(warehouse.seen)
        .map(event -> event.source() + " " + event.seq())
        .containsExactly("upstream 1", "shop 1", "shop 2", "upstream 2");
    assertThat(warehouse.seen.get(2))
        .isEqualTo(new ReceivedEvent("shop", "1", 2, "e", "other.noted", 3, "{\"a\":2,\"b\":1}"));
  }

  @Test
  void eventThatCouldNeverArriveOrHasNoHandlerIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> inorder.deliver("1", "sale.made", "{}"))
        .withMessageContaining("/payload/net_weight");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> inorder.deliver("1", "parcel.typo", "{}"))
        .withMessageContaining("has no event parcel.typo");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> inorder.deliver("1", "sale.ignored", "{}"))
        .withMessageContainingAll("covers sale.ignored", "pack=[sale.made]", "@Import");
    assertThatIllegalStateException()
        .isThrownBy(() -> inorder.deliver(Delivery.of("1", "sale.made", ONE).withSchema(2)))
        .withMessageContaining("with schema 2");
    assertThatThrownBy(() -> append("1", "sale.made"))
        .isInstanceOf(EventRefusedException.class)
        .hasMessageContaining("unknown flow type sale; add its file to classpath:kit-flows/");
  }

  @Test
  void appendedEventsAreDeliveredOnceUntilNoneIsLeft() {
    inorder.deliver("1", "sale.made", ONE);
    append("d", "diary.a");
    transaction.executeWithoutResult(status -> outbox.erase("d", "anna", "ticket 7"));
    inorder.deliverAppended();
    inorder.deliverAppended();

    assertThat(warehouse.seen)
        .isEqualTo(inorder.appended())
        .map(ReceivedEvent::kind)
        .containsExactly("parcel.packed", "diary.a", "diary.@erased", "parcel.sent");
  }

  @Test
  void failedEventStallsOnlyItsFlowUntilTheNextCall() {
    append("a", "diary.bad", "diary.later");
    append("b", "diary.other");
    warehouse.then = event -> assertThat(event.kind() + event.attempt()).isNotEqualTo("diary.bad1");

    assertThatThrownBy(inorder::deliverAppended).isInstanceOf(AssertionError.class);
    inorder.deliverAppended();

    assertThat(warehouse.seen)
        .map(ReceivedEvent::kind)
        .containsExactly("diary.bad", "diary.other", "diary.bad", "diary.later");
  }

  @Test
  void timeoutFiresOnceEachTimeThatItsStateIsEntered() {
    append("p", "parcel.packed");
    inorder.deliverAppended();
    inorder.fireTimeout("p");
    assertThat(warehouse.seen.get(2))
        .extracting(ReceivedEvent::kind, ReceivedEvent::schema, ReceivedEvent::payload)
        .containsExactly("parcel.reminded", 2, "{}");

    append("p", "parcel.scanned");
    assertThatIllegalStateException()
        .isThrownBy(() -> inorder.fireTimeout("p"))
        .withMessage("Flow p is in the state sent, whose timeout has already fired");

    append("p", "parcel.returned");
    inorder.fireTimeout("p");
    assertThat(warehouse.seen).last().extracting(ReceivedEvent::kind).isEqualTo("parcel.expired");
    assertThatIllegalStateException()
        .isThrownBy(() -> inorder.fireTimeout("p"))
        .withMessage("Flow p is in the state gone, which has no timeout");
    assertThatIllegalStateException()
        .isThrownBy(() -> inorder.fireTimeout("q"))
        .withMessage("Flow q has no events");
  }

  @Test
  void withoutATracerTheHandlerHasItsLogContextAndPassesTheTraceOn() {
    var trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    warehouse.then =
        event -> {
          assertThat(MDC.get("flow_id")).isEqualTo("1");
          assertThat(MDC.get("event_id")).isEqualTo(event.eventId());
        };
    MDC.put("flow_id", "outer");
    try {
      inorder.deliver(Delivery.of("1", "sale.made", ONE).withTraceparent(trace));
      assertThatThrownBy(() -> inorder.deliver("2", "sale.made", ONE))
          .isInstanceOf(AssertionError.class);
      assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("flow_id", "outer"));
    } finally {
      MDC.clear();
    }
    append("d", "diary.a");
    assertThat(inorder.appended()).map(ReceivedEvent::traceparent).containsExactly(trace, null);
  }
}
