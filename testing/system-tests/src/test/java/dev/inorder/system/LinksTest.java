package dev.inorder.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files and headings exist that documents link to, and that messages and alert rules cite. */
class LinksTest {
  private static final Pattern LINK =
      Pattern.compile("\\]\\(([^):#]*)(?:#([^)]+))?\\)|^\\[.+\\]: ([^:#\\s]+)$", Pattern.MULTILINE);
  private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

  private static final Pattern CITATION = Pattern.compile("(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

  /** These folders have generated files, or the files of earlier releases. */
  private static final Set<String> SKIPPED =
      Set.of(".git", "target", "node_modules", "released", "data");

  static Stream<Path> documents() {
    return files(StackTest.HOME).filter(file -> file.toString().endsWith(".md"));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyLinkLeadsSomewhere(Path document) throws IOException {
    for (var link : LINK.matcher(Files.readString(document)).results().toList()) {
      var name = link.group(3) == null ? link.group(1) : link.group(3);
      var target = name.isEmpty() ? document : document.resolveSibling(name);
      assertExists(document, target, link.group(2));
    }
  }

  @Test
  void everyPageThatCodeOrAnAlertCitesExists() throws IOException {
    var sources =
        files(StackTest.HOME)
            .filter(file -> file.toString().matches(".*\\.(java|js|json|py|sql|ts|ya?ml)"))
            .toList();
    int citations = 0;
    for (var source : sources) {
      for (var cited : CITATION.matcher(Files.readString(source, ISO_8859_1)).results().toList()) {
        assertExists(source, StackTest.HOME.resolve(cited.group(1)), cited.group(2));
        citations++;
      }
    }
    assertThat(citations).isGreaterThan(50);
  }

  @Test
  void indexListsEveryPage() throws IOException {
    var docs = StackTest.HOME.resolve("docs");
    var links =
        files(docs)
            .map(file -> "(" + docs.relativize(file) + ")")
            .filter(link -> link.matches("\\((?!decisions)\\w+/.*\\.md\\)"))
            .toList();
    assertThat(Files.readString(docs.resolve("README.md"))).contains(links);
  }

  private static void assertExists(Path source, Path target, @Nullable String anchor)
      throws IOException {
    assertThat(target).as("a link in %s", source).exists();
    if (anchor != null) {
      assertThat(anchors(target)).as("a link in %s to %s", source, target).contains(anchor);
    }
  }

  private static Stream<Path> files(Path path) {
    var names = path.toFile().list();
    return names == null
        ? Stream.of(path)
        : Stream.of(names)
            .sorted()
            .filter(name -> !SKIPPED.contains(name))
            .flatMap(name -> files(path.resolve(name)));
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
