package dev.inorder.libraries;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class OptionalDependenciesIT {
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "kafka|hibernate|jpa|spring-orm|spring-data|boot-data|jakarta.persistence|aspect|actuator|boot-health|micrometer-(core|jakarta|metrics|tracing)|zipkin|opentelemetry|boot-micrometer|spring-web|tomcat|boot-web|boot-servlet|boot-http|prometheus|boot-jackson|tools/jackson|jooq|flyway|liquibase|security");

  @Test
  void librariesWorkWithoutOptionalDependencies(@TempDir Path folder) throws Exception {
    Stack.subscribe("minimal", "log.minimal");

    assertThat(run(folder))
        .contains(
            "Due[total=12.50, date=2030-01-02]",
            "[/payload/total violates the schema",
            "Applied[eventId=minimal-3, seq=1]",
            "payload={\"amount\":3}");
  }

  private static String run(Path folder) throws Exception {
    var classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || !OPTIONAL.matcher(entry).find())
            .collect(joining(File.pathSeparator));
    var output = folder.resolve("output");
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dinorder.embedded.enabled=false",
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
    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
