package dev.inorder.peer;

import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.text.Secrets;
import dev.inorder.peer.PeerFailed.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a side answered, read to its end.
 *
 * @param type of the body, as it was given
 * @param text the body as it came
 * @param body the JSON that it is, by its type and by its text; nothing where it is none
 * @param proxy present if the response may be this proxy's instead of the service's
 * @param secrets those of the request, which an error page may quote
 */
public record Reply(
    int status,
    String type,
    Optional<Duration> retryAfter,
    String text,
    Optional<Json> body,
    Optional<ForwardProxy> proxy,
    Secrets secrets) {

  private static final Pattern TITLE = Pattern.compile("<title>([ -;=-~]{1,200})</title>");

  /** A response to a request that had neither a proxy nor credentials. */
  public Reply(
      int status, String type, Optional<Duration> retryAfter, String text, Optional<Json> body) {
    this(status, type, retryAfter, text, body, Optional.empty(), Secrets.NONE);
  }

  /**
   * The answer as JSON.
   *
   * @throws PeerFailed if it is none
   */
  public Json json() {
    return body.orElseThrow(() -> failed("the response is not JSON"));
  }

  /** The members of the JSON answer; throws like {@link #json}. */
  public Fields fields() {
    return Fields.ofAnswer(json());
  }

  /**
   * This reply, where its status is 200.
   *
   * @throws PeerFailed if it is another
   */
  public Reply requireOk(String side) {
    if (status != 200) {
      throw failed("from " + side);
    }
    return this;
  }

  /**
   * Whether the service itself refused the size. Gateways use the same code, so the detail decides.
   */
  public boolean exceedsServiceLimit() {
    return isTooLarge()
        && text("code").equals(Optional.of("payload_too_large"))
        && text("detail").orElse("").startsWith("the body may be at most ");
  }

  public boolean isTooLarge() {
    return status == 413;
  }

  public PeerFailed failed(String what) {
    var sender = proxy.map(" or from %s"::formatted).orElse("");
    var line = "status %d, %s%s%s".formatted(status, what, sender, secrets.hide(reason()));
    return new PeerFailed(line, kind(), retryAfter);
  }

  /** The cause as a problem document, a readiness probe or the error page of a proxy gives it. */
  private String reason() {
    return text("detail")
        .or(() -> text("reason"))
        .or(() -> TITLE.matcher(text).results().map(title -> title.group(1)).findFirst())
        .map(": "::concat)
        .orElse("");
  }

  /** A string member, if the answer is JSON and has it. */
  public Optional<String> text(String field) {
    return body.flatMap(
        json -> Fields.ofAnswer(json).spelled(field, "must be a string", Optional::of));
  }

  private Kind kind() {
    if (text("code").equals(Optional.of("unknown_source"))) {
      return Kind.UNKNOWN_SOURCE;
    }
    return switch (status) {
      case 400, 413, 415, 422 -> Kind.REFUSED;
      case 401, 403, 404, 405, 410 -> Kind.MISCONFIGURED;
      case 500 -> Kind.BROKEN;
      default -> status / 100 == 3 ? Kind.MISCONFIGURED : Kind.PASSING;
    };
  }
}
