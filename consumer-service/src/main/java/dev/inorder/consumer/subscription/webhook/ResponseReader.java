package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.definition.WebhookSecrets;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Secrets;
import dev.inorder.peer.ProxyRoute;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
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

  /** Enough to recognise an escaped secret that the excerpt would cut in two. */
  private static final int LOOKAHEAD_BYTES = 200;

  private final InstantSource clock;
  private final Optional<ProxyRoute> route;
  private final Secrets secrets;

  ResponseReader(Webhook webhook, Optional<ProxyRoute> route, InstantSource clock) {
    this.clock = clock;
    this.route = route;
    var logins = route.stream().flatMap(via -> via.proxy().secrets().stream());
    this.secrets = new Secrets(Stream.concat(WebhookSecrets.of(webhook).stream(), logins).toList());
  }

  /** The result of a status and its headers, with the start of the body if that is known. */
  Response result(okhttp3.Response head, String excerpt) {
    if (head.isSuccessful()) {
      return Response.SUCCESS;
    }
    var suspect = route.filter(via -> via.mayHaveSent(head));
    if (suspect.isPresent() && suspect.get().hasSent(head)) {
      return Response.of(
          Result.UNREACHABLE, "cannot connect: " + suspect.get().proxy().refusal(head.code()));
    }
    var note =
        suspect
            .map(via -> " from the receiver or from " + via.proxy())
            .orElse(head.isRedirect() ? " (redirects are not followed)" : "");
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

    try {
      body.timeout().deadline(EXCERPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      body.readFully(start, EXCERPT_BYTES + LOOKAHEAD_BYTES);
    } catch (IOException e) {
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

  /** Why there is no response. OkHttp's own messages can quote what the receiver sent. */
  String cause(String message) {
    return printable(route.map(via -> via.explain(message)).orElse(message));
  }

  /** The start of a receiver's text, on one line and without secrets. */
  private String printable(String text) {
    var bytes = text.getBytes(UTF_8);
    int shown = new String(bytes, 0, Math.min(bytes.length, EXCERPT_BYTES), UTF_8).length();
    var known = text.substring(0, Math.min(text.length(), shown + LOOKAHEAD_BYTES));
    return Printable.escape(secrets.hide(known, shown).strip().replaceAll("\\s+", " "));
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
