package dev.inorder.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.client.ProducerClient.Attempts;
import dev.inorder.event.FlowId;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads flows through the producer's HTTP API, with the results of its SQL functions. */
record HttpFlows(Transport transport) {
  /** Sends a GET request until the attempts are final or the timeout has passed. */
  interface Transport {
    void get(String path, Attempts attempts) throws InterruptedException;
  }

  FlowState readFlow(String flowId, String type) throws IOException, InterruptedException {
    var path = "/flows/" + checked(flowId).encoded();
    var response = get(path);
    if (response.status == 404) {
      // This fails at a wrong URL, whose 404 must not be taken for a new flow.
      get("/flows?limit=1").json();
    }
    long seq = response.status == 404 ? 0 : response.json().path("seq").asLong();
    var definition = get("/flow-types/" + encode(type)).json();
    if (seq == 0) {
      return stateOf(definition, 0, definition.path("initial").asText("open"));
    }
    if (!response.json().path("type").asText().equals(type)) {
      throw new IOException("flow %s does not have the type %s".formatted(flowId, type));
    }
    return stateOf(definition, seq, response.json().path("state").asText());
  }

  private static FlowState stateOf(JsonNode definition, long seq, String state) {
    if (!definition.has("states") && !state.equals(FlowType.ERASED.state())) {
      return new FlowState(seq, state, null);
    }
    var names = definition.path("states").path(state).path("on").propertyStream();
    var prefix = definition.path("type").asText() + ".";
    return new FlowState(
        seq, state, names.map(Map.Entry::getKey).sorted().map(prefix::concat).toList());
  }

  List<RecordedEvent> readEvents(String flowId, long afterSeq)
      throws IOException, InterruptedException {
    var path = "/outbox?flow_id=%s&after_seq=".formatted(encode(checked(flowId).value()));
    List<RecordedEvent> events = new ArrayList<>();
    for (long after = afterSeq; ; after = events.getLast().seq()) {
      var response = get(path + after);
      var page = response.json();
      var payloads = WireJson.cutAll(response.text, "/items/\\d+/event/payload").iterator();
      for (var item : page.path("items")) {
        var event = item.path("event");
        if (item.path("damaged").asBoolean()) {
          throw new IOException(
              "the stored body of seq %s of flow %s is damaged; restore it with ./inorder repair"
                  .formatted(event.path("seq"), flowId));
        }
        events.add(
            new RecordedEvent(
                event.path("seq").asLong(),
                event.path("event_id").asText(),
                event.path("kind").asText(),
                event.path("schema").asInt(),
                payloads.next()));
      }
      if (!page.hasNonNull("next_cursor")) {
        return List.copyOf(events);
      }
    }
  }

  private static FlowId checked(String flowId) {
    return FlowId.parse(flowId)
        .orElseThrow(() -> new IllegalArgumentException("The flow ID " + FlowId.RULE));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private Response get(String path) throws InterruptedException {
    var response = new Response();
    transport.get(path, response);
    return response;
  }

  /** The last response to a request. Its status is 0 if there was none. */
  private static final class Response implements Attempts {
    private int status;
    private String text = "";

    @Override
    public void responded(int status, String text) {
      this.status = status;
      this.text = text;
    }

    @Override
    public void failed(Throwable error) {
      responded(0, error.toString());
    }

    @Override
    public boolean isFinal() {
      return status > 0 && !Attempts.isTransient(status);
    }

    JsonNode json() throws IOException {
      var body = WireJson.read(text);
      if (status == 200 && body.isObject()) {
        return body;
      }
      var detail = body.path("detail").asText("the response is not from an Inorder producer");
      throw new IOException(
          status == 0
              ? "The producer did not respond: " + text
              : "HTTP %d %s: %s".formatted(status, body.path("code").asText(), detail));
    }
  }
}
