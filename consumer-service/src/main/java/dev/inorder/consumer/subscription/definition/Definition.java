package dev.inorder.consumer.subscription.definition;

import static java.util.function.Predicate.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.event.Kind;
import dev.inorder.event.Word;
import dev.inorder.kit.text.Secrets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/**
 * A subscription as its user defined it.
 *
 * @param kinds exact kinds, or prefixes that end in {@code *}
 * @param destination empty if workers take the events in SQL
 * @param roles the PostgreSQL roles that may take the events; if empty, all that may call {@code
 *     take}
 */
public record Definition(
    String name,
    List<String> kinds,
    Start from,
    Optional<Destination> destination,
    List<String> roles) {
  public static final String NAME_RULE =
      "must be 1 to 64 letters, digits, _ or -, starting with a letter or digit";

  /** The variable that names the file of definitions. */
  public static final String FILE_VARIABLE = "CONSUMER_SUBSCRIPTIONS";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

  /** Where a new subscription starts, or a kind that is added to one. */
  public sealed interface Start {}

  /**
   * The user has named no start, so only the events of a deployment or a first run may be stored.
   */
  public record Unstated() implements Start {}

  /** It takes over the progress and the unhandled events of this subscription. */
  public record Predecessor(String name) implements Start {}

  /** A start that needs no other subscription. */
  public enum From implements Word, Start {
    NOW,
    BEGINNING
  }

  /** Where the consumer sends the events. */
  public sealed interface Destination {
    Duration timeout();

    /** Whether a receiver's verdict on one holds for the other. Only the limits may differ then. */
    boolean isSameEndpoint(Destination other);
  }

  /**
   * Topics at the brokers that the consumer's settings name.
   *
   * @param topic a name in which {@link #TYPE} stands for the flow type
   * @param timeout for the confirmation of a record
   * @param headers the user's own, with {@linkplain KafkaHeaders placeholders} in their values
   * @param hasTombstones whether a record without a value follows that of an erasure
   */
  public record Kafka(
      String topic, Duration timeout, Map<String, String> headers, boolean hasTombstones)
      implements Destination {
    public static final String VARIABLE = "CONSUMER_KAFKA";
    public static final String TYPE = "{type}";
    public static final String NEEDS_BROKERS =
        "needs brokers, but this consumer has none; set CONSUMER_KAFKA, or the top-level key kafka in a node's file. An embedded node cannot publish";

    public String topicOf(Kind kind) {
      return topic.replace(TYPE, kind.type().orElse("builtin"));
    }

    public boolean hasTopicPerType() {
      return topic.contains(TYPE);
    }

    /** Whether events of some type would be published to the topic of this name. */
    public boolean covers(String name) {
      return name.matches(topic.replace(".", "\\.").replace(TYPE, "[^.]+"));
    }

    /** As its user would write it. */
    public JsonNode json() {
      var json = JsonNodeFactory.instance.objectNode();
      json.put("topic", topic).put("timeout_ms", timeout.toMillis());
      headers.forEach((name, value) -> json.withObjectProperty("headers").put(name, value));
      return hasTombstones ? json.put("tombstones", true) : json;
    }

    @Override
    public boolean isSameEndpoint(Destination destination) {
      return destination instanceof Kafka other && topic.equals(other.topic);
    }
  }

  /**
   * An HTTP endpoint.
   *
   * @param headers added to each request to {@code url}; their values are secrets
   * @param rateLimit the limit on requests per second
   * @param concurrency the limit on requests in flight
   * @param isTemporary whether the subscription is deleted once its receiver is gone
   */
  public record Webhook(
      HttpUrl url,
      List<String> secrets,
      Map<String, String> headers,
      OptionalDouble rateLimit,
      int concurrency,
      Duration timeout,
      boolean isTemporary)
      implements Destination {
    /** The URL without the parts that may hold a key. */
    public String publicUrl() {
      return WebhookSecrets.shown(url);
    }

    private Webhook withKeysOf(Webhook stored) {
      var whole = WebhookSecrets.restored(url, stored.url);
      return new Webhook(whole, secrets, headers, rateLimit, concurrency, timeout, isTemporary);
    }

    @Override
    public boolean isSameEndpoint(Destination destination) {
      return destination instanceof Webhook other
          && url.equals(other.url)
          && headers.equals(other.headers)
          && secrets.equals(other.secrets);
    }

    @Override
    public String toString() {
      return publicUrl();
    }
  }

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  public boolean matches(String kind) {
    return KindPatterns.covers(kinds, kind);
  }

  Definition withKinds(List<String> others) {
    return new Definition(name, others, from, destination, roles);
  }

  /** This definition with the start of the stored one, unless it names its own. */
  Definition withStartOf(Definition stored) {
    return from instanceof Unstated
        ? new Definition(name, kinds, stored.from, destination, roles)
        : this;
  }

  Definition withDestination(Destination other) {
    return new Definition(name, kinds, from, Optional.of(other), roles);
  }

  public Optional<Webhook> webhook() {
    return destination.filter(Webhook.class::isInstance).map(Webhook.class::cast);
  }

  public Optional<Kafka> kafka() {
    return destination.filter(Kafka.class::isInstance).map(Kafka.class::cast);
  }

  /** What to hide in a stored error, which an earlier release may have written. */
  public Secrets secrets() {
    return webhook().map(WebhookSecrets::of).map(Secrets::new).orElse(Secrets.NONE);
  }

  /** Whether both have a destination, and the failures of one say nothing about the other. */
  public boolean hasOtherEndpointThan(Definition other) {
    return destination
        .flatMap(own -> other.destination.filter(not(own::isSameEndpoint)))
        .isPresent();
  }

  /** This definition with the path of the stored webhook, if it repeats that as it is shown. */
  public Definition withKeysOf(Definition stored) {
    return webhook()
        .flatMap(own -> stored.webhook().map(own::withKeysOf))
        .map(this::withDestination)
        .orElse(this);
  }

  public Optional<String> predecessor() {
    return from instanceof Predecessor(var other) ? Optional.of(other) : Optional.empty();
  }

  public Optional<JsonNode> fromJson() {
    return switch (from) {
      case Unstated _ -> Optional.empty();
      case From plain -> Optional.of(TextNode.valueOf(plain.word()));
      case Predecessor(var other) ->
          Optional.of(JsonNodeFactory.instance.objectNode().put("subscription", other));
    };
  }
}
