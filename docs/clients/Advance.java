import module java.base;
import module java.net.http;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

/** Completes a flow: java Advance.java FLOW AMOUNT. Safe to rerun. */
class Advance {
  static final String PRODUCER =
      System.getenv().getOrDefault("PRODUCER_URL", "http://127.0.0.1:8081");
  static final List<String> STEPS = List.of("reserved", "confirmed", "released");
  static final HttpClient CLIENT = HttpClient.newHttpClient();

  static void main(String[] arguments) throws Exception {
    var flow = arguments[0];
    for (int seq = seq(flow); seq < STEPS.size(); seq = seq(flow)) {
      var step = STEPS.get(seq);
      var body =
          """
          {"event_id":"%s-%s","expected_seq":%d,"kind":"%s","payload":{"amount":%s}}
          """
              .formatted(flow, step, seq, step, arguments[1]);
      var answer = ask(request(flow + "/advance").POST(BodyPublishers.ofString(body)));
      if (answer.statusCode() < 400) {
        IO.println(step + " is committed");
      } else if (answer.statusCode() != 412) {
        // Not retryable.
        System.err.println(answer.body());
        System.exit(1);
      }
      // Stale (412): reread the flow.
    }
    var ledgers = ask(request(flow + "?wait=applied:" + STEPS.size())).body();
    IO.println(
        Stream.of("committed", "accepted", "applied")
            .map(ledger -> ledgers.replaceAll(".*\"" + ledger + "\":(\\d+).*", "$1 " + ledger))
            .collect(Collectors.joining(", ")));
  }

  /** The flow's seq is its ETag. */
  static int seq(String flow) throws Exception {
    var tag = ask(request(flow)).headers().firstValue("ETag");
    return Integer.parseInt(tag.orElse("0").replace("\"", ""));
  }

  /** Retries transient failures; the event_id makes that safe. */
  static HttpResponse<String> ask(HttpRequest.Builder request) throws Exception {
    for (long pause = 100; pause < 20_000; pause *= 2) {
      try {
        var answer = CLIENT.send(request.build(), BodyHandlers.ofString());
        int status = answer.statusCode();
        if (status < 500 && status != 408 && status != 429) {
          return answer;
        }
        pause = Math.max(pause, 1000 * answer.headers().firstValueAsLong("Retry-After").orElse(0));
      } catch (IOException e) {
        // Outcome unknown: retry.
      }
      Thread.sleep(pause);
    }
    throw new IOException("no response; run this again later");
  }

  static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(PRODUCER + "/flows/" + path))
        .timeout(Duration.ofSeconds(40))
        .header("Content-Type", "application/json");
  }
}
