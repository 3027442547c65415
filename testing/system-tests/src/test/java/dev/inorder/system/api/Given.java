package dev.inorder.system.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** An answer that a program gave. */
record Given(int status, String type, String text) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Reads an answer to its end; of a stream of events only the first one. */
  static Given read(HttpResponse<InputStream> response) throws IOException {
    var type = response.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
    try (var body = response.body();
        var reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      var text =
          type.equals("text/event-stream")
              ? String.join("\n", reader.lines().takeWhile(line -> !line.isEmpty()).toList())
                  + "\n\n"
              : new String(body.readAllBytes(), StandardCharsets.UTF_8);
      return new Given(response.statusCode(), type, text);
    }
  }

  JsonNode value() {
    try {
      return type.endsWith("json") ? MAPPER.readTree(text) : new TextNode(text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(text, e);
    }
  }

  /** The word of the protocol that it says, or nothing. */
  String word() {
    return value().path(type.startsWith("application/problem") ? "code" : "result").asText();
  }

  /** What is the same whenever and wherever it is said. */
  static String comparable(JsonNode value) {
    return value
        .toString()
        .replaceAll("\"epoch\":\\d{2,}", "\"epoch\":TIME")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
        .replaceAll("(cluster|topic)_id\":\"[\\w-]{22}", "$1_id\":\"ID")
        .replaceAll("(\"plan\":\"\\d+)-\\w+", "$1-CHECKSUM")
        .replaceAll("//127.0.0.1:\\d+/", "//ADDRESS/")
        .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[.0-9a-f]*", "UUID");
  }
}
