package dev.inorder.types;

import static java.util.stream.Collectors.joining;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Translates the patterns of JSON Schema, which are JavaScript's, for RE2. */
final class PatternSyntax {
  /** Quoted text, an escape, a class, a count, the start of a group, or one character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\\\\Q.*?(?:\\\\E|$)|\\\\[xpPu]\\{.*?\\}|(?:\\\\u[dD][89abAB]..)?\\\\u....|\\\\(?:x..|[pPc].|[0-7]{1,3}|.)"
              + "|\\[\\^?\\]?(?:\\[:\\^?[a-z]+:\\]|\\\\.|[^\\]])*\\]"
              + "|\\{\\d{1,9}(?:,\\d{0,9})?\\}|\\(\\?(?:P?<\\w+>|<?.)|.");

  /** Two surrogates are one character, unless one ends a range and the other starts the next. */
  private static final java.util.regex.Pattern ESCAPE =
      java.util.regex.Pattern.compile(
          "(?s)\\\\Q.*?(?:\\\\E|$)|\\\\(?:u(?i:d[89ab]\\p{XDigit}{2}\\\\ud[c-f]\\p{XDigit}{2})(?!(?<=-.{12})-)|u\\p{XDigit}{4}|[upP]\\{[^}]*}|[cpP][a-zA-Z]|.)");

  private static final Map<String, String> CATEGORIES =
      Map.of(
          "Letter",
          "L",
          "Lowercase_Letter",
          "Ll",
          "Uppercase_Letter",
          "Lu",
          "Mark",
          "M",
          "Number",
          "N",
          "Decimal_Number",
          "Nd",
          "digit",
          "Nd",
          "Punctuation",
          "P",
          "Symbol",
          "S",
          "Separator",
          "Z");

  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "\\(\\?<[=!]",
              "a lookbehind; match the preceding text itself, or use a second pattern under not",
          "\\\\([1-9].*|k)|\\(\\?P", "a backreference; list the alternatives instead",
          "\\(\\?>", "an atomic group; write (?:",
          "\\(\\?[(#]", "a conditional or a comment; use | or $comment",
          "\\\\Z", "an anchor of Python and Java; write $");

  private PatternSyntax() {}

  /** The pattern's parts, each in RE2's syntax. */
  static List<String> tokens(String regex) {
    List<String> tokens = new ArrayList<>();
    for (var found = TOKEN.matcher(regex); found.find(); ) {
      var token = found.group();
      if (token.matches("\\(\\?[imsxU-]")) {
        throw new IllegalArgumentException(
            "JSON Schema patterns do not support inline flags like (?i); list both cases, as in [a-zA-Z]");
      }
      tokens.add(
          switch (token) {
            case "[^]" -> "[\\s\\S]";
            case "[]" -> "[^\\s\\S]";
            default ->
                ESCAPE
                    .matcher(token)
                    .replaceAll(escape -> Matcher.quoteReplacement(escape(escape.group(), token)));
          });
    }
    return tokens;
  }

  private static String escape(String escape, String token) {
    var body = escape.substring(1);
    if (body.matches("u\\p{XDigit}{4}.*")) {
      var units =
          Stream.of(escape.substring(2).split("(?i)\\\\u"))
              .mapToInt(hex -> Integer.parseInt(hex, 16))
              .toArray();
      return codePoint(
          units.length == 1 ? units[0] : Character.toCodePoint((char) units[0], (char) units[1]));
    }
    if (body.startsWith("u{")) {
      return "\\x" + body.substring(1);
    }
    if (body.matches("[pP](\\{.*}|\\w)")) {
      var name =
          body.substring(1)
              .replaceAll("^\\{|}$", "")
              .replaceFirst("^(Script|sc|General_Category|gc)=", "");
      var property = "\\%c{%s}".formatted(body.charAt(0), CATEGORIES.getOrDefault(name, name));
      return UnicodeProperties.ranges(property)
          .map(ranges -> token.startsWith("[") ? ranges : "[" + ranges + "]")
          .orElse(property);
    }
    if (body.matches("c[a-zA-Z]")) {
      return codePoint(body.charAt(1) % 32);
    }
    return body.equals("b") && token.startsWith("[") ? codePoint('\b') : escape;
  }

  private static String codePoint(int value) {
    return "\\x{%X}".formatted(value);
  }

  static boolean isLookahead(String token) {
    return token.equals("(?=") || token.equals("(?!");
  }

  static boolean isCount(String token) {
    return token.length() > 1 && token.startsWith("{");
  }

  /** Compiles the pattern with plain groups in place of its lookaheads. */
  static Pattern compile(List<String> tokens) {
    try {
      return Pattern.compile(
          tokens.stream().map(token -> isLookahead(token) ? "(?:" : token).collect(joining()));
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(unsupported(tokens).orElseGet(() -> explain(e)));
    }
  }

  private static Optional<String> unsupported(List<String> tokens) {
    return tokens.stream()
        .flatMap(token ->
            UNSUPPORTED.entrySet().stream()
                .filter(construct -> token.matches(construct.getKey()))
                .map(construct ->
                    "the pattern's %s is not supported, because it is %s"
                        .formatted(token, construct.getValue())))
        .findFirst();
  }

  private static String explain(PatternSyntaxException e) {
    var part = e.getPattern();
    if (part.matches("\\\\[pP].*")) {
      return "the Unicode property %s is not supported; use a category like \\p{L}, a script like \\p{Greek}, or ranges"
          .formatted(part);
    }
    if (part.matches("([*+?]|\\{.*})\\+")) {
      return "the possessive quantifier %s is not supported; remove its last +".formatted(part);
    }
    return "the pattern cannot be read at %s: %s%s"
        .formatted(
            part,
            e.getDescription(),
            e.getDescription().contains("repeat count")
                ? "; the limit is 1000, so use minLength and maxLength"
                : "");
  }
}
