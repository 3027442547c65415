package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Client;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** What retention and erasure must have done once a random test has come to rest. */
final class Aftermath {
  private Aftermath() {}

  /** The erasures of an application that its producer does not report as finished. */
  static List<String> unfinishedErasures(Database database, Client producer) throws SQLException {
    var flows = Pages.flowsAt(producer);
    return database.events().stream()
        .filter(event -> event.kind().isErasure())
        .map(event -> flows.apply(event.flowId()))
        .filter(flow -> !flow.path("erasure").asText().equals("erased"))
        .map(flow -> "not erased: " + flow)
        .toList();
  }

  static void verify(Stage stage) throws Exception {
    stage.replays.close();
    assertThat(stage.replays.duplicates()).as("duplicates among the random replays").isPositive();
    requireDeletion(stage);
    for (var inbox : stage.inboxes()) {
      assertThat(Set.copyOf(inbox.replay(inbox.committed().call())))
          .as("the results of replaying every event at %s", inbox)
          .isSubsetOf("duplicate");
    }
    requireNoMarker(stage);
  }

  private static void requireDeletion(Stage stage) {
    stage
        .deletingLists()
        .forEach((name, list) ->
            stage.awaitNone("retention empties " + name, () -> surplus(list), ignored -> true));
  }

  /** Only erasures may stay, and the events that were stored and applied last. */
  private static List<String> surplus(Function<String, JsonNode> list) {
    var events =
        Pages.items(list).stream()
            .filter(item -> !item.at("/event/kind").asText().endsWith(".@erased"))
            .map(JsonNode::toString)
            .toList();
    return events.size() > 2 ? events : List.of();
  }

  private static void requireNoMarker(Stage stage) throws Exception {
    List<String> markers = new ArrayList<>();
    for (var application : stage.applications()) {
      markers.addAll(application.erasedMarkers());
    }
    assertThat(markers).as("the markers of erased flows").isNotEmpty();
    stage
        .contents()
        .forEach((name, content) ->
            assertThat(markers.stream().filter(content::contains))
                .as("erased payloads in %s", name)
                .isEmpty());
    System.out.printf(
        "random: %d erased markers, %d random replays%n",
        markers.size(), stage.replays.duplicates());
  }
}
