package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets those do what a route does whose token has the role for it.
 *
 * @param tokens those that are known at this moment
 */
record Guard(Supplier<Tokens> tokens) {
  /** The first is for browsers, which ask for a name and a password: the password is the token. */
  static final String CHALLENGE = "Basic realm=\"inorder\", Bearer realm=\"inorder\"";

  private static final String BEARER = "Bearer ";
  private static final String BASIC = "Basic ";

  /** The same route, for them alone. */
  Route protect(Route route) {
    if (route.role() == Role.ANYBODY) {
      return route;
    }
    return route.onlyAfter(request -> require(route.role(), request));
  }

  private void require(Role needed, Request request) {
    if (request.isTrusted()) {
      return;
    }
    var grants =
        tokens.get().grants(request.header("Authorization").flatMap(Guard::token).orElse(""));
    if (grants.isEmpty()) {
      var detail =
          "the token is missing or unknown; send Authorization: Bearer with a token configured for this service";
      throw new RequestRejected(ProblemCode.UNAUTHORIZED.problem(detail));
    }
    // A route without this parameter may be about any source, so no bound grant counts for it.
    var source = request.query().getOrDefault("source", "");
    request.restrictTo(
        grants.stream()
            .filter(grant -> !grant.isBound() || grant.source().equals(source))
            .toList());
    if (!request.hasRole(needed)) {
      throw new RequestRejected(ProblemCode.FORBIDDEN.problem(refusal(needed, grants)));
    }
  }

  private static String refusal(Role needed, List<Tokens.Grant> grants) {
    var sources =
        grants.stream()
            .filter(grant -> grant.role().mayDo(needed))
            .map(Tokens.Grant::source)
            .distinct()
            .toList();
    return sources.isEmpty()
        ? "this route requires a token with the role " + needed.word()
        : "the token is bound to source %s; it is valid only at that producer, and in the consumer's routes with that ?source="
            .formatted(String.join(" and ", sources));
  }

  private static Optional<String> token(String authorization) {
    if (authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return Optional.of(authorization.substring(BEARER.length()).strip());
    }
    return authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())
        ? password(authorization.substring(BASIC.length()).strip())
        : Optional.empty();
  }

  private static Optional<String> password(String encoded) {
    try {
      var pair = new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2);
      return Optional.of(pair[pair.length - 1]);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
