package dev.inorder.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares this module with the {@code javap -public} output of the release. Additions pass. */
class ReleasedApiTest {
  private static final Path RELEASED =
      Path.of("src/test/resources/dev/inorder/event/released-api.txt");
  private static final Path CLASSES = Path.of("target/classes/dev/inorder/event");
  private static final Pattern TYPE = Pattern.compile("(.*(?:class|interface) \\S+)(.*) \\{");

  @Test
  void everyReleasedSignatureRemains() throws IOException {
    var current = signatures(javap());
    assertThat(signatures(Files.readString(RELEASED)))
        .isNotEmpty()
        .filteredOn(signature -> !current.contains(signature))
        .as("released signatures that are missing")
        .isEmpty();
  }

  private static String javap() throws IOException {
    var output = new StringWriter();
    try (var files = Files.list(CLASSES);
        var writer = new PrintWriter(output)) {
      var classes = files.map(Path::toString).filter(file -> file.endsWith(".class"));
      var arguments = Stream.concat(Stream.of("-public"), classes).toArray(String[]::new);
      assertThat(ToolProvider.findFirst("javap").orElseThrow().run(writer, writer, arguments))
          .isZero();
    }
    return output.toString();
  }

  /** One entry for each type, supertype and member. */
  private static List<String> signatures(String javap) {
    List<String> signatures = new ArrayList<>();
    var type = "";
    // A record's generated methods are final, and explicit ones need not be.
    for (var line : javap.replace(" final ", " ").lines().toList()) {
      var header = TYPE.matcher(line);
      if (header.matches()) {
        type = header.group(1);
        for (var supertype : header.group(2).split(" extends | implements |, ?", -1)) {
          signatures.add(type + ": " + supertype);
        }
      } else if (line.startsWith(" ")) {
        signatures.add(type + ": " + line.strip());
      }
    }
    return signatures;
  }
}
