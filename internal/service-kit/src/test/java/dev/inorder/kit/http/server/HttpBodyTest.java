package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpBodyTest {
  private static final String POST = "POST /things/a HTTP/1.1\r\nHost: x\r\n";
  private static final String JSON = "Content-Type: application/json\r\n";
  private static final String GZIP = JSON + "Content-Encoding: gzip\r\n";
  private static final String CHUNKED = POST + JSON + "Transfer-Encoding: chunked\r\n\r\n";

  private final Things things = Things.start();

  @AfterEach
  void stop() {
    things.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json",
        "application/JSON",
        "application/json; charset=utf-8",
        "application/json;charset=UTF-8",
        "application/json; charset=\"utf-8\"",
        "application/json;",
        "application/json; charset=utf8",
        "application/json; version=2; Charset = 'UTF8'",
        "application/json; charset=US-ASCII",
        "application/vnd.api+json",
        "application/json\r\nContent-Encoding: identity"
      })
  void jsonIsTaken(String type) throws IOException {
    var answer = post("Content-Type: " + type + "\r\n", "{}");
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.body()).isEqualTo("{\"size\":\"2\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                             |            | header is missing; send Content-Type
          application/x-www-form-urlencoded  |            | --json
          text/plain                         | gzip       | does not take Content-Type: text/plain
          application/jsonp                  |            | does not take Content-Type: application/jsonp
          application/merge-patch+json       |            | does not take Content-Type: application/merge
          ;;                                 |            | does not take Content-Type: ;;
          application/json; charset=latin1   |            | the charset latin1 is not supported
          application/json; charset="UTF-16" |            | the charset utf-16 is not supported
          application/json                   | br         | Content-Encoding: br is not supported
          application/json                   | gzip, gzip | Content-Encoding: gzip, gzip is not supported
          """)
  void anUnsupportedMediaTypeNamesItsCause(
      @Nullable String type, @Nullable String encoding, String cause) throws IOException {
    var headers =
        (type == null ? "" : "Content-Type: " + type + "\r\n")
            + (encoding == null ? "" : "Content-Encoding: " + encoding + "\r\n");
    var answer = post(headers, "{}").isProblem(415, "unsupported_media_type");
    assertThat(answer.json().path("detail").asText()).contains(cause);
  }

  @Test
  void gzipIsDecompressedUpToTheLimit() throws IOException {
    assertThat(post(GZIP, gzip(Things.LIMIT)).body()).isEqualTo("{\"size\":\"100\"}");
    assertThat(post(GZIP, gzip(Things.LIMIT + 1)).isProblem(413, "payload_too_large").body())
        .contains("after decompression");
  }

  @Test
  void invalidGzipIsNamed() throws IOException {
    for (var body : List.of("{}", gzip(10).substring(0, 15))) {
      assertThat(post(GZIP, body).isProblem(400, "invalid_request").body()).contains("is not gzip");
    }
  }

  @Test
  void aCompressedStreamIsRefusedAsThat() throws IOException {
    var headers = "Content-Type: application/x-ndjson\r\nContent-Encoding: gzip\r\n";
    var request = "POST /lines HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n" + headers + "\r\n";
    assertThat(
            RawClient.ask(things.port(), request).isProblem(415, "unsupported_media_type").body())
        .contains("gzip is not supported for an NDJSON stream");
  }

  /** One character for each compressed byte. */
  private static String gzip(int bytes) throws IOException {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(new byte[bytes]);
    }
    return compressed.toString(ISO_8859_1);
  }

  @Test
  void anOptionalBodyMayBeLeftOut() throws IOException {
    assertThat(optional("Content-Length: 0\r\n\r\n").body()).contains("false");
    assertThat(optional(JSON + "Content-Length: 2\r\n\r\n{}").body()).contains("true");
    optional("Content-Length: 2\r\n\r\n{}").isProblem(415, "unsupported_media_type");
  }

  @Test
  void aBodyAtTheLimitIsTaken() throws IOException {
    assertThat(post(JSON, "x".repeat(Things.LIMIT)).body()).isEqualTo("{\"size\":\"100\"}");
  }

  @Test
  void aBodyThatSaysItIsTooLargeIsRefusedBeforeAByteOfItIsSent() throws IOException {
    try (var client = RawClient.to(things.port())) {
      client.send(POST + JSON + "Content-Length: " + Long.MAX_VALUE + "\r\n\r\n");
      client.read().isProblem(413, "payload_too_large");
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  /** Else its client sends the next request into a connection that is ended just then. */
  @Test
  void whereTheBodyOfARefusedRequestIsStillToComeTheAnswerIsTheLastOfItsConnection()
      throws IOException {
    var refused = POST + "Sec-Fetch-Site: cross-site\r\n" + JSON + "Content-Length: 2\r\n\r\n";
    try (var client = RawClient.to(things.port())) {
      client.send(refused + "{}");
      assertThat(client.read().isProblem(403, "forbidden").header("Connection")).isEmpty();
      client.send(refused);
      assertThat(client.read().isProblem(403, "forbidden").header("Connection")).contains("close");
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void aClientThatAsksFirstIsToldToGoOnOnlyIfTheBodyIsNotTooLarge() throws IOException {
    try (var client = RawClient.to(things.port())) {
      client.send(POST + JSON + "Content-Length: 101\r\nExpect: 100-continue\r\n\r\n");
      client.read().isProblem(413, "payload_too_large");
    }
    try (var client = RawClient.to(things.port())) {
      client.send(POST + JSON + "Content-Length: 2\r\nExpect: 100-continue\r\n\r\n");
      assertThat(client.readHead().status()).isEqualTo(100);
      client.send("{}");
      assertThat(client.read().status()).isEqualTo(200);
    }
  }

  @Test
  void aChunkedBodyIsRefusedAsSoonAsItIsTooLarge() throws IOException {
    try (var client = RawClient.to(things.port())) {
      client.send(CHUNKED + "64\r\n" + "x".repeat(100) + "\r\n1\r\nx\r\n");
      client.read().isProblem(413, "payload_too_large");
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void aChunkedBodyWithinTheLimitIsTaken() throws IOException {
    assertThat(RawClient.ask(things.port(), CHUNKED + "1\r\n{\r\n1\r\n}\r\n0\r\n\r\n").body())
        .isEqualTo("{\"size\":\"2\"}");
  }

  private RawClient.Response post(String headers, String body) throws IOException {
    return RawClient.ask(
        things.port(), POST + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body);
  }

  private RawClient.Response optional(String rest) throws IOException {
    return RawClient.ask(things.port(), "POST /optional HTTP/1.1\r\nHost: x\r\n" + rest);
  }
}
