package dev.inorder.types.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.StrictJson;
import dev.inorder.types.InvalidFlowType;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prepares a file's text for the YAML parser, and names the usual causes of its errors. */
final class YamlText {
  /** JSON allows these in a string as they are, and YAML only as escapes. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7F-\\x9F\\uFFFE\\uFFFF]");

  private static final List<Hint> HINTS =
      List.of(
          new Hint(
              "[\"']?\\bpattern[\"']?: *[^' ]|\"[^\"]*\\\\[^\"\\\\]",
              "write a pattern or a path in 'single quotes'; in \"double quotes\" each \\ must be doubled"),
          new Hint("[\\[,:-] *[*@`%]", "quote text that starts with *, @, ` or %"),
          new Hint("\\{\\{|\\{%", "fill in templates such as {{ name }} first"),
          new Hint("[“”‘’]", "the line has typographic quotes; use ' or \""),
          new Hint("^ *\\[[\\w.-]+\\] *$|^ *\\w+ *= ", "write key: value, as in YAML or JSON"),
          new Hint(
              "^[^\\[{]*: [^\"'\\[{]*: ",
              "check the indentation, and quote text that contains \": \""));

  private record Hint(String line, String advice) {}

  private YamlText() {}

  static String decode(byte[] bytes) {
    return StrictJson.decode(bytes)
        .map(StrictJson::withoutBom)
        .orElseThrow(() ->
            new InvalidFlowType(
                lineOf(new String(bytes, UTF_8), 0xFFFD),
                "the text is not valid UTF-8; save the file as UTF-8"));
  }

  /** Rewrites what JSON allows and YAML does not. Other text stays as it is. */
  static String fromJson(String written) {
    var text = JsonComments.remove(written);
    if (!text.strip().startsWith("{")) {
      return text;
    }
    var spaced = text.replace('\t', ' '); // JSON has tabs only as white space.
    return UNPRINTABLE.matcher(text).find() && isJson(text)
        ? UNPRINTABLE
            .matcher(spaced)
            .replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)))
        : spaced;
  }

  private static boolean isJson(String text) {
    try {
      return JsonTrees.read(text).isObject();
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  /** What to append to the message of a syntax error on a line; it quotes nothing of the file. */
  static String hint(String text, int line) {
    if (text.contains("\u00A0")) {
      return "; line " + lineOf(text, 0xA0) + " has a no-break space";
    }
    if (text.lines()
        .anyMatch(each ->
            each.strip().startsWith("//")
                || each.strip().startsWith("/*")
                || each.contains(" // "))) {
      return "; comments start with #";
    }
    var faulty = text.lines().skip(line - 1L).findFirst().orElse("");
    return HINTS.stream()
        .filter(hint -> com.google.re2j.Pattern.compile(hint.line).matcher(faulty).find())
        .map(hint -> "; " + hint.advice)
        .findFirst()
        .orElse("");
  }

  static int lineOf(String text, int character) {
    return Math.toIntExact(text.substring(0, text.indexOf(character) + 1).lines().count());
  }

  /** The comments that editors allow in JSON files, which YAML would read as keys and values. */
  static final class JsonComments {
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
}
