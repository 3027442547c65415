package dev.inorder.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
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
          host=h&port=5432&dbname=o             | ?host=h&port=5432&dbname=o
          host=other                            | !the parameter host names another host
          host=other                            | !not where the parameter host points
          host=h,other                          | !names another host
          host=/run/postgresql                  | !only TCP
          hostaddr=192.0.2.1                    | !the parameter hostaddr names another host
          port=5433                             | !names another port
          PGPORT=5433                           | !names another port
          dbname=other                          | !names another database
          Host=other                            | !did you mean host?
          user=u&password=p                     | ?user=u&password=p
          passfile=/madeup                      | ``
          pgbouncer=true&connection_limit=1&pool_timeout=9 | ?pgbouncer=true&connection_limit=1&pool_timeout=9
          pool=5&socket_timeout=5&currentschema=s | ?pool=5&socket_timeout=5&currentschema=s
          ssl=require                           | ?sslmode=require
          sslmode=verify-ca&ssl=require         | ?sslmode=verify-ca
          service=madeup                        | !names a service that is not in
          require_auth=md5                      | ?requireAuth=md5
          channel_binding=require               | ?channelBinding=require
          channel_binding=madeup                | !must be disable or prefer or require
          chanel_binding=require                | !did you mean channel_binding?
          connect_timeout=10                    | ?connectTimeout=10
          connect_timeout=10s                   | !a number of seconds
          client_encoding=LATIN1                | ``
          options=-c%20work_mem%3D8MB&keepalives=0 | ?options=-c+work_mem%3D8MB&tcpKeepAlive=false
          application_name=a&fallback_application_name=b | ?ApplicationName=a
          fallback_application_name=b           | ?ApplicationName=b
          keepalives_idle=1&keepalives_interval=1&keepalives_count=1&tcp_user_timeout=1 | ``
          replication=off                       | ``
          replication=database                  | !replication, which must be false
          gssencmode=require&krbsrvname=k&gsslib=gssapi | ?gssEncMode=require&kerberosServerName=k&gsslib=gssapi
          gssdelegation=1                       | !gssdelegation, which must be 0
          sslmode=                              | !sslmode, which must be
          sslmode=required                      | !sslmode, which must be
          ssl_mode=require                      | !did you mean sslmode?
          sslaccept=strict                      | !unknown parameter named sslaccept
          password=a&sslmadeup=1                | !has an unknown parameter;
          ssl=1                                 | !ssl, which must be true or false
          requiressl=1                          | ?sslmode=require
          sslmode=verify-ca&requiressl=1        | ?sslmode=verify-ca
          sslnegotiation=direct                 | !needs sslmode=require
          sslnegotiation=direct&sslmode=require | ?sslNegotiation=direct&sslmode=require
          sslcompression=1&requirepeer=postgres | ``
          sslcert=madeup                        | !sslcert that does not exist
          sslkey=madeup                         | !sslkey that does not exist
          sslpassword=p                         | ?sslpassword=p
          sslkeylogfile=madeup                  | !not supported
          sslcertmode=disable                   | ?sslcert=&sslkey=
          sslcertmode=require                   | !must be allow or disable
          sslrootcert=system                    | ?sslrootcert=system&sslmode=verify-full
          sslrootcert=system&sslmode=require    | !needs sslmode=verify-full
          sslrootcert=system&sslmode=verify-ca  | !needs sslmode=verify-full
          sslrootcert=system&sslmode=disable    | !needs sslmode=verify-full
          sslrootcert=madeup&sslmode=require    | !sslrootcert that does not exist
          sslrootcert=system&sslfactory=org.postgresql.ssl.NonValidatingFactory | !would ignore sslrootcert
          sslcrl=pom.xml                        | !needs sslrootcert
          sslcrldir=madeup&sslmode=verify-ca    | !sslcrldir that does not exist
          sslsni=0                              | ?sslsni=0
          ssl_min_protocol_version=TLSv1.3&ssl_max_protocol_version=TLSv1.2 | !above its
          ssl_max_protocol_version=TLSv1.1      | !must be TLSv1.2 or TLSv1.3
          min_protocol_version=3.0&max_protocol_version=latest | ``
          min_protocol_version=3.2              | !must be 3.0
          scram_client_key=madeup               | !not supported
          scram_server_key=madeup               | !not supported
          oauth_issuer=madeup                   | !not supported
          oauth_client_id=madeup                | !not supported
          oauth_client_secret=madeup            | !not supported
          oauth_scope=madeup                    | !not supported
          target_session_attrs=read-write       | ?targetServerType=primary
          target_session_attrs=madeup           | !must be any or read-write
          load_balance_hosts=random             | ``
          prepareThreshold=0&currentSchema=s    | ?prepareThreshold=0&currentSchema=s
          socketFactory=a.B&instance=i          | ?socketFactory=a.B&instance=i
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
          postgres://h/o?schema=s&pgbouncer=true |                   | ?currentSchema=s&pgbouncer=true
          postgres://h/o?ssl=true&sslrootcert=pom.xml | PGSSLMODE=require | ?ssl=true&sslrootcert=pom.xml
          postgres://h/o?ssl=true&sslrootcert=pom.xml | PGREQUIRESSL=1 | ?ssl=true&sslrootcert=pom.xml
          postgres://h/o?ssl=true            | PGSSLMODE=verify-full | ?ssl=true&sslmode=verify-full
          postgres://h/o?sslrootcert=system  | PGSSLMODE=require     | ?sslrootcert=system&sslmode=verify-full
          postgres://h/o?sslmode=disable     | PGSSLROOTCERT=system  | ?sslmode=disable
          postgres://h/o?sslmode=disable     | PGSSLNEGOTIATION=direct | ?sslmode=disable
          postgres://h/o?sslmode=require     | PGSSLCERT=madeup      | ?sslmode=require
          postgres://h/o?sslmode=require     | PGSSLROOTCERT=pom.xml | ?sslmode=require&sslrootcert=pom.xml
          postgres://h/o?schema=s            | PGOPTIONS=-csearch_path=t | ?currentSchema=s
          postgres://u@h/o                   | PGOPTIONS=-crole=r    | ?user=u
          postgres://h/o?ssl=true            |                       | ?ssl=true&sslmode=require
          postgres://h/o?ssl=true            | PGSSLMODE=disable     | ?ssl=true&sslmode=require
          jdbc:postgresql://h/o?ssl=true     |                       | ?ssl=true
          postgres:///o?host=h&port=5433     |                       | !names another host
          postgres://%2Frun%2Fpostgresql/o   |                       | !instead of a socket folder
          postgres:///o                      | PGHOST=madeup         | !the variable PGHOST names another host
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
          postgres://h/o                     | PGSSLMODE=madeup      | !from the variable PGSSLMODE
          postgres://h/o?sslmode=verify-ca   | PGSSLMODE=require     | ?sslmode=verify-ca
          postgres://h/o                     | PGSSLROOTCERT=system  | ?sslrootcert=system&sslmode=verify-full
          postgres://h/o                     | PGCHANNELBINDING=require | ?channelBinding=require
          postgres://h/o?passfile=f          | PGPASSFILE=f          | ``
          jdbc:postgresql://h/o              | PGPORT=5433           | ``
          """)
  void libpqFormTakesWhatItOmitsFromVariables(
      String url, @Nullable String variable, String result) {
    var parts = (variable == null ? "NONE=" : variable).split("=", 2);
    assertResult(url, Map.of(parts[0], parts[1]), result);
  }

  @Test
  void rootCertificateInTheHomeFolderCountsIfTlsIsRequired() throws IOException {
    Files.createFile(Files.createDirectory(home.resolve(".postgresql")).resolve("root.crt"));
    assertThat(read("postgres://h/o?sslmode=require", Map.of()))
        .containsPattern("sslrootcert=.*root.crt$");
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
      assertResult(
          "postgres://h/o?service=s",
          Map.of(),
          "?service=s&sslrootcert=system&sslmode=verify-full");
      assertResult("postgres:///o?service=s", Map.of(), "!its service file names another host");
      assertResult("jdbc:postgresql:o?service=s", Map.of(), "!its service file names another host");
      assertThat(read("jdbc:postgresql://?service=s", Map.of())).endsWith("sslmode=verify-full");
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
