package dev.inorder.kit.http;

import static java.util.stream.Collectors.toUnmodifiableSet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One thing that can be asked.
 *
 * @param role what somebody must be allowed to do who asks
 * @param path with {@code {names}} in place of what varies
 * @param parameters all that its query may have; a request with any other is refused
 * @param lines answers in place of the endpoint where lines of JSON are sent ({@code
 *     application/x-ndjson})
 */
public record Route(
    Role role,
    String method,
    String path,
    Set<String> parameters,
    Endpoint endpoint,
    Optional<LineEndpoint> lines) {

  /** The parameters of a page, to whose links chat and mail programs add their own. */
  static final Set<String> IGNORED_QUERY = Set.of("*");

  /** Answers a request, or throws {@link Refused}; it may be interrupted while it waits. */
  @FunctionalInterface
  public interface Endpoint {
    Response answer(Request request) throws InterruptedException;
  }

  /** Begins to answer the lines of a request, or throws {@link Refused}. */
  @FunctionalInterface
  public interface LineEndpoint {
    Lines begin(Request request);
  }

  /**
   * Answers lines that have arrived together, each by one value and in their order, or throws what
   * ends the stream.
   */
  @FunctionalInterface
  public interface Lines {
    Stream<? extends JsonNode> answer(List<byte[]> lines);
  }

  /** The same, which also takes lines of JSON, without an end, and answers them while they come. */
  public Route orLines(LineEndpoint other) {
    return new Route(role, method, path, parameters, endpoint, Optional.of(other));
  }

  /** The same with one more parameter, and another endpoint. */
  public Route with(String parameter, Endpoint other) {
    var all = Stream.concat(parameters.stream(), Stream.of(parameter)).collect(toUnmodifiableSet());
    return new Route(role, method, path, all, other, lines);
  }

  /** The same, whose request is looked at first by somebody who may refuse it. */
  public Route onlyAfter(Consumer<Request> check) {
    Endpoint checked =
        request -> {
          check.accept(request);
          return endpoint.answer(request);
        };
    return new Route(
        role,
        method,
        path,
        parameters,
        checked,
        lines.map(all ->
            request -> {
              check.accept(request);
              return all.begin(request);
            }));
  }

  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  public static List<Route> join(List<Route>... groups) {
    return Stream.of(groups).flatMap(List::stream).toList();
  }

  public static Route get(Role role, String path, Endpoint endpoint) {
    return get(role, path, Set.of(), endpoint);
  }

  public static Route get(Role role, String path, Set<String> parameters, Endpoint endpoint) {
    return new Route(role, "GET", path, parameters, endpoint, Optional.empty());
  }

  public static Route post(Role role, String path, Endpoint endpoint) {
    return post(role, path, Set.of(), endpoint);
  }

  public static Route post(Role role, String path, Set<String> parameters, Endpoint endpoint) {
    return new Route(role, "POST", path, parameters, endpoint, Optional.empty());
  }

  public static Route delete(Role role, String path, Endpoint endpoint) {
    return new Route(role, "DELETE", path, Set.of(), endpoint, Optional.empty());
  }

  public static Route put(Role role, String path, Endpoint endpoint) {
    return new Route(role, "PUT", path, Set.of(), endpoint, Optional.empty());
  }
}
