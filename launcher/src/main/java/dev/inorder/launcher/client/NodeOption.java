package dev.inorder.launcher.client;

import dev.inorder.kit.service.Settings;
import dev.inorder.nodefile.NodeFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The node whose file supplies a command's defaults. */
public final class NodeOption {
  @Option(
      names = "--node",
      paramLabel = "FILE",
      description =
          "Take the defaults from this node's file. Default: $INORDER_NODE, then inorder.yaml if it"
              + " exists.")
  private Optional<Path> path = Optional.empty();

  private @Nullable NodeFile file;

  Optional<Path> given() {
    return path;
  }

  /**
   * The node's file, if there is one.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if it is faulty
   */
  public Optional<NodeFile> file() {
    if (file == null) {
      var settings = new Settings(System.getenv());
      file =
          path.map(given -> NodeFile.read(given, settings))
              .or(() -> NodeFile.find(settings))
              .orElse(null);
    }
    return Optional.ofNullable(file);
  }

  /** The PostgreSQL schema of the producer or the consumer: the node's, or else the default. */
  public String schema(Service service) {
    return service == Service.PRODUCER
        ? file().map(NodeFile::outboxSchema).orElse("outbox")
        : file().map(NodeFile::inboxSchema).orElse("inbox");
  }
}
