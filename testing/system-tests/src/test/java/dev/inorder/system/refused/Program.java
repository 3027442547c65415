package dev.inorder.system.refused;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.util.Map;

/** Who is asked, and what would be sound to ask. */
enum Program {
  PRODUCER("/flows/%s/advance", "\"expected_seq\":0", "invalid_request", "existing"),
  CONSUMER("/inbox", "\"flow_id\":\"%s\",\"seq\":1", "invalid_event", "duplicate"),
  RELAY("/console/api/producer" + PRODUCER.path, PRODUCER.place, PRODUCER.invalid, PRODUCER.again);

  private final String path;
  private final String place;
  private final String invalid;
  private final String again;

  Program(String path, String place, String invalid, String again) {
    this.path = path;
    this.place = place;
    this.invalid = invalid;
    this.again = again;
  }

  /** What stands for something else in the files for this program, and for what. */
  Map<String, String> words() {
    return Map.of(
        "write", path.formatted("B"),
        "place", place.formatted("B"),
        "body", body("B"),
        "chunk", chunk(body("B")),
        "wide", new String(body("B").getBytes(UTF_16LE), ISO_8859_1),
        "good write", path.formatted("good"),
        "good place", place.formatted("good"),
        "good chunk", chunk(body("good")),
        "invalid", invalid,
        "again", again);
  }

  /** The first step of a flow of this name, and so is the event. */
  String write(String flow) {
    var body = body(flow);
    return """
    POST %s HTTP/1.1
    Host: localhost
    Content-Type: application/json
    Content-Length: %d

    """
            .replace("\n", "\r\n")
            .formatted(path.formatted(flow), body.length())
        + body;
  }

  /** Asks for what was written last. */
  String lastBody() {
    return this == CONSUMER
        ? "SELECT body FROM inbox ORDER BY position DESC LIMIT 1"
        : "SELECT body FROM outbox ORDER BY position DESC LIMIT 1";
  }

  String body(String flow) {
    return "{\"event_id\":\"%s\",%s,\"kind\":\"reserved\",\"schema\":1,\"payload\":{\"amount\":3}}"
        .formatted(flow, place.formatted(flow));
  }

  private static String chunk(String body) {
    return "%x\r\n%s".formatted(body.length(), body);
  }
}
