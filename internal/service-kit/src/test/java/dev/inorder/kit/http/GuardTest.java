package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.kit.http.server.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is let in, by a server with a route for each role. */
class GuardTest {
  private static final String TOKEN = "-0123456789abcdef";

  private final AtomicReference<Tokens> tokens =
      new AtomicReference<>(
          Tokens.parse(
                  "metrics:metrics%1$s,feed:a:feed%1$s,read:read%1$s,write:write%1$s,relay:relay%1$s,operate:operate%1$s"
                      .formatted(TOKEN))
              .orElseThrow());
  private final HttpServer server =
      HttpServer.start(
          new Entrance(
              "127.0.0.1",
              0,
              Optional.of(tokens::get),
              _ -> {},
              Optional.empty(),
              Optional.empty()),
          routes(),
          ignored -> {});
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private static List<Route> routes() {
    return Arrays.stream(Role.values())
        .map(role ->
            Route.post(role, "/" + role.word(), ignored -> Response.text(200, "text/plain", "done"))
                .orLines(ignored -> lines -> lines.stream().map(_ -> done())))
        .toList();
  }

  private static JsonNode done() {
    return JsonNodeFactory.instance.textNode("done");
  }

  @ParameterizedTest
  @CsvSource({
    "metrics, anybody metrics",
    "feed, anybody feed",
    "read, anybody metrics read",
    "write, anybody metrics read write",
    "relay, anybody metrics read relay",
    "operate, anybody metrics read operate"
  })
  void aTokenLetsDoWhatItsRoleIsForAndRead(String role, String allowed) throws Exception {
    for (var needed : Role.values()) {
      var answer = post(needed.word(), "Bearer " + role + TOKEN);
      boolean isAllowed = List.of(allowed.split(" ")).contains(needed.word());
      assertThat(answer.statusCode()).as("%s", needed).isEqualTo(isAllowed ? 200 : 403);
      assertThat(answer.body()).contains(isAllowed ? "done" : "\"code\":\"forbidden\"");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Bearer",
        "Bearer ",
        "Bearer operate-0123456789abcdee",
        "operate-0123456789abcdef",
        "Basic operate-0123456789abcdef",
        "Digest operate-0123456789abcdef"
      })
  void whoeverIsNotKnownIsToldHowToSayWhoTheyAre(String authorization) throws Exception {
    var answer = post("read", authorization);
    assertThat(answer.statusCode()).isEqualTo(401);
    assertThat(answer.headers().firstValue("WWW-Authenticate")).hasValue(Guard.CHALLENGE);
    assertThat(answer.body()).contains("\"code\":\"unauthorized\"").doesNotContain("0123456789");
    assertThat(post("anybody", authorization).statusCode()).isEqualTo(200);
  }

  /** They have no other way to ask a person. */
  @Test
  void aBrowserSendsTheTokenAsAPassword() throws Exception {
    var pair = Base64.getEncoder().encodeToString(("anna:write" + TOKEN).getBytes(UTF_8));
    assertThat(post("write", "Basic " + pair).statusCode()).isEqualTo(200);
    assertThat(post("operate", "basic " + pair).statusCode()).isEqualTo(403);
  }

  @Test
  void linesAreGuardedLikeAnyBody() throws Exception {
    var request = request("write", "Bearer read" + TOKEN);
    var answer = send(request.setHeader("Content-Type", "application/x-ndjson"));
    assertThat(answer.body()).contains("forbidden").doesNotContain("done");
  }

  @Test
  void whatCountsIsWhatIsKnownAtTheMoment() throws Exception {
    tokens.set(Tokens.parse("read:another-0123456789").orElseThrow());
    assertThat(post("read", "Bearer read" + TOKEN).statusCode()).isEqualTo(401);
    assertThat(post("read", "Bearer another-0123456789").statusCode()).isEqualTo(200);
  }

  private HttpResponse<String> post(String path, String authorization) throws Exception {
    return send(request(path, authorization));
  }

  private HttpRequest.Builder request(String path, String authorization) {
    var url = URI.create("http://127.0.0.1:" + server.port() + "/" + path);
    var request = HttpRequest.newBuilder(url).POST(BodyPublishers.ofString("{}\n"));
    request.header("Content-Type", "application/json");
    Stream.of(authorization)
        .filter(shown -> !shown.isEmpty())
        .forEach(shown -> request.header("Authorization", shown));
    return request;
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), BodyHandlers.ofString());
  }
}
