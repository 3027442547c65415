package dev.inorder.system.release;

import dev.inorder.fixtures.Engine;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Client;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.command.RecordedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A working copy of a release's nodes, on which it starts the current code. */
final class ReleasedNodes {
  private final Release release;
  private final Engine engine;
  private final Path folder;
  private final Map<String, String> databaseUrls = new HashMap<>();

  ReleasedNodes(Release release, Engine engine, Path folder) throws IOException {
    this.release = release;
    this.engine = engine;
    this.folder = folder;
    release.copy("nodes/flows", folder.resolve("flows"));
  }

  /** Copies the nodes' files, and their data as an upgrade in place finds it. */
  void install(String... names) throws IOException, SQLException {
    for (var name : names) {
      copyFile(name);
      if (engine == Engine.SQLITE) {
        release.copy("nodes/data/" + name, folder.resolve("data").resolve(name));
      } else {
        databaseUrls.put(name, release.install("postgres/" + name + ".sql"));
      }
    }
  }

  Path copyFile(String name) throws IOException {
    return Files.copy(release.file("nodes/" + name + ".yaml"), folder.resolve(name + ".yaml"));
  }

  /** The file or URL of the database that has a node's subscriptions. */
  String inbox(String name) {
    return engine == Engine.SQLITE
        ? folder.resolve("data").resolve(name).resolve("consumer.db").toString()
        : Objects.requireNonNull(databaseUrls.get(name)) + "&currentSchema=inbox";
  }

  /** Moves a flow's timeout, while its node is stopped. */
  void shiftTimeout(String name, String flow, Duration by) throws SQLException {
    ReleasedData.execute(
        engine == Engine.SQLITE
            ? "jdbc:sqlite:" + folder.resolve("data").resolve(name).resolve("producer.db")
            : Objects.requireNonNull(databaseUrls.get(name)),
        "UPDATE %s SET due_at = due_at + %d WHERE flow_id = '%s'"
            .formatted(
                engine == Engine.SQLITE ? "flow" : "outbox.flow_state", by.toMillis(), flow));
  }

  ServedNode start(String name, Map<String, String> more) {
    var variables = new HashMap<>(more);
    variables.put("DATABASE_URL", databaseUrls.getOrDefault(name, ""));
    var file = NodeFile.read(folder.resolve(name + ".yaml"), new Settings(variables));
    var telemetry = new KitTelemetry(() -> {}, Optional.empty());
    return new ServedNode(Node.start(NodeSettings.from(file), InstantSource.system(), telemetry));
  }

  void replayRecording(String name, Client service) throws IOException {
    RecordedSession.replay(release.recording("http/" + name, engine), service.url());
  }
}
