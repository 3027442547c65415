package dev.inorder.node;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.flowtypes.FlowFile;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.http.server.HttpServer.Listening;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.LogSettings;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.nodeapi.NodeHost;
import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.nodefile.ConfigValue;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.postgres.Login;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.postgres.schema.Requirements;
import dev.inorder.storage.service.OwnNameTable;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.FlowFolder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Prepares and starts a node in an application's process. The bundle creates it by reflection. */
public final class GuestSetup implements PreparedNode {
  private static final String RESET_ADVICE =
      ". In development, you can delete all events instead: add the test dependency inorder-test, and run mvn spring-boot:test-run -Dspring-boot.run.arguments=--inorder.test.reset=true";

  /** Flow files from jars, by path and contents. The warm-up has usually parsed them already. */
  private static final Map<Map.Entry<Path, Map<Path, ByteBuffer>>, List<FlowFile>> PARSED =
      new ConcurrentHashMap<>();

  private final NodeHost host;
  private final KitTelemetry kit;
  private final NodeFile file;
  private final NodeSettings settings;
  private final Storage.Server database;

  /**
   * Reads the settings. Of the variables it reads only those for proxies, because the others are
   * the application's.
   *
   * @throws CannotStart if a property or a flow type is faulty
   */
  public GuestSetup(NodeHost host) throws JsonProcessingException, ClassNotFoundException {
    LogSettings.forwardTo(System.getLogger("dev.inorder.node"));
    // The JDK has only looked for the application's drivers.
    Class.forName("org.postgresql.Driver");
    this.host = host;
    // Only a SQLite database can break so that the process must exit.
    kit = new KitTelemetry(() -> {}, Optional.empty());
    var variables = new HashMap<>(System.getenv());
    variables.keySet().removeIf(name -> !Proxies.isVariable(name));
    try {
      file =
          NodeFile.of(
              ConfigValue.PROPERTIES,
              new ObjectMapper().writeValueAsBytes(host.file()),
              new Settings(variables, kit.log()::warn));
      refuseKafka(file);
      var read = NodeSettings.from(file, host.login().map(HostLogin::new));
      var types = host.flows().map(GuestSetup::flowTypes).orElse(List.of());
      settings = new NodeSettings(read.producer().with(types), read.consumer(), read.console());
      if (!(read.producer().database() instanceof Storage.Server server)) {
        throw file.get("database").invalid("must be a PostgreSQL URL");
      }
      database = server;
    } catch (SettingsInvalid | DatabaseUnusable e) {
      throw cannotStart(String.valueOf(e.getMessage()));
    }
  }

  /** The bundle leaves Kafka's client out. */
  private static void refuseKafka(NodeFile file) {
    Stream.concat(
            Stream.of(file.get("kafka"), file.get("kafka_properties")),
            file.get("subscriptions").members().stream().map(each -> each.get("kafka")))
        .filter(ConfigValue::isPresent)
        .forEach(key -> {
          throw key.invalid(
              "is only for a separate node; in the application, publish from an @InorderHandler with its own KafkaTemplate (docs/develop/spring-kafka.md)");
        });
  }

  private record HostLogin(NodeHost.Login login) implements Login {
    @Override
    public Properties parameters(PostgresUrl url) throws SQLException {
      return login.parameters();
    }

    @Override
    public Connection open(String hostUrl, Properties parameters) throws SQLException {
      return login.open(hostUrl, parameters);
    }
  }

  private static List<FlowFile> flowTypes(NodeHost.Flows flows) {
    var path = flows.path();
    var files =
        flows.files().map(all -> parseOnce(path, all)).orElseGet(() -> FlowFiles.read(path));
    return FlowFiles.requireValid(files, new Setting("inorder.flows", "", ignored -> {}));
  }

  private static List<FlowFile> parseOnce(Path path, Map<Path, byte[]> files) {
    Map<Path, ByteBuffer> contents = new HashMap<>();
    files.forEach((file, bytes) -> contents.put(file, ByteBuffer.wrap(bytes)));
    return PARSED.computeIfAbsent(
        Map.entry(path, contents), key -> FlowFiles.read(path, FlowFolder.inMemory(path, files)));
  }

  @Override
  public String name() {
    return settings.name();
  }

  @Override
  public boolean hasTokens() {
    return settings.producer().entrance().tokens().isPresent();
  }

  @Override
  public String outboxSchema() {
    return file.outboxSchema();
  }

  @Override
  public String inboxSchema() {
    return file.inboxSchema();
  }

  @Override
  public Set<String> tables() {
    return Stream.of(ProducerSchema.POSTGRES, ConsumerSchema.POSTGRES)
        .flatMap(schema -> Requirements.tables(schema).stream())
        .collect(toSet());
  }

  @Override
  public Connection connect() {
    try {
      return database.pools().login().connect(database.url());
    } catch (DatabaseUnusable e) {
      throw cannotStart(database + " cannot be used: " + e.getMessage());
    }
  }

  /**
   * The node's threads inherit from the one that starts it. They keep the JVM alive only if others
   * rely on this process: the clients of a fixed port, or a subscription's receiver.
   */
  @Override
  public StartedNode start() {
    boolean hasFixedPort =
        Stream.of(
                settings.producer().entrance(), settings.consumer().entrance(), settings.console())
            .anyMatch(entrance -> entrance.port() != 0);
    boolean hasSubscription = !settings.consumer().subscriptions().isEmpty();
    var listening = host.hasPorts() ? Listening.ON_DEMAND : Listening.NEVER;
    var thread = Thread.ofPlatform().name("inorder").daemon(!hasFixedPort && !hasSubscription);
    try {
      return CompletableFuture.supplyAsync(
              () -> new GuestNode(settings, kit, host, listening), GuestThreads.of(thread))
          .join();
    } catch (CompletionException e) {
      throw explain(requireNonNull(e.getCause()));
    }
  }

  private static RuntimeException explain(Throwable failure) {
    var message = String.valueOf(failure.getMessage());
    return switch (failure) {
      // A node that reads its own feed cannot be renamed.
      case OwnNameTable.ForeignTables e ->
          cannotStart(
              "%s; if the application was renamed, set inorder.name=%s. If it is another application, give it its own database, or its own inorder.schemas.outbox and inorder.schemas.inbox"
                  .formatted(e.finding, e.owner));
      case FlowFiles.DefinitionRefused e -> cannotStart(message + RESET_ADVICE);
      case SettingsInvalid e -> cannotStart(message);
      case DatabaseUnusable e -> cannotStart(message);
      case HttpServer.CannotListen e ->
          cannotStart(message + "; a node uses three ports, from inorder.ports on");
      default -> new IllegalStateException("The embedded Inorder node failed", failure);
    };
  }

  private static CannotStart cannotStart(String reason) {
    return new CannotStart(Printable.message("The Inorder node cannot start: " + reason));
  }
}
