package dev.inorder.spring;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.event.Kind;
import java.sql.Connection;
import java.util.Map;
import java.util.TreeMap;

/** Routes the events of one subscription to its handler methods. */
final class Subscription implements Handler {
  private final String name;
  private final Map<String, HandlerMethod> methods = new TreeMap<>();

  Subscription(String name) {
    this.name = name;
  }

  void add(HandlerMethod method, String[] kinds) {
    method.require(kinds.length > 0, "must name at least one kind");
    for (var kind : kinds) {
      method.require(
          kind.equals("*") || Kind.parse(kind.replaceFirst("\\.\\*$", ".any")).isPresent(),
          "has the invalid kind \"%s\"; use a kind like order.placed, a prefix like order.*, or *"
              .formatted(kind));
      method.require(
          Kind.parse(kind).filter(Kind::isBase).isEmpty(),
          "has the kind \"%s\", which is never handed to a subscription".formatted(kind));
      var other = methods.put(kind, method);
      method.require(
          other == null,
          "handles %s of subscription %s, but so does %s".formatted(kind, name, other));
    }
  }

  boolean hasWildcard() {
    return methods.keySet().stream().anyMatch(kind -> kind.endsWith("*"));
  }

  @Override
  public void handle(Connection connection, ReceivedEvent event) throws Exception {
    var kind = event.kind();
    var method = methods.get(kind);
    // An erasure must not count as handled by a method that was written for other events.
    boolean matchesWildcards = Kind.parse(kind).filter(Kind::isReserved).isEmpty();
    for (int dot = kind.length(); matchesWildcards && method == null && dot >= 0; ) {
      dot = kind.lastIndexOf('.', dot - 1);
      method = methods.get(kind.substring(0, dot + 1) + "*");
    }
    if (method == null) {
      throw new IllegalStateException(
          "No @InorderHandler method of subscription %s handles %s, only %s. Add one, which may be empty, or skip the event and narrow the subscription's kinds"
              .formatted(name, kind, methods.keySet()));
    }
    method.call(event);
  }
}
