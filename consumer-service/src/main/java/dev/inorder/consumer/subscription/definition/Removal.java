package dev.inorder.consumer.subscription.definition;

import java.util.List;
import java.util.function.Predicate;

/**
 * A subscription from a file is paused while the file of no running replica has it. It keeps its
 * events, so a rollback loses none, and only an operator drops them.
 */
public final class Removal {
  public static final String REASON =
      "it was removed from its file, so its events wait; put it back, delete it,"
          + " or keep it without a file by a PUT and then resume it";

  private Removal() {}

  public static boolean hasPaused(Subscription subscription) {
    return subscription.pause().filter(pause -> pause.reason().equals(REASON)).isPresent();
  }

  /** The subscriptions to pause or to resume. Other pauses are left alone. */
  static List<Subscription> pending(
      List<Subscription> stored, List<Definition> own, Predicate<String> isInAnyFile) {
    var names = own.stream().map(Definition::name).toList();
    Predicate<String> isInFile = name -> names.contains(name) || isInAnyFile.test(name);
    return stored.stream()
        .filter(Subscription::isDeclared)
        .filter(each -> isInFile.test(each.name()) ? hasPaused(each) : each.pause().isEmpty())
        .toList();
  }
}
