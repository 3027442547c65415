package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.jdbc.core.JdbcTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class MonitoringIT extends Applications {
  private static final String EXPOSE = "--management.endpoints.web.exposure.include=*";

  record Scale(JdbcTemplate jdbc) {
    @InorderHandler(subscription = "scale", kinds = "parcel.weighed")
    void weigh(ReceivedEvent event) {
      if (jdbc.queryForList("SELECT FROM pause").isEmpty()) {
        throw new IllegalStateException("the scale is broken");
      }
      Parcels.note(jdbc, event, "weighed");
    }
  }

  @Test
  void failingFlowsOfAllSourcesAreShownAndResolvedWhileHealthStaysUp() throws Exception {
    var depot = start(Database.create(), PORTS, "--inorder.name=depot");
    var context =
        startWeb(
            Scale.class,
            database,
            EXPOSE,
            "--management.endpoint.inorder.access=unrestricted",
            "--management.prometheus.metrics.export.enabled=true",
            "--management.endpoint.health.probes.enabled=true",
            "--inorder.upstreams.depot.from=beginning",
            "--inorder.upstreams.depot.url=" + depot.getBean(EmbeddedNode.class).producerUrl());
    var actuator = url(context, "server") + "/actuator/";
    var scale = actuator + "inorder/scale/";
    Parcels.append(depot, "a/b %;c", "weighed");
    Parcels.append(context, "B", "weighed");

    eventually(() ->
        assertThat(send(actuator + "inorder", ""))
            .contains(
                "{\"cause\":\"failing\",\"source\":\"depot\",\"subscription\":\"scale\",\"flow_id\":\"a/b %;c\"",
                "\"subscription\":\"scale\",\"flow_id\":\"B\"", "the scale is broken"));
    eventually(() ->
        assertThat(send(actuator + "prometheus", ""))
            .contains(
                "inorder_subscription_failing_flows{component=\"consumer\",subscription=\"scale\"} 2.0"));
    for (var probe : List.of("health", "health/liveness", "health/readiness")) {
      assertThat(send(actuator + probe, "")).startsWith("200");
    }

    assertThat(send(scale + "pause", "{'reason':'repair'}")).startsWith("200");
    assertThat(health(context))
        .startsWith("UP")
        .contains("scale=paused", "tracking=running")
        .containsPattern("node version=\\d+\\.\\d+");
    var skip = "{'source':'depot','flow_id':'a/b %;c','reason':'test'";
    assertThat(send(scale + "skip", skip + "}")).startsWith("400");
    assertThat(send(scale + "skip", skip + ",'seq':2}")).startsWith("409");
    assertThat(send(scale + "skip", skip + ",'seq':1,'dryRun':true}")).contains("\"dry_run\":true");
    assertThat(send(scale + "skip", skip + ",'seq':1}")).contains("\"skipped\"");
    assertThat(send(actuator + "inorder", ""))
        .contains("\"skipped\":[{\"source\":\"depot\",\"flow_id\":\"a/b %;c\",\"seq\":1")
        .doesNotContain("\"cause\":\"failing\",\"source\":\"depot\"");
    database.jdbc().execute("INSERT INTO pause DEFAULT VALUES");
    assertThat(send(scale + "retry", "{'source':'application','flow_id':'B','reason':'test'}"))
        .contains("\"retried\"");
    assertThat(send(scale + "resume", "{'reason':'repaired'}")).startsWith("200");
    eventually(() -> assertThat(database.handled()).containsExactly("B weighed"));

    assertThat(send(scale + "replay", "{'reason':'test','flow':'misspelt'}"))
        .contains("\"unchanged\"");
    assertThat(
            send(
                scale + "replay",
                "{'reason':'test','source':'depot','missed':false,'force':true,'kinds':'parcel.weighed'}"))
        .contains("\"events\":1");
    eventually(() ->
        assertThat(database.handled()).containsExactlyInAnyOrder("B weighed", "a/b %;c weighed"));
    assertThat(send(actuator + "inorder", ""))
        .contains("\"stalled\":[]", "\"missed\":[]", "\"unread_databases\":[]");
  }

  @Test
  @Tag("one-boot")
  void missedEventsAndEveryCauseOfAStallAreListed() {
    var context =
        startWeb(
            Scale.class,
            database,
            PORTS,
            EXPOSE,
            "--management.endpoint.inorder.access=unrestricted");
    var endpoint = url(context, "server") + "/actuator/inorder";
    var consumer = context.getBean(EmbeddedNode.class).consumerUrl();
    Consumer<String> auditOnly =
        kind -> {
          assertThat(
                  request("PUT", consumer + "/subscriptions/audit", "{'kinds':['" + kind + "']}")
                      .join())
              .startsWith("20");
        };
    auditOnly.accept("parcel.sent");
    auditOnly.accept("parcel.lost");
    Parcels.append(context, "missed", "sent", "lost");
    eventually(() -> assertThat(database.handled()).hasSize(1));
    auditOnly.accept("parcel.sent");
    for (var event :
        List.of(
            "'event_id':'1','flow_id':'gap','seq':2,'kind':'parcel.sent'",
            "'event_id':'2','flow_id':'blocked','seq':1,'kind':'letter.sent'",
            "'event_id':'3','flow_id':'parked','seq':1,'kind':'parcel.lost'")) {
      assertThat(
              send(
                  consumer + "/inbox?source=application",
                  "{" + event + ",'schema':1,'payload':{}}"))
          .contains("accepted");
    }
    Parcels.append(context, "parked", "sent");

    for (var cause : List.of("gap", "blocked", "parked")) {
      eventually(() ->
          assertThat(send(endpoint, ""))
              .contains(
                  "{\"cause\":\"%s\",\"source\":\"application\",\"flow_id\":\"%<s\""
                      .formatted(cause)));
    }
    eventually(() -> assertThat(send(endpoint, "")).contains("kind_absent"));
    assertThat(send(endpoint + "/audit/replay", "{'reason':'test'}")).contains("\"events\":1");
    eventually(() -> assertThat(send(endpoint, "")).contains("\"missed\":[]"));
  }

  @Test
  void everyMetricOfTheNodeIsPublishedAlsoAfterARestartAndActionsAreOffByDefault() {
    var context =
        startWeb(
            Scale.class,
            database,
            PORTS,
            EXPOSE,
            "--management.prometheus.metrics.export.enabled=true",
            "--management.endpoints.access.default=unrestricted");
    var actuator = url(context, "server") + "/actuator/";
    var node = context.getBean(EmbeddedNode.class);
    node.stop();
    assertThat(send(actuator + "prometheus", "")).doesNotContain("inorder_events_committed");
    node.start();
    System.gc();
    Parcels.append(context, "A", "sent");

    eventually(() -> {
      var own =
          names(
              get(node.producerUrl().resolve("/metrics"))
                  + get(node.consumerUrl().resolve("/metrics")));
      var published = send(actuator + "prometheus", "");
      assertThat(own)
          .contains(
              "inorder_reader_lag", "inorder_events_missed", "inorder_http_requests_seconds_count");
      assertThat(names(published)).containsAll(own);
      assertThat(published)
          .contains(
              "inorder_events_committed{component=\"producer\"} 1.0",
              "inorder_events_received_total{component=\"consumer\",outcome=\"accepted\"} 1.0")
          .containsPattern("inorder_database_commit_seconds_count\\{component=\"consumer\"} [1-9]");
    });
    assertThat(send(actuator + "inorder", "")).startsWith("200");
    assertThat(send(actuator + "inorder/scale/pause", "{'reason':'test'}")).startsWith("403");
  }

  private static List<String> names(String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith("inorder_"))
        .map(line -> line.replaceFirst("[{ ].*", ""))
        .distinct()
        .toList();
  }
}
