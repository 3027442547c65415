package dev.inorder.system.disk;

import dev.inorder.system.disk.Call.Change;
import java.util.List;
import java.util.random.RandomGenerator;

/** What a power loss leaves of the changes that were not synced. */
enum Remnant {
  NOTHING,
  ALL,
  THE_FIRST,
  SOME,
  /** Of some changes only a part: a page is more than a disk writes at once. */
  MOST_SECTORS;

  private static final int ONE_IS_LOST_OF = 8;

  List<Change> of(List<Change> unsynced, RandomGenerator random) {
    return switch (this) {
      case NOTHING -> List.of();
      case ALL -> unsynced;
      case THE_FIRST -> unsynced.subList(0, random.nextInt(unsynced.size() + 1));
      case SOME -> unsynced.stream().filter(ignored -> random.nextBoolean()).toList();
      case MOST_SECTORS ->
          unsynced.stream()
              .<Change>flatMap(Change::sectors)
              .filter(ignored -> random.nextInt(ONE_IS_LOST_OF) > 0)
              .toList();
    };
  }
}
