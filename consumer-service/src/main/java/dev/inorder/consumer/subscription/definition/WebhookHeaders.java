package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.JsonType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code webhook.headers}. Its faults never repeat a value. */
final class WebhookHeaders {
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
    var member = webhook.value("headers").orElseGet(Json.PassedOver::new);
    if (!(member instanceof Json.Members given) || given.size() > MAX_HEADERS) {
      var rule =
          "must be an object that maps at most %d header names to their values"
              .formatted(MAX_HEADERS);
      webhook.fault("headers", JsonType.OBJECT.fault(rule, member));
      return Map.of();
    }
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
            webhook.fault(fault(name, "is reserved for Inorder and HTTP itself; use another name"));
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
