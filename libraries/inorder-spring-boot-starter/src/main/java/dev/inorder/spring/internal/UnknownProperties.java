package dev.inorder.spring.internal;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Refuses misspelt properties, because their defaults would apply instead. */
public final class UnknownProperties {
  /** Kubernetes sets such variables for a service that is named like a prefix. */
  private static final String SERVICE_LINK = "[.](service[.](host|port)|port)\\b.*";

  private UnknownProperties() {}

  /** Throws if a property under a prefix is no component of the record that it is bound to. */
  public static void refuse(Environment environment, String prefix, Class<? extends Record> type) {
    var keys =
        Stream.of(type.getRecordComponents())
            .map(component -> DataObjectPropertyName.toDashedForm(component.getName()))
            .toList();
    var known = keys.stream().map(key -> letters(prefix + key)).toList();
    Set<String> unknown = new TreeSet<>();
    for (var source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        for (var name : names.filter(ConfigurationPropertyName.of(prefix)::isAncestorOf)) {
          // Only a variable may separate the words of a key as it separates keys.
          boolean isOneKey =
              name.getNumberOfElements() == 3
                  || source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
          if (!isOneKey || !known.contains(letters(name.toString()))) {
            unknown.add(name.toString());
          }
        }
      }
    }
    unknown.removeIf(name -> name.matches(prefix + SERVICE_LINK));
    if (!unknown.isEmpty()) {
      throw new IllegalStateException(
          "%s is not a property; the keys under %s are %s"
              .formatted(String.join(" or ", unknown), prefix, String.join(", ", keys)));
    }
  }

  private static String letters(String name) {
    return name.replaceAll("[-.]", "");
  }
}
