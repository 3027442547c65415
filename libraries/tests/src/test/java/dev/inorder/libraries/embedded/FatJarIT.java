package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.loader.tools.Library;
import org.springframework.boot.loader.tools.LibraryScope;
import org.springframework.boot.loader.tools.Repackager;

/** Runs {@link Parcels} as this Spring Boot's build plugins would package it. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class FatJarIT {
  private static final Pattern UNUSED =
      Pattern.compile(
          "kafka|hibernate|jpa|spring-orm|spring-data|boot-data|persistence|aspect|byte-buddy|junit|test|tracing|opentelemetry|brave|zipkin|tomcat|web|servlet|prometheus|docker|jooq|flyway|liquibase|security");

  private final Database database = Database.create();
  private final List<Jvm> replicas = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void killReplicas() {
    replicas.forEach(replica -> replica.process().destroyForcibly());
  }

  @Test
  void rollingRestartThatAddsAKindHandlesEveryEventOnceAndInOrder() throws IOException {
    var jar = buildJar();
    var first = start(jar, "a", 1);
    var second = start(jar, "b", 1);
    awaitHandled(first, "a");
    awaitHandled(second, "b");

    first.close();
    var third = start(jar, "c", 2);
    awaitHandled(third, "c");
    second.process().destroyForcibly();
    var fourth = start(jar, "d", 2);
    awaitHandled(fourth, "d");

    database.jdbc().execute("INSERT INTO pause DEFAULT VALUES");
    eventually(() ->
        assertThat(List.of(third.log(), fourth.log())).allMatch(log -> log.contains("Paused")));
    var committed =
        database.rows(
            "SELECT flow_id || ' ' || (body::json ->> 'kind') FROM outbox.outbox_log ORDER BY flow_id COLLATE \"default\", seq");
    eventually(() -> assertThat(database.handled()).isEqualTo(committed));
    assertThat(third.log())
        .contains("node application is ready")
        .doesNotContain("SLF4J", " ERROR ");
  }

  @Test
  void batchJobExitsEvenIfItsPortWasUsedAndNeedsNoTemporaryFolder() throws IOException {
    var arguments = new ArrayList<>(database.properties());
    arguments.addAll(
        List.of("--replica=job", "--inorder.handlers.enabled=false", "--inorder.ports=0"));
    var job = Jvm.start(folder.resolve("job.log"), buildJar(), arguments);
    replicas.add(job);
    eventually(() -> assertThat(job.log()).contains("Started Parcels"));
    var flows = URI.create(job.log().replaceFirst("(?s).*ready: producer ([^,]+).*", "$1/flows"));
    eventually(() -> assertThat(Applications.get(flows)).contains("job:"));

    database.jdbc().execute("INSERT INTO pause DEFAULT VALUES");

    eventually(() -> assertThat(job.process().isAlive()).as(job.log()).isFalse());
    assertThat(job.process().exitValue()).isZero();
  }

  private void awaitHandled(Jvm replica, String name) {
    eventually(() ->
        assertThat(database.handled())
            .as(replica.log())
            .anyMatch(row -> row.startsWith(name + ":")));
  }

  private Jvm start(Path jar, String name, int release) throws IOException {
    var arguments = new ArrayList<>(database.properties());
    arguments.addAll(List.of("--replica=" + name, "--release=" + release));
    var replica = Jvm.start(folder.resolve(name + ".log"), jar, arguments);
    replicas.add(replica);
    return replica;
  }

  private Path buildJar() throws IOException {
    var jar = folder.resolve("my parcels.jar");
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (var type : Parcels.class.getNestMembers()) {
        var name = type.getName().replace('.', '/') + ".class";
        try (var in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
          add(out, name, in.readAllBytes());
        }
      }
      add(out, "flows/", new byte[0]);
      add(out, "flows/shared parts/", new byte[0]);
      add(out, "flows/shared parts/sent.json", "{\"type\":\"object\"}".getBytes(UTF_8));
      add(
          out,
          "flows/parcel.yaml",
          (Database.FLOW_TYPE + "\nevents: {sent: {1: {$ref: shared%20parts/sent.json}}}")
              .getBytes(UTF_8));
    }
    var repackager = new Repackager(jar.toFile());
    repackager.setMainClass(Parcels.class.getName());
    repackager.repackage(callback -> {
      for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        var file = new File(entry);
        if (entry.endsWith(".jar") && !UNUSED.matcher(file.getName()).find()) {
          callback.library(new Library(file, LibraryScope.COMPILE));
        }
      }
    });
    return jar;
  }

  private static void add(JarOutputStream out, String name, byte[] content) throws IOException {
    out.putNextEntry(new JarEntry(name));
    out.write(content);
  }
}
