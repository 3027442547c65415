package dev.inorder.types;

import com.networknt.schema.regex.RegularExpression;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;

/** A schema's regular expression, matched in linear time and charged to the budget. */
final class LinearPattern implements RegularExpression {
  private static final int CHARACTERS = 1024;
  private static final int EXPANDED_SIZE = 2500;
  private static final int STEPS_TO_COMPILE_INSTRUCTION = 10;
  private static final int INSTRUCTIONS_PER_STEP = 32;

  private final Predicate<String> finder;
  private final int instructions;

  LinearPattern(String regex) {
    var tokens = regex.length() > CHARACTERS ? List.<String>of() : PatternSyntax.tokens(regex);
    if (regex.length() > CHARACTERS || expandedSize(tokens) > EXPANDED_SIZE) {
      throw new IllegalArgumentException(
          "a pattern may have at most %d characters, and %d with its repetitions expanded; limit lengths with minLength and maxLength"
              .formatted(CHARACTERS, EXPANDED_SIZE));
    }
    var pattern = PatternSyntax.compile(tokens);
    instructions = pattern.programSize();
    Budget.spend((long) instructions * STEPS_TO_COMPILE_INSTRUCTION);
    finder =
        tokens.stream().anyMatch(PatternSyntax::isLookahead)
            ? LookaheadParser.parse(tokens)::isFoundIn
            : value -> pattern.matcher(value).find();
  }

  @Override
  public boolean matches(String value) {
    Budget.spend(1 + (value.length() + 1L) * instructions / INSTRUCTIONS_PER_STEP);
    return finder.test(value);
  }

  /** RE2/J writes nested repetitions out without a limit, so they are counted before compiling. */
  private static long expandedSize(List<String> tokens) {
    var groupStarts = new ArrayDeque<Long>();
    long size = 0;
    long last = 0;
    for (int i = 0; i < tokens.size() && size <= EXPANDED_SIZE; i++) {
      var token = tokens.get(i);
      if (PatternSyntax.isCount(token)) {
        long added =
            last
                * Math.max(0, Long.parseLong(token.replaceAll("^\\{(\\d+,)?(\\d+),?}$", "$2")) - 1);
        size += added;
        last += added;
      } else if (token.startsWith("(")) {
        groupStarts.push(size++);
      } else if (token.equals(")") && !groupStarts.isEmpty()) {
        last = size - groupStarts.pop();
      } else if (!token.equals("\\Q\\E") && !"?*+".contains(token)) {
        last = token.startsWith("\\Q") ? token.length() : 1;
        size += last;
      }
    }
    return size;
  }
}
