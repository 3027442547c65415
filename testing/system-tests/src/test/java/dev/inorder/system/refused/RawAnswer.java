package dev.inorder.system.refused;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/** All that a server answers to some bytes, until it ends the connection. */
record RawAnswer(String bytes) {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int TOO_LONG_MS = 20_000;
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.1 (?!100)([0-9]{3}) ");

  /** Sends bytes, and says that there are no more. */
  static RawAnswer to(int port, String bytes) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TOO_LONG_MS);
      var answer = new StringBuilder();
      try {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        socket.shutdownOutput();
      } catch (SocketException e) {
        // It was refused before its end, and the answer is there.
      }
      try {
        var in = socket.getInputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
          answer.append((char) next);
        }
      } catch (SocketException e) {
        // What came before that is the answer.
      }
      return new RawAnswer(answer.toString());
    }
  }

  List<String> statuses() {
    return STATUS.matcher(bytes).results().map(found -> found.group(1)).toList();
  }

  /** Status, word and pointers, as the files have them. */
  @Override
  public String toString() {
    if (bytes.isEmpty()) {
      return "closed";
    }
    var document = document();
    var word = document.path(document.has("code") ? "code" : "result").asText();
    var pointers =
        StreamSupport.stream(document.path("errors").spliterator(), false)
            .map(error -> error.path("pointer").asText())
            .filter(pointer -> !pointer.isEmpty())
            .sorted()
            .map(" "::concat)
            .collect(joining());
    return String.join(",", statuses()) + " " + word + pointers;
  }

  private JsonNode document() {
    var text = bytes.substring(bytes.lastIndexOf("\r\n\r\n") + 4);
    try {
      return MAPPER.readTree(new String(text.getBytes(ISO_8859_1), UTF_8));
    } catch (JsonProcessingException e) {
      return MAPPER.createObjectNode().put("code", text);
    }
  }
}
