package dev.inorder.types.internal;

import dev.inorder.types.InvalidFlowType;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The comments that editors allow in JSON files, which YAML would read as keys and values. */
final class JsonComments {
  /** Strings, unquoted URLs and YAML's comments are matched only so that they are passed over. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"?|(?<!\\w)'[^']*+'?|\\b\\w++:/[^\\s,\\]}]*+|(?<!\\S)#[^\\r\\n]*+"
              + "|(?<comment>//[^\\r\\n]*+|/\\*(?:.*?\\*/|(?<unclosed>.*+)))",
          Pattern.DOTALL);

  private static final Pattern JSON_START = Pattern.compile("\\s*+\\{\\s*+[\"}]");

  private JsonComments() {}

  /** Blanks the comments of a document that starts as JSON does, and keeps its lines. */
  static String remove(String text) {
    var start = text.stripLeading();
    if (!start.startsWith("{") && !start.startsWith("/")) {
      return text;
    }
    var blanked = new StringBuilder(text);
    for (var token = TOKEN.matcher(text); token.find(); ) {
      if (token.start("unclosed") >= 0 && JSON_START.matcher(blanked).lookingAt()) {
        throw new InvalidFlowType(line(text, token), "the comment that starts with /* has no */");
      }
      for (int at = token.start("comment"); at < token.end("comment"); at++) {
        if (text.charAt(at) != '\n' && text.charAt(at) != '\r') {
          blanked.setCharAt(at, ' ');
        }
      }
    }
    return JSON_START.matcher(blanked).lookingAt() ? blanked.toString() : text;
  }

  private static int line(String text, Matcher token) {
    return Math.toIntExact(text.substring(0, token.start() + 1).lines().count());
  }
}
