package dev.inorder.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.launcher.Service;
import dev.inorder.launcher.Step;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Pages that a claim reads in tables that were never analyzed. The benchmark acts as the relay. */
final class ClaimPages {
  private static final int CLAIM = 500;
  private static final int BATCH = 1_000;
  private static final int SHALLOW = 3_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Cluster cluster;
  private final Connection producer;
  private final FlowIds ids = FlowIds.ordered("c");
  private long waiting;

  private ClaimPages(Cluster cluster, Connection producer) {
    this.cluster = cluster;
    this.producer = producer;
  }

  /** All ratios are relative to the shallow backlog without quarantined flows. */
  static void measure(Path checkout, double scale, PrintStream out) {
    var settings = new ArrayList<>(Cluster.STATISTICS);
    settings.add("autovacuum=off");
    double shallow = 0;
    try (var cluster = new Cluster(settings)) {
      for (int quarantined : List.of(0, (int) (100_000 * scale))) {
        try (var stand = Stand.prepare(checkout, cluster.createDatabases())) {
          stand.start(Service.PRODUCER);
          try (var producer = new Connection(stand.url(Service.PRODUCER))) {
            var claims = new ClaimPages(cluster, producer);
            claims.quarantine(quarantined);
            for (int waiting : List.of(SHALLOW, Math.max(2 * SHALLOW, (int) (90_000 * scale)))) {
              var name = "%d_waiting_%d_quarantined".formatted(waiting, quarantined);
              double pages = claims.pagesPerClaim(waiting);
              shallow = shallow == 0 ? pages : shallow;
              new Figures().put("pages_" + name, pages).put("ratio", pages / shallow).print(out);
            }
          }
        }
      }
    }
  }

  private void quarantine(int flows) {
    for (int left = flows; left > 0; left -= BATCH) {
      commit(Stream.generate(() -> newFlow().getFirst()).limit(Math.min(left, BATCH)).toList());
      while (waiting > 0) {
        report(claim(BATCH), "id_conflict");
      }
    }
  }

  /** The median of three claims, since background polls can fall into one of them. */
  private double pagesPerClaim(int backlog) {
    var pages = new double[3];
    for (int i = 0; i < pages.length; i++) {
      while (waiting < backlog) {
        long flows =
            Math.min(
                Clients.FLOWS_IN_A_BATCH, Math.ceilDiv(backlog - waiting, Clients.STEPS_OF_A_FLOW));
        commit(Stream.generate(this::newFlow).limit(flows).flatMap(List::stream).toList());
      }
      var claim = new AtomicReference<JsonNode>(JSON.missingNode());
      long read = cluster.statistics(() -> claim.set(claim(CLAIM))).pages();
      pages[i] = (double) read * CLAIM / claim.get().path("events").size();
      report(claim.get(), "accepted");
    }
    return Rounds.median(pages);
  }

  private List<Step> newFlow() {
    return Step.of(ids.next(), Clients.AMOUNT);
  }

  private void commit(List<Step> steps) {
    Clients.commitBatch(producer, steps);
    waiting += steps.size();
  }

  private JsonNode claim(int limit) {
    var response =
        producer.post("/outbox/claims", "{\"max\":%d,\"wait_ms\":5000}".formatted(limit));
    try {
      var claim = JSON.readTree(response.require(200));
      if (claim.path("events").isEmpty()) {
        throw new IllegalStateException(
            "the claim is empty, but %d events wait".formatted(waiting));
      }
      return claim;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void report(JsonNode claim, String result) {
    var report = JSON.createObjectNode().put("claim", claim.path("claim").asText());
    var receipts = report.putArray("receipts");
    for (var event : claim.path("events")) {
      receipts
          .addObject()
          .put("event_id", event.path("event_id").asText())
          .put("digest", event.path("digest").asText())
          .put("result", result);
    }
    var response = producer.post("/outbox/receipts", report.toString()).require(200);
    if (!response.contains("\"left_out\":[]")) {
      throw new IllegalStateException("some receipts were not stored: " + response);
    }
    waiting -= receipts.size();
  }
}
