package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.experiment.CrashPoint;
import dev.inorder.system.experiment.OutsideRule;
import java.util.Map;

/** Byteman rules that halt a reader at the transaction that stores a page with its cursor. */
enum CursorCrash {
  BEFORE_COMMIT(halt("SqlPageIntake", "store")),
  AFTER_COMMIT(halt("UpstreamStore", "keep")),

  /**
   * The control: a reader commits the cursor by itself, and crashes before it stores the events.
   */
  BEFORE_COMMIT_WITH_CURSOR_FIRST(
      """
      RULE commit the cursor without the events
      CLASS dev.inorder.consumer.upstream.SqlPageIntake
      METHOD store
      AT ENTRY
      IF true
      DO return
      ENDRULE
      """
          + halt("UpstreamStore", "keep"));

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

  private static String halt(String type, String method) {
    return """
    RULE halt
    CLASS dev.inorder.consumer.upstream.%s
    METHOD %s
    AT EXIT
    IF !$2.entries().isEmpty()
    DO killJVM(%d)
    ENDRULE
    """
        .formatted(type, method, CrashPoint.CODE);
  }
}
