package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Kind;
import dev.inorder.launcher.client.ReaderList;
import dev.inorder.launcher.client.Servers;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The flow types that may be copied from a consumer to the producer. A reader controls its inbox,
 * so only the producer is asked.
 *
 * @param types those permitted in addition to the scope
 */
record Permission(Scope scope, Set<String> types) {
  static final Permission EVERYTHING = new Permission(Scope.EVERYTHING, Set.of());
  private static final Permission NOTHING = new Permission(Scope.LISTED, Set.of());

  enum Scope {
    EVERYTHING,
    /** The feed never carries the built-in flow. */
    TYPED,
    LISTED
  }

  /** What the reader's tokens permit now. */
  static Permission of(String reader, ReaderList feed, Servers servers) {
    if (!feed.response().path("requires_token").asBoolean(true)) {
      return EVERYTHING;
    }
    // A node's own consumer reads without a token.
    boolean isOwn = reader.equals(feed.response().path("name").asText()) && servers.knowsConsumer();
    return feed.response()
        .path("feed_tokens")
        .valueStream()
        .filter(token -> token.path("reader").asText().equals(reader))
        .findFirst()
        .map(Permission::typesOf)
        .orElse(isOwn ? EVERYTHING : NOTHING);
  }

  private static Permission typesOf(JsonNode entry) {
    return entry.has("types")
        ? NOTHING.with(entry.path("types").valueStream().map(JsonNode::asText).toList())
        : new Permission(Scope.TYPED, Set.of());
  }

  Permission with(Collection<String> more) {
    var all = new TreeSet<>(types);
    all.addAll(more);
    return new Permission(scope, all);
  }

  /** The built-in flow has no type. */
  boolean permits(Optional<String> type) {
    return switch (scope) {
      case EVERYTHING -> true;
      case TYPED -> type.isPresent();
      case LISTED -> type.filter(types::contains).isPresent();
    };
  }

  /** An event without a valid kind passes, because the producer rejects it by name. */
  boolean permits(JsonNode event) {
    return Kind.parse(event.path("kind").asText()).map(kind -> permits(kind.type())).orElse(true);
  }

  String describe() {
    return switch (scope) {
      case EVERYTHING -> "everything";
      case TYPED -> "every type but the built-in flow";
      case LISTED ->
          types.isEmpty() ? "nothing, as it has no feed token" : String.join(", ", types);
    };
  }
}
