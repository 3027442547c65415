package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Proves who delivers, and that nothing was changed on the way: the three headers of Standard
 * Webhooks.
 *
 * @param signature one, or several with spaces in between
 */
public record Seal(String id, String second, String signature) {
  public static final String ID = "webhook-id";
  public static final String TIMESTAMP = "webhook-timestamp";
  public static final String SIGNATURE = "webhook-signature";

  /** How far the two clocks may be apart, with the time on the way. */
  public static final Duration WINDOW = Duration.ofMinutes(5);

  /**
   * Seals what is delivered now. The same delivery has the same id, however often it is sent.
   *
   * @param query of its address, which says where the events are from
   */
  public static Seal of(String query, String body, Instant now, SealingSecret secret) {
    byte[] bytes = body.getBytes(UTF_8);
    return ofMessage(id(query, bytes), bytes, now, List.of(secret));
  }

  /** Signs a message with each secret, so that a receiver needs only one of them. */
  public static Seal ofMessage(String id, byte[] body, Instant now, List<SealingSecret> secrets) {
    long second = now.getEpochSecond();
    var signatures = secrets.stream().map(secret -> secret.sign(id, second, body));
    return new Seal(id, Long.toString(second), signatures.collect(joining(" ")));
  }

  /** The seal that came, or nothing where a part of it is missing. */
  public static Optional<Seal> read(Function<String, Optional<String>> header) {
    return header
        .apply(ID)
        .flatMap(id ->
            header
                .apply(TIMESTAMP)
                .filter(second -> second.matches("[0-9]{1,12}"))
                .flatMap(second ->
                    header.apply(SIGNATURE).map(signature -> new Seal(id, second, signature))));
  }

  public Map<String, String> headers() {
    return Map.of(ID, id, TIMESTAMP, second, SIGNATURE, signature);
  }

  /** Whether somebody who knows one of the secrets has sealed this, and just now. */
  public boolean holds(Instant now, String query, byte[] body, List<SealingSecret> secrets) {
    return id.equals(id(query, body)) && signs(now, body, secrets);
  }

  /** The same for a message with any ID, such as a webhook. */
  public boolean signs(Instant now, byte[] body, List<SealingSecret> secrets) {
    long sealed = Long.parseLong(second);
    return Math.abs(now.getEpochSecond() - sealed) <= WINDOW.toSeconds()
        && secrets.stream().anyMatch(secret -> isBy(secret.sign(id, sealed, body)));
  }

  /** Only the id and the body are signed, so the id answers for the query. */
  private static String id(String query, byte[] body) {
    return Digest.ofParts((query + "\n").getBytes(UTF_8), body);
  }

  private boolean isBy(String expected) {
    return Arrays.stream(signature.split(" "))
        .anyMatch(given -> MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8)));
  }
}
