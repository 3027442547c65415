package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Client;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** A node on SQLite in this process, on free ports. It appends flows of the type {@code order}. */
public record ServedNode(Node node) implements AutoCloseable {
  public static final String ORDER =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { noted: placed, paid: paid } }
        paid: { final: true }
      projection: merge
      """;

  /**
   * Starts one in a folder of its name.
   *
   * @param lines of its file, besides the name and the ports
   */
  public static ServedNode start(Path parent, String name, String lines, InstantSource clock)
      throws IOException {
    return start(parent.resolve(name), lines, new Settings(Map.of()), clock);
  }

  /** The same with variables. Its name is that of the folder. */
  public static ServedNode start(Path folder, String lines, Settings variables, InstantSource clock)
      throws IOException {
    var name = folder.getFileName();
    var flows = Files.createDirectories(folder.resolve("flows"));
    Files.writeString(flows.resolve("order.yaml"), ORDER);
    var text =
        "name: %s\nports: { producer: 0, consumer: 0, console: 0 }\n%s".formatted(name, lines);
    var file = Files.writeString(flows.resolveSibling("inorder.yaml"), text);
    var settings = NodeSettings.from(NodeFile.read(file, variables));
    return new ServedNode(
        Node.start(settings, clock, new KitTelemetry(() -> {}, Optional.empty())));
  }

  public Client producer() {
    return new Client(URI.create(node.producerUrl()));
  }

  public Client consumer() {
    return new Client(URI.create(node.consumerUrl()));
  }

  public void append(String flow, String event, String payload) {
    var path = "/flows/" + new FlowId(flow).encoded() + "/advance?event_id=new";
    var reply =
        producer().post(path, "{\"kind\":\"order.%s\",\"payload\":%s}".formatted(event, payload));
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(201);
  }

  @Override
  public void close() {
    node.close();
  }
}
