package dev.inorder.consumer.subscription.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.definition.Definition.From;
import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.JsonType;
import dev.inorder.event.Kind;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.StrictJson;
import dev.inorder.event.Word;
import dev.inorder.types.FlowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/** Reads a definition. Its errors name the field and never repeat a value, which may be secret. */
public final class DefinitionReader {
  public static final List<String> KEYS = List.of("kinds", "from", "webhook", "kafka", "roles");
  public static final List<String> KAFKA_KEYS =
      List.of("topic", "timeout_ms", "headers", "tombstones");
  public static final List<String> WEBHOOK_KEYS =
      List.of("url", "secrets", "headers", "rate_limit", "concurrency", "timeout_ms", "temporary");

  static final int MAX_KINDS = 100;
  private static final int MAX_SECRETS = 4;
  private static final int MAX_ROLES = 32;
  private static final int MAX_ROLE_BYTES = 63;
  private static final double MIN_RATE = 0.001;
  private static final double MAX_RATE = 100_000;
  private static final int MAX_URL_LENGTH = 2_000;
  private static final int DEFAULT_CONCURRENCY = 16;
  private static final int MAX_CONCURRENCY = 256;
  private static final int DEFAULT_TIMEOUT_MS = 15_000;
  private static final int MIN_TIMEOUT_MS = 100;
  private static final int MAX_TIMEOUT_MS = 120_000;

  private static final int MAX_TOPIC_LENGTH = 249;
  private static final String LONGEST_TYPE = "t".repeat(64);
  private static final String TOPIC_RULE =
      "must be a topic such as orders or \"shop.{type}\": at most 249 characters of A-Z a-z 0-9 . _ -, of which {type} counts as 64."
          + " There is no other placeholder, because only one topic can keep a flow in order";

  private static final String KIND_RULE =
      "must be a kind such as order.paid, a prefix such as order.*, or *";
  private static final String URL_RULE =
      "must be an http:// or https:// URL of at most %d characters, without a user name or password"
          .formatted(MAX_URL_LENGTH);
  private static final String SECRET_RULE =
      "must be %s, such as whsec_$(openssl rand -base64 24)".formatted(SealingSecret.RULE);

  private static final String FROM_RULE = "must be now, beginning or {subscription: NAME}";
  private static final String RATE_RULE =
      "must be a number of requests per second from 0.001 to 100000";
  private static final String ROLE_RULE =
      "must be the name of a PostgreSQL role, of at most %d bytes".formatted(MAX_ROLE_BYTES);

  private DefinitionReader() {}

  /**
   * Reads one definition.
   *
   * @throws InvalidSubscription with every fault
   */
  public static Definition read(String name, Json json) {
    var fields = Fields.of(json, Set.copyOf(KEYS));
    if (fields.has("webhook") && fields.has("kafka")) {
      fields.fault("kafka", "cannot be combined with webhook; define two subscriptions");
    }
    var definition = read(name, fields);
    if (definition.kafka().filter(Kafka::hasTombstones).isPresent()
        && definition.kinds().stream()
            .flatMap(kind -> Kind.parse(kind).stream())
            .noneMatch(Kind::isErasure)) {
      throw new InvalidSubscription(
          name,
          "/kafka/tombstones",
          "needs an erasure in kinds, as in [order.*, order.@erased], because no wildcard matches one");
    }
    return definition;
  }

  /** Reads a stored definition, in which {@code kafka} replaces {@code webhook}. */
  static Definition readStored(String name, String json) {
    return read(name, Fields.of(parse(name, json), Set.copyOf(KEYS)));
  }

  private static Definition read(String name, Fields fields) {
    var kinds = fields.has("kinds") ? kinds(fields) : List.of("*");
    var from = fields.has("from") ? from(fields) : new Definition.Unstated();
    var destination = destination(fields);
    List<String> roles = fields.has("roles") ? roles(fields) : List.of();
    if (!fields.faults().isEmpty()) {
      throw new InvalidSubscription(
          name, fields.faults().stream().map(DefinitionReader::masked).toList());
    }
    return new Definition(name, kinds, from, destination, roles);
  }

  public static Definition read(String name, String json) {
    return read(name, parse(name, json));
  }

  private static Json parse(String name, String json) {
    return switch (StrictJson.read(json.getBytes(UTF_8))) {
      case StrictJson.Reading.Read(var value) -> value;
      case StrictJson.Reading.NotJson(var fault) ->
          throw new InvalidSubscription(name, List.of(fault));
    };
  }

  /** Reads the member {@code kinds}, and adds its faults to the fields. */
  public static List<String> kinds(Fields fields) {
    return texts(fields, "kinds", MAX_KINDS, KIND_RULE, DefinitionReader::isPattern);
  }

