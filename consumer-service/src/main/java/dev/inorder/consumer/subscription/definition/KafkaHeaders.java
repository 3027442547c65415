package dev.inorder.consumer.subscription.definition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Word;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's own headers of a Kafka record. A value is text with placeholders. */
public final class KafkaHeaders {
  private static final int MAX_HEADERS = 16;
  private static final int MAX_VALUE_BYTES = 256;
  private static final Pattern NAME = Pattern.compile("[!-~]{1,64}");
  private static final Pattern RESERVED =
      Pattern.compile("id|ce_.*|content-type|traceparent|tracestate", Pattern.CASE_INSENSITIVE);

  /** Other braces, such as those of JSON, are text. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w. -]+)}");

  /** The fields of an event for which a placeholder can stand. */
  public enum Field implements Word {
    KIND,
    TYPE,
    NAME,
    FLOW_ID,
    EVENT_ID,
    SEQ,
    SCHEMA,
    STATE
  }

  private KafkaHeaders() {}

  /** Replaces the placeholders of a valid value. Those in a field's own text stay as they are. */
  public static String expand(String value, Function<Field, String> fields) {
    return PLACEHOLDER
        .matcher(value)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                fields.apply(Word.parse(Field.class, found.group(1)).orElseThrow())));
  }

  /** The valid headers, by name. The faults of the others are added to {@code kafka}. */
  static Map<String, String> read(Fields kafka) {
    var given = DefinitionReader.headerMembers(kafka, MAX_HEADERS);
    Map<String, String> headers = new TreeMap<>();
    given
        .members()
        .forEach((name, json) -> {
          var pointer = "/headers/" + name.replace("~", "~0").replace("/", "~1");
          if (!NAME.matcher(name).matches()) {
            kafka.fault("headers", "must have names of 1 to 64 visible ASCII characters");
          } else if (RESERVED.matcher(name).matches()) {
            kafka.fault(new Fault(pointer, "is reserved for Inorder; use another name"));
          } else if (given.repeated().contains(name)) {
            kafka.fault(new Fault(pointer, "must not be given twice"));
          } else if (json instanceof Json.Text(var text)) {
            fault(text).ifPresent(detail -> kafka.fault(new Fault(pointer, detail)));
            headers.put(name, text);
          } else {
            kafka.fault(
                new Fault(pointer, "must be a string; quote it, as in \"{kind}\" or \"1\""));
          }
        });
    return Collections.unmodifiableMap(headers);
  }

  private static Optional<String> fault(String value) {
    if (value.isEmpty()
        || !UTF_8.newEncoder().canEncode(value)
        || value.getBytes(UTF_8).length > MAX_VALUE_BYTES
        || value.chars().anyMatch(Character::isISOControl)) {
      return Optional.of(
          "must have 1 to %d bytes, without control characters".formatted(MAX_VALUE_BYTES));
    }
    var known = Stream.of(Field.values()).map(each -> "{" + each.word() + "}");
    return PLACEHOLDER
            .matcher(value)
            .results()
            .allMatch(found -> Word.parse(Field.class, found.group(1)).isPresent())
        ? Optional.empty()
        : Optional.of("has an unknown placeholder; use " + known.collect(joining(", ")));
  }
}
