package dev.inorder.consumer.progress;

import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.progress.ChangeFeed.Changes;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Adds voids and evictions to the progress feed. Their cursor follows the other after an
 * underscore.
 */
public record SqlInterventionChanges(Database database, SqlChanges steps) implements Changes {
  /** Per page. A reason can take 6 kB in JSON, and the producer accepts 2 MiB. */
  private static final int LIMIT = 20;

  private static final Pattern CURSOR = Pattern.compile("(.*)_((\\d{1,18})-\\d+)");

  @Override
  public ChangePage read(String after, int limit) {
    return database.poll(view -> read(view, after, limit), page -> !page.next().equals(after));
  }

  /** One snapshot has both, so no voided step is reported as applied before its void is. */
  private ChangePage read(Snapshot view, String after, int limit) {
    var cursor = CURSOR.matcher(after);
    boolean hasOwn = cursor.matches();
    var stepsAfter = hasOwn ? cursor.group(1) : after;
    var page = steps.read(view, stepsAfter, limit);
    var last = hasOwn && !page.isFromStart() ? "_" + cursor.group(2) : "";
    var found = list(view, last, last.isEmpty() ? 0 : Long.parseLong(cursor.group(3)));
    var next = found.isEmpty() ? last : cursorOf(found.getLast().act());
    return found.size() < LIMIT
        ? new ChangePage(
            page.applied(),
            page.stalls(),
            page.next() + next,
            page.hasMore(),
            page.latest(),
            page.isFromStart(),
            found)
        : new ChangePage(
            new LinkedHashMap<>(),
            List.of(),
            (page.isFromStart() ? "" : stepsAfter) + next,
            true,
            page.latest(),
            page.isFromStart(),
            found);
  }

  /** Starts over if a restore has removed the action that the cursor names. */
  private static List<ChangePage.Intervened> list(Snapshot view, String cursor, long position) {
    boolean isKnown =
        position > 0
            && OperatorActionTable.onEvents(view, position, 1).stream()
                .anyMatch(act -> cursorOf(act).equals(cursor));
    return OperatorActionTable.onEvents(view, isKnown ? position + 1 : 0, LIMIT).stream()
        .map(act ->
            new ChangePage.Intervened(
                act, StallTable.find(view, act.flow().orElseThrow()).isPresent()))
        .toList();
  }

  private static String cursorOf(OperatorAction act) {
    return "_" + act.position() + "-" + act.at().toEpochMilli();
  }
}
