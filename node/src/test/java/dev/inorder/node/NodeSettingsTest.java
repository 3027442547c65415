package dev.inorder.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.ConsumerSettings;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.flowtypes.FlowFile;
import dev.inorder.kafka.Brokers;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String SECRET = "hunter2 hunter2";
  private static final String WHOLE =
      """
      name: payments
      database: ${DATABASE_URL}
      ports: { producer: ${PORT:-9081}, consumer: 9082, console: 9083 }
      upstreams:
        orders: { url: "http://orders:8081", token: "${ORDERS_TOKEN}", types: [order], from: beginning }
        payments: { from: now }
      subscriptions:
        charge: { kinds: [order.placed], from: beginning, roles: [payments_app] }
      """;
  private static final Map<String, String> VARIABLES =
      Map.of("DATABASE_URL", "postgres://me@db/shop?schema=public", "ORDERS_TOKEN", TOKEN);

  private Path folder = Path.of("");

  @BeforeEach
  void useFolder(@TempDir Path temporary) {
    folder = temporary;
  }

  @Test
  void nameAloneGivesSqliteAndTheFlowsBesideTheFile() throws IOException {
    RunningNode.defineOrders(folder);

    var settings = read("name: orders", Map.of());

    assertThat(settings.producer().database())
        .isEqualTo(new Storage.LocalFile(folder.resolve("data/orders/producer.db")));
    assertThat(settings.producer().flowTypes())
        .extracting(FlowFile::path)
        .containsExactly(folder.resolve("flows/order.yaml"));
    assertThat(settings.producer().hasRelay()).isFalse();
    assertThat(ports(settings)).containsExactly(8081, 8082, 8083);
  }

  @Test
  void wholeFileIsReadInEveryFormOfAFlowFile() throws IOException {
    var json =
        """
        {\t"name": "payments", "database": "${DATABASE_URL}", "ports": 9081,
        \t"upstreams": {"orders": {"url": "http://orders:8081", "token": "${ORDERS_TOKEN}", "types": ["order"], "from": "beginning"},
        \t\t"payments": {"from": "now"}},
        \t"subscriptions": {"charge": {"kinds": ["order.placed"], "from": "beginning", "roles": "payments_app"}}}
        """;
    for (var bytes :
        List.of(
            WHOLE.getBytes(UTF_8),
            ("\uFEFF" + WHOLE.replace("\n", "\r\n")).getBytes(UTF_8),
            json.getBytes(UTF_8))) {
      var file = Files.write(folder.resolve("inorder.yaml"), bytes);
      assertWhole(NodeSettings.from(NodeFile.read(file, new Settings(VARIABLES))));
    }
  }

  @Test
  void syntaxErrorInJsonDoesNotShowAnUnquotedSecret() {
    assertThatThrownBy(() -> read("{\"name\": \"a\",\n\"tokens\": hunter2}", Map.of()))
        .hasMessageContaining(":2: syntax error")
        .hasMessageNotContaining("hunter2");
  }

  private static void assertWhole(NodeSettings settings) {
    var outbox = (Storage.Server) settings.producer().database();
    var inbox = (Storage.Server) settings.consumer().database();
    assertThat(outbox.url()).isEqualTo("jdbc:postgresql://db/shop?user=me&currentSchema=outbox");
    assertThat(inbox.url()).isEqualTo("jdbc:postgresql://db/shop?user=me&currentSchema=inbox");
    assertThat(inbox.pools()).isSameAs(outbox.pools());
    assertThat(ports(settings)).containsExactly(9081, 9082, 9083);
    var upstreams = settings.consumer().upstreams();
    assertThat(upstreams.reader()).contains("payments");
    assertThat(upstreams.all().getFirst().types()).containsExactly("order");
    assertThat(remote(settings).token().orElseThrow().get()).isEqualTo(TOKEN);
    assertThat(upstreams.all().getLast())
        .isEqualTo(new Upstream("payments", Optional.empty(), Set.of(), Definition.From.NOW));
    assertThat(settings.consumer().subscriptions())
        .containsExactly(
            new Definition(
                "charge",
                List.of("order.placed"),
                Definition.From.BEGINNING,
                Optional.empty(),
                List.of("payments_app")));
  }

  @Test
  void subscriptionNeedsAnUpstreamOrARelay() throws IOException {
    var file = "name: a\ndatabase: postgres://db/a\nsubscriptions: {s: {from: beginning}}";

    for (var upstreams : List.of("", "\nupstreams: {}")) {
      assertThatThrownBy(() -> read(file + upstreams, Map.of()))
          .hasMessageContainingAll(
              "subscriptions would get nothing", "add upstreams: { a: { from: beginning } }");
    }
    assertThat(read(file, Map.of("PRODUCER_RELAY", "on")).consumer().subscriptions()).hasSize(1);
  }

  @Test
  void valueCanComeFromAFileBesideTheNodesFile() throws IOException {
    var file = "name: ${file:name.txt}";
    assertThatThrownBy(() -> read(file, Map.of()))
        .hasMessageContaining("name.txt, which does not exist");

    Files.writeString(folder.resolve("name.txt"), "\n");
    assertThatThrownBy(() -> read(file, Map.of())).hasMessageContaining("name.txt, which is empty");

    Files.writeString(folder.resolve("name.txt"), "shop\n");
    assertThat(read(file, Map.of()).name()).isEqualTo("shop");
  }

  @Test
  void misspeltKindOfAnOwnFlowTypeIsRefused() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("flows")).resolve("order.yaml"),
        "{type: order, initial: a, states: {a: {on: {placed: a}}}}");
    var file =
        "name: a\nupstreams: {a: {from: now}}\nkafka: a:1\nsubscriptions: {s: {kinds: [order.place], kafka: {topic: t}}}";

    assertThatThrownBy(() -> read(file, Map.of()))
        .hasMessageContaining("Did you mean order.placed?");
  }

  @Test
  void publishingWithoutAnUpstreamIsRefused() {
    assertThatThrownBy(() -> read("name: a\nkafka: a:1", Map.of()))
        .hasMessageContaining("kafka would get nothing: the node has no source");
    assertThatThrownBy(
            () -> read("name: a\nkafka: a:1\nsubscriptions: {s: {kafka: {topic: t}}}", Map.of()))
        .hasMessageContaining("add upstreams: { a: { from: beginning } }");
  }

  @Test
  void brokersAndTheirPropertiesAreReadFromTheFile() throws IOException {
    Files.writeString(folder.resolve("kafka.properties"), "client.id=shop");
    for (var brokers : List.of("a:1, b:2", "[a:1, b:2]")) {
      var file =
          "name: a\nupstreams: {a: {from: now}}\nkafka_properties: kafka.properties\nkafka: "
              + brokers;
      assertThat(read(file, Map.of()).consumer().kafka())
          .contains(new Brokers("a:1,b:2", Map.of("client.id", "shop")));
    }
  }

  @Test
  void variableOverridesItsKeyWhichIsThenNotRead() throws IOException {
    var tokens = Files.writeString(folder.resolve("tokens"), "read:" + TOKEN).toString();
    var settings =
        read(
            "name: a\nports: 9081\ndatabase: ${UNSET}\ntokens: { read: %s }".formatted(TOKEN),
            Map.of(
                "CONSUMER_PORT", "7000",
                "PRODUCER_DB", "p.db",
                "CONSUMER_DB", "c.db",
                "PRODUCER_TOKENS_FILE", tokens));

    assertThat(ports(settings)).containsExactly(9081, 7000, 9083);
    assertThat(settings.consumer().database()).isEqualTo(new Storage.LocalFile(Path.of("c.db")));
  }

  @ParameterizedTest
  @CsvSource({"30 days, PT720H", "off,", "'${UNSET:-}',"})
  void retentionIsForBothServicesUnlessOneHasItsOwn(String typed, @Nullable Duration meant)
      throws IOException {
    var settings = read("name: a\nretention: " + typed, Map.of("CONSUMER_RETENTION", "1h"));

    assertThat(settings.producer().retention().orElse(null)).isEqualTo(meant);
    assertThat(settings.consumer().retention()).contains(Duration.ofHours(1));
  }

  @Test
  void valueOfAVariableStaysText() throws IOException {
    var settings =
        read(
            """
            name: a
            upstreams: { a: { from: beginning } }
            subscriptions:
              s: { webhook: { url: "http://app/${PATH}/$${KEPT}", secrets: [${KEY}], concurrency: ${N} } }
            """,
            Map.of("PATH", "x: [${N}", "KEY", "whsec_" + "A".repeat(32), "N", "3"));

    var webhook = settings.consumer().subscriptions().getFirst().webhook().orElseThrow();
    assertThat(webhook.url().pathSegments()).containsExactly("x: [${N}", "${KEPT}");
    assertThat(webhook.concurrency()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "orders:8081, http://orders:8081",
    "HTTP://Orders:8081/, http://Orders:8081",
    "https://example.com/orders//, https://example.com/orders",
    "example.com:443, https://example.com:443",
    "order_service, http://order_service",
    "http-gateway:80, http://http-gateway:80",
    "'\"[::1]:8081\"', http://[::1]:8081",
    "8081, http://127.0.0.1:8081"
  })
  void urlIsReadAsPeopleTypeIt(String typed, String meant) throws IOException {
    var settings = read("name: a\nupstreams:\n  b:\n    from: now\n    url: " + typed, Map.of());

    assertThat(remote(settings).url()).hasToString(meant);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          upstream: {}                         | upstream is not a key; did you mean upstreams?
          databaseUrl: x                       | did you mean database?
          colour: blue                         | colour is not a key; expected one of name,
          retention: 30                        | retention must be given with a unit, such as 30d
          retention: -1                        | retention must be a positive period
          retention: ${SECRET}                 | retention must be a period from 1s
          name: b                              | the key "name" is given twice
          ports: [1, 2, 3]                     | ports must be a single value
          ports: 65534                         | ports must be an integer from 0 to 65533
          ports: true                          | from 0 to 65533, but is a boolean
          connections: many                    | from 4 to 200, but is a string
          ports: ${SECRET}                     | ports must be an integer
          ports: { producer: 8082 }            | ports must be different
          ports: { producer:8081 }             | put a space after the colon
          connections: 3                       | connections must be an integer from 4 to 200
          database:                            | database has no value
          database: ${UNSET}                   | database needs the variable UNSET, which is not set
          database: ${SECRET                   | database has a malformed variable
          database: ${UNSET:?}                 | database has a malformed variable
          database: db:5432/shop               | database must be a URL such as
          database: mysql://u:hunter2@db/shop  | database must be a URL such as
          database: postgres://u:hunter2?x@db  | database is not a valid PostgreSQL URL
          database: shop.db                    | or a folder for SQLite files
          schemas: { inbox: Inbox }            | schemas.inbox must be at most 63 characters
          schemas: { inbox: outbox }           | the same schema as an inbox
          flows: ${SECRET}                     | flows names a path that does not exist
          host: 0.0.0.0                        | no tokens are configured: set tokens, or guarded: elsewhere
          host: ${SECRET}                      | host is "${SECRET}"; it must be a host name
          guarded: yes                         | guarded is "yes"; it must be one of here, subnet, elsewhere
          tokens: {}                           | tokens must map roles to at least one token
          tokens: ${EMPTY:-}                   | tokens has no value
          tokens: { write: ${SECRET} }         | tokens.write must be a token of 16 to 256
          tokens: { write:hunter2hunter2 }     | put a space after the colon
          tokens: { feed: { Orders: x } }      | must be a reader's name
          tls: { certificate: inorder.yaml }   | tls.key is missing
          tls: { certificate: ${PEM}, key: ${PEM} } | tls.certificate is "${PEM}", which cannot be used
          webhook_hosts: [http://app]          | webhook_hosts is "http://app"; it must be hosts
          upstreams: [b]                       | upstreams must be a mapping
          upstreams: { b: http://b }           | upstreams.b must be a mapping such as
          upstreams: { B: {} }                 | upstreams.B must be a source ID, or a name
          upstreams: { lock: {} }              | upstreams.lock is reserved
          upstreams: { b-c: {}, b_c: {} }      | upstreams.b_c would share a schema with b-c
          upstreams: { b: { from: now } }      | upstreams.b.url is missing
          upstreams: { b: { url: b } }         | upstreams.b.from is missing
          upstreams: { a: { from: start } }    | upstreams.a.from must be beginning
          upstreams: { a: { form: now } }      | did you mean from?
          upstreams: { a: { token: x } }       | upstreams.a.token needs a url
          upstreams: { a: { types: [] } }      | upstreams.a.types is empty
          upstreams: { a: { types: a.paid } }  | not kinds such as
          upstreams: { b: { url: u:hunter2@b } } | must not contain a user or password
          upstreams: { b: { url: "b/?token=hunter2" } } | without a query
          upstreams: { b: { url: "http:/b" } } | must be the producer's http or https URL
          upstreams: { b: { url: "ftp://b" } } | must be the producer's http or https URL
          upstreams: { b: { url: b, token_file: ${PEM} } } | token_file (${PEM}), line 1: expected a token
          upstreams: { b: { url: b, authorities: x } } | needs a url that starts with https
          subscriptions: { s: { kafka: { topic: t } } } | subscriptions has s, which needs brokers
          subscriptions: { s: { from: now } }  | subscriptions.s needs a webhook
          subscriptions: { s: { kind: a.b } }  | did you mean kinds?
          subscriptions: { s: { kinds: [${SECRET}] } } | subscriptions.s.kinds.0 must be a kind
          subscriptions: { "s s": {} }         | has a name that must be
          subscriptions: { s: { webhook: { url: "http://app" } } } | subscriptions.s.webhook.secrets
          """)
  void faultNamesFileLineAndCauseButNoSecret(String line, String cause) throws IOException {
    Files.writeString(folder.resolve("hunter2.pem"), "not a certificate");

    assertThatThrownBy(
            () -> read("name: a\n" + line, Map.of("SECRET", SECRET, "PEM", "hunter2.pem")))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith(folder.resolve("inorder.yaml") + ":2: ")
        .hasMessageContaining(cause)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void limitsOfUpstreamsAndTypesAreEnforced() {
    assertThatThrownBy(
            () -> read("name: a\nupstreams: {%s}".formatted(many("u%d: {}", 33)), Map.of()))
        .hasMessageContaining("at most 32 upstreams");
    assertThatThrownBy(() ->
            read("name: a\nupstreams: {a: {types: [%s]}}".formatted(many("t%d", 101)), Map.of()))
        .hasMessageContaining("at most 100 flow types");
  }

  @Test
  void separateConsumerReadsTheSameMappingAndNeedsAName() throws IOException {
    Files.writeString(folder.resolve("orders.token"), TOKEN + "\n");
    var file =
        Files.writeString(
            folder.resolve("upstreams.yaml"),
            "orders: { url: orders:8081, token_file: orders.token, from: now }");
    var unnamed = new Settings(Map.of("CONSUMER_UPSTREAMS", file.toString()));

    var upstreams =
        ConsumerSettings.from(unnamed.with(Map.of("CONSUMER_NAME", "stock"))).upstreams();

    assertThat(upstreams.reader()).contains("stock");
    assertThat(upstreams.all().getFirst().remote().orElseThrow().token().orElseThrow().get())
        .isEqualTo(TOKEN);
    assertThatThrownBy(() -> ConsumerSettings.from(unnamed))
        .hasMessageContaining("needs CONSUMER_NAME");
  }

  @Test
  void commandsNeedOnlyTheVariablesOfTheKeysThatTheyUse() throws IOException {
    var text =
        WHOLE
            + "host: 0.0.0.0\ntokens: { operate: ${UNSET}, read: ${READ}, feed: { b: ${UNSET} } }";
    var path = Files.writeString(folder.resolve("inorder.yaml"), text);

    var variables = NodeFile.read(path, new Settings(Map.of("READ", TOKEN))).variables();

    assertThat(variables.url("CONSUMER")).isEqualTo("http://localhost:9082");
    assertThat(variables.credentials().getFirst().get("INORDER_TOKEN", "").text()).isEqualTo(TOKEN);
    assertThatThrownBy(() -> variables.only(List.of("PRODUCER_DB")))
        .hasMessageContaining("DATABASE_URL");
  }

  @Test
  void commandsTakeTheStrongestTokenOfATokensFile() throws IOException {
    Files.writeString(folder.resolve("tokens"), "read:%s\noperate:x%1$s # ours\n".formatted(TOKEN));
    var path = Files.writeString(folder.resolve("inorder.yaml"), "name: a\ntokens_file: tokens");

    var credentials =
        NodeFile.read(path, new Settings(Map.of())).variables().credentials().getFirst();

    assertThat(credentials.get("INORDER_TOKEN", "").text()).isEqualTo("x" + TOKEN);
  }

  private NodeSettings read(String text, Map<String, String> environment) throws IOException {
    return RunningNode.settings(folder, text, environment);
  }

  private static String many(String pattern, int count) {
    return IntStream.range(0, count).mapToObj(pattern::formatted).collect(joining(", "));
  }

  private static Upstream.Remote remote(NodeSettings settings) {
    return settings.consumer().upstreams().all().getFirst().remote().orElseThrow();
  }

  private static List<Integer> ports(NodeSettings settings) {
    return List.of(
        settings.producer().entrance().port(),
        settings.consumer().entrance().port(),
        settings.console().port());
  }
}
