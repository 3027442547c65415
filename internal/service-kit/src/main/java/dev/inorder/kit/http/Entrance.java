package dev.inorder.kit.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Where a program is asked, and who may ask.
 *
 * @param port 0 for one that is free
 * @param tokens those that are known at each moment;
 * @param withoutTokens refuses the requests that a service without tokens must not serve; the
 *     others may do everything
 * @param tls what the program proves itself with; without it, it is asked in plain HTTP
 * @param limit requests that one address may send in a second; without it as many as it likes
 */
public record Entrance(
    String host,
    int port,
    Optional<Supplier<Tokens>> tokens,
    Consumer<Request> withoutTokens,
    Optional<SSLContext> tls,
    Optional<Integer> limit) {

  /** One for whoever reaches it. */
  public static Entrance open(String host, int port) {
    return new Entrance(host, port, Optional.empty(), _ -> {}, Optional.empty(), Optional.empty());
  }

  /** The same for a service whose routes are all about one source. */
  public Entrance ofSource(String source) {
    return new Entrance(
        host, port, tokens.map(all -> () -> all.get().within(source)), withoutTokens, tls, limit);
  }

  /**
   * By reader, the types that its tokens permit now, none standing for all. Empty for a service
   * without tokens.
   */
  public Optional<Map<String, List<String>>> feedTypes() {
    return tokens.map(all -> all.get().feedTypes());
  }

  public String scheme() {
    return tls.isPresent() ? "https" : "http";
  }

  public List<Route> guarded(List<Route> routes) {
    var guard = tokens.map(Guard::new);
    return routes.stream()
        .map(route ->
            guard.map(own -> own.protect(route)).orElseGet(() -> route.onlyAfter(this::admit)))
        .toList();
  }

  private void admit(Request request) {
    if (!request.isTrusted()) {
      withoutTokens.accept(request);
    }
  }
}
