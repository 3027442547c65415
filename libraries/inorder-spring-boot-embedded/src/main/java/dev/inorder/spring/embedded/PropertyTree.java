package dev.inorder.spring.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form.ORIGINAL;

import dev.inorder.nodeapi.PreparedNode.CannotStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * The properties under {@code inorder}, in the shape and spelling of a node's file. Spring's binder
 * would merge the lists of different sources, and so keep a token that was replaced.
 */
final class PropertyTree {
  private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("inorder");
  private static final Set<String> OF_LIBRARIES =
      Set.of("outbox", "inbox", "handlers", "notifications", "embedded", "test");

  /** Other names, such as those of the command line's variables, are ignored in the environment. */
  private static final String OF_NODE =
      "(name|database|database_file|schemas|connections|flows|retention|ports|host|tokens|tokens_file|guarded|allowed_hosts|tls[.](certificate|key)|webhook_hosts|upstreams|subscriptions)([.].*)?";

  /** These are numbers or switches, or are also bound by Spring itself. All others are text. */
  private static final String AS_PARSED =
      "(ports|connections|retention|schemas)([.].*)?|subscriptions[.][^.]+[.]webhook[.](concurrency|timeout_ms|rate_limit|temporary)";

  private static final List<String> COMPOUND_KEYS =
      List.of(
          "database_file",
          "tokens_file",
          "token_file",
          "allowed_hosts",
          "webhook_hosts",
          "rate_limit",
          "timeout_ms");

  private final Map<String, PropertyTree> members = new LinkedHashMap<>();
  private Optional<String> value = Optional.empty();
  private boolean isList;

  private PropertyTree() {}

