package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** The SHA-256 of an event's canonical form, written {@code sha256:<64 hex digits>}. */
public record Digest(String value) {
  static final String RULE = "must be sha256: followed by 64 lower-case hexadecimal digits";

  private static final String PREFIX = "sha256:";
  private static final int LENGTH = PREFIX.length() + 64;

  /** The digest spelled so, or nothing where none can be spelled so. */
  public static Optional<Digest> parse(String value) {
    return isDigest(value) ? Optional.of(new Digest(value)) : Optional.empty();
  }

  /** The digest of a canonical form. */
  public static Digest of(String body) {
    return new Digest(ofParts(body.getBytes(UTF_8)));
  }

  /** The digest of bytes that follow on each other, spelled as every other. */
  static String ofParts(byte[]... parts) {
    var sha256 = sha256();
    for (byte[] part : parts) {
      sha256.update(part);
    }
    return PREFIX + HexFormat.of().formatHex(sha256.digest());
  }

  @Override
  public String toString() {
    return value;
  }

  private static boolean isDigest(String value) {
    if (value.length() != LENGTH || !value.startsWith(PREFIX)) {
      return false;
    }
    for (int i = PREFIX.length(); i < LENGTH; i++) {
      char c = value.charAt(i);
      // Among hex digits only A to F lack bit 5. Range checks would often mispredict here.
      if (!HexFormat.isHexDigit(c) || (c & 0x20) == 0) {
        return false;
      }
    }
    return true;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform must offer SHA-256", e);
    }
  }
}
