package dev.inorder.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseUrlTest {
  @TempDir Path home;

  /** A result that starts with ! is part of a refusal. Both forms of URL must agree. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          host=other                            | !has the parameter host; name the server
          host=/run/postgresql                  | !Unix sockets are not supported
          hostaddr=192.0.2.1                    | !has the parameter hostaddr
          port=5433                             | !has the parameter port
          PGPORT=5433                           | !has the parameter PGPORT
          dbname=other                          | !has the parameter dbname
          user=u&password=p                     | ?user=u&password=p
          passfile=/madeup                      | !unknown parameter named passfile
          pgbouncer=true&connection_limit=1&pool_timeout=9 | ``
          currentschema=s                       | !did you mean currentSchema?
          ssl=require                           | ?sslmode=require
          sslmode=verify-ca&ssl=require         | ?sslmode=verify-ca
          service=madeup                        | !names a service
          require_auth=md5                      | !did you mean requireAuth?
          requireAuth=md5                       | ?requireAuth=md5
          channel_binding=require               | ?channelBinding=require
          channel_binding=madeup                | !must be disable or prefer or require
          chanel_binding=require                | !did you mean channelBinding?
          connect_timeout=10                    | ?connectTimeout=10
          connect_timeout=10s                   | !a number of seconds
          options=-c%20work_mem%3D8MB&application_name=a | ?options=-c+work_mem%3D8MB&ApplicationName=a
          keepalives_idle=1                     | !unknown parameter named keepalives_idle
          gssencmode=require                    | !did you mean gssEncMode?
          target_session_attrs=read-write       | !one of the PostgreSQL JDBC driver's
          sslmode=                              | !sslmode, which must be
          sslmode=required                      | !sslmode, which must be
          ssl_mode=require                      | !did you mean sslmode?
          sslaccept=strict                      | !unknown parameter named sslaccept
          password=a&sslmadeup=1                | !has an unknown parameter;
          ssl=1                                 | !ssl, which must be true or false
          requiressl=1                          | !unknown parameter named requiressl
          sslnegotiation=direct                 | !did you mean sslNegotiation?
          sslNegotiation=direct                 | !needs sslmode=require
          sslNegotiation=direct&sslmode=require | ?sslNegotiation=direct&sslmode=require
          sslcert=madeup                        | !sslcert that does not exist
          sslkey=madeup                         | !sslkey that does not exist
          sslpassword=p                         | ?sslpassword=p
          sslcertmode=disable                   | !unknown parameter named sslcertmode
          sslrootcert=system                    | ?sslrootcert=system&sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory
          sslrootcert=system&sslmode=require    | !needs sslmode=verify-full
          sslrootcert=system&sslmode=verify-ca  | !needs sslmode=verify-full
          sslrootcert=system&sslmode=disable    | !needs sslmode=verify-full
          sslrootcert=system&sslcert=pom.xml    | !needs a file as sslrootcert
          sslrootcert=pom.xml                   | ?sslrootcert=pom.xml&sslmode=verify-ca
          sslrootcert=pom.xml&sslmode=require   | ?sslrootcert=pom.xml&sslmode=verify-ca
          sslrootcert=madeup&sslmode=require    | !sslrootcert that does not exist
          sslrootcert=system&sslfactory=org.postgresql.ssl.NonValidatingFactory | !would ignore sslrootcert
          sslrootcert=pom.xml&sslfactory=org.postgresql.ssl.NonValidatingFactory | !would ignore sslrootcert
          sslcrl=pom.xml                        | !unknown parameter named sslcrl
          ssl_min_protocol_version=TLSv1.3      | !unknown parameter named ssl_min_protocol_version
          prepareThreshold=0&currentSchema=s    | ?prepareThreshold=0&currentSchema=s
          socketFactory=a.B&instance=i          | ?socketFactory=a.B&instance=i
          socketFactory=a.B&sslcrl=madeup       | !unknown parameter named sslcrl
          password=madeup%00                    | !not a valid PostgreSQL URL
          """)
  void parameterIsHonouredDroppedOrRefused(String query, String result) {
    assertResult("postgres://h/o?" + query, Map.of(), result);
    assertResult("jdbc:postgresql://h/o?" + query, Map.of(), result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          postgres://u:p%40@h/o?sslaccept=strict |                   | !unknown parameter named sslaccept
          postgres://u:p@h/o?password=a&sslmadeup=1 |                | !has an unknown parameter;
          postgres://h/o?sslmadeup=1@h       |                       | !has an unknown parameter;
          postgres://h/o?schema=s&pgbouncer=true |                   | ?currentSchema=s
          jdbc:postgresql://h/o?schema=s     |                       | !write currentSchema
          postgres://h/o?ssl=true&sslrootcert=pom.xml | PGSSLMODE=require | ?ssl=true&sslrootcert=pom.xml
          postgres://h/o?ssl=true            | PGSSLMODE=verify-full | ?ssl=true&sslmode=verify-full
          postgres://h/o?ssl=true            | PGSSLMODE=verify-ca   | ?ssl=true&sslmode=verify-ca
          postgres://h/o?sslmode=require     | PGSSLCERT=madeup      | !sslcert that does not exist
          postgres://h/o?sslmode=require     | PGSSLROOTCERT=pom.xml | ?sslmode=verify-ca&sslrootcert=pom.xml
          postgres://h/o                     | PGREQUIRESSL=1        | !cannot follow the variable PGREQUIRESSL
          postgres://h/o                     | PGSSLCRL=madeup       | !cannot follow the variable PGSSLCRL
          postgres://h/o?ssl=true            |                       | ?ssl=true&sslmode=require
          postgres://h/o?ssl=true            | PGSSLMODE=disable     | ?ssl=true&sslmode=require
          jdbc:postgresql://h/o?ssl=true     |                       | ?ssl=true
          postgres://%2Frun%2Fpostgresql/o   |                       | !instead of a socket folder
          postgres:///o                      | PGHOST=madeup         | !the variable PGHOST
          postgres://h/o                     | PGHOST=other          | ``
          postgres://h/o                     | PGHOSTADDR=192.0.2.1  | ``
          postgres:///o                      | PGHOSTADDR=192.0.2.1  | !PGHOSTADDR
          postgres://h/o                     | PGPORT=5433           | !PGPORT
          postgres://h/o                     | PGPORT=5432           | ``
          postgres://u@h                     | PGDATABASE=madeup     | !PGDATABASE
          postgres://h/o                     | PGUSER=madeup         | !PGUSER
          postgres://u@h/o                   | PGUSER=other          | ?user=u
          postgres://h/o                     | PGSERVICE=madeup      | !PGSERVICE
          postgres://h/o                     | PGOPTIONS=-csearch_path=s | !PGOPTIONS
          postgres://h/o                     | PGPASSWORD=p          | ?password=p
          postgres://h/o                     | PGSSLMODE=require     | ?sslmode=require
          postgres://h/o                     | PGSSLMODE=madeup      | !has the variable PGSSLMODE, which must be
          postgres://h/o?sslmode=verify-ca   | PGSSLMODE=require     | ?sslmode=verify-ca
          postgres://h/o                     | PGCHANNELBINDING=require | ?channelBinding=require
          jdbc:postgresql://h/o              | PGPORT=5433           | ``
          """)
  void libpqFormTakesWhatItOmitsFromVariables(
      String url, @Nullable String variable, String result) {
    var parts = (variable == null ? "NONE=" : variable).split("=", 2);
    assertResult(url, Map.of(parts[0], parts[1]), result);
  }

  @Test
  void orderOfTheVariablesDoesNotWeakenTheMode() {
    var variables = new LinkedHashMap<String, String>();
    variables.put("PGSSLMODE", "verify-ca");
    variables.put("PGSSLROOTCERT", "pom.xml");
    for (var environment : List.of(variables, variables.reversed())) {
      assertThat(read("postgres://h/o?ssl=true", environment))
          .endsWith("?ssl=true&sslrootcert=pom.xml");
    }
  }

  @Test
  void spaceAfterTheLastPasswordIsRefused() {
    assertResult("jdbc:postgresql://h/o?password=madeup ", Map.of(), "!write it as %20");
  }

  @Test
  void revocationListInTheHomeFolderIsNotIgnored() throws IOException {
    Files.createFile(Files.createDirectory(home.resolve(".postgresql")).resolve("root.crl"));
    assertResult("postgres://h/o?sslrootcert=pom.xml", Map.of(), "!reads no revocation list");
  }

  @Test
  void rootCertificateInTheHomeFolderCountsIfTlsIsRequired() throws IOException {
    Files.createFile(Files.createDirectory(home.resolve(".postgresql")).resolve("root.crt"));
    assertThat(read("postgres://h/o?sslmode=require", Map.of()))
        .containsPattern("sslmode=verify-ca&sslrootcert=.*root.crt$");
    assertResult("postgres://h/o", Map.of(), "");
  }

  @Test
  void sslTrueKeepsVerifyingWithTheDriversRootCertificateIfHomeIsElsewhere(@TempDir Path other)
      throws IOException {
    Files.createFile(Files.createDirectory(other.resolve(".postgresql")).resolve("root.crt"));
    var before = System.setProperty("user.home", other.toString());
    try {
      assertThat(read("postgres://h/o?ssl=true", Map.of()))
          .contains("sslrootcert=")
          .doesNotContain("sslmode");
    } finally {
      System.setProperty("user.home", before);
    }
  }

  @Test
  void serviceFileIsCheckedLikeTheUrl() throws IOException {
    var file = Files.writeString(home.resolve("services"), "[s]\nhost=h\nsslrootcert=system\n");
    System.setProperty("org.postgresql.pgservicefile", file.toString());
    try {
      assertResult("postgres:///o?service=s", Map.of(), "!jdbc:postgresql://?service=NAME");
      assertResult("jdbc:postgresql:o?service=s", Map.of(), "!jdbc:postgresql://?service=NAME");
      assertThat(read("jdbc:postgresql://?service=s", Map.of()))
          .contains("sslmode=verify-full", "DefaultJavaSSLFactory");
    } finally {
      System.clearProperty("org.postgresql.pgservicefile");
    }
  }

  private void assertResult(String url, Map<String, String> variables, String result) {
    if (result.startsWith("!")) {
      assertThatThrownBy(() -> read(url, variables))
          .isInstanceOf(SettingsInvalid.class)
          .hasMessageStartingWith("DB ")
          .hasMessageContaining(result.substring(1))
          .hasMessageNotContaining("madeup");
    } else {
      var expected = "jdbc:postgresql://h/o" + result;
      assertThat(read(url, variables)).isEqualTo(expected);
      assertThat(read(expected, variables)).isEqualTo(expected);
    }
  }

  private String read(String url, Map<String, String> variables) {
    var environment = new HashMap<>(variables);
    environment.put("HOME", home.toString());
    return DatabaseUrl.toJdbc(new Setting("DB", url, ignored -> {}), environment);
  }
}
