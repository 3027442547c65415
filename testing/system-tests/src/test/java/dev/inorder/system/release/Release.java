package dev.inorder.system.release;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * The releases from 0.2 on, oldest first; see src/test/released/README.md. The fixtures of 0.1 have
 * another scenario, and {@link ReleasedData} loads them.
 */
public enum Release {
  V0_2("0.2", "44a1cedc", 9, 9),
  V0_3("0.3", "5c62a616", 17, 16),
  V0_4("0.4", "adf0ffbd", 22, 19),
  V0_5("0.5", "3b30cea4", 23, 25);

  public static final String WEBHOOK_SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  static final String SECOND_SOURCE = "ca020556-75c7-4975-a8c3-11dfa8059fd8";

  /** Without this, the services treat a loaded dump as a restored backup. */
  private static final String AS_IF_WRITTEN_HERE =
      """
      DO $$
      DECLARE place name;
      BEGIN
        FOR place IN SELECT schemaname FROM pg_tables WHERE tablename = 'identity' LOOP
          EXECUTE format('UPDATE %I.identity SET cluster = %L', place, (
            SELECT system_identifier || '-' || oid FROM pg_control_system(), pg_database
            WHERE datname = current_database()));
        END LOOP;
        IF to_regproc('outbox.epoch_home') IS NOT NULL THEN
          UPDATE outbox.epoch SET home = outbox.epoch_home(tableoid);
        END IF;
      END $$;
      UPDATE outbox.epoch SET stamp = outbox.epoch_stamp(pg_current_xact_id()::xid, tableoid);
      """;

  private final String number;
  private final String commit;
  private final int producerVersion;
  private final int consumerVersion;

  Release(String number, String commit, int producerVersion, int consumerVersion) {
    this.number = number;
    this.commit = commit;
    this.producerVersion = producerVersion;
    this.consumerVersion = consumerVersion;
  }

  public static Release latest() {
    return values()[values().length - 1];
  }

  /** A release and the later ones. */
  public static List<Release> since(Release first) {
    return List.copyOf(EnumSet.range(first, latest()));
  }

  static Stream<Arguments> onEachEngine(List<Release> releases) {
    return releases.stream()
        .flatMap(release -> Engine.all().stream().map(engine -> Arguments.of(release, engine)));
  }

  public String number() {
    return number;
  }

  public String commit() {
    return commit;
  }

  public Path file(String name) {
    return ReleasedData.FIXTURES.resolve(number).resolve(name).toAbsolutePath();
  }

  /** The webhook requests that failed last at the node {@code branch}. */
  public Path webhookRequests(Engine engine) {
    return recording("webhooks/requests", engine);
  }

  Path recording(String name, Engine engine) {
    return file("%s-%s.jsonl".formatted(name, engine).toLowerCase(Locale.ROOT));
  }

  /** The option of {@code inorder schema} that upgrades this release's tables of a service. */
  String from(String service) {
    return "--from=" + (service.equals("producer") ? producerVersion : consumerVersion);
  }

  /** The services' databases as an upgrade in place finds them. */
  ReleasedData installed(Engine engine, Path folder) throws IOException, SQLException {
    if (engine == Engine.SQLITE) {
      copy("sqlite", folder);
      return ReleasedData.in(folder);
    }
    return in(install("postgres/producer.sql", "postgres/consumer.sql"));
  }

  /** Returns the URL of a new PostgreSQL database that seems to have written these dumps. */
  String install(String... dumps) throws IOException, SQLException {
    var url = ReleasedData.newDatabase();
    run(url, dumps);
    ReleasedData.execute(url, AS_IF_WRITTEN_HERE);
    ReleasedData.execute(url, ReleasedData.PASS_TRANSACTION_IDS);
    return url;
  }

  /** Loads the services' dumps into a new PostgreSQL database. */
  ReleasedData loadDumps() throws IOException, SQLException {
    var url = ReleasedData.newDatabase();
    run(url, "postgres/producer.sql", "postgres/consumer.sql");
    return in(url);
  }

  void copy(String fixture, Path folder) throws IOException {
    ReleasedData.copy(file(fixture), folder);
  }

  public void run(String url, String... scripts) throws IOException, SQLException {
    for (var script : scripts) {
      ReleasedData.execute(url, Files.readString(file(script)));
    }
  }

  static ReleasedData in(String url) {
    return new ReleasedData(url + "&currentSchema=outbox", url + "&currentSchema=inbox");
  }

  /** Runs and commits a query that may write. Each row's columns are joined by blanks. */
  static List<String> rows(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        var row = new StringJoiner(" ");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }
}
