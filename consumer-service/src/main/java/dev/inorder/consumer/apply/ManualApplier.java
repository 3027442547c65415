package dev.inorder.consumer.apply;

import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.ApplyRun.RunOverAll;
import dev.inorder.consumer.model.ApplyRun.Unfinished;
import dev.inorder.event.ApplyWord;
import dev.inorder.event.FlowId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the events of one flow or of all flows on request, up to a limit. */
public record ManualApplier(Applier applier, Inbox inbox) {
  /** Steps that one request does at most. */
  public static final int MOST_STEPS = 10_000;

  private static final int STEPS_IN_A_TURN = 64;
  private static final int FLOWS_IN_A_PAGE = 500;

  /** Applies up to so many steps of one flow, each turn in a transaction of its own. */
  public ApplyRun apply(FlowId flow, int most) {
    int applied = 0;
    while (true) {
      var run = applier.apply(flow, Math.min(STEPS_IN_A_TURN, most - applied));
      applied += run.applied();
      boolean isOver = run.stopped().word() != ApplyWord.LIMIT || applied == most;
      if (isOver) {
        return new ApplyRun(applied, run.stopped());
      }
    }
  }

  /** Applies up to so many steps of all flows, in the order of their ids. */
  public RunOverAll applyAll(int most) {
    List<Unfinished> unfinished = new ArrayList<>();
    var worst = ApplyWord.IDLE;
    int applied = 0;
    Optional<FlowId> after = Optional.empty();
    while (true) {
      var flows = inbox.flowsToApply(after, FLOWS_IN_A_PAGE);
      for (var flow : flows) {
        if (applied == most) {
          return new RunOverAll(applied, ApplyWord.LIMIT, unfinished);
        }
        var run = apply(flow, most - applied);
        applied += run.applied();
        worst = worse(worst, run.stopped().word());
        if (run.stopped().word() != ApplyWord.IDLE
            && unfinished.size() < RunOverAll.MOST_UNFINISHED) {
          unfinished.add(new Unfinished(flow, run));
        }
      }
      if (flows.size() < FLOWS_IN_A_PAGE) {
        return new RunOverAll(applied, worst, unfinished);
      }
      after = Optional.of(flows.getLast());
    }
  }

  private static ApplyWord worse(ApplyWord one, ApplyWord other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
