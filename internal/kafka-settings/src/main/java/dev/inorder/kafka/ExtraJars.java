package dev.inorder.kafka;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.text.Redaction;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.apache.kafka.common.utils.Utils;

/**
 * Adds a vendor's jars to the end of the class path, where they replace none of Inorder's classes.
 *
 * <p>Kafka and JAAS look for plug-ins in the class loader of whichever thread opens a client, so a
 * separate loader would be missed. {@code java -jar} takes no other class path, and an agent would
 * involve JVMTI in every switch of virtual threads. So this calls the method that agents use, which
 * {@code Add-Opens} in the services' manifests permits.
 */
final class ExtraJars {
  static final String SETTING = "inorder.jars";
  static final String ADVICE = "check the name, or name its jar in " + SETTING;

  private ExtraJars() {}

  /** Adds the jars and the folders of jars in a comma-separated list. */
  static void add(String list, Path folder) {
    for (var entry : list.split(",", -1)) {
      if (entry.isBlank()) {
        continue;
      }
      var path = new Setting(SETTING, entry.strip(), ignored -> {}).path(folder);
      var jars = path.map(ExtraJars::find).orElse(List.of());
      if (jars.isEmpty()) {
        throw new Unusable(
            "names \"%s\" in %s, but that is neither a jar nor a folder with jars",
            Redaction.of(path.map(Path::toString).orElse(entry)), SETTING);
      }
      jars.forEach(ExtraJars::append);
    }
  }

  /** Loads a class that a setting names, without creating an instance. */
  static void require(String setting, String name, Class<?> type) {
    try {
      Utils.loadClass(name, type);
    } catch (ClassNotFoundException e) {
      // Only a class name is shown, because a broken JAAS line may start with anything.
      var shown = name.matches("\\w+(\\.\\w+)+\\.[A-Z][\\w$]*") ? "the class " + name : "a class";
      throw new Unusable("names %s in %s that cannot be found; %s", shown, setting, ADVICE);
    } catch (ClassCastException e) {
      throw new Unusable("names %s in %s, but that is no %s", name, setting, type.getName());
    }
  }

  private static List<Path> find(Path path) {
    if (!Files.isDirectory(path)) {
      return Files.exists(path) ? List.of(path) : List.of();
    }
    try (var files = Files.list(path)) {
      // A hidden file, such as macOS's ._login.jar, is no jar.
      return files
          .filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.jar"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static void append(Path jar) {
    try {
      // The class loader would skip a damaged file silently.
      new JarFile(jar.toFile()).close();
      var loader = ClassLoader.getSystemClassLoader();
      var append =
          loader.getClass().getDeclaredMethod("appendToClassPathForInstrumentation", String.class);
      append.setAccessible(true);
      append.invoke(loader, jar.toString());
    } catch (IOException e) {
      throw unreadable(jar, e);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      throw new Unusable(
          "sets %s, but this JVM cannot extend its class path; start the service with java -jar, or move the jars to java's -cp",
          SETTING);
    }
  }

  private static Unusable unreadable(Path path, IOException e) {
    return new Unusable("adds %s through %s, but it cannot be read: %s", path, SETTING, e);
  }
}
