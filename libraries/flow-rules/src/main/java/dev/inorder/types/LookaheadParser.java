package dev.inorder.types;

import com.google.re2j.Pattern;
import dev.inorder.types.ReverseAutomaton.Condition;
import dev.inorder.types.ReverseAutomaton.Consume;
import dev.inorder.types.ReverseAutomaton.Fork;
import dev.inorder.types.ReverseAutomaton.Part;
import dev.inorder.types.ReverseAutomaton.Require;
import dev.inorder.types.ReverseAutomaton.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Builds the automaton of a pattern whose syntax RE2 has checked. RE2 also reads its classes. */
final class LookaheadParser {
  private static final int ASCII = 128;
  private static final int STEPS_FOR_OTHER_CHARACTER = 1;
  private static final int UNBOUNDED = -1;

  private final Deque<String> tokens;
  private final Map<String, IntPredicate> classes = new HashMap<>();

  private LookaheadParser(List<String> tokens) {
    this.tokens = new ArrayDeque<>(tokens);
  }

  static ReverseAutomaton parse(List<String> tokens) {
    return new ReverseAutomaton(new LookaheadParser(tokens).alternatives());
  }

  /** Reads up to and including the end of the group. */
  private Part alternatives() {
    List<Part> parts = new ArrayList<>();
    while (!tokens.isEmpty() && !List.of(")", "|").contains(tokens.peek())) {
      parts.add(repeated(atom(tokens.remove())));
    }
    Part sequence =
        (automaton, next) -> {
          int state = next;
          for (var part : parts) {
            state = part.addTo(automaton, state);
          }
          return state;
        };
    if (!"|".equals(tokens.poll())) {
      return sequence;
    }
    var rest = alternatives();
    return (automaton, next) ->
        automaton.add(new Fork(sequence.addTo(automaton, next), rest.addTo(automaton, next)));
  }

  private Part atom(String token) {
    if (PatternSyntax.isLookahead(token)) {
      var ahead = new ReverseAutomaton(alternatives());
      boolean isWanted = token.equals("(?=");
      return where((text, at) -> text.starts(ahead).get(at) == isWanted);
    }
    if (token.startsWith("(")) {
      return alternatives();
    }
    if (token.startsWith("\\Q")) {
      throw new IllegalArgumentException(
          "\\Q is not supported together with a lookahead; escape each character");
    }
    return switch (token) {
      case "^", "\\A" -> where((text, at) -> at == 0);
      case "$", "\\z" -> where((text, at) -> at == text.characters.length);
      case "\\b" -> where((text, at) -> isWord(text, at - 1) != isWord(text, at));
      case "\\B" -> where((text, at) -> isWord(text, at - 1) == isWord(text, at));
      default -> {
        var character = classes.computeIfAbsent(token, LookaheadParser::characterClass);
        yield (automaton, next) -> automaton.add(new Consume(character, next));
      }
    };
  }

  private Part repeated(Part part) {
    var token = tokens.isEmpty() ? "" : tokens.peek();
    var count = Map.of("*", "{0,}", "+", "{1,}", "?", "{0,1}").getOrDefault(token, token);
    if (!PatternSyntax.isCount(count)) {
      return part;
    }
    tokens.remove();
    if ("?".equals(tokens.peek())) {
      tokens.remove(); // A lazy repetition matches the same texts.
    }
    var bounds = count.substring(1, count.length() - 1).split(",", -1);
    var last = bounds[bounds.length - 1];
    return repeated(
        part, Integer.parseInt(bounds[0]), last.isEmpty() ? UNBOUNDED : Integer.parseInt(last));
  }

  private static Part repeated(Part part, int min, int max) {
    return (automaton, next) -> {
      // The loop holds one of the required copies, or nested loops would double the states.
      int state = max == UNBOUNDED ? automaton.loop(part, next) : next;
      if (max == UNBOUNDED && min == 0) {
        return automaton.add(new Fork(state, next));
      }
      for (int i = min; i < max; i++) {
        state = automaton.add(new Fork(part.addTo(automaton, state), next));
      }
      for (int i = max == UNBOUNDED ? 1 : 0; i < min; i++) {
        state = part.addTo(automaton, state);
      }
      return state;
    };
  }

  private static Part where(Condition condition) {
    return (automaton, next) -> automaton.add(new Require(condition, next));
  }

  private static boolean isWord(Text text, int index) {
    int c = index >= 0 && index < text.characters.length ? text.characters[index] : ' ';
    return c < ASCII && (Character.isLetterOrDigit(c) || c == '_');
  }

  private static IntPredicate characterClass(String token) {
    var pattern = Pattern.compile(token);
    var ascii = new BitSet();
    IntStream.range(0, ASCII)
        .filter(c -> pattern.matches(Character.toString(c)))
        .forEach(ascii::set);
    return c -> {
      if (c < ASCII) {
        return ascii.get(c);
      }
      Budget.spend(STEPS_FOR_OTHER_CHARACTER);
      return pattern.matches(Character.toString(c));
    };
  }
}
