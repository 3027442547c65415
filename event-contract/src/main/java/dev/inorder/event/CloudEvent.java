package dev.inorder.event;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Maps events to and from CloudEvents 1.0 (protocol.md, CloudEvents). Six attributes are the
 * event's fields; all others are accepted and ignored.
 */
public final class CloudEvent {
  public static final String MEDIA_TYPE = "application/cloudevents+json";

  private static final String VERSION = "1.0";
  private static final String FLOWS = "/flows/";
  private static final String DATA = "data";
  private static final String BASE64 = "data_base64";
  private static final String CONTENT_TYPE = "datacontenttype";
  private static final Pattern JSON =
      Pattern.compile("(?i)(application|text)/([\\w.-]+\\+)?json *(; *(charset=\"?utf-?8\"?)?)? *");
  private static final List<String> HEADERS =
      List.of("specversion", "id", "source", "type", "sequence", "schema");

  private CloudEvent() {}

  /** The event as the text of a CloudEvent. */
  public static String write(Event event) {
    var id = new StringBuilder();
    CanonicalForm.quote(id, event.eventId().value());
    return
"""
{"specversion":"%s","id":%s,"source":"%s%s","type":"%s","datacontenttype":"application/json",\
"sequence":"%016d","schema":%d,"data":%s}\
"""
        .formatted(
            VERSION,
            id,
            FLOWS,
            event.flowId().encoded(),
            event.kind(),
            event.seq(),
            event.schema(),
            event.data().text());
  }

  /** Reads a CloudEvent in structured mode. */
  public static EventReader.Reading read(byte[] utf8) {
    return StrictJson.read(
        utf8,
        value ->
            read(
                value instanceof Json.Members object ? structured(object) : Fields.ofAnswer(value)),
        fault -> new EventReader.Reading.NotAnEvent(List.of(fault)));
  }

  private static EventReader.Reading read(Fields fields) {
    fields.spelled(
        "specversion", "must be " + VERSION, text -> Optional.of(text).filter(VERSION::equals));
    if (fields.has(CONTENT_TYPE)) {
      fields.spelled(
          CONTENT_TYPE,
          "must be application/json in UTF-8",
          text -> Optional.of(text).filter(JSON.asMatchPredicate()));
    }
    var event = new EventFields(fields, "type");
    // A payload under the wrong name must not be dropped as an unknown extension.
    boolean isEmpty = event.isTyped() && !fields.has(DATA) && !fields.has("payload");
    return EventReader.read(
        fields,
        new EventReader.Parts(
            event.eventId("id"),
            fields
                .spelled("source", "must be /flows/ followed by a flow_id", CloudEvent::flow)
                .filter(flow -> event.checkId("source", flow.value())),
            withNumber(fields, "sequence").seq("sequence"),
            fields.kind("type"),
            fields.has("schema") ? withNumber(fields, "schema").schema("schema") : Optional.of(1),
            isEmpty ? Optional.of(Data.EMPTY) : event.data(DATA)));
  }

  /**
   * Reads a CloudEvent in the binary mode of HTTP.
   *
   * @param header looks up a header, whose value has one character per byte
   */
  public static EventReader.Reading readBinary(
      Function<String, Optional<String>> header, byte[] body) {
    Map<String, Json> members = new LinkedHashMap<>();
    for (var name : HEADERS) {
      header.apply("ce-" + name).ifPresent(value -> members.put(name, attribute(value)));
    }
    header.apply("Content-Type").ifPresent(type -> members.put(CONTENT_TYPE, new Json.Text(type)));
    var fields =
        Fields.ofAnswer(new Json.Members(members, Set.of(), members.size(), new HashMap<>()));
    if (body.length > 0) {
      setData(fields, body);
    }
    return read(fields);
  }

  /** Malformed UTF-8 becomes an empty string, which no attribute accepts. */
  private static Json attribute(String header) {
    boolean isQuoted = header.length() > 1 && header.startsWith("\"") && header.endsWith("\"");
    var text =
        isQuoted ? header.substring(1, header.length() - 1).replaceAll("\\\\(.)", "$1") : header;
    return new Json.Text(PercentEncoding.decode(text.getBytes(ISO_8859_1)).orElse(""));
  }

  private static Fields structured(Json.Members object) {
    // An attribute that is null counts as one that is not there: CloudEvents, JSON format, 2.2.
    object.members().values().removeIf(Json.Nothing.class::isInstance);
    var fields = Fields.of(object, object.members().keySet());
    if (fields.has(BASE64) && fields.has(DATA)) {
      fields.fault(BASE64, "must not be given together with data");
    } else if (fields.has(BASE64)) {
      fields
          .spelled(BASE64, "must be Base64", CloudEvent::base64)
          .ifPresent(data -> setData(fields, data));
    }
    return fields;
  }

  private static void setData(Fields fields, byte[] json) {
    switch (StrictJson.read(json)) {
      case StrictJson.Reading.NotJson(var fault) -> fields.fault(fault.within("/" + DATA));
      case StrictJson.Reading.Read(var value) -> {
        fields.members().put(DATA, value);
        fields.payloads().put(DATA, StrictJson.withoutBom(new String(json, UTF_8)));
      }
    }
  }

  /** SDKs send an integer attribute as a number or as a string. */
  private static Fields withNumber(Fields fields, String name) {
    if (fields.members().get(name) instanceof Json.Text text
        && text.value().matches("[0-9]{1,32}")) {
      fields.members().put(name, new Json.Numeral(text.value().replaceFirst("^0+(?=.)", "")));
    }
    return fields;
  }

  private static Optional<FlowId> flow(String source) {
    return source.startsWith(FLOWS) && !PayloadRule.hasLoneSurrogate(source)
        ? PercentEncoding.decode(source.substring(FLOWS.length()).getBytes(UTF_8))
            .flatMap(FlowId::parse)
        : Optional.empty();
  }

  private static Optional<byte[]> base64(String text) {
    try {
      return Optional.of(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
