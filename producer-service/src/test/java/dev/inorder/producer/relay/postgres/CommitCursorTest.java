package dev.inorder.producer.relay.postgres;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.storage.Snapshot.Visibility;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proof")
class CommitCursorTest {
  private record Written(long transaction, long position) {}

  /** A model of the server: transactions begin, write and commit in any order. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void everyCommittedRowIsReadExactlyOnce(int seed) {
    var random = new Random(seed);
    List<Long> open = new ArrayList<>();
    List<Written> written = new ArrayList<>();
    List<Written> read = new ArrayList<>();
    var cursor = CommitCursor.START;
    long next = 1;
    for (int step = 0; step < 2_000; step++) {
      int choice = random.nextInt(8);
      if (choice == 0 || open.isEmpty()) {
        open.add(next++);
      } else if (choice == 1) {
        open.remove(random.nextInt(open.size()));
      } else if (choice < 6) {
        written.add(new Written(open.get(random.nextInt(open.size())), written.size() + 1));
      } else {
        cursor = read(cursor, written, new Visibility(next, open), 1 + random.nextInt(4), read);
      }
    }
    cursor = read(cursor, written, new Visibility(next, List.of()), Integer.MAX_VALUE, read);

    assertThat(read).hasSameSizeAs(written);
    assertThat(new HashSet<>(read)).isEqualTo(new HashSet<>(written));
    assertThat(cursor.ranges()).hasSize(1);
  }

  private static CommitCursor read(
      CommitCursor cursor, List<Written> rows, Visibility seen, int limit, List<Written> read) {
    var page =
        cursor.ranges().stream()
            .flatMap(range ->
                rows.stream()
                    .filter(row -> isIn(range, row) && !seen.open().contains(row.transaction))
                    .sorted(comparingLong(Written::transaction)))
            .limit(limit)
            .toList();
    read.addAll(page);
    var next =
        page.size() < limit
            ? cursor.afterAll(seen)
            : cursor.after(page.getLast().transaction, page.getLast().position, seen);
    return CommitCursor.parse(next.toString());
  }

  private static boolean isIn(CommitCursor.Range range, Written row) {
    return row.transaction <= range.last()
        && (row.transaction > range.first()
            || (row.transaction == range.first() && row.position > range.after()));
  }
}
