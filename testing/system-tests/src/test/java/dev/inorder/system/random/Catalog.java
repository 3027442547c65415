package dev.inorder.system.random;

import static java.util.stream.Collectors.joining;

import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The kinds and schema versions that the application uses. Both grow during a run: the operator
 * defines the next one, and only then does the application use it.
 */
final class Catalog {
  static final String TYPE = "ledger";

  /** The one kind that has schema versions, and that the filtered subscription never wants. */
  static final String NOTED = TYPE + ".noted";

  /** The filter has a limit, so it drops a kind long after the application has stopped using it. */
  private static final int KINDS_IN_FILTER = 50;

  private final AtomicInteger kinds = new AtomicInteger();
  private final AtomicInteger versions = new AtomicInteger();

  /** The flow type, with one more version than is in use. */
  String nextType() {
    return IntStream.rangeClosed(1, versions.get() + 1)
        .mapToObj("\"%d\":{\"type\":\"object\"}"::formatted)
        .collect(joining(",", "{\"type\":\"" + TYPE + "\",\"events\":{\"noted\":{", "}}}"));
  }

  void useNextVersion() {
    versions.incrementAndGet();
  }

  /** The filtered subscription, with erasures and one more kind than is in use. */
  String nextFilter() {
    return filter(kinds.get() + 1);
  }

  String filter() {
    return filter(kinds.get());
  }

  private static String filter(int last) {
    return IntStream.rangeClosed(Math.max(1, last - KINDS_IN_FILTER), last)
        .mapToObj(number -> '"' + kind(number) + '"')
        .collect(joining(",", "{\"kinds\":[\"" + TYPE + ".@erased\",", "]}"));
  }

  void useNextKind() {
    kinds.incrementAndGet();
  }

  String newestKind() {
    return kind(kinds.get());
  }

  String anyKind(Random random) {
    return random.nextInt(3) == 0 ? NOTED : kind(recent(kinds.get(), random));
  }

  /** Ask before a transaction begins, because its snapshot lacks the versions defined later. */
  int newestVersion() {
    return versions.get();
  }

  static int anyVersion(String kind, int newest, Random random) {
    return kind.equals(NOTED) ? recent(newest, random) : 1;
  }

  private static int recent(int newest, Random random) {
    return Math.max(1, newest - random.nextInt(3) / 2);
  }

  private static String kind(int number) {
    return TYPE + ".posted_" + number;
  }
}
