package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jetty.http.QuotedQualityCSV;

/** What was asked, read strictly. */
public final class Request {
  private static final String JSON = "application/json";

  /** No segment is empty or starts with a dot, so a link cannot lead to another host. */
  private static final Pattern PREFIX = Pattern.compile("(/[\\w~%@:+=-][\\w~%@:+=.-]*+)*+");

  private final Map<String, String> encodedPath;
  private final Head head;
  private final Body body;
  private final Map<String, String> query;
  private Optional<byte[]> read = Optional.empty();
  private Optional<List<Tokens.Grant>> grants = Optional.empty();

  /**
   * Reads all but the body.
   *
   * @param encodedPath the parameters of the path by their names, still percent-encoded
   * @throws RequestRejected if the query has a parameter that the route does not know, or has one
   *     twice
   */
  public Request(Route route, Map<String, String> encodedPath, Head head, Body body) {
    this(encodedPath, head, body, query(head.query(), route.parameters()));
  }

  private Request(
      Map<String, String> encodedPath, Head head, Body body, Map<String, String> query) {
    this.encodedPath = encodedPath;
    this.head = head;
    this.body = body;
    this.query = query;
  }

  /** The same client's request with other parameters, for calling another endpoint directly. */
  public Request withQuery(Map<String, String> other) {
    return new Request(encodedPath, head, body, other);
  }

  /** The same request, with its roles, and with one more parameter. */
  public Request with(String parameter, String value) {
    var all = new HashMap<>(query);
    all.put(parameter, value);
    var extended = withQuery(Map.copyOf(all));
    extended.read = read;
    extended.grants = grants;
    return extended;
  }

  /** The part of the path that the route names so, decoded. */
  public String path(String name) {
    return decode(requireNonNull(encodedPath.get(name), name).replace("+", "%2B"));
  }

  /** The query as it came, without its question mark; empty where there was none. */
  public String queryText() {
    return head.query();
  }

  /** The parameters of the query that were given, by their names. */
  public Map<String, String> query() {
    return query;
  }

  /**
   * A parameter that is a whole number, if it was given.
   *
   * @throws RequestRejected if it is none, or out of these bounds
   */
  public Optional<Integer> whole(String name, int least, int most) {
    return whole(query, name, least, most);
  }

  static Optional<Integer> whole(Map<String, String> query, String name, int least, int most) {
    return Optional.ofNullable(query.get(name))
        .map(value ->
            Optional.of(value)
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .filter(number -> least <= number && number <= most)
                .orElseThrow(() ->
                    invalid(name, "must be an integer from %d to %d".formatted(least, most))));
  }

  /** A header, if it was sent; one that was sent several times has commas in between (RFC 9110). */
  public Optional<String> header(String name) {
    return head.header(name);
  }

  /** Whether the client's token has a role. Without access control everybody has every role. */
  public boolean hasRole(Role role) {
    return grants.map(all -> all.stream().anyMatch(grant -> grant.role().mayDo(role))).orElse(true);
  }

  /** Whether the client has a role only through a token that is bound to the request's source. */
  public boolean isBoundToSource(Role role) {
    return grants
        .map(all ->
            all.stream().filter(grant -> grant.role().mayDo(role)).allMatch(Tokens.Grant::isBound))
        .orElse(false);
  }

  /**
   * The types that the client may fetch as a reader, none standing for all; empty if it is not that
   * reader.
   */
  public Optional<List<String>> feedTypes(String reader) {
    return grants
        .map(all ->
            all.stream()
                .filter(grant -> grant.reader().equals(reader))
                .map(Tokens.Grant::types)
                .reduce(Tokens::union))
        .orElse(Optional.of(List.of()));
  }

  /**
   * The path that proxies removed from the front of the URL, as {@code X-Forwarded-Prefix} gives
   * it; empty if there is no valid one. Any client can send it, so it is only for links.
   */
  public String prefix() {
    return header("X-Forwarded-Prefix")
        .map(all ->
            Stream.of(all.split(","))
                .map(each -> each.strip().replaceFirst("/$", ""))
                .collect(joining()))
        .filter(PREFIX.asMatchPredicate())
        .orElse("");
  }

  /** The address of the client, or of the last proxy. */
  public String address() {
    return head.address();
  }

  boolean isTrusted() {
    return head.isTrusted();
  }

  void restrictTo(List<Tokens.Grant> permitted) {
    grants = Optional.of(permitted);
  }

