package dev.inorder.kit.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Hides known secrets in text from another program, which may have escaped them for a URL, HTML or
 * JSON, changed their case, or quoted only a part.
 */
public final class Secrets {
  public static final Secrets NONE = new Secrets(List.of());

  /** Anything shorter is too common to hide. */
  private static final int SHORTEST = 4;

  /** Any part of this length is hidden, wherever the quotation begins and ends. */
  private static final int PART = 10;

  /** Such as a URL in a URL in JSON. */
  private static final int NESTED_ESCAPES = 3;

  private static final Map<String, String> ENTITIES =
      Map.of(
          "amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "sol", "/", "equals", "=",
          "plus", "+", "percnt", "%", "colon", ":");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "(?i)(?<url>%[0-7]\\p{XDigit}|%[c-f]\\p{XDigit}(?:%[89ab]\\p{XDigit}){1,3})"
              + "|(?:\\\\u(?=\\p{XDigit}{4})(?<unit>....)|\\\\x(?<byte>\\p{XDigit}{2}))"
              + "|\\\\(?<quoted>\\p{Punct})"
              + "|&#x(?<hex>\\p{XDigit}{1,5});|&#(?<decimal>\\d{1,6});"
              + "|&(?-i)(?<entity>"
              + String.join("|", ENTITIES.keySet())
              + ");");

  /** Where a text was cut off, possibly in the middle of an escape or of a character. */
  private static final Pattern CUT =
      Pattern.compile("(?:[%&\\\\]#?\\w{0,5}|\\x{fffd})?(?:\\.\\.\\.|…|\\z)");

  private final Set<String> parts = new HashSet<>();
  private final Set<String> beginnings = new HashSet<>();

  public Secrets(Collection<String> secrets) {
    secrets.stream()
        .flatMap(secret -> DecodedText.all(secret).stream())
        .map(DecodedText::folded)
        .filter(secret -> secret.length() >= SHORTEST)
        .forEach(secret -> {
          int length = Math.min(PART, secret.length());
          IntStream.rangeClosed(0, secret.length() - length)
              .forEach(at -> parts.add(secret.substring(at, at + length)));
          IntStream.range(SHORTEST, length)
              .forEach(end -> beginnings.add(secret.substring(0, end)));
        });
  }

  /** The text with {@code ***} in place of each secret. */
  public String hide(String text) {
    return hide(text, text.length());
  }

  /** The same for its first characters. The rest helps to recognise a secret at their end. */
  public String hide(String text, int characters) {
    var hidden = new BitSet();
    if (!parts.isEmpty()) {
      DecodedText.all(text).forEach(reading -> find(reading, hidden));
    }
    var shown = new StringBuilder();
    for (int at = 0; at < Math.min(characters, text.length()); at++) {
      if (!hidden.get(at)) {
        shown.append(text.charAt(at));
      } else if (at == 0 || !hidden.get(at - 1)) {
        shown.append("***");
      }
    }
    return shown.toString();
  }

  private void find(DecodedText reading, BitSet hidden) {
    var text = reading.folded();
    var cuts = new BitSet();
    CUT.matcher(text).results().forEach(cut -> cuts.set(cut.start()));
    for (int end = SHORTEST; end <= text.length(); end++) {
      for (int start = Math.max(0, end - PART); start <= end - SHORTEST; start++) {
        var part = text.substring(start, end);
        if (parts.contains(part) || (cuts.get(end) && beginnings.contains(part))) {
          hidden.set(reading.origins.get(start), reading.origins.get(end));
        }
      }
    }
  }

  /**
   * A text with some levels of escapes decoded.
   *
   * @param origins for each character, and for the end, its index in the original text
   */
  private record DecodedText(String text, List<Integer> origins) {
    static List<DecodedText> all(String text) {
      List<DecodedText> all = new ArrayList<>();
      all.add(new DecodedText(text, IntStream.rangeClosed(0, text.length()).boxed().toList()));
      while (all.size() <= NESTED_ESCAPES && ESCAPE.matcher(all.getLast().text).find()) {
        all.add(all.getLast().decoded());
      }
      return all;
    }

    /** In lower case, and with a plus for a space as in a query. Its length stays the same. */
    String folded() {
      var folded = new StringBuilder(text.length());
      text.chars().forEach(c -> folded.append(c == ' ' ? '+' : Character.toLowerCase((char) c)));
      return folded.toString();
    }

    private DecodedText decoded() {
      var plain = new StringBuilder();
      List<Integer> indexes = new ArrayList<>();
      int done = 0;
      for (var escape = ESCAPE.matcher(text); escape.find(); done = escape.end()) {
        plain.append(text, done, escape.start()).append(meaning(escape));
        indexes.addAll(origins.subList(done, escape.start()));
        while (indexes.size() < plain.length()) {
          indexes.add(origins.get(escape.start()));
        }
      }
      indexes.addAll(origins.subList(done, origins.size()));
      return new DecodedText(plain.append(text, done, text.length()).toString(), indexes);
    }

    private static String meaning(Matcher escape) {
      for (var name : List.of("unit", "byte", "hex", "decimal")) {
        if (escape.group(name) != null) {
          int radix = name.equals("decimal") ? 10 : 16;
          return Character.toString(Integer.parseInt(escape.group(name), radix));
        }
      }
      if (escape.group("url") != null) {
        return URLDecoder.decode(escape.group(), UTF_8);
      }
      return escape.group("quoted") != null
          ? escape.group("quoted")
          : ENTITIES.getOrDefault(escape.group("entity"), escape.group());
    }
  }
}
