import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes a flow: java Advance.java FLOW AMOUNT. Safe to rerun. */
class Advance {
  static final String PRODUCER =
      System.getenv().getOrDefault("PRODUCER_URL", "http://127.0.0.1:8081");
  static final List<String> KINDS = List.of("reserved", "confirmed", "released");
  static final HttpClient CLIENT = HttpClient.newHttpClient();

  public static void main(String[] arguments) throws Exception {
    var flow = arguments[0];
    for (int seq = seq(flow); seq < KINDS.size(); seq = seq(flow)) {
      var kind = KINDS.get(seq);
      var body =
          """
          {"event_id":"%s-%s","expected_seq":%d,"kind":"%s","payload":{"amount":%s}}
          """
              .formatted(flow, kind, seq, kind, arguments[1]);
      var response = send(request(flow + "/advance").POST(BodyPublishers.ofString(body)));
      if (response.statusCode() < 400) {
        System.out.println(kind + " is committed");
      } else if (response.statusCode() != 412) {
        // Not retryable.
        System.err.println(response.body());
        System.exit(1);
      }
      // Stale (412): reread the flow.
    }
    var ledgers = send(request(flow + "?wait=applied:" + KINDS.size())).body();
    System.out.println(
        Stream.of("committed", "accepted", "applied")
            .map(ledger -> ledgers.replaceAll(".*\"" + ledger + "\":(\\d+).*", "$1 " + ledger))
            .collect(Collectors.joining(", ")));
  }

  /** The flow's seq is its ETag. */
  static int seq(String flow) throws Exception {
    var tag = send(request(flow)).headers().firstValue("ETag");
    return Integer.parseInt(tag.orElse("0").replace("\"", ""));
  }

  /** Retries transient failures; the event_id makes that safe. */
  static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    for (long backoff = 100; backoff < 20_000; backoff *= 2) {
      try {
        var response = CLIENT.send(request.build(), BodyHandlers.ofString());
        int status = response.statusCode();
        if (status < 500 && status != 408 && status != 429) {
          return response;
        }
        backoff =
            Math.max(backoff, 1000 * response.headers().firstValueAsLong("Retry-After").orElse(0));
      } catch (IOException e) {
        // Outcome unknown: retry.
      }
      Thread.sleep(backoff);
    }
    throw new IOException("no response; run this again later");
  }

  static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(PRODUCER + "/flows/" + path))
        .timeout(Duration.ofSeconds(40))
        .header("Content-Type", "application/json");
  }
}
