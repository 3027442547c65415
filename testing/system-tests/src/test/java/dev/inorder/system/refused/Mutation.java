package dev.inorder.system.refused;

import java.util.List;
import java.util.Random;

/** Changes to a request, of its bytes and of what they mean. */
final class Mutation {
  private static final int MOST = 4;

  /** Where requests and JSON begin, end and are cut into parts, and values at the edges. */
  private static final List<String> PIECES =
      List.of(
          "\r\n",
          "\n",
          "\r",
          "\r\n\r\n",
          "\0",
          " ",
          "\t",
          ":",
          ",",
          "\"",
          "\\",
          "{",
          "}",
          "[",
          "]",
          "/",
          "?",
          "&",
          "=",
          "%00",
          "%2f",
          "..",
          "\u00ff",
          "\u00c0\u0080",
          "\u00ed\u00a0\u0080",
          "\\u0000",
          "\\ud800",
          "0",
          "1",
          "-1",
          "1.0",
          "1e0",
          "9007199254740992",
          "null",
          "true",
          "[]",
          "{}",
          "\"\"",
          "\"B\"",
          "Transfer-Encoding: chunked\r\n",
          "Content-Length: 5\r\n",
          "Content-Type: text/plain\r\n",
          "Host: y\r\n",
          "Expect: 100-continue\r\n",
          "Connection: close\r\n",
          "Upgrade: h2c\r\n",
          "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "HTTP/1.0",
          "\"event_id\":",
          "\"payload\":");

  private final Random random;

  Mutation(Random random) {
    this.random = random;
  }

  /** The request with up to {@value #MOST} changes anywhere, which mostly make it none. */
  String anywhere(String request) {
    var changed = new StringBuilder(request);
    for (int i = random.nextInt(MOST); i >= 0; i--) {
      change(changed);
    }
    return changed.toString();
  }

  /** The request with another body, whose length it says. */
  String inTheBody(String request) {
    var parts = request.split("\r\n\r\n", 2);
    var body = anywhere(parts[1]);
    return parts[0].replaceFirst("Content-Length: \\d+", "Content-Length: " + body.length())
        + "\r\n\r\n"
        + body;
  }

  private void change(StringBuilder text) {
    int from = random.nextInt(text.length() + 1);
    int to = Math.min(text.length(), from + random.nextInt(8));
    switch (random.nextInt(6)) {
      case 0 -> text.insert(from, piece());
      case 1 -> text.replace(from, to, piece());
      case 2 -> text.delete(from, to);
      case 3 -> text.insert(from, text.substring(from, to));
      case 4 -> text.insert(random.nextInt(text.length() + 1), text.substring(from, to));
      default -> text.insert(from, (char) random.nextInt(256));
    }
  }

  private String piece() {
    return PIECES.get(random.nextInt(PIECES.size()));
  }
}
