package dev.inorder.node;

import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.kit.operations.StandardOutput;
import dev.inorder.kit.service.LogSettings;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.nodefile.NodeFile;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** {@code java -jar node.jar [--check] [FILE]}. */
public final class NodeMain {
  private static final String CHECK = "--check";

  private NodeMain() {}

  public static void main(String[] arguments) {
    var files = Stream.of(arguments).filter(argument -> !argument.equals(CHECK)).toList();
    if (files.size() < arguments.length) {
      StandardOutput.exit("node", check(files));
    }
    ServiceProcess.run(
        "node",
        System.getenv(),
        settings -> NodeSettings.from(file(files, settings)),
        (settings, kit) -> Node.start(settings, InstantSource.system(), kit));
  }

  private static int check(List<String> files) {
    try {
      var variables = new Settings(System.getenv());
      LogSettings.apply(variables);
      var file = file(files, variables);
      var settings = NodeSettings.from(file);
      System.out.println(
          Printable.message(
              "%s is valid: node %s (flow types: %d, upstreams: %d, subscriptions: %d)"
                  .formatted(
                      file.path(),
                      settings.name(),
                      settings.producer().flowTypes().size(),
                      settings.consumer().upstreams().all().size(),
                      settings.consumer().subscriptions().size())));
      return 0;
    } catch (SettingsInvalid e) {
      System.err.println(Printable.message("node: " + e.getMessage()));
      return ServiceProcess.WRONG_SETTINGS;
    }
  }

  private static NodeFile file(List<String> arguments, Settings settings) {
    if (arguments.size() > 1 || arguments.stream().anyMatch(each -> each.startsWith("-"))) {
      throw new SettingsInvalid("usage: inorder node [--check] [FILE]");
    }
    if (arguments.isEmpty()) {
      return NodeFile.find(settings)
          .orElseThrow(() ->
              new SettingsInvalid(
                  "there is no inorder.yaml in this folder; write one with a line like name: orders, or name a file: inorder node FILE"));
    }
    var given = settings.option("FILE", arguments.getFirst());
    return NodeFile.read(given.path().orElseThrow(() -> given.invalid("a path")), settings);
  }
}
