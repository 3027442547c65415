package dev.inorder.spring;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.event.Kind;
import java.sql.Connection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.convert.DurationStyle;

/** Routes the events of one subscription to its handler methods. */
final class Subscription implements Handler {
  private static final String ANY_SOURCE = "";

  private final String name;
  private final Map<String, Map<Selector, HandlerMethod>> methods = new TreeMap<>();
  private Worker.From from = Worker.From.UNSTATED;
  private String formerly = "";
  private int batchSize;
  private String timeLimit = "";
  private boolean isExternal;

  /** Which events of a kind a method gets. */
  private record Selector(String source, int schema) {
    @Override
    public String toString() {
      return (source.equals(ANY_SOURCE) ? "any source" : "source " + source)
          + (schema == ANY_SCHEMA ? " with any schema" : " with schema " + schema);
    }
  }

  Subscription(String name) {
    this.name = name;
  }

  /** Adds a method. The operator resolves the placeholders in its annotation. */
  void add(HandlerMethod method, InorderHandler annotation, UnaryOperator<String> resolve) {
    method.require(annotation.kinds().length > 0, "must name at least one kind");
    var selectors = selectors(method, annotation, resolve);
    for (var kind : Stream.of(annotation.kinds()).map(resolve).toList()) {
      method.require(
          kind.equals("*") || Kind.parse(kind.replaceFirst("\\.\\*$", ".any")).isPresent(),
          "has the invalid kind \"%s\"; use a kind like order.placed, a prefix like order.*, or *"
              .formatted(kind));
      method.require(
          Kind.parse(kind).filter(Kind::isBase).isEmpty(),
          "has the kind \"%s\", which is never handed to a subscription".formatted(kind));
      for (var selector : selectors) {
        var other = methods.computeIfAbsent(kind, k -> new LinkedHashMap<>()).put(selector, method);
        method.require(
            other == null,
            "handles %s of subscription %s, but so does %s, for %s"
                .formatted(kind, name, other, selector));
      }
    }
    from = agreed(method, "from", from, annotation.from(), Worker.From.UNSTATED);
    formerly = agreed(method, "formerly", formerly, resolve.apply(annotation.formerly()), "");
    batchSize = agreed(method, "batchSize", batchSize, annotation.batchSize(), 0);
    timeLimit = agreed(method, "timeLimit", timeLimit, resolve.apply(annotation.timeLimit()), "");
    isExternal |= annotation.external();
  }

  /** The value of a setting that all methods share. */
  private <T> T agreed(HandlerMethod method, String setting, T earlier, T own, T unstated) {
    method.require(
        own.equals(unstated) || earlier.equals(unstated) || own.equals(earlier),
        "has %s = %s, but another method of subscription %s has %s; keep one of them"
            .formatted(setting, own, name, earlier));
    return own.equals(unstated) ? earlier : own;
  }

  private static List<Selector> selectors(
      HandlerMethod method, InorderHandler annotation, UnaryOperator<String> resolve) {
    var sources = Stream.of(annotation.source()).map(resolve).toList();
    var schemas = IntStream.of(annotation.schema()).boxed().toList();
    for (var source : sources) {
      method.require(
          source.matches("[a-z0-9][a-z0-9_-]{0,39}"),
          "has the invalid source \"%s\"; use an upstream's name or a producer's ID, in lower case"
              .formatted(source));
    }
    method.require(
        schemas.stream().allMatch(schema -> schema > 0 || schema == ANY_SCHEMA),
        "must name schema versions from 1, or InorderHandler.ANY_SCHEMA");
    return (sources.isEmpty() ? List.of(ANY_SOURCE) : sources)
        .stream()
            .flatMap(source ->
                (schemas.isEmpty() ? List.of(1) : schemas)
                    .stream().map(schema -> new Selector(source, schema)))
            .toList();
  }

  List<String> kinds() {
    return List.copyOf(methods.keySet());
  }

  Worker.From from() {
    return from;
  }

  String formerly() {
    return formerly;
  }

  Optional<Integer> batchSize() {
    return Optional.of(batchSize).filter(size -> size != 0);
  }

  Optional<Duration> timeLimit() {
    return Optional.of(timeLimit)
        .filter(text -> !text.isEmpty())
        .map(DurationStyle::detectAndParse);
  }

  boolean isExternal() {
    return isExternal;
  }

  boolean covers(String kind) {
    return !methodsOf(kind).isEmpty();
  }

  /** The sources that a kind must come from; none if it may come from any. */
  List<String> requiredSources(String kind) {
    var sources = methodsOf(kind).keySet().stream().map(Selector::source).toList();
    return sources.contains(ANY_SOURCE) ? List.of() : sources;
  }

  boolean hasWildcard() {
    return methods.keySet().stream().anyMatch(kind -> kind.endsWith("*"));
  }

  @Override
  public void handle(Connection connection, ReceivedEvent event) throws Exception {
    var ofKind = methodsOf(event.kind());
    if (ofKind.isEmpty()) {
      throw new IllegalStateException(
          "No @InorderHandler method of subscription %s handles %s, only %s. This is expected for some minutes after a rollout that adds or removes the kind. If it lasts, add one, which may be empty, or narrow the subscription's kinds"
              .formatted(name, event.kind(), methods.keySet()));
    }
    var method =
        select(ofKind, event)
            .map(ofKind::get)
            .orElseThrow(() ->
                new IllegalStateException(
                    "No @InorderHandler method of subscription %s handles %s from source %s with schema %d, only from %s. Add one, which may be empty. A method reads version 1 unless it lists others, as in schema = {1, 2}, or has schema = InorderHandler.ANY_SCHEMA"
                        .formatted(
                            name, event.kind(), event.source(), event.schema(), ofKind.keySet())));
    if (isExternal) {
      method.call(event);
    } else {
      OtherConnections.refuseIn(method, event);
    }
  }

  /** A version that nobody expects must not end at the empty method of a wider kind. */
  private static Optional<Selector> select(
      Map<Selector, HandlerMethod> ofKind, ReceivedEvent event) {
    var source = Objects.requireNonNullElse(event.source(), ANY_SOURCE);
    return Stream.of(source, ANY_SOURCE)
        .flatMap(
            each -> Stream.of(new Selector(each, event.schema()), new Selector(each, ANY_SCHEMA)))
        .filter(ofKind::containsKey)
        .findFirst();
  }

  private Map<Selector, HandlerMethod> methodsOf(String kind) {
    var found = methods.get(kind);
    // An erasure must not count as handled by a method that was written for other events.
    boolean matchesWildcards = Kind.parse(kind).filter(Kind::isReserved).isEmpty();
    for (int dot = kind.length(); matchesWildcards && found == null && dot >= 0; ) {
      dot = kind.lastIndexOf('.', dot - 1);
      found = methods.get(kind.substring(0, dot + 1) + "*");
    }
    return found == null ? Map.of() : found;
  }
}
