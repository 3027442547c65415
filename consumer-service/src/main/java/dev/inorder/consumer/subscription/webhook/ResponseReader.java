package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.webhook.Response.Result;
import dev.inorder.kit.text.Printable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import okhttp3.Protocol;
import okio.Buffer;
import okio.Okio;

/** Makes a result of what a receiver has sent. Only the status decides. */
final class ResponseReader {
  private static final Duration LONGEST_RETRY_AFTER = Duration.ofHours(1);
  private static final int EXCERPT_BYTES = 200;
  private static final Duration EXCERPT_TIMEOUT = Duration.ofSeconds(1);

  /** A body that takes longer costs more than a new connection. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(100);

  /** Shorter words of a header, such as {@code Bearer}, are too common to hide in an error. */
  private static final int SECRET_WORD_LENGTH = 7;

  private static final int SECRET_VALUE_LENGTH = 4;

  private final InstantSource clock;
  private final List<String> secrets;

  /** The values of the headers are hidden in errors, because receivers quote them. */
  ResponseReader(Map<String, String> headers, InstantSource clock) {
    this.clock = clock;
    this.secrets =
        headers.values().stream()
            .filter(value -> value.length() >= SECRET_VALUE_LENGTH)
            .flatMap(value ->
                Stream.concat(
                    Stream.of(value),
                    Stream.of("[ ;,\"]", "[ ;,\"=:]")
                        .flatMap(separator -> Stream.of(value.split(separator)))
                        .filter(word -> word.length() >= SECRET_WORD_LENGTH)))
            .flatMap(secret -> Stream.of(secret, secret.replace("/", "\\/")))
            .distinct()
            .toList();
  }

  /** The result of a status and its headers, with the start of the body if that is known. */
  Response result(okhttp3.Response head, String excerpt) {
    if (head.isSuccessful()) {
      return Response.SUCCESS;
    }
    var note = head.isRedirect() ? " (redirects are not followed)" : "";
    return new Response(
        head.code() == 410 ? Result.GONE : Result.FAILURE,
        "status " + head.code() + note + (excerpt.isEmpty() ? "" : ": " + excerpt),
        retryAfter(head));
  }

  /** Reads the start of a failure's body, as far as it arrives. */
  String excerpt(okhttp3.Response response) {
    if (response.isSuccessful() || !has(response, "Content-Encoding", "|identity")) {
      return "";
    }
    var body = response.body().source();
    var start = new Buffer();
    // A secret that the excerpt would cut in two must be read whole to be recognised.
    int wanted = EXCERPT_BYTES + secrets.stream().mapToInt(String::length).max().orElse(0);
    try {
      body.timeout().deadline(EXCERPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      body.readFully(start, wanted);
    } catch (IOException _) {
      start.write(body.getBuffer(), body.getBuffer().size());
    }
    return printable(start.readUtf8());
  }

  /** Discards the rest of the body, and throws unless the connection is then fit for reuse. */
  void drain(okhttp3.Response response) throws IOException {
    var body = response.body().source();
    body.timeout().deadline(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    body.readAll(Okio.blackhole());
    boolean isLast =
        response.protocol() == Protocol.HTTP_1_0
            ? !has(response, "Connection", ".*keep-alive.*")
            : has(response, "Connection", ".*close.*");
    if (isLast || response.code() < 200) {
      throw new IOException("the connection has ended");
    }
  }

  /** The start of a receiver's text, on one line and without secrets. */
  String printable(String text) {
    var shown = new StringBuilder(text);
    for (var secret : secrets) {
      for (int at = text.indexOf(secret);
          at >= 0;
          at = text.indexOf(secret, at + secret.length())) {
        shown.replace(at, at + secret.length(), "*".repeat(secret.length()));
      }
    }
    var bytes = shown.toString().getBytes(UTF_8);
    var start = new String(bytes, 0, Math.min(bytes.length, EXCERPT_BYTES), UTF_8);
    return Printable.escape(start.strip().replaceAll("\\s+", " ").replaceAll("\\*{4,}", "***"));
  }

  private static boolean has(okhttp3.Response response, String header, String pattern) {
    return String.join(",", response.headers(header)).matches("(?is)" + pattern);
  }

  /** In seconds or as a date. Anything else is ignored. */
  private Duration retryAfter(okhttp3.Response response) {
    var value = Objects.toString(response.header("Retry-After"), "");
    double seconds =
        value.matches("\\d++(\\.\\d++)?")
            ? Math.ceil(Double.parseDouble(value))
            : Optional.ofNullable(response.headers().getInstant("Retry-After"))
                .map(date -> Duration.between(clock.instant(), date).toSeconds() + 1)
                .orElse(0L);
    return Duration.ofSeconds(Math.clamp((long) seconds, 0, LONGEST_RETRY_AFTER.toSeconds()));
  }
}
