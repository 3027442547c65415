package dev.inorder.consumer.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.Reply;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Definitions over HTTP and from the file, and the host allow-list. */
@Tag("proof")
class SubscriptionDefinitionTest extends SubscriptionFixture {
  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"kind":["a.b"],HOOK}                                   | /kind
          {"kinds":"order.*",HOOK}                                | /kinds
          {"kinds":[],HOOK}                                       | /kinds
          {"kinds":["order.paid","*.paid"],HOOK}                  | /kinds/1
          {"kinds":["order"],HOOK}                                | /kinds/0
          {"webhook":{"url":URL,"whsec_hunter2":null}}            | /webhook/whsec_…
          {"from":"yesterday",HOOK}                               | /from
          {"from":"now",HOOK}                                     | /from
          {}                                                      | /webhook
          {"webhook":URL}                                         | /webhook
          {"webhook":{"url":URL}}                                 | /webhook/secrets
          {"webhook":{"url":URL,"secrets":["hunter2"]}}           | /webhook/secrets/0
          {"webhook":{"url":"localhost:1",SECRETS}}               | /webhook/url
          {"webhook":{"url":"http://a:hunter2@localhost",SECRETS}}| /webhook/url
          {"webhook":{"url":URL,SECRETS,"concurrency":257}}       | /webhook/concurrency
          {"webhook":{"url":URL,SECRETS,"timeout_ms":"15s"}}      | /webhook/timeout_ms
          {"webhook":{"url":URL,SECRETS,"rate_limit":0}}          | /webhook/rate_limit
          {"webhook":{"url":URL,SECRETS,"rate_limit":1e999}}      | /webhook/rate_limit
          {"webhook":{"url":URL,SECRETS,"rate_limit":"5/s"}}      | /webhook/rate_limit
          {"webhook":{"headers":["A: hunter2"]}}                  | /webhook/headers
          {"webhook":{"headers":{"A:hunter2":"x"}}}               | /webhook/headers
          {"webhook":{"headers":{"hunter2":null}}}                | /webhook/headers
          {"webhook":{"headers":{"A":"hunter2\\r\\nB: c"}}}       | /webhook/headers/A
          {"webhook":{"headers":{"A":"hunter2é"}}}                | /webhook/headers/A
          {"webhook":{"headers":{"A":""}}}                        | /webhook/headers/A
          {"webhook":{"headers":{"A":"hunter2","a":"hunter2"}}}   | /webhook/headers/a
          {"webhook":{"headers":{"HOST":"hunter2"}}}              | /webhook/headers/HOST
          {"webhook":{"headers":{"Webhook-Id":"hunter2"}}}        | /webhook/headers/Webhook-Id
          {"roles":["app"],HOOK}                                  | /roles
          {"kafka":{"topic":"t"}}                                 | /kafka
          {"kafka":{"topic":"t"},HOOK}                            | /kafka
          {"kafka":{"topic":"t"},"roles":["app"]}                 | /roles
          {"kafka":{}}                                            | /kafka/topic
          {"kafka":{"topic":"shop.{kind}"}}                       | /kafka/topic
          {"kafka":{"topic":".."}}                                | /kafka/topic
          {"kafka":{"topic":"{type}{type}{type}{type}"}}          | /kafka/topic
          {"kafka":{"topic":"t","brokers":"hunter2:1"}}           | /kafka/brokers
          {"roles":[]}                                            | /roles
          {"roles":["app",""]}                                    | /roles/1
          """)
  void badDefinitionNamesTheFieldAndChangesNothing(String definition, String pointer) {
    subscribe("mail", receiver.webhook(""));
    var before = consumer.tables().rows("SELECT * FROM subscription");

    var reply =
        consumer.put(
            "/subscriptions/mail",
            definition
                .replace("URL", '"' + receiver.url() + '"')
                .replace("SECRETS", "\"secrets\":[\"" + Receiver.SECRET + "\"]")
                .replace("HOOK", receiver.webhook("")));

    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.items("errors", "pointer")).contains(pointer);
    assertThat(reply.body().toString()).doesNotContain("hunter2");
    assertThat(consumer.tables().rows("SELECT * FROM subscription")).isEqualTo(before);
  }

  @Test
  void secretsAndTheQueryAreNeverShown() {
    var more = ",\"headers\":{\"Authorization\":\"Bearer hunter2\"},\"rate_limit\":0.5";
    subscribe("mail", receiver.webhook(more).replace("/hook", "/hook?token=hunter2"));

    assertThat(consumer.get("/subscriptions").body().toString())
        .contains(receiver.url(), "\"header_names\":[\"Authorization\"]", "\"rate_limit\":0.5")
        .doesNotContain("hunter2", Receiver.SECRET.substring(6));
    assertThat(consumer.tables().rows("SELECT entry FROM audit").toString())
        .contains("subscription mail")
        .doesNotContain("hunter2", Receiver.SECRET.substring(6));
  }

  @Test
  void limitOnSubscriptionsStillAllowsUpdates() {
    IntStream.range(0, 64).forEach(i -> subscribe("s" + i, receiver.webhook("")));

    assertThat(consumer.put("/subscriptions/more", "{" + receiver.webhook("") + "}"))
        .isEqualTo(Reply.problemAt(400, "invalid_request", ""));
    subscribe("s0", receiver.webhook(",\"concurrency\":1"));
  }

  @Test
  void correctedUrlGetsTheBacklog() {
    receiver.stop();
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1), logged("A", 2));
    awaitStatus("mail", "/state", "down");

    try (var other = new Receiver().start()) {
      subscribe("mail", other.webhook(""));

      awaitHandled("mail");
      assertThat(other.steps()).containsExactly("A1", "A2");
    }
  }

  @Test
  void allowListIsCheckedWhenDefiningAndWhenSending() throws IOException {
    try (var other = new Receiver().start()) {
      subscribe("earlier", other.webhook(""));
      settings.put("CONSUMER_WEBHOOK_HOSTS", "127.0.0.1:" + receiver.port());
      declare("declared: {" + other.webhook("") + "}");

      subscribe("allowed", receiver.webhook(""));
      var refused = consumer.put("/subscriptions/refused", "{" + other.webhook("") + "}");
      apply(logged("A", 1));

      assertThat(refused.items("errors", "pointer")).containsExactly("/webhook/url");
      awaitHandled("allowed");
      awaitHandled("declared");
      awaitStatus("earlier", "/state", "down");
      assertThat(status("earlier").path("reason").asText()).contains("CONSUMER_WEBHOOK_HOSTS");
      assertThat(other.steps()).containsExactly("A1");
    }
  }

  @Test
  void damagedFileOfASecondSourceStopsNoWebhookOfTheFirst() throws IOException {
    subscribe("mail", receiver.webhook(""));
    consumer.put("/sources/" + SOURCE, "{}");
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    consumer.stop();
    var second = Path.of(settings.get("CONSUMER_DB") + "." + OTHER_SOURCE);
    var intact = Files.readAllBytes(second);
    Files.writeString(second, "no database".repeat(1_000));

    start(InstantSource.system());
    apply(logged("A", 1));

    eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
    assertThat(consumer.get("/health/ready").body().path("unusable_sources").asInt()).isOne();
    assertThat(consumer.get("/overview?source=" + OTHER_SOURCE).status()).isEqualTo(503);
    Files.move(
        Files.write(folder.resolve("intact"), intact), second, StandardCopyOption.ATOMIC_MOVE);
    eventually(
        () -> assertThat(consumer.get("/overview?source=" + OTHER_SOURCE).status()).isEqualTo(200));
    applyTo("?source=" + OTHER_SOURCE, logged("B", 1));
    eventually(() -> assertThat(receiver.steps()).containsExactly("A1", "B1"));
  }

  @Test
  void fileUpdatesItsSubscriptionsAndKeepsOthers() throws IOException {
    var yaml =
        """
        %s:
          kinds: [order.*, '*']
          webhook:
            url: %s
            secrets: [%s]
            concurrency: %d
        """;
    declare(yaml.formatted("old", receiver.url(), Receiver.SECRET, 1));
    declare(yaml.formatted("mail", receiver.url(), Receiver.SECRET, 2));
    consumer.post("/subscriptions/mail/pause", BY);
    apply(logged("A", 1));

    declare(yaml.formatted("mail", receiver.url(), Receiver.SECRET, 3));

    assertThat(consumer.get("/subscriptions").items("items", "name"))
        .containsExactly("mail", "old");
    awaitStatus("mail", "/webhook/concurrency", 3);
    awaitStatus("mail", "/state", "paused");
    awaitStatus("mail", "/lag", 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mail: {kinds: 7, HOOK}  | mail.kinds
          mail: {}                | needs PostgreSQL
          my mail: {HOOK}         | must be 1 to 64 letters
          good: {HOOK}            | good
          mail: [                 | yaml:2: syntax error
          """)
  void badFileStopsTheStartAndChangesNothing(String line, String problem) {
    var text = ("good: {HOOK}\n" + line).replace("HOOK", receiver.webhook(""));

    assertThatThrownBy(() -> declare(text))
        .hasMessageContainingAll("CONSUMER_SUBSCRIPTIONS", problem)
        .hasMessageNotContaining(Receiver.SECRET);

    settings.remove("CONSUMER_SUBSCRIPTIONS");
    start(InstantSource.system());
    assertThat(consumer.get("/subscriptions").items("items", "name")).isEmpty();
  }

  private void declare(String yaml) throws IOException {
    var file = Files.writeString(folder.resolve("subscriptions.yaml"), yaml);
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
  }
}
