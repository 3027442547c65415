package dev.inorder.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and parses a subscription's webhooks (Standard Webhooks). An instance is thread-safe.
 *
 * <pre>{@code
 * Webhook webhook = verifier.verify(request::getHeader, request.getInputStream().readNBytes(1 << 20));
 * }</pre>
 */
public final class WebhookVerifier {
  private final List<SealingSecret> secrets;
  private final Clock clock;
  private final PayloadSchemas payloadSchemas;

  /**
   * Accepts webhooks that are signed with any of the secrets. Pass two while you rotate them.
   *
   * @throws IllegalArgumentException if there is no secret, or one is not like {@code whsec_...}
   */
  public WebhookVerifier(String... secrets) {
    this(Clock.systemUTC(), secrets);
  }

  /** The same with another clock, for tests. */
  public WebhookVerifier(Clock clock, String... secrets) {
    this.clock = clock;
    this.payloadSchemas = PayloadSchemas.FIRST;
    this.secrets =
        Arrays.stream(secrets).flatMap(secret -> SealingSecret.parse(secret).stream()).toList();
    if (secrets.length == 0 || this.secrets.size() < secrets.length) {
      throw new IllegalArgumentException(
          "Pass at least one secret; each must be " + SealingSecret.RULE);
    }
  }

  private WebhookVerifier(WebhookVerifier original, PayloadSchemas payloadSchemas) {
    this.clock = original.clock;
    this.secrets = original.secrets;
    this.payloadSchemas = payloadSchemas;
  }

  /**
   * Returns a verifier that accepts these versions of a kind's payload, as in {@link
   * Worker.Builder#payloadSchemas}. Default: version 1.
   */
  public WebhookVerifier payloadSchemas(String kind, int... versions) {
    return new WebhookVerifier(this, payloadSchemas.with(kind, versions));
  }

  /**
   * Verifies a request.
   *
   * @param headers returns the value of a header by its lower-case name, or null
   * @param body the exact bytes that were received
   * @throws InvalidWebhookException if no signature matches, the timestamp is more than 5 minutes
   *     off, the body is no event, or its version is not among the {@link #payloadSchemas}
   */
  public Webhook verify(Function<String, @Nullable String> headers, byte[] body)
      throws InvalidWebhookException {
    var seal =
        Seal.read(name -> Optional.ofNullable(headers.apply(name)))
            .orElseThrow(() ->
                new InvalidWebhookException(
                    "The header webhook-id, webhook-timestamp or webhook-signature is missing or malformed"));
    if (!seal.signs(Instant.ofEpochSecond(Long.parseLong(seal.second())), body, secrets)) {
      throw new InvalidWebhookException(
          "No signature matches; check the secret, and pass the body's unchanged bytes");
    }
    long age = clock.instant().getEpochSecond() - Long.parseLong(seal.second());
    if (Math.abs(age) > Seal.WINDOW.toSeconds()) {
      throw new InvalidWebhookException(
          "The timestamp is %d seconds off, and the limit is %d; check both clocks"
              .formatted(age, Seal.WINDOW.toSeconds()));
    }
    var webhook = parse(seal.id(), new String(body, UTF_8));
    var refusal = payloadSchemas.refusal(webhook.event());
    if (refusal.isPresent()) {
      throw new InvalidWebhookException(refusal.get());
    }
    return webhook;
  }

  private static Webhook parse(String id, String text) throws InvalidWebhookException {
    var body = WireJson.read(text);
    var event = body.path("event");
    var payload = WireJson.cutAll(text, "/event/payload");
    if (payload.isEmpty() || !event.path("seq").isIntegralNumber()) {
      throw new InvalidWebhookException("The body is signed, but is not an Inorder event");
    }
    var received =
        new ReceivedEvent(
            body.path("source").textValue(),
            event.path("flow_id").asText(),
            event.path("seq").asLong(),
            event.path("event_id").asText(),
            event.path("kind").asText(),
            event.path("schema").asInt(1),
            payload.getFirst(),
            time(body.path("committed_at").asText()),
            body.path("traceparent").textValue(),
            body.path("attempt").asInt(),
            time(body.path("replayed_at").asText()),
            body.path("is_history").asBoolean());
    return new Webhook(
        id,
        received,
        body.path("state").asText(),
        body.path("previous_seq").asLong(),
        time(body.path("after_replay").asText()));
  }

  private static @Nullable Instant time(String text) {
    try {
      return text.isEmpty() ? null : Instant.parse(text);
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}
