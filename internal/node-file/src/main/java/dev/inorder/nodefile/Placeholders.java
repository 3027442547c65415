package dev.inorder.nodefile;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** <code>${NAME}</code>, <code>${NAME:-default}</code> and <code>${file:PATH}</code> in values. */
final class Placeholders {
  private static final Pattern IN_DOCUMENT = Pattern.compile("\\$\\{([^{}\\n]*)}");
  private static final Pattern IN_VALUE =
      Pattern.compile(
          "\\$\\$\\{|\\$\\{(?:([A-Za-z_]\\w*)(?::-([^{}]*))?}|file:([^{}\\p{Cntrl}]+)})?");

  /** How shells, make and Windows write a variable. */
  private static final Pattern OTHER_SYNTAX =
      Pattern.compile("(?:\\$\\(?|%(?=\\w{3,}+%))([A-Za-z_]\\w*)");

  /** Private-use characters. */
  private static final String OPEN = "\uE000";

  private static final String CLOSE = "\uE001";

  private Placeholders() {}

  /** Hides their braces from YAML, which would want them quoted inside brackets and braces. */
  static String hide(String document) {
    return IN_DOCUMENT.matcher(document).replaceAll("\\$" + OPEN + "$1" + CLOSE);
  }

  static String reveal(String text) {
    return text.replace(OPEN, "{").replace(CLOSE, "}");
  }

  static boolean occurIn(String text) {
    return IN_VALUE.matcher(text).results().anyMatch(found -> found.group().endsWith("}"));
  }

  /** What to append to an error about a value with a variable in another syntax, or nothing. */
  static String advice(String text) {
    var found = OTHER_SYNTAX.matcher(text);
    if (!found.find()) {
      return "";
    }
    // Any other word may be part of a password.
    boolean isName = found.group(1).matches("[A-Z_]{1,40}") && !text.contains("@");
    return "; to use a variable, write ${%s}".formatted(isName ? found.group(1) : "NAME");
  }

  /** Replaces them once: what a variable holds is not searched for more. */
  static String expand(
      String text, Path file, Settings settings, Function<String, RuntimeException> fault) {
    return IN_VALUE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(value(found, file, settings, fault)));
  }

  private static String value(
      MatchResult found, Path file, Settings settings, Function<String, RuntimeException> fault) {
    if (found.group().equals("$${")) {
      return "${";
    }
    if (found.group(3) != null) {
      return content(file.resolveSibling(found.group(3)), fault);
    }
    var name = found.group(1);
    if (name == null) {
      throw fault.apply(
          "has a malformed variable; write ${NAME} or ${NAME:-default}, or $${ for a literal ${");
    }
    return settings
        .find(name)
        .map(Setting::text)
        .or(() -> Optional.ofNullable(found.group(2)))
        .orElseThrow(() -> fault.apply("needs the variable %s, which is not set".formatted(name)));
  }

  private static String content(Path file, Function<String, RuntimeException> fault) {
    try {
      return Optional.of(TextFile.read(file).strip())
          .filter(text -> !text.isEmpty())
          .orElseThrow(() -> fault.apply("needs the file %s, which is empty".formatted(file)));
    } catch (IOException e) {
      throw fault.apply(
          "needs the file %s, which %s"
              .formatted(file, Files.exists(file) ? "cannot be read" : "does not exist"));
    }
  }
}
