package dev.inorder.event;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percent-encoding of UTF-8 (RFC 3986). Ids of the built-in flow pass through unchanged. */
final class PercentEncoding {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  private PercentEncoding() {}

  static String encode(String text) {
    var out = new StringBuilder(text.length());
    for (byte b : text.getBytes(UTF_8)) {
      if (b > 0 && (Character.isLetterOrDigit(b) || "._:-~".indexOf(b) >= 0)) {
        out.append((char) b);
      } else {
        out.append('%').append(HEX.toHexDigits(b));
      }
    }
    return out.toString();
  }

  /** Empty if the result is not UTF-8. A percent sign that starts no escape is kept. */
  static Optional<String> decode(byte[] encoded) {
    byte[] bytes =
        ESCAPE
            .matcher(new String(encoded, ISO_8859_1))
            .replaceAll(escape ->
                Matcher.quoteReplacement(
                    Character.toString(HexFormat.fromHexDigits(escape.group(1)))))
            .getBytes(ISO_8859_1);
    return StrictJson.decode(bytes);
  }
}
