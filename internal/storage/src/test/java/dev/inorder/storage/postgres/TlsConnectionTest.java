package dev.inorder.storage.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.tls.Authorities;
import dev.inorder.storage.service.Storage;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server takes TLS and plain text alike, so only the client can refuse a connection. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isLocal")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class TlsConnectionTest {
  private static final String CERTIFICATES =
      """
      key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
      for name in ca other; do
        openssl req -x509 $key -subj /CN=$name -keyout $name.key -out $name.crt
      done
      echo subjectAltName=IP:127.0.0.1 > names
      for name in server client; do
        openssl req $key -subj /CN=$name -keyout $name.key -out $name.csr
        openssl x509 -req -in $name.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile names -out $name.crt
      done
      openssl ec -in client.key -out old.key
      openssl pkcs12 -export -name user -in client.crt -inkey client.key -passout pass:word -out client.p12
      openssl x509 -in ca.crt -outform der -out ca.der
      chmod 600 *.key *.p12; chmod 755 .
      [ "$(id -u)" != 0 ] || chown postgres server.key
      """;

  private Path folder;
  private PostgresServer server;

  @BeforeAll
  void startServer(@TempDir Path temporary) throws Exception {
    folder = temporary;
    var script = new ProcessBuilder("sh", "-ec", CERTIFICATES).directory(folder.toFile());
    var process = script.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    server =
        PostgresServer.with(
            "ssl=on",
            "ssl_cert_file='%s/server.crt'".formatted(folder),
            "ssl_key_file='%s/server.key'".formatted(folder),
            "ssl_ca_file='%s/ca.crt'".formatted(folder));
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1 | sslmode=disable&sslrootcert=@other.crt                   | plain
          127.0.0.1 | sslmode=require                                          | TLSv1.3
          127.0.0.1 | sslrootcert=system                                       | SSL error
          127.0.0.1 | sslmode=require&sslrootcert=@other.crt                   | SSL error
          127.0.0.1 | sslrootcert=@other.crt                                   | SSL error
          127.0.0.1 | sslrootcert=@ca.der                                      | TLSv1.3
          localhost | sslmode=require&sslrootcert=@ca.crt                      | TLSv1.3
          127.0.0.1 | sslmode=verify-full&sslrootcert=@ca.crt                  | TLSv1.3
          localhost | sslmode=verify-full&sslrootcert=@ca.crt                  | could not be verified
          127.0.0.1 | sslmode=verify-ca                                        | root certificate file
          127.0.0.1 | sslcert=@client.crt&sslkey=@client.key                   | TLSv1.3 /CN=client
          127.0.0.1 | sslcert=@client.crt&sslkey=@client.key&sslrootcert=@ca.crt | TLSv1.3 /CN=client
          127.0.0.1 | sslkey=@client.p12&sslpassword=word&sslrootcert=@ca.crt  | TLSv1.3 /CN=client
          127.0.0.1 | sslkey=@client.p12&sslpassword=wrong&sslrootcert=@ca.crt | Could not
          127.0.0.1 | sslcert=@client.crt&sslkey=@old.key                      | Could not read SSL key file
          127.0.0.1 | channel_binding=require                                  | Channel binding is required
          127.0.0.1 | requireAuth=scram-sha-256                                | requireAuth
          127.0.0.1 | gssEncMode=require                                       | GSS
          """)
  void connectionIsAsSecureAsTheUrlSays(String host, String query, String result) {
    assertThat(connect("postgres", host, query)).contains(result);
    assertThat(connect("jdbc:postgresql", host, query)).contains(result);
  }

  @Test
  void systemStandsForTheTrustStoreOfTheJvmAndChecksTheHostName() throws Exception {
    var before = SSLContext.getDefault();
    var context = SSLContext.getInstance("TLS");
    context.init(
        null, new TrustManager[] {Authorities.read(folder.resolve("ca.crt")).trust()}, null);
    SSLContext.setDefault(context);
    try {
      assertThat(connect("postgres", "127.0.0.1", "sslrootcert=system")).isEqualTo("TLSv1.3.");
      assertThat(connect("postgres", "localhost", "sslrootcert=system"))
          .contains("could not be verified");
    } finally {
      SSLContext.setDefault(before);
    }
  }

  /** What the server sees of the connection, or why there is none. */
  private String connect(String scheme, String host, String query) {
    var url =
        "%s://inorder@%s:%d/postgres?%s"
            .formatted(scheme, host, server.port(), query.replace("@", folder + "/"));
    try (var connection =
            new Connector(new PostgresUrl(((Storage.Server) Storage.of(url)).url()))
                .getConnection();
        var statement = connection.createStatement();
        var row =
            statement.executeQuery(
                "SELECT concat_ws(' ', coalesce(version, 'plain'), client_dn) || '.' FROM pg_stat_ssl WHERE pid = pg_backend_pid()")) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    } catch (SQLException | SettingsInvalid e) {
      return String.valueOf(e.getMessage());
    }
  }
}
