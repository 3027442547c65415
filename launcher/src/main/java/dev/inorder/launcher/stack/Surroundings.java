package dev.inorder.launcher.stack;

import static java.util.stream.Collectors.toMap;

import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.VariableNames;
import dev.inorder.launcher.client.Service;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a program runs in.
 *
 * @param home the folder of the build
 * @param folder the folder that the program runs in
 * @param environment all that it is told
 * @param options of its JVM
 */
public record Surroundings(
    Path home, Path folder, Map<String, String> environment, List<String> options) {

  /** All that this process was told is handed on. */
  static Surroundings open(Path home, Path folder) {
    return new Surroundings(home, folder, System.getenv(), List.of());
  }

  /** No setting that this process was told is handed on. */
  public static Surroundings closed(Path home, Path folder) {
    var told =
        System.getenv().entrySet().stream()
            .filter(variable -> !isSetting(variable.getKey()))
            .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    return new Surroundings(home, folder, told, List.of());
  }

  /** The same, with a JVM that compiles quickly rather than well. */
  public Surroundings forAShortLife() {
    return new Surroundings(home, folder, environment, List.of("-XX:TieredStopAtLevel=1"));
  }

  /** The same, with settings in place of what was told of them. */
  public Surroundings with(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(settings);
    return new Surroundings(home, folder, all, options);
  }

  /** The same, with settings where nothing was told of them. */
  Surroundings withDefaults(Map<String, String> settings) {
    return new Surroundings(home, folder, settings, options).with(environment);
  }

  private static boolean isSetting(String variable) {
    return VariableNames.meant(variable).isPresent()
        || Proxies.isVariable(variable)
        || variable.startsWith("INORDER_")
        || variable.startsWith("LOG_")
        || variable.startsWith("OTEL_")
        || Arrays.stream(Service.values()).anyMatch(of -> variable.startsWith(of.prefix()));
  }
}
