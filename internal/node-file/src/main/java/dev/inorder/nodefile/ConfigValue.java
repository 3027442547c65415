package dev.inorder.nodefile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.event.ExactNumber;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Spelling;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.JsonTrees;
import dev.inorder.types.internal.YamlReader;
import dev.inorder.types.internal.YamlScalars.NullWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value in a configuration file. Variables are expanded only when it is read. Every fault is a
 * {@link SettingsInvalid} with the file, line and key, and without the value, which may be secret.
 *
 * @param settings the variables that the file may refer to
 */
public record ConfigValue(Path file, Element element, Settings settings) {
  /**
   * This path stands for an application's properties, whose paths are relative to the working
   * directory.
   */
  public static final Path PROPERTIES = Path.of("the application's properties");

  /** A slip in YAML can turn a token, or a URL with its password, into a key. */
  private static final Pattern SECRET_IN_KEY =
      Pattern.compile("(?<=[:=\\s]|whsec_).+|[\\w+/=.~-]{42,}|(?=.*\\d)[A-Za-z0-9+/=]{16,}");

  private static final Pattern PADDING = Pattern.compile("^[\\h\\v]++|(?<![\\h\\v])[\\h\\v]++$");

  /** Reads a whole file, in any form that a flow type's file may have. */
  public static ConfigValue read(Path file, Settings settings) {
    try (var in = Files.newInputStream(file)) {
      return of(file, in.readNBytes(FlowType.DEFINITION_BYTES + 1), settings);
    } catch (NoSuchFileException e) {
      throw new SettingsInvalid(file + ": no such file");
    } catch (IOException e) {
      throw new SettingsInvalid(file + ": cannot be read: " + e);
    }
  }

  static ConfigValue of(Path file, byte[] bytes, Settings settings) {
    try {
      var root = YamlReader.read(bytes, YamlReader.Rules.CONFIGURATION, Placeholders::hide);
      Stream.of(root, root.get("subscriptions"), root.get("upstreams"))
          .forEach(ConfigValue::removeAnchorHolders);
      return new ConfigValue(file, root, settings);
    } catch (InvalidFlowType e) {
      throw located(e, file);
    }
  }

  /** Without an anchor, a key like {@code x-ray} is the name of a subscription or an upstream. */
  private static void removeAnchorHolders(Element mapping) {
    if (mapping.node() instanceof ObjectNode object) {
      object.remove(
          mapping.members().stream()
              .filter(member -> member.key().startsWith("x-") && member.holdsAnchor())
              .map(Element::key)
              .toList());
    }
  }

  public ConfigValue get(String key) {
    return new ConfigValue(file, element.get(key), settings);
  }

  /** The value at a JSON pointer below this one. */
  public ConfigValue at(String pointer) {
    return new ConfigValue(file, element.at(pointer), settings);
  }

  public String key() {
    return Placeholders.reveal(element.key());
  }

  /** Whether the key is there, even without a value. */
  public boolean isPresent() {
    return !element.node().isMissingNode();
  }

  public boolean isMapping() {
    return element.node().isObject();
  }

  public Optional<ConfigValue> optional() {
    return Optional.of(this).filter(ConfigValue::isPresent);
  }

  /** The members of a mapping; none if it is absent or empty. */
  public List<ConfigValue> members() {
    if (element.isPresent() && !isMapping()) {
      throw invalid(
          "must be a mapping"
              + element.butIs()
              + "; write key: value with a space after the colon");
    }
    return element.members().stream().map(each -> new ConfigValue(file, each, settings)).toList();
  }

  /** The elements of a list, or else this value alone. */
  public List<ConfigValue> elements() {
    return element.node().isArray()
        ? IntStream.range(0, element.node().size()).mapToObj(i -> at("/" + i).nullAsText()).toList()
        : List.of(this);
  }

  /** Refuses a mapping with any other key. */
  public void allowKeys(List<String> keys) {
    for (var member : members()) {
      boolean isExtension = element.pointer().matches() && member.key().startsWith("x-");
      if (!keys.contains(member.key()) && !isExtension) {
        throw member
            .element
            .commentFault()
            .map(member::fault)
            .orElseGet(() -> member.invalid("is not a key; " + suggestion(member.key(), keys)));
      }
    }
  }

  private static String suggestion(String typed, List<String> keys) {
    if (keys.stream().anyMatch(key -> typed.startsWith(key + ":"))) {
      return "put a space after the colon";
    }
    var lower = typed.toLowerCase(Locale.ROOT);
    return Spelling.closest(
            lower, keys, key -> key.replaceAll("[-_]", ""), lower.length() < 5 ? 1 : 2)
        .or(() ->
            keys.stream().filter(key -> lower.startsWith(key) || key.startsWith(lower)).findFirst())
        .map("did you mean %s?"::formatted)
        .orElse("expected one of " + String.join(", ", keys));
  }

  /** A single value that is not empty, with its variables expanded. */
  public String text() {
    if (!isPresent()) {
      throw invalid("is missing");
    }
    if (element.node().isContainerNode()) {
      throw invalid("must be a single value" + element.butIs());
    }
    var text = PADDING.matcher(expanded()).replaceAll("");
    if (!element.isPresent() || text.isEmpty()) {
      var isWord = element.node() instanceof NullWord;
      throw invalid("has no value" + (isWord ? "; for the text null, put it in quotes" : ""));
    }
    return text;
  }

  /** This value where an unquoted null cannot mean that there is none, and so is text. */
  ConfigValue nullAsText() {
    return element.node() instanceof NullWord word
        ? new ConfigValue(file, element.with(TextNode.valueOf(word.asText())), settings)
        : this;
  }

