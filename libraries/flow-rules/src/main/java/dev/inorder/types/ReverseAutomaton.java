package dev.inorder.types;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Matches a pattern with lookaheads, which RE2 lacks, in linear time. One pass from the end of a
 * text to its start finds every position at which a match begins. A lookahead is an automaton of
 * its own, so after its pass it is a condition on the position, like {@code ^}.
 */
final class ReverseAutomaton {
  private static final int MATCH = 0;

  private final List<State> states = new ArrayList<>(List.of(new Fork(MATCH, MATCH)));
  private final int entry;

  /** Adds a part of a pattern before a state, and returns the state at which the part ends. */
  interface Part {
    int addTo(ReverseAutomaton automaton, int next);
  }

  sealed interface State {}

  record Consume(IntPredicate character, int next) implements State {}

  record Fork(int one, int other) implements State {}

  record Require(Condition condition, int next) implements State {}

  interface Condition {
    boolean holds(Text text, int position);
  }

  /** A text's code points, and where the automatons that have read it match. */
  static final class Text {
    final int[] characters;
    private final Map<ReverseAutomaton, BitSet> starts = new HashMap<>();

    private Text(String value) {
      characters = value.codePoints().toArray();
    }

    BitSet starts(ReverseAutomaton automaton) {
      var found = starts.get(automaton);
      if (found == null) {
        found = automaton.read(this);
        starts.put(automaton, found);
      }
      return found;
    }
  }

  ReverseAutomaton(Part pattern) {
    entry = pattern.addTo(this, MATCH);
  }

  int add(State state) {
    states.add(state);
    return states.size() - 1;
  }

  /** Adds a part that occurs at least once. */
  int loop(Part part, int next) {
    int fork = add(new Fork(next, next));
    int once = part.addTo(this, fork);
    states.set(fork, new Fork(once, next));
    return once;
  }

  boolean isFoundIn(String value) {
    return !new Text(value).starts(this).isEmpty();
  }

  private BitSet read(Text text) {
    var starts = new BitSet();
    var reached = new BitSet();
    Deque<Integer> open = new ArrayDeque<>();
    Deque<Integer> stepped = new ArrayDeque<>();
    for (int at = text.characters.length; at >= 0; at--) {
      reached.clear();
      open.addAll(stepped);
      stepped.clear();
      for (open.push(entry); !open.isEmpty(); ) {
        int index = open.pop();
        var state = reached.get(index) ? null : states.get(index);
        reached.set(index);
        if (state instanceof Fork fork) {
          open.push(fork.one);
          open.push(fork.other);
        } else if (state instanceof Require require && require.condition.holds(text, at)) {
          open.push(require.next);
        } else if (state instanceof Consume consume
            && at > 0
            && consume.character.test(text.characters[at - 1])) {
          stepped.push(consume.next);
        }
      }
      starts.set(at, reached.get(MATCH));
    }
    return starts;
  }
}