  /** A slip in YAML can turn a secret into the name of a field. */
  private static Fault masked(Fault fault) {
    return new Fault(fault.pointer().replaceFirst("whsec_.*", "whsec_…"), fault.detail());
  }

  private static Definition.Start from(Fields parent) {
    if (parent.value("from").orElse(null) instanceof Json.Members json) {
      var fields = Fields.of(json, Set.of("subscription"));
      var name =
          fields.spelled(
              "subscription",
              Definition.NAME_RULE,
              text -> Optional.of(text).filter(Definition::isName));
      fields.faults().forEach(fault -> parent.fault(fault.within("/from")));
      return new Definition.Predecessor(name.orElse(""));
    }
    return parent.spelled("from", FROM_RULE, text -> Word.parse(From.class, text)).orElse(From.NOW);
  }

  private static Optional<Definition.Destination> destination(Fields fields) {
    if (fields.has("kafka")) {
      return fields.value("kafka").flatMap(value -> kafka(value, fields));
    }
    return fields.has("webhook")
        ? fields.value("webhook").flatMap(value -> webhook(value, fields))
        : Optional.empty();
  }

  private static Optional<Kafka> kafka(Json json, Fields parent) {
    var fields = Fields.of(json, Set.copyOf(KAFKA_KEYS));
    var topic =
        fields.spelled(
            "topic",
            TOPIC_RULE,
            text -> Optional.of(text.strip()).filter(DefinitionReader::isTopic));
    var timeout = timeout(fields);
    Map<String, String> headers = fields.has("headers") ? KafkaHeaders.read(fields) : Map.of();
    boolean hasTombstones = fields.has("tombstones") && fields.flag("tombstones").orElse(false);
    fields.faults().forEach(fault -> parent.fault(fault.within("/kafka")));
    return topic.map(valid -> new Kafka(valid, timeout, headers, hasTombstones));
  }

  private static boolean isTopic(String text) {
    var longest = text.replace(Kafka.TYPE, LONGEST_TYPE);
    return longest.length() <= MAX_TOPIC_LENGTH && longest.matches("(?!\\.\\.?$)[\\w.-]+");
  }

  private static Duration timeout(Fields fields) {
    return Duration.ofMillis(
        number(fields, "timeout_ms", MIN_TIMEOUT_MS, MAX_TIMEOUT_MS).orElse(DEFAULT_TIMEOUT_MS));
  }

  private static Optional<Webhook> webhook(Json json, Fields parent) {
    var fields = Fields.of(json, Set.copyOf(WEBHOOK_KEYS));
    var url = fields.spelled("url", URL_RULE, DefinitionReader::url);
    var secrets =
        texts(
            fields,
            "secrets",
            MAX_SECRETS,
            SECRET_RULE,
            text -> SealingSecret.parse(text).isPresent());
    Map<String, String> headers = fields.has("headers") ? WebhookHeaders.read(fields) : Map.of();
    var rateLimit = fields.has("rate_limit") ? rateLimit(fields) : OptionalDouble.empty();
    int concurrency = number(fields, "concurrency", 1, MAX_CONCURRENCY).orElse(DEFAULT_CONCURRENCY);
    var timeout = timeout(fields);
    boolean isTemporary = fields.has("temporary") && fields.flag("temporary").orElse(false);
    fields.faults().forEach(fault -> parent.fault(fault.within("/webhook")));
    return url.map(valid ->
        new Webhook(valid, secrets, headers, rateLimit, concurrency, timeout, isTemporary));
  }

  private static OptionalDouble rateLimit(Fields fields) {
    var value = fields.value("rate_limit").orElseGet(Json.PassedOver::new);
    double rate = value instanceof Json.Numeral(var spelling) ? Double.parseDouble(spelling) : 0;
    if (rate < MIN_RATE || rate > MAX_RATE) {
      fields.fault("rate_limit", JsonType.NUMBER.fault(RATE_RULE, value));
    }
    return OptionalDouble.of(rate);
  }

  /** A string may list them too, so that one variable can hold them. */
  private static List<String> roles(Fields fields) {
    if (fields.has("webhook") || fields.has("kafka")) {
      fields.fault("roles", "is for workers that take events in SQL, not for a webhook or Kafka");
      return List.of();
    }
    if (fields.value("roles").orElse(null) instanceof Json.Text(var text)) {
      var roles = List.of(text.strip().split("[,\\s]+", -1));
      if (roles.size() > MAX_ROLES || !roles.stream().allMatch(DefinitionReader::isRole)) {
        fields.fault("roles", "must list 1 to %d PostgreSQL roles".formatted(MAX_ROLES));
      }
      return roles;
    }
    return texts(fields, "roles", MAX_ROLES, ROLE_RULE, DefinitionReader::isRole);
  }

