package dev.inorder.kit.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseVariableTest {
  private static final String URL = "postgres://me:hunter2#x@db/shop";
  private final List<String> warnings = new ArrayList<>();
  private Path folder = Path.of("");

  @BeforeEach
  void useFolder(@TempDir Path temporary) {
    folder = temporary;
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "%s\n", "\uFEFF\"%s\"\r\n", "# production\n\n  %s\n"})
  void fileGivesItsOnlyLine(String form) throws IOException {
    assertThat(read(Map.of("PRODUCER_DB_FILE", write(form.formatted(URL))))).isEqualTo(URL);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hunter2",
        "/hunter2",
        "PRODUCER_DB=hunter2.db",
        URL + "\n" + URL,
        "mysql://me:hunter2@db/shop.db"
      })
  void fileWithOtherTextIsRefusedWithoutShowingIt(String text) throws IOException {
    var file = write(text);
    assertThatThrownBy(() -> read(Map.of("PRODUCER_DB_FILE", file)))
        .hasMessageContainingAll("PRODUCER_DB_FILE", file, "one line")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void sqliteDatabaseOrUrlInPlaceOfTheFileIsRefused() throws IOException {
    var database = write("SQLite format 3\0" + "\0".repeat(17 << 20));
    assertThatThrownBy(() -> read(Map.of("PRODUCER_DB_FILE", database)))
        .hasMessageContainingAll("is a SQLite database", "use PRODUCER_DB instead");
    for (var missing : List.of(URL, folder.resolve("new.db").toString())) {
      assertThatThrownBy(() -> read(Map.of("PRODUCER_DB_FILE", missing)))
          .hasMessageEndingWith("use PRODUCER_DB")
          .hasMessageNotContaining("hunter2");
    }
  }

  @Test
  void variableAndFileTogetherAreRefused() throws IOException {
    var both = Map.of("PRODUCER_DB", URL, "PRODUCER_DB_FILE", write(URL));
    assertThatThrownBy(() -> read(both))
        .hasMessage("PRODUCER_DB and PRODUCER_DB_FILE are both set; set only one of them");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRODUCER_DB_URL",
        "PRODUCER_DATABASE",
        "PRODUCER_DATABASE_URL",
        "PRODUCER_DATABASE_URL_FILE",
        "producer_db",
        "Producer.Db",
        "producer-db-file",
        "PRODUCER_DB ",
        "PRODUCERDB",
        "PRODUCER__DB",
        "PRODUCER_BD",
        "PRODUCER_DV",
        "PRODUCER_D",
        "PRODUCER_DBB",
        "PRODUCER_DATABSE",
        "PRODCUER_DB",
        "PRODCUERDB",
        "PRODUCERS_DB",
        "PRODUCER_DB_FIEL",
        "PRODUCER_DBFILE",
        "PRODUCER_DB_PATH",
        "PRODUCER_DB_HOST",
        "PRODUCER_DB_PORT",
        "PRODUCER_DB_NAME",
        "PRODUCER_DB_PASSWORD",
        "PRODUCER_DB_CONNECTION_STRING",
        "PRODUCER_DSN",
        "PRODUCER_JDBC_URL",
        "PRODUCER_POSTGRES_URL",
        "PRODUCER_SQLITE_PATH",
        "PRODUCER_DATA_SOURCE_URL",
        "PRODUCER_CONNECTION_STRING",
        "PRODUCER_SERVICE_DB",
        "INORDER_PRODUCER_DB",
        "INORDER_DATABASE_URL"
      })
  void unknownVariableNeverLeadsToTheDefault(String typed) {
    for (var value : List.of("/hunter2/producer.db", "")) {
      assertThatThrownBy(() -> read(Map.of(typed, value)))
          .hasMessageContainingAll(typed, "rename or unset it")
          .hasMessageNotContaining("hunter2");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PRODUCER_DB_SERVICE_HOST,192.0.2.1",
    "PRODUCER_DB_SERVICE_PORT,5432",
    "PRODUCER_DB_SERVICE_PORT_POSTGRESQL,5432",
    "PRODUCER_DB_PORT,tcp://192.0.2.1:5432",
    "PRODUCER_DB_PORT_5432_TCP,tcp://192.0.2.1:5432",
    "PRODUCER_DB_PORT_5432_TCP_ADDR,192.0.2.1",
    "PRODUCER_DB_RW_SERVICE_HOST,192.0.2.1",
    "PRODUCER_DB_NAME,/app/producer-db",
    "PRODUCER_DB_1_NAME,/shop_app_1/producer-db_1",
    "PRODUCER_DB_ENV_POSTGRES_DB,shop",
    "PRODUCER_DB_CONNECTIONS,8",
    "PRODUCT_DB,x",
    "KAFKA_PRODUCER_DB,x",
    "CONSUMER_DB_URL,x",
    "INORDER_CONSUMER_DB,x",
    "DATABASE_URL,postgres://db/shop"
  })
  void injectedAndUnrelatedVariablesLeaveTheDefault(String name, String value) {
    assertThat(read(Map.of(name, value))).endsWith("default.db");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PRODUCER_DB", "PRODUCER_DB_FILE"})
  void emptyValueIsRefusedEvenIfTheDefaultExists(String name) throws IOException {
    Files.createFile(folder.resolve("default.db"));
    for (var blank : List.of("", " ", "\"\"")) {
      assertThatThrownBy(() -> read(Map.of(name, blank)))
          .hasMessageStartingWith(name + " is empty");
    }
  }

  @Test
  void defaultOfAnImageHidesNeitherTheFileNorANearMiss() throws IOException {
    assertThat(read(Map.of("PRODUCER_DB_DEFAULT", "/p.db"))).isEqualTo("/p.db");
    assertThat(read(Map.of("PRODUCER_DB_DEFAULT", "/p.db", "PRODUCER_DB_FILE", write(URL))))
        .isEqualTo(URL);
    assertThatThrownBy(() -> read(Map.of("PRODUCER_DB_DEFAULT", "/p.db", "PRODUCER_DB_URL", URL)))
        .hasMessageStartingWith("PRODUCER_DB_URL");
  }

  private String write(String text) throws IOException {
    return Files.writeString(folder.resolve("secret"), text).toString();
  }

  private String read(Map<String, String> environment) {
    return new DatabaseVariable(new Settings(environment, warnings::add), "PRODUCER_DB")
        .read(folder.resolve("default.db").toString())
        .text();
  }
}
