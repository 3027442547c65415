package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a request's headers say about its body. Each refusal is a 415 that names the header at
 * fault.
 *
 * @param contentType in lower case; empty if none was sent
 * @param encodings the values of Content-Encoding that change the bytes, in lower case
 */
record BodyFormat(String contentType, List<String> encodings) {
  private static final Pattern JSON = Pattern.compile("(application|text)/([\\w.-]+\\+)?json");

  /** These mean something else than the plain JSON that a route expects. */
  private static final Pattern SPECIAL_JSON =
      Pattern.compile("application/(cloudevents(-batch)?|[\\w.-]*patch)\\+json");

  private static final Pattern CHARSET = Pattern.compile(";\\s*charset\\s*=([^;]*)");

  /** ASCII is a subset of UTF-8. */
  private static final Set<String> UTF_8 = Set.of("utf-8", "utf8", "utf_8", "us-ascii", "ascii");

  private static final Set<String> GZIP = Set.of("gzip", "x-gzip");
  private static final int QUOTED_CHARACTERS = 100;

  private static final String USE_JSON =
      "send Content-Type: application/json (with curl: --json in place of -d)";

  static BodyFormat of(HttpCall request) {
    var type = request.header("Content-Type").orElse("");
    return new BodyFormat(type.toLowerCase(Locale.ROOT), encodings(request));
  }

  /** Some clients put their charset into Content-Encoding. */
  private static List<String> encodings(HttpCall request) {
    var sent = request.header("Content-Encoding");
    if (sent.isEmpty()) {
      return List.of();
    }
    return sent.stream()
        .flatMap(header -> Stream.of(header.toLowerCase(Locale.ROOT).split(",", -1)))
        .map(String::strip)
        .filter(each -> !each.isEmpty() && !each.equals("identity") && !UTF_8.contains(each))
        .toList();
  }

  /** The content type without its parameters. */
  String mediaType() {
    return contentType.split(";", 2)[0].strip();
  }

  boolean isJson() {
    var type = mediaType();
    return type.equals("application/json")
        || (JSON.matcher(type).matches() && !SPECIAL_JSON.matcher(type).matches());
  }

  void requireJson() {
    if (contentType.isBlank()) {
      throw unsupported("the Content-Type header is missing; " + USE_JSON);
    }
    if (!isJson()) {
      throw unsupported(
          "this route does not take Content-Type: %s; %s"
              .formatted(shortened(contentType), USE_JSON));
    }
    requireUtf8();
  }

  void requireUtf8() {
    for (var found = CHARSET.matcher(contentType); found.find(); ) {
      var charset = found.group(1).replaceAll("[\"']", "").strip();
      if (!charset.isEmpty() && !UTF_8.contains(charset)) {
        throw unsupported(
            "the charset %s is not supported; encode the body as UTF-8, and send charset=utf-8 or no charset"
                .formatted(shortened(charset)));
      }
    }
  }

  /** Whether the body is compressed. Any encoding but one layer of gzip is refused. */
  boolean isGzip() {
    if (encodings.size() > 1 || !GZIP.containsAll(encodings)) {
      throw unsupported(
          "Content-Encoding: %s is not supported; send the body uncompressed, or compressed once with gzip"
              .formatted(encoding()));
    }
    return !encodings.isEmpty();
  }

  /** A stream has no size limit, so nothing would bound the work that a compressed one causes. */
  void requirePlainLines() {
    if (!encodings.isEmpty()) {
      throw unsupported(
          "Content-Encoding: %s is not supported for an NDJSON stream; send it uncompressed, or send JSON batches with gzip"
              .formatted(encoding()));
    }
  }

  private String encoding() {
    return shortened(String.join(", ", encodings));
  }

  private static String shortened(String header) {
    return header.length() > QUOTED_CHARACTERS
        ? header.substring(0, QUOTED_CHARACTERS) + "…"
        : header;
  }

  private static RequestRejected unsupported(String detail) {
    return new RequestRejected(ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(detail));
  }
}
