package dev.inorder.system.schema;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.inorder.system.schema.Catalog.Column;
import dev.inorder.system.schema.Catalog.Function;
import dev.inorder.system.schema.Catalog.Kind;
import dev.inorder.system.schema.Catalog.Relation;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lays out a catalog and its descriptions as SQL. */
record SchemaText(Descriptions descriptions) {
  /** As many words as fit into a line. */
  private static final Pattern LINE = Pattern.compile("(\\S.{0,114})(?: |$)");

  /** Tables, views and sequences, each in the order of their descriptions. */
  String relations(List<Relation> relations) {
    var order = List.copyOf(descriptions.texts().keySet());
    return relations.stream()
        .sorted(comparing(Relation::kind).thenComparingInt(each -> order.indexOf(each.name())))
        .map(relation -> "\n" + relation(relation))
        .collect(joining());
  }

  /** A signature is a comment, because it is no statement without its body. */
  static String function(Function function, String source) {
    var signature = wrap("--     ", function.name() + function.signature());
    return "\n" + signature.replaceFirst("-- +", "-- ") + "--   in " + source + "\n";
  }

  private String relation(Relation relation) {
    var body = relation.kind() == Kind.TABLE ? body(relation) : "";
    var create = "CREATE " + relation.kind() + " " + relation.name() + body + relation.rest();
    return Stream.concat(Stream.of(create), relation.attachments().stream())
        .collect(joining(";\n", comment("-- ", relation.name()), ";\n"));
  }

  private String body(Relation table) {
    int width = table.columns().stream().mapToInt(each -> each.name().length()).max().orElse(0);
    var columns = table.columns().stream().map(column -> column(table, column, width));
    var constraints = table.constraints().stream().map(constraint -> "  " + constraint);
    return Stream.concat(columns, constraints).collect(joining(",\n", " (\n", "\n)"));
  }

  private String column(Relation table, Column column, int width) {
    var padding = " ".repeat(width - column.name().length() + 1);
    var comment = comment("  -- ", table.name() + "." + column.name());
    return comment + "  " + column.name() + padding + column.definition();
  }

  private String comment(String prefix, String name) {
    return descriptions.of(name).map(text -> wrap(prefix, text)).orElse("");
  }

  private static String wrap(String prefix, String text) {
    return LINE.matcher(text)
        .results()
        .map(line -> prefix + line.group(1) + "\n")
        .collect(joining());
  }
}
