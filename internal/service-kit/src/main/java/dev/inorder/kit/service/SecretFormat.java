package dev.inorder.kit.service;

import static java.util.stream.Collectors.toSet;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How tokens or secrets are written: entries separated by commas, spaces or lines, and comments.
 *
 * @param source names the variable or file in errors, which never quote the text
 * @param parse reads one entry, and also several joined by commas if several are allowed
 * @param none the value once every entry is revoked, if there is such a value
 */
record SecretFormat<T>(
    String source, String rule, Function<String, Optional<T>> parse, Optional<T> none) {
  /** A token can itself start with two slashes or dashes. */
  private static final Pattern COMMENT =
      Pattern.compile("#|^\\h*(;|(//|--)(?=\\h+\\S|.*:|whsec_))");

  private static final Pattern SEPARATOR = Pattern.compile("[,\\h\\v]+");

  /**
   * The entries outside comments.
   *
   * @throws SettingsInvalid with the number of the first invalid line
   */
  List<String> entries(String text) {
    List<String> entries = new ArrayList<>();
    var lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var found = active(lines.get(i)).toList();
      entries.addAll(found);
      if (found.stream().anyMatch(TextFile::isMalformed)) {
        throw new SettingsInvalid("%s, line %d %s".formatted(source, i + 1, TextFile.NOT_UTF_8));
      }
      if (found.stream().anyMatch(entry -> parse.apply(entry).isEmpty())) {
        throw new SettingsInvalid("%s, line %d: expected %s".formatted(source, i + 1, rule));
      }
    }
    return entries;
  }

  /** The value of at least one entry. */
  T value(List<String> entries) {
    return parse
        .apply(String.join(",", entries))
        .orElseThrow(() ->
            new SettingsInvalid(
                "%s has %d entries; expected %s".formatted(source, entries.size(), rule)));
  }

  /** What stands outside comments, whether it is valid or not. */
  static Set<String> written(String text) {
    return text.lines().flatMap(SecretFormat::active).collect(toSet());
  }

  private static Stream<String> active(String line) {
    return split(COMMENT.split(line, 2)[0]);
  }

  private static Stream<String> split(String text) {
    var bare = text.strip().replaceAll("[\"'\\x{200b}\\x{1a}]", "").replaceAll("\\h*:\\h*", ":");
    return SEPARATOR.splitAsStream(bare).filter(entry -> !entry.isEmpty());
  }
}
