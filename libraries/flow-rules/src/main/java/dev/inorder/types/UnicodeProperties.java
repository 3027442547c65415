package dev.inorder.types;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * Spells out a Unicode property with the JDK's tables. Those of RE2/J end at Unicode 6, which lacks
 * most emoji.
 */
final class UnicodeProperties {
  /** The two letters of each category, in the order of the JDK's numbers, which skip 17. */
  private static final String CATEGORIES =
      "CnLuLlLtLmLoMnMeMcNdNlNoZsZlZpCcCf--CoCsPdPsPePcPoSmScSkSoPiPf";

  private static final Map<String, String> RANGES = new ConcurrentHashMap<>();

  private UnicodeProperties() {}

  /** The content of a character class for an escape such as {@code \p{L}}, if RE2/J knows it. */
  static Optional<String> ranges(String escape) {
    try {
      Pattern.compile(escape);
    } catch (PatternSyntaxException unsupported) {
      return Optional.empty();
    }
    return escape.contains("Any")
        ? Optional.empty()
        : Optional.of(RANGES.computeIfAbsent(escape, UnicodeProperties::list));
  }

  private static String list(String escape) {
    boolean isNegated = escape.startsWith("\\P") != escape.contains("^");
    var hasProperty = property(escape.replaceAll("^\\\\.\\{\\^?|}$", ""));
    var ranges = new StringBuilder();
    int first = 0;
    for (int code = 0; code <= Character.MAX_CODE_POINT + 1; code++) {
      if (code > Character.MAX_CODE_POINT || hasProperty.test(code) == isNegated) {
        if (first < code) {
          ranges.append("\\x{%X}-\\x{%X}".formatted(first, code - 1));
        }
        first = code + 1;
      }
    }
    return ranges.toString();
  }

  private static IntPredicate property(String name) {
    if (name.length() <= 2 && !name.equals("Yi")) {
      return code -> CATEGORIES.startsWith(name, 2 * Character.getType(code));
    }
    var script = Character.UnicodeScript.forName(name);
    return code -> Character.isDefined(code) && Character.UnicodeScript.of(code) == script;
  }
}
