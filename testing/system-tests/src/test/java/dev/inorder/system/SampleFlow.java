package dev.inorder.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.launcher.client.Client;
import dev.inorder.producer.model.Advance.Placement;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A flow for test load: its requests, and the projection they must lead to. */
public record SampleFlow(FlowId id, Script script) {
  /** The definitions that the scripts need. */
  public static final List<FlowType> TYPES =
      List.of(
          FlowFiles.read(StackTest.HOME.resolve("flows/order.yaml"))
              .getFirst()
              .type()
              .orElseThrow(),
          FlowFiles.read(StackTest.HOME.resolve("flows/agent_run.yaml"))
              .getFirst()
              .type()
              .orElseThrow(),
          FlowType.parse("type: audit".getBytes(UTF_8)));

  /** An ID prefix, a kind and a payload per line, and the resulting state and data. */
  public enum Script {
    BUILT_IN(
        "",
            """
            reserved {"amount":3}
            confirmed {"amount":3}
            released {"amount":3}
            """,
        "released", "\"held\":0"),
    ORDER(
        "eu/42/",
        """
        order.placed {"total":12.50,"buyer":{"name":"Zoë","coupon":"X"}}
        order.item_added {"items":{"a":[1,{"kg":0.10}]}}
        order.item_added {"items":{"b":9007199254740993},"buyer":{"coupon":null}}
        order.paid {"total":19.990000000000000000001}
        order.shipped {}
        """,
        "shipped",
        """
        "data":{"buyer":{"name":"Zoë"},"items":{"a":[1,{"kg":0.10}],"b":9007199254740993},"total":19.990000000000000000001}\
        """),
    AGENT_RUN(
        "订单-7|",
        """
        agent_run.planned {"goal":"退款"}
        agent_run.tool_called {"tool":"find","arguments":{"id":123456789012345678901234567890}}
        agent_run.tool_returned {"cost":0.00000010}
        agent_run.tool_called {"tool":"refund","arguments":{"sum":100.0}}
        agent_run.tool_returned {"tool":null}
        agent_run.finished {}
        """,
        "finished",
        """
        "data":{"arguments":{"id":123456789012345678901234567890,"sum":100.0},"cost":0.00000010,"goal":"退款"}\
        """),
    STREAM(
        "🚚+ann@example.com?%2F#",
        """
        audit.User.LoggedIn {"text":"\\u0000\\n\\"🙂\\\\","":[[],{},null]}
        audit.noted {"n":-1.0}
        audit.noted {"n":-1.0}
        audit.logged-out {}
        """,
        "open",
        "\"type\":\"audit\"");

    private final String prefix;
    private final String events;
    private final String state;
    private final String projected;

    Script(String prefix, String events, String state, String projected) {
      this.prefix = prefix;
      this.events = events;
      this.state = state;
      this.projected = projected;
    }

    public SampleFlow flow(String name) {
      return new SampleFlow(new FlowId(prefix + name), this);
    }
  }

  /** Consecutive numbers take the scripts in turn. */
  public static SampleFlow numbered(int number) {
    return Script.values()[number % Script.values().length].flow("F" + number + "-");
  }

  public static List<SampleFlow> range(int from, int to) {
    return IntStream.range(from, to).mapToObj(SampleFlow::numbered).toList();
  }

  public static long eventsOf(List<SampleFlow> flows) {
    return flows.stream().mapToLong(SampleFlow::length).sum();
  }

  public static void registerTypes(Client... services) {
    for (var service : services) {
      for (var type : TYPES) {
        assertThat(service.put("/flow-types/" + type.name(), type.json()).status()).isEqualTo(201);
      }
    }
  }

  public int length() {
    return Math.toIntExact(script.events.lines().count());
  }

  public Event event(int seq) {
    var line = script.events.lines().toList().get(seq - 1).split(" ", 2);
    return new Event(
        new EventId(id.value() + seq), id, seq, new Kind(line[0]), 1, Data.of(line[1]));
  }

  /** Every other typed request has no {@code expected_seq}. */
  public List<AdvanceRequest> requests() {
    return IntStream.rangeClosed(1, length())
        .mapToObj(seq ->
            new AdvanceRequest(
                event(seq),
                script == Script.BUILT_IN || seq % 2 == 0 ? Placement.EXPECTED : Placement.END))
        .toList();
  }

  /** Requires one effect per event, in order, and the exact projection. */
  public void assertApplied(Client consumer) throws IOException {
    assertThat(consumer.get("/effects?flow_id=" + id.encoded()).body().findValuesAsText("event_id"))
        .isEqualTo(requests().stream().map(request -> request.event().eventId().value()).toList());
    // Compared as text, since parsing would round the numbers.
    try (var body = consumer.url().resolve("/projection/" + id.encoded()).toURL().openStream()) {
      assertThat(new String(body.readAllBytes(), UTF_8))
          .contains(
              "\"state\":\"" + script.state + "\"", "\"last_seq\":" + length(), script.projected);
    }
  }
}
