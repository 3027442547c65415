package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tokens with the role metrics, and relay tokens that are bound to a source, on every route. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class LimitedTokensTest extends InProcessStack {
  private static final String OTHER = "9ba75bdb-67d0-40af-965d-4caadd4c52d1";
  private static final String OURS = "ours".repeat(5);
  private static final String THEIRS = "theirs".repeat(5);
  private static final String METRICS = "metrics".repeat(5);
  private static final String EVENT =
      event("X1", "X", 1, "reserved", "{'amount':3}").replace('\'', '"');

  private String source = "";

  @Test
  void boundRelayDeliversAndNoLimitedTokenReachesAnotherSource() throws IOException {
    assertThat(advance("A", "A1", "reserved", ",\"expected_seq\":0,\"payload\":{\"amount\":3}"))
        .startsWith("201");
    guard(Map.of("CONSUMER_SOURCES", OTHER + "," + ownSource()));
    var tokens = new HashMap<>(settings);
    tokens.putAll(Map.of("RELAY_PRODUCER_TOKEN", OURS, "RELAY_CONSUMER_TOKEN", OURS));
    var relay = keep(Served.relay(producer.port(), consumer.port(), tokens));

    await()
        .untilAsserted(
            () -> assertThat(as(OURS, producer, "GET /flows/A")).contains("\"applied\":1"));
    assertThat(as(OURS, consumer, "GET /inbox/A1?source=" + source)).startsWith("200");
    assertThat(as(THEIRS, consumer, "POST /inbox?source=" + OTHER)).startsWith("202");

    for (var service : List.of(producer, consumer, relay)) {
      assertThat(as(METRICS, service, "GET /metrics")).startsWith("200");
      for (var route :
          service.routes().stream().filter(each -> each.role() != Role.ANYBODY).toList()) {
        assertRefusesOthers(service, route);
      }
    }
  }

  @Test
  void relayWithATokenOfAnotherSourceIsNotReady() throws IOException {
    guard(Map.of("CONSUMER_SOURCES", OTHER + "," + ownSource()));
    var tokens = new HashMap<>(settings);
    tokens.putAll(Map.of("RELAY_PRODUCER_TOKEN", OURS, "RELAY_CONSUMER_TOKEN", THEIRS));
    var relay = keep(Served.relay(producer.port(), consumer.port(), tokens));

    await()
        .untilAsserted(() ->
            assertThat(as(METRICS, relay, "GET /health/ready"))
                .startsWith("503")
                .contains("bound to source " + OTHER));
  }

  private void assertRefusesOthers(Served service, Route route) {
    var request = route.method() + " " + route.path().replaceAll("\\{\\w+}", "a");
    assertThat(as(THEIRS, service, request)).as(request).startsWith("403");
    if (route.parameters().contains("source")) {
      assertThat(as(THEIRS, service, request + "?source=" + source))
          .as(request)
          .startsWith("403")
          .contains("forbidden");
      assertThat(service).as("the producer has only its own source").isNotEqualTo(producer);
    }
    if (route.role() != Role.METRICS) {
      assertThat(as(METRICS, service, request)).as(request).startsWith("403");
    }
  }

  @Test
  void boundTokenTakesAnEmptyConsumerWhichThenRefusesOthers() throws IOException {
    ownSource();
    guard(Map.of());
    assertThat(as(OURS, consumer, "POST /inbox"))
        .startsWith("403")
        .contains("bound to source " + source);
    assertThat(as(OURS, consumer, "POST /inbox?source=" + source)).startsWith("202");
    assertThat(as(THEIRS, consumer, "GET /progress?source=" + OTHER)).contains("unknown_source");
  }

  @Test
  void boundTokenNeitherReadsNorTakesEventsThatCameWithoutASource() throws IOException {
    assertThat(post(consumer, "/inbox", EVENT)).startsWith("202");
    ownSource();
    guard(Map.of());
    for (var request : List.of("GET /inbox", "GET /progress", "POST /inbox")) {
      assertThat(as(THEIRS, consumer, request + "?source=" + OTHER))
          .startsWith("403")
          .contains("delivered without one");
    }
  }

  private String ownSource() throws IOException {
    source =
        new ObjectMapper().readTree(get(producer, "/epoch").substring(4)).path("source").asText();
    return source;
  }

  /** Restarts both services with tokens. */
  private void guard(Map<String, String> more) {
    shutDown(producer);
    shutDown(consumer);
    settings.putAll(more);
    for (var name : Served.KNOWN.keySet()) {
      settings.put(
          name,
          "relay:%s:%s,relay:%s:%s,metrics:%s".formatted(source, OURS, OTHER, THEIRS, METRICS));
    }
    producer = keep(Served.producer(folder, 1000, settings));
    consumer = keep(Served.consumer(folder, 1000, settings));
  }

  private String as(String token, Served service, String request) {
    return send(
        service,
        request,
        request.startsWith("POST") ? EVENT : "",
        "Content-Type",
        JSON,
        "Authorization",
        "Bearer " + token);
  }
}
