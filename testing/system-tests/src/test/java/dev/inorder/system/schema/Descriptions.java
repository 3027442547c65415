package dev.inorder.system.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The comments of one schema file. {@code descriptions/shared.txt} explains the format.
 *
 * @param texts by {@code relation} or {@code relation.column}, in the order of their definition
 */
record Descriptions(Map<String, String> texts) {
  static Descriptions parse(String source, Engine engine) {
    var descriptions = new Descriptions(new LinkedHashMap<>());
    List<String> relations = List.of();
    var lines = source.replaceAll("(?m)^#.*", "").replaceAll("\n {4,}", " ").lines();
    for (var line : lines.filter(each -> !each.isBlank()).toList()) {
      var parts = line.split(": ", 2);
      assertThat(parts).as("a name and its description").hasSize(2);
      var names = namesOn(engine, parts[0]);
      if (line.startsWith(" ")) {
        relations.forEach(relation -> descriptions.add(relation + ".", names, parts[1]));
      } else {
        relations = names;
        descriptions.add("", names, parts[1]);
      }
    }
    return descriptions;
  }

  Optional<String> of(String name) {
    return Optional.ofNullable(texts.get(name));
  }

  /** The relations that lack a description, and the descriptions that lack their subject. */
  List<String> mismatches(Catalog catalog) {
    var found = new ArrayList<String>();
    var unused = new ArrayList<>(texts.keySet());
    for (var relation : catalog.relations()) {
      if (!unused.remove(relation.name())) {
        found.add(relation.name() + " has no description");
      }
      relation.columns().forEach(column -> unused.remove(relation.name() + "." + column.name()));
    }
    unused.forEach(name -> found.add(name + " is described, but does not exist"));
    return found;
  }

  private void add(String prefix, List<String> names, String text) {
    for (var name : names) {
      assertThat(texts.put(prefix + name, text))
          .as("a second description of %s", prefix + name)
          .isNull();
    }
  }

  /** Keeps a misspelt engine in its name, which is then reported as a mismatch. */
  private static List<String> namesOn(Engine engine, String list) {
    return Stream.of(list.strip().split(", "))
        .map(name -> name.replace("@" + engine.name().toLowerCase(Locale.ROOT), ""))
        .filter(name -> !name.matches(".*@(sqlite|postgres)"))
        .toList();
  }
}
