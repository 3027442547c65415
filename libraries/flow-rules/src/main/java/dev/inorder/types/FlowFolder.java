package dev.inorder.types;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.FolderScan;
import dev.inorder.types.internal.YamlReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * Reads definitions whose schemas may refer to other files of one folder. Every fault is an {@link
 * InvalidFlowType} that names its file.
 */
public final class FlowFolder {
  private static final Set<String> OF_DEFINITIONS =
      SchemaKeywords.words("events initial projection states");
  private static final Set<String> JSON_TYPES =
      SchemaKeywords.words("array boolean integer null number object string");
  private static final Set<String> OF_SCHEMAS =
      SchemaKeywords.words(
          "$id $ref $schema asyncapi components const enum openapi required swagger");

  private final Path root;
  private final Map<Path, Element> schemaFiles = new HashMap<>();

  private final Optional<Map<Path, byte[]>> contents;

  private FlowFolder(Path root) {
    this(root, Optional.empty());
  }

  private FlowFolder(Path root, Optional<Map<Path, byte[]>> contents) {
    this.root = root;
    this.contents = contents;
  }

  /** A folder that is not on disk, such as one in a jar, given its files by absolute path. */
  public static FlowFolder inMemory(Path path, Map<Path, byte[]> files) {
    return new FlowFolder(
        absolute(files.containsKey(path) ? path.resolve("..") : path),
        Optional.of(Map.copyOf(files)));
  }

  /** Returns the file at a path, or the YAML and JSON files below it, without hidden ones. */
  public SortedSet<Path> list(Path path) throws IOException {
    return contents.isPresent()
        ? FolderScan.select(path, contents.get().keySet())
        : FolderScan.list(path);
  }

  /** The nearest folder named {@code flows} at or above a path, or else the path's own folder. */
  public static FlowFolder around(Path path) {
    var full = absolute(path);
    for (var folder = full; folder != null; folder = folder.getParent()) {
      if (folder.endsWith("flows") && Files.isDirectory(folder)) {
        return new FlowFolder(folder);
      }
    }
    return new FlowFolder(Files.isDirectory(full) ? full : absolute(full.resolve("..")));
  }

  public FlowType read(Path file) {
    return read(file, YamlReader.Rules.DEFINITION);
  }

  private FlowType read(Path file, YamlReader.Rules rules) {
    return DefinitionReader.read(
        document(file, rules),
        schema -> new SchemaIndex(schema, Optional.of(file), Optional.of(this)));
  }

  /** The definition with {@code <<} as a plain key, if it has such a key and is valid that way. */
  public Optional<FlowType> readWithoutMergeKeys(Path file) {
    try {
      var rules = YamlReader.Rules.WITHOUT_MERGE_KEYS;
      return document(file, rules).node().findValue("<<") == null
          ? Optional.empty()
          : Optional.of(read(file, rules));
    } catch (InvalidFlowType e) {
      return Optional.empty();
    }
  }

  /**
   * Whether a file holds schemas instead of a definition. Ask after reading all definitions: a file
   * like {@code type: string} is a schema only if one of them refers to it.
   */
  public boolean isSchema(Path file) {
    var referred = Optional.ofNullable(schemaFiles.get(absolute(file)));
    JsonNode top;
    try {
      top = referred.orElseGet(() -> document(file, YamlReader.Rules.SCHEMA_FILE)).node();
    } catch (InvalidFlowType e) {
      return false;
    }
    boolean hasJsonType =
        top.path("type").isArray() || JSON_TYPES.contains(top.path("type").asText());
    if (OF_DEFINITIONS.stream().anyMatch(top::has)
        || (top.path("type").isTextual() && !hasJsonType)) {
      return false;
    }
    return referred.isPresent()
        || top.propertyStream()
            .map(Map.Entry::getKey)
            .anyMatch(key ->
                hasJsonType
                    ? !key.equals("type") && !key.startsWith("x-")
                    : OF_SCHEMAS.contains(key)
                        || SchemaKeywords.NAMING.contains(key)
                        || SchemaKeywords.NESTING.contains(key));
  }

  /** False for other data, which has no key of a definition. A broken file may be a definition. */
  public boolean resemblesDefinition(Path file) {
    try {
      return document(file, YamlReader.Rules.SCHEMA_FILE)
          .node()
          .propertyStream()
          .map(member -> member.getKey().toLowerCase(Locale.ROOT))
          .anyMatch(key -> key.startsWith("typ") || OF_DEFINITIONS.contains(key));
    } catch (InvalidFlowType e) {
      return true;
    }
  }

  /** The file that a path in another file names. Symbolic links count as part of the folder. */
  Path locate(Path from, String path, Function<String, InvalidFlowType> fault) {
    Path file;
    try {
      file = from.resolveSibling(path).normalize();
    } catch (InvalidPathException e) {
      throw fault.apply("it is not a path: " + e.getReason());
    }
    if (!absolute(file).startsWith(root)) {
      throw fault.apply(
          "%s is outside the folder %s; copy or link it into the folder, and write its relative path"
              .formatted(file, root));
    }
    if (!contents
        .map(all -> all.containsKey(absolute(file)))
        .orElseGet(() -> Files.isRegularFile(file))) {
      throw fault.apply(
          "there is no file %s; a path is relative to the file that contains it".formatted(file));
    }
    return file;
  }

  Element schemaFile(Path file) {
    return schemaFiles.computeIfAbsent(
        absolute(file), _ -> document(file, YamlReader.Rules.SCHEMA_FILE));
  }

  private InputStream open(Path file) throws IOException {
    return contents.isEmpty()
        ? Files.newInputStream(file)
        : new ByteArrayInputStream(
            contents
                .flatMap(all -> Optional.ofNullable(all.get(absolute(file))))
                .orElseThrow(() -> new NoSuchFileException(file.toString())));
  }

  private Element document(Path file, YamlReader.Rules rules) {
    try (var in = open(file)) {
      return YamlReader.read(in.readNBytes(rules.bytes() + 1), rules).in(file);
    } catch (InvalidFlowType e) {
      throw e.in(file);
    } catch (IOException e) {
      throw new InvalidFlowType(file, "cannot be read: " + e);
    }
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
