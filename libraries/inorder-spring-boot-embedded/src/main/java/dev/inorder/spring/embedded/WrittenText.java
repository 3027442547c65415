package dev.inorder.spring.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;

/**
 * Recovers a value that Spring's YAML has turned into a number or a boolean, such as the token
 * 0012345670123456, from the place in the file that Spring has recorded.
 */
final class WrittenText {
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

  private static NodeStartException changed(ConfigurationProperty property) {
    return new NodeStartException(
        "YAML has read %s as a number or a boolean; put its value in quotes"
            .formatted(property.getName()));
  }
}
