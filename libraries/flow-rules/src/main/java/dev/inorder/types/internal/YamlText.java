package dev.inorder.types.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.StrictJson;
import dev.inorder.types.InvalidFlowType;
import java.util.List;

/** Decodes a file's text, and names the usual causes of YAML's errors. */
final class YamlText {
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
}
