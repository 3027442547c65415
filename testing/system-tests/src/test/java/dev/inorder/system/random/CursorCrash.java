package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.experiment.CrashPoint;
import dev.inorder.system.experiment.OutsideRule;
import java.util.Map;

/**
 * Byteman rules that halt a reader at the transaction that stores a page with its cursor, on
 * whichever path the page takes.
 */
enum CursorCrash {
  BEFORE_COMMIT(
      halt("SqlFastPage", "write", "$!.isPresent()")
          + halt("SqlPageIntake", "store", "!$!.outcomes().isEmpty()")),
  AFTER_COMMIT(halt("UpstreamStore", "keep", "$!.isPresent() && !$2.entries().isEmpty()")),

  /**
   * The control: a reader commits the cursor by itself, and crashes before it stores the events.
   */
  BEFORE_COMMIT_WITH_CURSOR_FIRST(
      """
      RULE commit the cursor without the events
      CLASS dev.inorder.consumer.upstream.PageRule
      METHOD isPassedOver
      AT ENTRY
      IF true
      DO return true
      ENDRULE
      RULE leave every page to the general path
      CLASS dev.inorder.consumer.upstream.SqlFastPage
      METHOD isOrdinary
      AT ENTRY
      IF true
      DO return false
      ENDRULE
      """
          + halt("UpstreamStore", "keep", "!$2.entries().isEmpty()"));

  private final String rules;

  CursorCrash(String rules) {
    this.rules = rules;
  }

  /**
   * Has a reader of {@code orders} crash on a page, and restarts it. The application appends only
   * before that, since a flow's next event would make the reader fetch what it lacks.
   */
  void play(Network network, Peer reader) {
    var node = reader.node();
    node.process().kill();
    network.awaitTraffic();
    network.application().stop();
    node.start(new OutsideRule(rules).settings(node.file().resolveSibling("")));
    network.await(reader + " reaches its crash point").until(() -> !node.process().isAlive());
    assertThat(node.process().ended().join())
        .as("the exit code of %s", reader)
        .isEqualTo(CrashPoint.CODE);
    node.start(Map.of());
    node.awaitStart();
  }

  private static String halt(String type, String method, String condition) {
    return """
    RULE halt in %s
    CLASS dev.inorder.consumer.upstream.%<s
    METHOD %s
    AT EXIT
    IF %s
    DO killJVM(%d)
    ENDRULE
    """
        .formatted(type, method, condition, CrashPoint.CODE);
  }
}
