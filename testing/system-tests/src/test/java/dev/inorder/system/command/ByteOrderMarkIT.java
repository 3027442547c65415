package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** JSON bodies as Windows tools save them. */
@Processes({})
class ByteOrderMarkIT extends StackTest {
  private static final String BOM = "\uFEFF";
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  @Test
  void signatureCoversTheByteOrderMark() throws Exception {
    stack.start(Service.CONSUMER, Map.of("CONSUMER_SECRETS", SECRET));
    var event = Step.of("A", AMOUNT).getFirst().event();
    var secret = SealingSecret.parse(SECRET).orElseThrow();
    assertThat(deliver(BOM + event, Seal.of("", event, Instant.now(), secret).headers()))
        .isEqualTo(401);
    assertThat(deliver(BOM + event, Seal.of("", BOM + event, Instant.now(), secret).headers()))
        .isEqualTo(202);
  }

  @Test
  void typedEventIsTheSameWithAndWithoutIt() throws Exception {
    stack.start(Service.CONSUMER);
    var data = "{\"a\":[1]}";
    var event =
        "{\"event_id\":\"E\",\"flow_id\":\"F\",\"seq\":1,\"kind\":\"a.b\",\"schema\":1,\"payload\":%s}"
            .formatted(data);
    var binary =
        Map.of(
            "ce-specversion",
            "1.0",
            "ce-id",
            "E",
            "ce-source",
            "/flows/F",
            "ce-type",
            "a.b",
            "ce-sequence",
            "1");
    assertThat(deliver(event, Map.of())).isEqualTo(202);
    assertThat(deliver(BOM + event, Map.of())).isEqualTo(200);
    assertThat(deliver(BOM + data, binary)).isEqualTo(200);
  }

  private int deliver(String body, Map<String, String> headers) throws Exception {
    var request =
        HttpRequest.newBuilder(consumer().url().resolve("/inbox"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body));
    headers.forEach(request::header);
    try (var client = HttpClient.newHttpClient()) {
      return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }
  }
}