  private static boolean isRole(String text) {
    return !text.isEmpty()
        && UTF_8.newEncoder().canEncode(text)
        && text.getBytes(UTF_8).length <= MAX_ROLE_BYTES
        && text.chars().noneMatch(Character::isISOControl);
  }

  private static Optional<HttpUrl> url(String text) {
    return Optional.ofNullable(HttpUrl.parse(text))
        .filter(url -> url.toString().length() <= MAX_URL_LENGTH)
        .filter(url -> url.username().isEmpty() && url.password().isEmpty());
  }

  private static boolean isPattern(String text) {
    return text.equals("*")
        || Kind.parse(text.replaceFirst("\\.\\*$", ".x"))
            .filter(kind -> FlowType.isPossible(kind) && !kind.isBase())
            .isPresent();
  }

  private static Optional<Integer> number(Fields fields, String name, int min, int max) {
    var rule = "must be an integer from %d to %d".formatted(min, max);
    return fields.has(name)
        ? fields.whole(name, rule, value -> min <= value && value <= max).map(Math::toIntExact)
        : Optional.empty();
  }

  private static List<String> texts(
      Fields fields, String name, int limit, String rule, Predicate<String> isValid) {
    var elements = fields.elements(name, 1, limit).orElse(List.of());
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      if (elements.get(i) instanceof Json.Text(var text) && isValid.test(text.strip())) {
        texts.add(text.strip());
      } else {
        fields.fault(new Fault("/" + name + "/" + i, JsonType.STRING.fault(rule, elements.get(i))));
      }
    }
    return List.copyOf(texts);
  }

  /** The entries of a destination's {@code headers}, or none if that is at fault as a whole. */
  static Json.Members headerMembers(Fields destination, int limit) {
    var member = destination.value("headers").orElseGet(Json.PassedOver::new);
    if (member instanceof Json.Members given && given.size() <= limit) {
      return given;
    }
    var rule =
        "must be an object that maps at most %d header names to their values".formatted(limit);
    destination.fault("headers", JsonType.OBJECT.fault(rule, member));
    return Json.Members.NONE;
  }

  /** Reads {@code webhook.headers}. Its faults never repeat a value. */
  static final class WebhookHeaders {
    private static final int MAX_HEADERS = 16;
    private static final int MAX_BYTES = 8_192;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}");
    private static final Pattern VALUE = Pattern.compile("[ -~]+");
    private static final Pattern RESERVED =
        Pattern.compile(
            "webhook-.*|content-(type|length|encoding)|host|transfer-encoding|connection|keep-alive"
                + "|proxy-connection|te|trailer|upgrade|http2-settings|expect|accept-encoding|traceparent|tracestate",
            Pattern.CASE_INSENSITIVE);

    private WebhookHeaders() {}

    /** The valid headers, by name. The faults of the others are added to {@code webhook}. */
    static Map<String, String> read(Fields webhook) {
      var given = headerMembers(webhook, MAX_HEADERS);
      Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      given
          .members()
          .forEach((name, json) -> {
            var value = json instanceof Json.Text(var text) ? text.strip() : "";
            if (!NAME.matcher(name).matches() || json instanceof Json.Nothing) {
              // A slip in YAML can make a secret part of such a name.
              webhook.fault(
                  "headers",
                  "must have entries such as Authorization: Bearer TOKEN, each with a value and a name of 1 to 64 letters, digits or hyphens");
            } else if (RESERVED.matcher(name).matches()) {
              webhook.fault(
                  fault(name, "is reserved for Inorder and HTTP itself; use another name"));
            } else if (!VALUE.matcher(value).matches()) {
              var rule = "must be a string of visible ASCII characters and spaces";
              var hint = json instanceof Json.Numeral ? "; quote a number" : "";
              webhook.fault(fault(name, JsonType.STRING.fault(rule, json) + hint));
            } else if (headers.put(name, value) != null || given.repeated().contains(name)) {
              webhook.fault(fault(name, "must not be given twice"));
            }
          });
      if (headers.entrySet().stream()
              .mapToInt(each -> each.getKey().length() + each.getValue().length())
              .sum()
          > MAX_BYTES) {
        webhook.fault("headers", "must have at most %d bytes in all".formatted(MAX_BYTES));
      }
      return Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    private static Fault fault(String name, String detail) {
      return new Fault("/headers/" + name.replace("~", "~0"), detail);
    }
  }
}