  /** Whether this is there, and more than an empty default such as <code>${NAME:-}</code>. */
  public boolean isSet() {
    return isPresent() && !(hasVariables() && expanded().isBlank());
  }

  /** The words of a list, or of one text that separates them by commas or spaces. */
  public List<String> words() {
    return elements().stream()
        .flatMap(each -> Stream.of(each.text().split("[,\\s]+")))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  public int integer(int min, int max) {
    return Optional.of(text())
        .filter(text -> text.matches("\\+?[0-9]{1,9}"))
        .map(Integer::valueOf)
        .filter(number -> min <= number && number <= max)
        .orElseThrow(() ->
            invalid("must be an integer from %d to %d%s".formatted(min, max, butIsNoNumber())));
  }

  /** Every single value is kept as text, so only its spelling shows its type. */
  private String butIsNoNumber() {
    var found = typed(text());
    return found.isNumber() ? "" : element.with(found).butIs();
  }

  /** A path, relative to the file. */
  public Path path() {
    return findPath()
        .orElseThrow(() -> invalid("must be " + Settings.FILE_RULE + placeholderAdvice()));
  }

  Optional<Path> findPath() {
    return settings
        .option(name(), nullAsText().text())
        .path(file.resolveSibling(""))
        .filter(Settings::isPlain);
  }

  String placeholderAdvice() {
    return Placeholders.advice(written()).isEmpty()
        ? settings.option(name(), expanded()).placeholderAdvice()
        : "";
  }

  /** The same, for something that must be there. */
  public Path existingPath() {
    var path = path();
    if (!Files.isReadable(path)) {
      var problem = Files.exists(path) ? "cannot be read" : "does not exist";
      var base = file.equals(PROPERTIES) ? "the working directory" : "this file";
      throw invalid("names a path that %s; paths are relative to %s".formatted(problem, base));
    }
    return path;
  }

  /**
   * This mapping as JSON, with its variables expanded. Single values are strings, as written.
   *
   * @param typed the JSON pointers, from here, at which a number or a boolean is expected
   */
  public String json(Set<String> typed) {
    var pointers = typed.stream().map(each -> element.pointer() + each).collect(Collectors.toSet());
    return element.isPresent() ? JsonTrees.write(tree(pointers)) : "{}";
  }

  private JsonNode tree(Set<String> typed) {
    var nodes = JsonNodeFactory.instance;
    if (isMapping()) {
      var object = nodes.objectNode();
      for (var member : members()) {
        var value = key().equals("headers") ? member.nullAsText() : member;
        object.set(member.key(), value.tree(typed));
      }
      return object;
    }
    if (element.node().isArray()) {
      return nodes.arrayNode().addAll(elements().stream().map(each -> each.tree(typed)).toList());
    }
    if (!element.isPresent()) {
      return nodes.nullNode();
    }
    var text = expanded();
    return typed.contains(element.pointer().toString()) ? typed(text) : nodes.textNode(text);
  }

  private static JsonNode typed(String text) {
    var nodes = JsonNodeFactory.instance;
    return text.matches("(?i)true|false")
        ? nodes.booleanNode(Boolean.parseBoolean(text))
        : ExactNumber.parse(text).<JsonNode>map(nodes::numberNode).orElse(nodes.textNode(text));
  }

  /** The keys that lead here, such as {@code upstreams.orders.url}. */
  public String name() {
    if (element.pointer().matches()) {
      return "the file";
    }
    // No role has so long a name, but a token without its role does.
    var pointer = element.pointer().toString().replaceFirst("(?<=^/tokens/)[^/]{16,}", "…");
    var keys = Stream.of(pointer.substring(1).split("/", -1));
    return (file.equals(PROPERTIES) ? "inorder." : "")
        + String.join(
            ".",
            keys.map(key -> Placeholders.reveal(key.replace("~1", "/").replace("~0", "~")))
                .map(key -> SECRET_IN_KEY.matcher(key).replaceFirst("…"))
                .toList());
  }

  Settings.Origin origin() {
    return new Settings.Origin(name(), isPresent() ? this::explain : SettingsInvalid::new);
  }

  /** This single value, for code that also reads variables. */
  Setting setting() {
    return settings.writtenAt(Map.of(name(), origin())).option(name(), text());
  }

  /** The fault of this value; the reason continues a sentence that starts with its name. */
  public SettingsInvalid invalid(String reason) {
    return fault(name() + " " + reason);
  }

  /**
   * A message about this value that other code wrote, with the line and without any variable's
   * value.
   */
  public SettingsInvalid explain(String message) {
    if (!hasVariables()) {
      return fault(message);
    }
    var values = Stream.concat(findPath().map(Path::toString).stream(), Stream.of(text()));
    var shown = message;
    for (var value : values.toList()) {
      shown = shown.replace(value, written()).replace(Printable.escape(value), written());
    }
    return fault(shown);
  }

  /** A fault on this value's line. */
  public SettingsInvalid fault(String message) {
    var advised = message + Placeholders.advice(written());
    return file.equals(PROPERTIES)
        ? new SettingsInvalid(Placeholders.reveal(advised))
        : located(element.invalid(advised), file);
  }

  private static SettingsInvalid located(InvalidFlowType fault, Path file) {
    var message = String.valueOf(fault.in(file).getMessage());
    return new SettingsInvalid(
        Placeholders.reveal(message).replace(": a definition may", ": the file may"));
  }

  private boolean hasVariables() {
    return Placeholders.occurIn(written());
  }

  private String written() {
    return Placeholders.reveal(element.node().asText());
  }

  private String expanded() {
    return Placeholders.expand(written(), file, settings, this::invalid);
  }

  /** Without the values. */
  @Override
  public String toString() {
    return file + ": " + name();
  }
}
