package dev.inorder.system;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the documents link to is there: files, and headings in them. */
class LinksTest {
  private static final Pattern LINK =
      Pattern.compile("\\]\\(([^):#]*)(?:#([^)]+))?\\)|^\\[.+\\]: ([^:#\\s]+)$", Pattern.MULTILINE);
  private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

  static Stream<Path> documents() throws IOException {
    try (var top = Files.list(StackTest.HOME);
        var docs = Files.walk(StackTest.HOME.resolve("docs"))) {
      return Stream.concat(
          Stream.concat(top, docs),
          Stream.of("examples", "examples/kubernetes", "examples/relay")
              .map(folder -> StackTest.HOME.resolve(folder + "/README.md")))
          .filter(file -> file.toString().endsWith(".md"))
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyLinkLeadsSomewhere(Path document) throws IOException {
    for (var link : LINK.matcher(Files.readString(document)).results().toList()) {
      var name = link.group(3) == null ? link.group(1) : link.group(3);
      var target = name.isEmpty() ? document : document.resolveSibling(name);
      assertThat(target).exists();
      if (link.group(2) != null) {
        assertThat(anchors(target)).as(target.toString()).contains(link.group(2));
      }
    }
  }

  /** As GitHub makes them of headings. */
  private static Set<String> anchors(Path document) throws IOException {
    return HEADING
        .matcher(Files.readString(document))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .collect(toSet());
  }
}
