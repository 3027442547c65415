package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** What relay and consumer both know, and by which one proves to the other what it delivers. */
public final class SealingSecret {
  /** How one is written. */
  public static final String RULE = "whsec_ followed by 24 to 64 bytes in Base64";

  private static final String PREFIX = "whsec_";
  private static final String ALGORITHM = "HmacSHA256";
  private static final int FEWEST_BYTES = 24;
  private static final int MOST_BYTES = 64;

  private final SecretKeySpec key;

  private SealingSecret(byte[] key) {
    this.key = new SecretKeySpec(key, ALGORITHM);
  }

  /** The secret written so, or nothing where none is. */
  public static Optional<SealingSecret> parse(String text) {
    var written = text.strip();
    if (!written.startsWith(PREFIX)) {
      return Optional.empty();
    }
    try {
      byte[] key = Base64.getDecoder().decode(written.substring(PREFIX.length()));
      return FEWEST_BYTES <= key.length && key.length <= MOST_BYTES
          ? Optional.of(new SealingSecret(key))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** At least one, separated by commas or lines. */
  public static Optional<List<SealingSecret>> parseAll(String text) {
    var parts = List.of(text.strip().split("[,\\s]+", -1));
    var parsed = parts.stream().flatMap(part -> parse(part).stream()).toList();
    return Optional.of(parsed).filter(all -> all.size() == parts.size());
  }

  /** The signature of a message, as the header has it: of its id, its time and its exact bytes. */
  String sign(String id, long second, byte[] body) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update((id + "." + second + ".").getBytes(UTF_8));
      return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform must offer " + ALGORITHM, e);
    }
  }
}
