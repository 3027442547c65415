package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.inorder.kit.database.Sha256;
import dev.inorder.kit.service.ServiceName;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who is known: tokens, kept as digests, and the role of each. */
public final class Tokens {
  /** How a list of them is written. */
  public static final String RULE =
      "role:token, or several separated by commas or lines, with the roles metrics, read, write, relay and"
          + " operate, or relay:SOURCE:token with the UUID from the producer's GET /epoch, or feed:READER:token or feed:READER:TYPE+TYPE:token, and tokens of 16 to 256 characters (A-Z a-z 0-9 - . _ ~ + / =)";

  /** How one by itself is written. */
  public static final String ONE = "a token of 16 to 256 characters (A-Z a-z 0-9 - . _ ~ + / =)";

  /** Accepts no token. */
  public static final Tokens NONE = new Tokens(List.of());

  /** What RFC 6750 has for a token, and too long to be guessed. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/=-]{16,256}");

  private final List<Known> known;

  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:(?i:feed):(?<reader>[^:]+)(?::(?<types>[^:+]+(?:\\+[^:+]+)*))?|(?i:relay:(?<source>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}))|(?<role>[^:]*)):(?<token>[^:]*)");

  /**
   * What a token permits.
   *
   * @param reader of a feed token; otherwise empty
   * @param types those that a feed token is limited to; empty for all
   * @param source the one that a relay token is bound to; otherwise empty
   */
  record Grant(Role role, String reader, List<String> types, String source) {
    Grant(Role role) {
      this(role, "", List.of(), "");
    }

    boolean isBound() {
      return !source.isEmpty();
    }
  }

  private record Known(Grant grant, String digest) {}

  private Tokens(List<Known> known) {
    this.known = List.copyOf(known);
  }

  /** Reads a list of at least one. */
  public static Optional<Tokens> parse(String text) {
    List<Known> known = new ArrayList<>();
    for (var entry : text.strip().split("[,\\s]+", -1)) {
      var parts = Optional.of(ENTRY.matcher(entry)).filter(Matcher::matches);
      var grant = parts.flatMap(Tokens::grant);
      var token = parts.flatMap(found -> token(found.group("token")));
      if (grant.isEmpty() || token.isEmpty()) {
        return Optional.empty();
      }
      known.add(new Known(grant.get(), Sha256.of(token.get())));
    }
    return Optional.of(new Tokens(known));
  }

  private static Optional<Grant> grant(Matcher entry) {
    if (entry.group("source") != null) {
      return Optional.of(
          new Grant(Role.RELAY, "", List.of(), entry.group("source").toLowerCase(Locale.ROOT)));
    }
    if (entry.group("role") != null) {
      return Role.parse(entry.group("role").toLowerCase(Locale.ROOT))
          .filter(role -> role != Role.FEED)
          .map(Grant::new);
    }
    var types =
        Optional.ofNullable(entry.group("types"))
            .map(all -> List.of(all.split("\\+", -1)))
            .orElse(List.of());
    return Optional.of(entry.group("reader"))
        .filter(ServiceName::isValid)
        .filter(ignored -> types.stream().allMatch(type -> type.matches("[a-z][a-z0-9_-]*")))
        .map(reader -> new Grant(Role.FEED, reader, types, ""));
  }

  /**
   * These tokens at a service that has only one source: those bound to it have no further limit.
   */
  Tokens within(String source) {
    return new Tokens(
        known.stream()
            .map(one ->
                one.grant.source.equals(source)
                    ? new Known(new Grant(one.grant.role), one.digest)
                    : one)
            .toList());
  }

  /** By reader, the types that any of its tokens permits, none standing for all. */
  Map<String, List<String>> feedTypes() {
    Map<String, List<String>> types = new TreeMap<>();
    known.stream()
        .map(Known::grant)
        .filter(grant -> grant.role == Role.FEED)
        .forEach(grant -> types.merge(grant.reader, grant.types, Tokens::union));
    return types;
  }

  /** Joins two lists of permitted types. */
  static List<String> union(List<String> one, List<String> other) {
    return one.isEmpty() || other.isEmpty()
        ? List.of()
        : Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /** A token by itself. */
  public static Optional<String> token(String text) {
    return Optional.of(text.strip()).filter(token -> TOKEN.matcher(token).matches());
  }

  /**
   * What a token permits; nothing where it is not known. How long it takes does not depend on it.
   */
  List<Grant> grants(String token) {
    byte[] digest = Sha256.of(token).getBytes(US_ASCII);
    List<Grant> grants = new ArrayList<>();
    for (var one : known) {
      if (MessageDigest.isEqual(digest, one.digest().getBytes(US_ASCII))) {
        grants.add(one.grant());
      }
    }
    return grants;
  }
}
