package dev.inorder.launcher.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.launcher.subscription.WebhookSecrets;
import dev.inorder.nodefile.NodeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The texts of a project's first files.
 *
 * @param port the first of {@link #PORTS} consecutive ones
 */
@SuppressWarnings("InlineFormatString") // The templates read better as whole texts.
record Starter(String name, int port, Engine engine, Optional<Language> language) {
  static final String NODE_FILE = "inorder.yaml";
  static final String SECRET_FILE = "demo_webhook.secret";

  /** The node has three, and a program's webhook has the fourth. */
  static final int PORTS = 4;

  static final int USUAL_PORT = 8081;

  private static final String FALLBACK_NAME = "app";

  private static final String NODE =
      """
      # The settings of this service's node, which `inorder node` runs.
      name: %1$s  # The database records this name, so change it only before the first start, and also below.
      database: %2$s
      ports: %3$s  # The consumer and the console have the next two.
      upstreams:
        %1$s: { from: beginning }  # The service handles its own events. Add other services here.
      """;

  private static final String WEBHOOK =
      """
      subscriptions:
        demo_billing:  # It gets every event, unless you list some, as in kinds: [demo_order.placed]
          webhook:
            url: http://127.0.0.1:%1$s
            # Git ignores this file. Elsewhere, create it with: echo "whsec_$(openssl rand -base64 32)" > %2$s
            secrets: ["${file:%2$s}"]
      """;

  enum Engine {
    SQLITE,
    POSTGRES
  }

  /** Makes a node's name from that of its folder. */
  static String nameOf(Path folder) {
    var name =
        Normalizer.normalize(Objects.toString(folder.getFileName(), ""), Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9_]+", "-")
            .replaceAll("^[^a-z]+|-+$", "");
    try {
      var text = "name: '%s'".formatted(name).getBytes(UTF_8);
      return NodeFile.of(Path.of(NODE_FILE), text, new Settings(Map.of())).name();
    } catch (SettingsInvalid e) {
      return FALLBACK_NAME;
    }
  }

  /** Each file's path in the project, and its text. */
  SequencedMap<String, String> files() {
    var files = new LinkedHashMap<String, String>();
    files.put(NODE_FILE, nodeFile());
    files.put("flows/demo_order.yaml", resource("demo_order.yaml"));
    language.ifPresent(found -> files.put(found.program, program(found)));
    return files;
  }

  /** The files that only their owner may read, with their texts. */
  Map<String, String> secrets() {
    return hasWebhook() ? Map.of(SECRET_FILE, WebhookSecrets.generate() + "\n") : Map.of();
  }

  /** What Git must ignore. The node does that for its own databases. */
  List<String> ignored() {
    return hasWebhook()
        ? List.of(SECRET_FILE, "first_event.db", "first_event.received")
        : List.of();
  }

  private boolean hasWebhook() {
    return engine == Engine.SQLITE && language.isPresent();
  }

  private String nodeFile() {
    return switch (engine) {
      case POSTGRES -> NODE.formatted(name, "${DATABASE_URL}", port);
      case SQLITE ->
          NODE.formatted(name, "data/" + name + "  # This folder holds the SQLite files.", port)
              + (hasWebhook() ? WEBHOOK.formatted(webhookPort(port), SECRET_FILE) : "");
    };
  }

  /** The resources are valid programs, so that the linters can check them. */
  private String program(Language found) {
    return resource(engine.name().toLowerCase(Locale.ROOT) + "/" + found.program)
        .replace("127.0.0.1:" + USUAL_PORT, "127.0.0.1:" + port)
        .replace("PORT = " + webhookPort(USUAL_PORT), "PORT = " + webhookPort(port));
  }

  private static int webhookPort(int first) {
    return first + PORTS - 1;
  }

  private static String resource(String name) {
    try (var content = Objects.requireNonNull(Starter.class.getResourceAsStream(name), name)) {
      return new String(content.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
