package dev.inorder.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Transaction.RowsLocked;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class GroupCommitTest {
  private static final List<Integer> ALL = IntStream.range(0, 30).boxed().toList();
  private static final List<Integer> BUT_THE_FIRST = ALL.subList(1, ALL.size());

  private static final List<Integer> FREE = List.of(7, 8, 9);

  private final List<List<Integer>> groups = new CopyOnWriteArrayList<>();

  private final Map<Integer, Object> answers = new ConcurrentHashMap<>();

  @Test
  void whatComesWhileATransactionIsUnderWayIsDoneByTheNextOne() {
    commitAll(ignored -> {});
    assertThat(groups).hasSize(2).first().isEqualTo(List.of(0));
    assertThat(groups.getLast()).containsExactlyInAnyOrderElementsOf(BUT_THE_FIRST);
    ALL.forEach(wish -> assertThat(answers).containsEntry(wish, "together " + wish));
  }

  static List<Throwable> failuresOfOne() {
    return List.of(new IllegalStateException("of one of them"), new StackOverflowError());
  }

  @ParameterizedTest
  @MethodSource("failuresOfOne")
  void whereOneFailsEachIsDoneAlone(Throwable failure) {
    commitAll(group -> {
      if (group.size() > 1) {
        GroupCommitTest.<RuntimeException>fail(failure);
      }
    });
    assertThat(groups).hasSize(2 + BUT_THE_FIRST.size());
    BUT_THE_FIRST.forEach(wish -> assertThat(answers).containsEntry(wish, "together " + wish));
  }

  /** However many those are: they wait until all others are answered. */
  @Test
  void whoWaitsForSomebodyElseHoldsUpNoneOfHisGroup() {
    commitAll(group -> {
      if (!FREE.containsAll(group) && !answers.keySet().containsAll(FREE)) {
        throw new RowsLocked(new SqlFailure("", new SQLException()));
      }
    });
    ALL.forEach(wish -> assertThat(answers).containsEntry(wish, "together " + wish));
  }

  @Test
  void requestForLockedRowsIsRetriedUntilTheTimeout() {
    var locked = new RowsLocked(new SqlFailure("", new SQLException()));
    var group =
        new GroupCommit<Integer, String>(
            ignored -> {
              throw locked;
            },
            Duration.ofMillis(10));

    assertThat(answer(() -> group.commit(1))).isSameAs(locked);
    assertThat(answer(() -> group.commitAlone(1))).isSameAs(locked);
  }

  static List<RuntimeException> failuresOfTheStorage() {
    return List.of(new StorageUnavailable("away"), new CommitUnknown(new SQLException()));
  }

  @ParameterizedTest
  @MethodSource("failuresOfTheStorage")
  void whereTheStorageFailsNobodyTriesAgain(RuntimeException failure) {
    commitAll(ignored -> {
      throw failure;
    });
    assertThat(groups).hasSize(2);
    BUT_THE_FIRST.forEach(wish -> assertThat(answers).containsEntry(wish, failure));
  }

  /**
   * The first one is under way until all others wait. Each gets its answer, or what was thrown.
   *
   * @param second what else the transactions after the first one do
   */
  private void commitAll(Consumer<List<Integer>> second) {
    var othersWait = new CountDownLatch(1);
    var group =
        new GroupCommit<Integer, String>(
            wishes -> {
              groups.add(wishes);
              if (wishes.contains(0)) {
                await().until(() -> othersWait.getCount() == 0);
              } else {
                second.accept(wishes);
              }
              return wishes.stream().map(wish -> "together " + wish).toList();
            },
            Duration.ofMinutes(1));
    List<Thread> threads = new ArrayList<>();
    for (int wish : ALL) {
      threads.add(
          Thread.ofPlatform().start(() -> answers.put(wish, answer(() -> group.commit(wish)))));
      await().until(() -> !groups.isEmpty());
    }
    await()
        .until(() ->
            threads.stream().skip(1).allMatch(each -> each.getState() == Thread.State.WAITING));
    othersWait.countDown();
    await().until(() -> answers.size() == ALL.size());
  }

  private static Object answer(Supplier<String> commit) {
    try {
      return commit.get();
    } catch (RuntimeException e) {
      return e;
    }
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> void fail(Throwable failure) throws E {
    throw (E) failure;
  }
}
