package dev.inorder.system.release;

import static dev.inorder.fixtures.Takes.confirming;
import static dev.inorder.system.StackTest.await;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks what a subscription hands out. An event is its flow ID without the type, and its seq, as
 * in "failing 2". "2nd-" marks the second source, and commas separate the expected events.
 */
final class Handled {
  private Handled() {}

  static List<String> take(String url, String subscription) throws SQLException {
    var take =
        """
        SELECT CASE WHEN source = '%s' THEN '2nd-' ELSE '' END || split_part(flow_id, ':', 2), seq FROM inbox.take('%s')
        """
            .formatted(Release.SECOND_SOURCE, subscription);
    return Release.rows(url, confirming(take));
  }

  /** Takes until it has these events, and then finds no others. */
  static void takeOnly(String url, String subscription, String expected) throws SQLException {
    List<String> taken = new ArrayList<>();
    await()
        .untilAsserted(() -> {
          taken.addAll(take(url, subscription));
          assertOnceInOrder(taken, expected);
        });
    assertThat(take(url, subscription)).isEmpty();
  }

  static void assertOnceInOrder(List<String> events, String expected) {
    assertThat(byFlow(events.stream())).isEqualTo(byFlow(Stream.of(expected.split(",")).sorted()));
  }

  private static Map<String, List<String>> byFlow(Stream<String> events) {
    return events.collect(groupingBy(event -> event.substring(0, event.indexOf(' '))));
  }
}
