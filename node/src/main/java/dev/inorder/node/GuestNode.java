package dev.inorder.node;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.flowtypes.FlowFiles.FlowFile;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.LogSettings;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.nodefile.ConfigValue;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.service.OwnNameTable;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.FlowType;
import dev.inorder.types.internal.KindCheck;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A node in an application's process. {@code inorder-spring-boot-embedded} calls it by reflection
 * from another class loader, so its signatures have only the JDK's types.
 */
public final class GuestNode implements AutoCloseable {

  private static final System.Logger LOG = System.getLogger("dev.inorder.node");

  private final Node node;
  private final List<FlowType> types;

  private GuestNode(Node node, List<FlowFile> files) {
    this.types = files.stream().flatMap(file -> file.type().stream()).toList();
    this.node = node;
  }

  /**
   * Starts to serve. It reads only the proxy variables, because the others are the application's.
   *
   * @param file what a node's file would have
   * @throws IllegalArgumentException if a property, a flow type, a port or the database prevents it
   */
  public static GuestNode start(Map<String, Object> file)
      throws JsonProcessingException, ClassNotFoundException {
    LogSettings.forwardTo(LOG);
    // The JDK has only looked for the application's drivers.
    Class.forName("org.postgresql.Driver");
    // Only a SQLite database can break so that the process must exit.
    var kit = new KitTelemetry(() -> {}, Optional.empty());
    try {
      var document = new ObjectMapper().writeValueAsBytes(file);
      var variables = new HashMap<>(System.getenv());
      variables.keySet().removeIf(name -> !Proxies.isVariable(name));
      var read =
          NodeFile.of(ConfigValue.PROPERTIES, document, new Settings(variables, kit.log()::warn));
      var settings = NodeSettings.from(read);
      if (!(settings.producer().database() instanceof Storage.Server)) {
        throw read.get("database").invalid("must be a PostgreSQL URL");
      }
      return new GuestNode(
          Node.start(settings, InstantSource.system(), kit), settings.producer().flowTypes());
    } catch (OwnNameTable.ForeignTables e) {
      // A node that reads its own feed cannot be renamed.
      throw cannotStart(
          "%s; if the application was renamed, set inorder.name=%s. If it is another application, give it its own database, or its own inorder.schemas.outbox and inorder.schemas.inbox"
              .formatted(e.finding, e.owner));
    } catch (SettingsInvalid | DatabaseUnusable e) {
      throw cannotStart(String.valueOf(e.getMessage()));
    } catch (HttpServer.CannotListen e) {
      throw cannotStart(e.getMessage() + "; a node uses three ports, from inorder.ports on");
    }
  }

  private static IllegalArgumentException cannotStart(String reason) {
    return new IllegalArgumentException(
        Printable.message("The Inorder node cannot start: " + reason));
  }

  /**
   * Exchanges wake-ups with the application. Both return at once.
   *
   * @param workers wakes a subscription's worker, and says whether there is one
   * @return what to run after a commit with new events
   */
  public Runnable connect(Predicate<String> workers) {
    return node.connect(workers);
  }

  public String producerUrl() {
    return node.producerUrl();
  }

  public String consumerUrl() {
    return node.consumerUrl();
  }

  public String consoleUrl() {
    return node.consoleUrl();
  }

  /** Its own feed counts too, because an application may have no alerts on the node's metrics. */
  public Optional<String> fault() {
    return node.fault()
        .or(() ->
            node.failingUpstreams().entrySet().stream()
                .filter(failure -> failure.getKey().remote().isEmpty())
                .map(failure -> "cannot read its own feed: " + failure.getValue())
                .findFirst());
  }

  /** Whether a kind names one of the node's own flow types, but none of its events. */
  public boolean isUnknown(String kind) {
    return types.stream().anyMatch(type -> KindCheck.isUnknown(type, kind));
  }

  public Map<String, String> failingUpstreams() {
    return node.failingUpstreams().entrySet().stream()
        .collect(toMap(failure -> failure.getKey().name(), Map.Entry::getValue));
  }

  @Override
  public void close() {
    node.close();
  }
}
