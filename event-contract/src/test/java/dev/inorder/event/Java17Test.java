package dev.inorder.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java library runs this module on Java 17; the compiler checks only its language level. */
class Java17Test {
  private static final Path SOURCES = Path.of("src/main/java/dev/inorder/event");

  @Test
  void everyClassButPayloadCompilesAgainstTheApiOfJava17(@TempDir Path classes) throws IOException {
    var output = new StringWriter();
    try (var files = Files.list(SOURCES);
        var writer = new PrintWriter(output)) {
      var options =
          Stream.of(
              "--release",
              "17",
              "-d",
              classes.toString(),
              "-cp",
              System.getProperty("java.class.path"));
      var sources = files.filter(file -> !file.endsWith("Payload.java")).map(Path::toString);
      var arguments = Stream.concat(options, sources).toArray(String[]::new);
      int exitCode = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments);
      assertThat(exitCode).as(output.toString()).isZero();
    }
    assertThat(classes.resolve("dev/inorder/event/Data.class")).exists();
  }
}