  public boolean isProxiedJson() {
    return body.isProxiedJson();
  }

  /** Whether the client names this type, and not JSON before it, as one that it would have. */
  public boolean prefers(String type) {
    var accepted = new QuotedQualityCSV();
    try {
      header("Accept").ifPresent(accepted::addValue);
    } catch (IllegalArgumentException e) {
      // What cannot be read names nothing, as if it were not there.
      return false;
    }
    return accepted.getValues().stream()
        .map(value -> value.split(";", 2)[0])
        .filter(value -> value.equalsIgnoreCase(type) || value.equalsIgnoreCase(JSON))
        .findFirst()
        .filter(type::equalsIgnoreCase)
        .isPresent();
  }

  /**
   * The JSON body, not yet parsed.
   *
   * @param limit bytes beyond which it is refused before it is read to its end
   * @throws RequestRejected if it is not JSON by its type, too long, too slow, or one too many at
   *     this moment
   */
  public byte[] json(int limit) {
    body.requireJson();
    return body(limit);
  }

  /**
   * The body where it is JSON of a type of its own, as {@code application/cloudevents+json} is; not
   * yet parsed.
   *
   * @throws RequestRejected if it is too long, too slow, or one too many at this moment
   */
  public Optional<byte[]> jsonOf(String type, int limit) {
    return body.isOf(type) ? Optional.of(body(limit)) : Optional.empty();
  }

  /** The JSON body, or nothing where none was sent. */
  public Optional<byte[]> optionalJson(int limit) {
    byte[] sent = body(limit);
    if (sent.length == 0) {
      return Optional.empty();
    }
    body.requireJson();
    return Optional.of(sent);
  }

  /** The body, whatever its type. It is read once, however often this is called. */
  public byte[] body(int limit) {
    byte[] all = read.orElseGet(() -> body.read(limit));
    read = Optional.of(all);
    return all;
  }

  /**
   * Drops the body before a long poll, so that its memory is free for other requests.
   *
   * @param retained the bytes that the endpoint keeps while it waits
   * @return how long it may wait: not at all if the waiting requests of its role retain too much
   */
  public Duration beginWait(Duration longest, Role role, int retained) {
    read = Optional.of(new byte[0]);
    return !longest.isZero() && body.beginWait(role, retained) ? longest : Duration.ZERO;
  }

  /** Refuses the request for one fault of a parameter. */
  public static RequestRejected invalid(String parameter, String detail) {
    var fault = new Problem.At("/" + parameter, detail);
    return new RequestRejected(
        ProblemCode.INVALID_REQUEST.problem(parameter + " " + detail).at(List.of(fault)));
  }

  private static Map<String, String> query(String text, Set<String> known) {
    if (known.equals(Route.IGNORED_QUERY)) {
      return Map.of();
    }
    Map<String, String> given = new HashMap<>();
    for (var pair : text.isEmpty() ? new String[0] : text.split("&", -1)) {
      var parts = pair.split("=", 2);
      var name = decode(parts[0]);
      if (!known.contains(name)) {
        throw invalid(name, "is not a query parameter of this route");
      }
      if (given.put(name, parts.length == 1 ? "" : decode(parts[1])) != null) {
        throw invalid(name, "must not be given twice");
      }
    }
    return Map.copyOf(given);
  }

  private static String decode(String part) {
    try {
      return URLDecoder.decode(part, UTF_8);
    } catch (IllegalArgumentException e) {
      throw new RequestRejected(Problem.ofWhole("the URL has invalid percent-encoding in " + part));
    }
  }

  /** The request line and the headers, as a server has received them. */
  public interface Head {
    String method();

    /** The path, still percent-encoded. */
    String path();

    /** The query without its question mark, or the empty text. */
    String query();

    /** The values of a header, separated by commas. */
    Optional<String> header(String name);

    String address();

    /** Whether the application that hosts the service has authorised it, so it needs no token. */
    boolean isTrusted();
  }

  /** The body of a request, which the server reads within its limits. */
  public interface Body {

    void requireJson();

    boolean isProxiedJson();

    /**
     * Reads it all; to be called once.
     *
     * @param limit bytes that it may have, both as it is sent and after decompression
     */
    byte[] read(int limit);

    /** Releases the body's memory, and returns whether the request may wait with so many bytes. */
    boolean beginWait(Role role, int retained);

    /** Whether the body has this media type. It is refused if it has, but is not in UTF-8. */
    boolean isOf(String wanted);
  }
}
