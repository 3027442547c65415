package dev.inorder.consumer.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.Definition.From;
import dev.inorder.consumer.subscription.Definition.Webhook;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Kind;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.StrictJson;
import dev.inorder.types.FlowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import okhttp3.HttpUrl;

/** Reads a definition. Its errors name the field and never repeat a value, which may be secret. */
public final class DefinitionReader {
  static final List<String> KEYS = List.of("kinds", "from", "webhook");
  static final List<String> WEBHOOK_KEYS =
      List.of("url", "secrets", "concurrency", "timeout_ms", "temporary");

  private static final int MAX_KINDS = 100;
  private static final int MAX_SECRETS = 4;
  private static final int MAX_URL_LENGTH = 2_000;
  private static final int DEFAULT_CONCURRENCY = 16;
  private static final int MAX_CONCURRENCY = 256;
  private static final int DEFAULT_TIMEOUT_MS = 15_000;
  private static final int MIN_TIMEOUT_MS = 100;
  private static final int MAX_TIMEOUT_MS = 120_000;

  private static final String KIND_RULE =
      "must be a kind such as order.paid, a prefix such as order.*, or *";
  private static final String URL_RULE =
      "must be an http:// or https:// URL of at most %d characters, without a user name or password"
          .formatted(MAX_URL_LENGTH);
  private static final String SECRET_RULE =
      "must be %s, such as whsec_$(openssl rand -base64 24)".formatted(SealingSecret.RULE);

  private DefinitionReader() {}

  /**
   * Reads one definition.
   *
   * @throws InvalidSubscription with every fault
   */
  public static Definition read(String name, Json json) {
    var fields = Fields.of(json, Set.copyOf(KEYS));
    var kinds =
        fields.has("kinds")
            ? texts(fields, "kinds", MAX_KINDS, KIND_RULE, DefinitionReader::isPattern)
            : List.of("*");
    var from = fields.has("from") ? fields.word("from", From.class) : Optional.of(From.NOW);
    Optional<Webhook> webhook =
        fields.has("webhook")
            ? fields.value("webhook").flatMap(value -> webhook(value, fields))
            : Optional.empty();
    if (!fields.faults().isEmpty()) {
      throw new InvalidSubscription(
          name, fields.faults().stream().map(DefinitionReader::masked).toList());
    }
    return new Definition(name, kinds, from.orElseThrow(), webhook);
  }

  public static Definition read(String name, String json) {
    return switch (StrictJson.read(json.getBytes(UTF_8))) {
      case StrictJson.Reading.Read(var value) -> read(name, value);
      case StrictJson.Reading.NotJson(var fault) ->
          throw new InvalidSubscription(name, List.of(fault));
    };
  }

  /** A slip in YAML can turn a secret into the name of a field. */
  private static Fault masked(Fault fault) {
    return new Fault(fault.pointer().replaceFirst("whsec_.*", "whsec_…"), fault.detail());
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
    int concurrency = number(fields, "concurrency", 1, MAX_CONCURRENCY).orElse(DEFAULT_CONCURRENCY);
    var timeout =
        Duration.ofMillis(
            number(fields, "timeout_ms", MIN_TIMEOUT_MS, MAX_TIMEOUT_MS)
                .orElse(DEFAULT_TIMEOUT_MS));
    boolean isTemporary = fields.has("temporary") && fields.flag("temporary").orElse(false);
    fields
        .faults()
        .forEach(fault -> parent.fault(new Fault("/webhook" + fault.pointer(), fault.detail())));
    return url.map(valid -> new Webhook(valid, secrets, concurrency, timeout, isTemporary));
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
        fields.fault(new Fault("/" + name + "/" + i, rule));
      }
    }
    return List.copyOf(texts);
  }
}
