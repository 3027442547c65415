package dev.inorder.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

/**
 * The flow files of a Spring resource location, as a folder or file on disk. Those in a jar, or in
 * several folders of the class path, are copied to a temporary folder until this is closed.
 */
public final class FlowResources implements AutoCloseable {
  public static final String DEFAULT_LOCATION = "classpath:flows/";

  private static final String CLASSPATH = "^classpath\\*?:/?";

  private final Path path;
  private final Optional<Path> temporary;

  private FlowResources(Path path, Optional<Path> temporary) {
    this.path = path;
    this.temporary = temporary;
  }

  /**
   * Finds the files, or nothing if the location does not exist. Without a prefix it is looked up on
   * the class path, and then on disk.
   */
  public static Optional<FlowResources> find(ResourcePatternResolver resolver, String location)
      throws IOException {
    if (location.startsWith("file:")) {
      return onDisk(resolver.getResource(location).getFile().toPath());
    }
    var name = location.replaceFirst(CLASSPATH, "").replaceFirst("/+$", "");
    boolean isFile = name.matches("(?i).*\\.(ya?ml|json)");
    var roots = resolver.getResources("classpath*:" + name + (isFile ? "" : "/"));
    if (roots.length == 0) {
      return location.matches(CLASSPATH + ".*") ? Optional.empty() : onDisk(Path.of(location));
    }
    if (roots.length == 1 && roots[0].isFile()) {
      return onDisk(roots[0].getFile().toPath());
    }
    var folder = isFile ? name.substring(0, name.lastIndexOf('/') + 1) : name + "/";
    var temporary = Files.createTempDirectory("inorder-flows");
    var copy = Files.createDirectory(temporary.resolve("flows"));
    var found =
        new FlowResources(
            isFile ? copy.resolve(name.substring(folder.length())) : copy, Optional.of(temporary));
    try {
      for (var root : resolver.getResources("classpath*:" + folder)) {
        copy(resolver, root, copy);
      }
    } catch (IOException | RuntimeException e) {
      found.close();
      throw e;
    }
    return Optional.of(found);
  }

  private static Optional<FlowResources> onDisk(Path path) {
    return Optional.of(path.toAbsolutePath())
        .filter(Files::exists)
        .map(existing -> new FlowResources(existing, Optional.empty()));
  }

  /** As on the class path, the first file of a name wins. */
  private static void copy(ResourcePatternResolver resolver, Resource root, Path target)
      throws IOException {
    var base = root.getURL().toString();
    for (var resource : resolver.getResources(base + "**")) {
      if (!String.valueOf(resource.getFilename()).matches("(?i).*\\.(ya?ml|json)")) {
        continue;
      }
      var relative =
          root.isFile()
              ? root.getFile().toPath().relativize(resource.getFile().toPath()).toString()
              : StringUtils.uriDecode(resource.getURL().toString().substring(base.length()), UTF_8);
      var file = target.resolve(relative).normalize();
      if (file.startsWith(target) && resource.isReadable() && !Files.exists(file)) {
        Files.createDirectories(file.getParent());
        Files.write(file, resource.getContentAsByteArray());
      }
    }
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    if (temporary.isPresent()) {
      FileSystemUtils.deleteRecursively(temporary.get());
    }
  }
}
