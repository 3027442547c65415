package dev.inorder.libraries;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("isAvailable")
@Tag("proof")
class Java17IT {
  private static final Path JVMS = Path.of("/usr/lib/jvm");
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "kafka|hibernate|jpa|spring-orm|spring-data|boot-data|jakarta.persistence|aspect|actuator|boot-health|micrometer-(core|jakarta|metrics|tracing)|zipkin|opentelemetry|boot-micrometer|spring-web|tomcat|boot-web|boot-servlet|boot-http|prometheus|boot-jackson|tools/jackson|jooq|flyway|liquibase|security");

  static boolean isAvailable() throws IOException {
    if (findJava17().isEmpty()) {
      Prerequisite.reportMissing("a Java 17 in " + JVMS);
      return false;
    }
    return PostgresServer.isInstalled();
  }

  private static Optional<Path> findJava17() throws IOException {
    try (var homes = Files.isDirectory(JVMS) ? Files.list(JVMS) : Stream.<Path>empty()) {
      return homes
          .filter(home -> home.toString().matches(".*[-.]17[-.].*"))
          .map(home -> home.resolve("bin/java"))
          .filter(Files::isExecutable)
          .findAny();
    }
  }

  @Test
  void librariesWorkOnJava17WithoutOptionalDependencies(@TempDir Path folder) throws Exception {
    Stack.subscribe("minimal", "log.minimal");

    assertThat(run(folder, "false", 0))
        .contains(
            "Java 17\n",
            "Due[total=12.50, date=2030-01-02]",
            "[/payload/total violates the schema",
            "Applied[eventId=minimal-3, seq=1]",
            "payload={\"amount\":3}");
  }

  @Test
  void embeddedNodeStopsTheStartAndPointsToTheSeparateOne(@TempDir Path folder) throws Exception {
    assertThat(run(folder, "true", 1))
        .contains("needs Java 25, but this is Java 17", "`inorder node`");
  }

  private static String run(Path folder, String isEmbedded, int exitCode) throws Exception {
    var classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || !OPTIONAL.matcher(entry).find())
            .collect(joining(File.pathSeparator));
    var output = folder.resolve("output");
    var process =
        new ProcessBuilder(
                findJava17().orElseThrow().toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dinorder.embedded.enabled=" + isEmbedded,
                "-cp",
                classPath,
                MinimalApplication.class.getName(),
                Stack.APP_URL,
                Stack.PRODUCER.toString(),
                Stack.TOKEN)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(Files.readString(output)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(exitCode);
    return Files.readString(output);
  }
}
