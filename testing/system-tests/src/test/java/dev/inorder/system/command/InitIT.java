package dev.inorder.system.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ./inorder init} writes and refuses. InstallIT runs the programs. */
@Tag("proof")
class InitIT {
  @TempDir Path folder;
  private String databaseUrl = "";

  @ParameterizedTest
  @CsvSource({
    "manage.py, first_event.py, from pip",
    "package.json, first-event.mts, from npm",
    "pom.xml, flows/demo_order.yaml, embedded.md"
  })
  void projectFileDecidesTheLanguage(String file, String last, String hint) throws Exception {
    Files.createFile(folder.resolve(file));

    assertThat(run(0, "init")).contains(last + " for the node", hint);
    assertThat(folder.resolve(last)).isNotEmptyFile();
    assertThat(run(0, "node", "--check")).contains("is valid", "flow types: 1");
  }

  @Test
  void secretIsOnlyInAPrivateIgnoredFileAndHasNoFallback() throws Exception {
    Files.writeString(folder.resolve(".gitignore"), "/mine");
    run(0, "init", "--language=python");
    var file = folder.resolve("demo_webhook.secret");
    var secret = Files.readString(file).strip();

    assertThat(secret).startsWith("whsec_");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder.resolve("inorder.yaml")).content().doesNotContain(secret);
    assertThat(folder.resolve("first_event.py")).content().doesNotContain(secret);
    assertThat(folder.resolve(".gitignore")).content().startsWith("/mine\n/demo_webhook.secret*\n");

    Files.delete(file);
    assertThat(run(2, "node", "--check")).contains("demo_webhook.secret, which does not exist");
  }

  @Test
  void twoLanguagesNeedAChoice() throws Exception {
    Files.createFile(folder.resolve("pyproject.toml"));
    Files.createFile(folder.resolve("package.json"));

    assertThat(run(2, "init")).contains("--language");
    assertThat(run(0, "init", "--language", "TypeScript")).contains("first-event.mts");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"inorder.yaml", "inorder.yml", "flows", "flows/demo_order.yaml", "first_event.py"})
  void fileInTheWayStopsEveryWrite(String name) throws Exception {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "mine");

    assertThat(run(1, "init", "--language=python")).contains("nothing was written", name);

    assertThat(file).hasContent("mine");
    try (var files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile)).containsExactly(file);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "My Café (2), my-cafe-2",
    "2027-orders, orders",
    "订单, app",
    "lock, app",
    "null, null"
  })
  void nodeIsNamedAfterItsFolder(String folderName, String name) throws Exception {
    folder = Files.createDirectory(folder.resolve(folderName));

    run(0, "init");

    assertThat(run(0, "node", "--check")).contains("is valid: node " + name + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "postgres://app:hunter2@localhost/shop, 0, PostgreSQL database of DATABASE_URL",
    "mysql://app:hunter2@localhost/shop, 0, is not used",
    "sqlite:///db.sqlite3, 0, It will use SQLite",
    "postgres://app:hunter2@localhost:port/shop, 2, DATABASE_URL",
    "jdbc:postgresql://localhost/shop?password=hunter2, 2, write it as postgres://"
  })
  void databaseUrlIsCheckedAndNeverCopied(String url, int code, String text) throws Exception {
    databaseUrl = url;

    assertThat(run(code, "init", "--language=python")).contains(text).doesNotContain("hunter2");

    if (code == 0) {
      assertThat(folder.resolve("inorder.yaml")).content().doesNotContain("hunter2");
      assertThat(run(0, "node", "--check")).contains("is valid");
    } else {
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void busyPortIsAvoided() throws Exception {
    try (var busy = new ServerSocket()) {
      try {
        busy.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 8082));
      } catch (BindException e) {
        // Another program keeps the port busy instead.
      }

      run(0, "init");
    }

    assertThat(folder.resolve("inorder.yaml")).content().containsPattern("ports: 8(?!08)\\d\\d1 ");
  }

  @Test
  void existingFlowsFolderGetsAWarning() throws Exception {
    Files.createDirectory(folder.resolve("flows"));

    assertThat(run(0, "init")).contains("the key flows in inorder.yaml");
  }

  @Test
  void portOutOfRangeIsRefused() throws Exception {
    assertThat(run(2, "init", "--port=65533")).contains("must be from 1 to 65532");
    assertThat(folder).isEmptyDirectory();
  }

  private String run(int exitCode, String... arguments) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(StackTest.HOME.toRealPath().resolve("inorder").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("DATABASE_URL", databaseUrl);
    var process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