  /** Maps, lists and single values, with placeholders resolved and empty values left out. */
  static Map<String, Object> read(Environment environment) {
    var all = new PropertyTree();
    for (var source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource properties) {
        all.addFallback(of(properties, environment));
      }
    }
    return all.mapping(environment);
  }

  /** Keeps the node from expanding what looks like a variable. */
  static String literal(String text) {
    return text.replace("${", "$${");
  }

  private static PropertyTree of(
      IterableConfigurationPropertySource source, Environment environment) {
    boolean isOfProcess =
        source.getUnderlyingSource() instanceof PropertySource<?> underlying
            && underlying.getName().startsWith("system");
    var root = new PropertyTree();
    for (var name : source.filter(PREFIX::isAncestorOf)) {
      var keys = keys(name);
      var property = source.getConfigurationProperty(name);
      if (property == null
          || OF_LIBRARIES.contains(keys.getFirst())
          || (isOfProcess && !String.join(".", keys).matches(OF_NODE))) {
        continue;
      }
      var tree = root;
      for (var key : keys) {
        tree.isList = key.matches("[0-9]{1,9}");
        tree = tree.members.computeIfAbsent(key, absent -> new PropertyTree());
      }
      tree.value =
          Optional.of(
              String.join(".", keys).matches(AS_PARSED)
                  ? property.getValue().toString()
                  : WrittenText.of(property, environment));
    }
    return root;
  }

  /** In a variable's name, an underscore separates keys as well as the words of one key. */
  private static List<String> keys(ConfigurationPropertyName name) {
    List<String> keys = new ArrayList<>();
    for (int i = 1; i < name.getNumberOfElements(); i++) {
      var key = name.getElement(i, ORIGINAL);
      var joined = keys.isEmpty() ? Optional.<String>empty() : compound(keys.getLast() + key);
      joined.ifPresentOrElse(
          both -> keys.set(keys.size() - 1, both), () -> keys.add(compound(key).orElse(key)));
    }
    return keys;
  }

  private static Optional<String> compound(String key) {
    return COMPOUND_KEYS.stream().filter(known -> isSame(known, key)).findAny();
  }

  private static boolean isSame(String one, String other) {
    return one.replaceAll("[-_]", "").equalsIgnoreCase(other.replaceAll("[-_]", ""));
  }

  /**
   * Adds what a source of lower priority has. Its spelling wins, because a variable has no dashes.
   */
  private void addFallback(PropertyTree fallback) {
    if (value.isPresent() || isList || fallback.isList) {
      return;
    }
    var own = new LinkedHashMap<>(members);
    fallback.members.forEach((key, other) -> {
      var same = own.keySet().stream().filter(each -> isSame(each, key)).findFirst();
      same.ifPresent(members::remove);
      var winner = same.map(own::remove);
      winner.ifPresent(tree -> tree.addFallback(other));
      members.put(key, winner.orElse(other));
    });
  }

  private Map<String, Object> mapping(Environment environment) {
    Map<String, Object> mapping = new LinkedHashMap<>();
    members.forEach(
        (key, tree) -> tree.resolve(key, environment).ifPresent(found -> mapping.put(key, found)));
    return mapping;
  }

  private Optional<Object> resolve(String key, Environment environment) {
    if (isList) {
      return Optional.of(
          members.entrySet().stream()
              .sorted(
                  Map.Entry.comparingByKey(
                      Comparator.comparingInt(String::length)
                          .thenComparing(Comparator.naturalOrder())))
              .flatMap(element -> element.getValue().resolve("", environment).stream())
              .toList());
    }
    if (!members.isEmpty()) {
      return Optional.of(mapping(environment));
    }
    return value
        .map(environment::resolveRequiredPlaceholders)
        .filter(text -> !text.isBlank())
        .map(text -> typed(key, literal(text.strip())));
  }

  /** Every property is text, but a subscription's definition has lists. */
  private static Object typed(String key, String text) {
    var lower = text.toLowerCase(Locale.ROOT);
    return switch (key) {
      case "kinds", "secrets" -> Stream.of(text.split(",", -1)).map(String::strip).toList();
      // Spring's YAML reads off as a boolean.
      case "retention", "ports" -> lower.matches("false|off") ? "off" : text;
      default -> text;
    };
  }

  /**
   * Recovers a value that Spring's YAML has turned into a number or a boolean, such as the token
   * 0012345670123456, from the place in the file that Spring has recorded.
   */
  static final class WrittenText {
    private static final Pattern WORD = Pattern.compile("(?:[&!]\\S+\\s+){0,2}([\\w.:+-]+)");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w.-]+)(:[^{}]*)?}");

    private WrittenText() {}

    /** The property's text, with the same done for the properties that it refers to. */
    static String of(ConfigurationProperty property, Environment environment) {
      return recover(property)
          .orElseGet(() ->
              REFERENCE
                  .matcher(property.getValue().toString())
                  .replaceAll(found ->
                      Matcher.quoteReplacement(
                          find(found.group(1), environment)
                              .flatMap(WrittenText::recover)
                              .orElse(found.group()))));
    }

    private static Optional<ConfigurationProperty> find(String key, Environment environment) {
      var name = ConfigurationPropertyName.adapt(key, '.');
      for (var source : ConfigurationPropertySources.get(environment)) {
        var property = source.getConfigurationProperty(name);
        if (property != null) {
          return Optional.of(property);
        }
      }
      return Optional.empty();
    }

    private static Optional<String> recover(ConfigurationProperty property) {
      Origin origin = property.getOrigin();
      if (origin instanceof PropertySourceOrigin && origin instanceof OriginProvider wrapper) {
        origin = wrapper.getOrigin();
      }
      if (property.getValue() instanceof CharSequence
          || !(origin instanceof TextResourceOrigin place)) {
        return Optional.empty();
      }
      var file = place.getResource();
      var location = place.getLocation();
      if (file == null || location == null) {
        return Optional.empty();
      }
      try {
        return file.getContentAsString(UTF_8)
            .replaceFirst("^\uFEFF", "")
            .lines()
            .skip(location.getLine())
            .findFirst()
            .map(line -> line.codePoints().skip(location.getColumn()).toArray())
            .map(rest -> WORD.matcher(new String(rest, 0, rest.length)))
            .filter(Matcher::lookingAt)
            .map(word -> word.group(1))
            .or(() -> {
              throw changed(property);
            });
      } catch (IOException e) {
        throw changed(property);
      }
    }

    private static CannotStart changed(ConfigurationProperty property) {
      return new CannotStart(
          "YAML has read %s as a number or a boolean; put its value in quotes"
              .formatted(property.getName()));
    }
  }
}
