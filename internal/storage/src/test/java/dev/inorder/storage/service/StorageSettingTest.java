package dev.inorder.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proof")
class StorageSettingTest {
  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres://app:pw@my_db/orders | my_db/orders?user=app&password=pw
          postgresql://app:a+b&c@d#%2F@h:1/o | h:1/o?user=app&password=a%2Bb%26c@d#%2F
          postgres://a:1,[::1]:2/o?targetServerType=primary | a:1,[::1]:2/o?targetServerType=primary
          POSTGRES://h/o?sslmode=require&channel_binding=require | h/o?sslmode=require&channelBinding=require
          postgres://h?password=a@b | h/?password=a@b
          postgresql+psycopg://h/o?search_path=s | h/o?currentSchema=s
          postgres:///o | localhost/o
          jdbc:postgresql://h:1?password=a+b | h:1/?password=a+b
          jdbc:postgresql://app:pw@h:1/o | h:1/o?user=app&password=pw
          jdbc:postgresql://h/o@p?user=a@b&password=c+d?/ | h/o@p?user=a@b&password=c+d?/
          """)
  void urlBecomesTheDriversForm(String typed, String expected) {
    assertThat(read(typed)).isEqualTo(new Storage.Server("jdbc:postgresql://" + expected));
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://app:madeup/x@h/o",
        "postgres://app:1/madeup@h",
        "postgres://app:1?madeup@h/o",
        "postgres://app:madeup%@h/o",
        "postgres://app:madeup",
        "postgres:/app:madeup@h/o",
        "postgres:///o?host=/run&password=madeup",
        "jdbc:postgresql://h:x/o?password=madeup",
        "jdbc:postgresql://h/o;password=madeup",
        "jdbc:postgresql://h/o?user=a?password=madeup",
        "jdbc:postgresql://h/o?sslMode=require&password=madeup",
        "\"jdbc:postgresql://h/o?password=madeup",
        "mysql://app:madeup@h/o",
        "app:madeup@h/o",
        "host=h password=madeup",
        "sqlite:///p.db",
        "jdbc:sqlite::memory:",
        "jdbc:sqlite:",
        "${DATA}/p.db",
        "db:5432/orders",
        "db:5432",
        "postgres//localhost/orders",
        "postgres//app:madeup@h/o",
        "postgresql;//h/o",
        "postgress:/h/o",
        "postgres/:/h/o",
        "localhost/orders",
        "app@h/orders",
        "user=app port=5432",
        "DATABASE_URL=data/p.db",
        "{{ database_url }}",
        "data/$STAGE/p.db",
        "%DATABASE_URL%",
        "$(DATABASE_URL)",
        "<database url>",
        "#{DatabaseUrl}",
        "{database}",
        "undefined",
        "data/p.db # main",
        "~ann/p.db"
      })
  void unusableValueIsRefusedWithoutItsPassword(String typed) {
    assertThatThrownBy(() -> read(typed))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith("DB ")
        .hasMessageNotContaining("madeup");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:sqlite:data/p.db,data/p.db",
    "sqlite:p.db,p.db",
    "file:///d/p.db,/d/p.db",
    "jdbc:sqlite:file:p.db,p.db",
    "postgres/p.db,postgres/p.db",
    "./data//p.db,./data/p.db",
    "./localhost/p.db,./localhost/p.db",
    "100%/p.db,100%/p.db",
    "./~/p.db,./~/p.db",
    "a b/it's#1.db,a b/it's#1.db"
  })
  void pathLosesOnlyItsScheme(String typed, Path expected) {
    assertThat(read(typed)).isEqualTo(new Storage.LocalFile(expected));
  }

  @ParameterizedTest
  @ValueSource(strings = {"~/p.db", "'$HOME/p.db'", "jdbc:sqlite:${HOME}/p.db"})
  void homeFolderIsExpanded(String typed) {
    var home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    assertThat(read(typed)).isEqualTo(new Storage.LocalFile(Path.of(home, "p.db")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".lock"})
  void databaseUnderTheLiteralNameIsNotReplacedByAnEmptyOne(String suffix) throws IOException {
    var typed = folder + "/p.db ";
    Files.createFile(Path.of(typed + suffix));
    assertThatThrownBy(() -> read(typed))
        .hasMessageContainingAll("DB is the exact name of an existing database", "write that path");
  }

  @Test
  void databaseThatExistsMayHaveAnyPunctuation() throws IOException {
    var file = folder.resolve("a@b:c.db");
    assertThatThrownBy(() -> read(file.toString())).hasMessageContaining("must be a file path");
    Files.createFile(file);
    assertThat(read(file.toString())).isEqualTo(new Storage.LocalFile(file));
  }

  @Test
  void folderThatExistsMayLookLikeAPlaceholder() throws IOException {
    var file = folder.resolve("{{ data }}/p.db");
    assertThatThrownBy(() -> read(file.toString())).hasMessageContaining("has a placeholder");
    Files.createDirectory(folder.resolve("{{ data }}"));
    assertThat(read(file.toString())).isEqualTo(new Storage.LocalFile(file));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%s ", " %s", "%s\r", "%s\n", "\"%s\"\r", "'%s'", "“%s”", "\uFEFF%s\u00a0"})
  void quotesAndPaddingAreStripped(String form) {
    assertThat(read(form.formatted("a.db"))).hasToString("a.db");
    assertThat(read(form.formatted("jdbc:postgresql://h/d")))
        .isEqualTo(new Storage.Server("jdbc:postgresql://h/d"));
  }

  private Storage read(String typed) {
    return Storage.of(new Settings(Map.of("DB", typed), warnings::add), "DB", "");
  }
}
