package dev.inorder.storage.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.service.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.SQLException;
import java.util.Optional;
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
class TlsSocketsTest {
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
      printf '[ca]\\ndefault_ca=c\\n[c]\\ndatabase=index\\ndefault_md=sha256\\ndefault_crl_days=2\\n' > conf
      ca='openssl ca -config conf -cert ca.crt -keyfile ca.key'
      touch index; mkdir lists
      $ca -gencrl -out empty.crl; $ca -revoke server.crt; $ca -gencrl -out revoked.crl
      cp empty.crl lists; openssl rehash lists
      chmod 600 *.key *.p12; chmod 755 .
      [ "$(id -u)" != 0 ] || chown postgres server.key
      """;

  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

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
          localhost | sslmode=verify-full&sslrootcert=@ca.crt&sslsni=0         | could not be verified
          127.0.0.1 | sslmode=verify-ca&sslsni=0                               | SSL error
          127.0.0.1 | sslmode=verify-ca&sslrootcert=@ca.crt&sslcrl=@empty.crl  | TLSv1.3
          127.0.0.1 | sslmode=verify-ca&sslrootcert=@ca.crt&sslcrl=@revoked.crl | revoked
          127.0.0.1 | sslmode=require&sslrootcert=@ca.crt&sslcrldir=@lists     | TLSv1.3
          127.0.0.1 | sslmode=require&sslrootcert=@ca.crt&sslcrldir=@          | revocation status
          127.0.0.1 | ssl_max_protocol_version=TLSv1.2                         | TLSv1.2
          127.0.0.1 | ssl_min_protocol_version=TLSv1.3                         | TLSv1.3
          127.0.0.1 | sslcert=@client.crt&sslkey=@client.key                   | TLSv1.3 /CN=client
          127.0.0.1 | sslcert=@client.crt&sslkey=@client.key&sslrootcert=@ca.crt | TLSv1.3 /CN=client
          127.0.0.1 | sslkey=@client.p12&sslpassword=word&sslrootcert=@ca.crt  | TLSv1.3 /CN=client
          127.0.0.1 | sslkey=@client.p12&sslpassword=wrong&sslrootcert=@ca.crt | SSL error
          127.0.0.1 | sslcert=@client.crt&sslkey=@old.key                      | openssl pkcs8
          127.0.0.1 | sslcert=@client.crt&sslkey=@client.key&sslcertmode=disable&sslsni=1 | TLSv1.3.
          127.0.0.1 | channel_binding=require                                  | Channel binding is required
          127.0.0.1 | require_auth=scram-sha-256                               | requireAuth
          127.0.0.1 | gssencmode=require                                       | GSS
          127.0.0.1 | target_session_attrs=standby                             | Could not find a server
          """)
  void connectionIsAsSecureAsTheUrlSays(String host, String query, String result) {
    assertThat(connect("postgres", host, query)).contains(result);
    assertThat(connect("jdbc:postgresql", host, query)).contains(result);
  }

  @Test
  void systemStandsForTheTrustStoreOfTheJvmAndChecksTheHostName() throws Exception {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    try (var in = Files.newInputStream(folder.resolve("ca.crt"));
        var out = Files.newOutputStream(folder.resolve("trusted"))) {
      var reader = CertificateFactory.getInstance("X.509");
      store.setCertificateEntry("ca", reader.generateCertificate(in));
      store.store(out, new char[0]);
    }
    var before = Optional.ofNullable(System.setProperty(TRUST_STORE, folder + "/trusted"));
    try {
      assertThat(connect("postgres", "127.0.0.1", "sslrootcert=system")).isEqualTo("TLSv1.3.");
      assertThat(connect("postgres", "localhost", "sslrootcert=system"))
          .contains("could not be verified");
    } finally {
      before.ifPresentOrElse(
          old -> System.setProperty(TRUST_STORE, old), () -> System.clearProperty(TRUST_STORE));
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
