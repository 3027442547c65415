package dev.inorder.kit.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here connects or resolves a name. */
class ProxiesTest {
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *                       | https://a.test            | true
          a.test                  | https://A.test.           | true
          a.test                  | http://my_app.a.test:8080 | true
          a.test                  | https://ba.test           | false
          .a.test                 | https://a.test            | true
          .A.test.                | https://b.a.test          | true
          *.a.test                | https://b.a.test          | true
          *.a.test                | https://a.test            | false
          a.test:443              | https://a.test            | true
          a.test:443              | http://a.test             | false
          x.test , y.test a.test, | https://a.test            | true
          bücher.test             | https://xn--bcher-kva.test| true
          192.0.2.7               | http://192.0.2.7:81       | true
          192.0.2.7:80            | http://192.0.2.7:81       | false
          2.7                     | http://192.0.2.7          | false
          192.0.2.1/25            | http://192.0.2.127        | true
          192.0.2.0/25            | http://192.0.2.128        | false
          0.0.0.0/0               | http://a.test             | false
          0.0.0.0/0               | http://[2001:db8::1]      | false
          2001:db8::/32           | http://[2001:db8::1]:81   | true
          2001:db8:0::1           | http://[2001:db8::1]      | true
          [2001:db8::1]:81        | http://[2001:db8::1]:81   | true
          [2001:db8::1]:81        | http://[2001:db8::1]      | false
          """)
  void noProxyExemptsWhatItLists(String list, String url, boolean isDirect) {
    assertThat(select(url, Map.of("ALL_PROXY", "p.test:1", "NO_PROXY", list)).isEmpty())
        .isEqualTo(isDirect);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "LOCALHOST.",
        "app.localhost",
        "127.0.0.1",
        "127.9.9.9",
        "127.1",
        "0x7f.1",
        "0177.0.0.1",
        "2130706433",
        "[::1]",
        "[::ffff:127.0.0.1]",
        "0.0.0.0",
        "[::]",
        "producer-service",
        "orders_node"
      })
  void loopbackAndServiceNamesNeverGoToAProxy(String host) {
    var proxies = Proxies.from(new Settings(Map.of("HTTP_PROXY", "http://p.test/proxy.pac")));

    assertThat(proxies.select(URI.create("http://" + host + ":8081"))).isEmpty();
  }

  @Test
  void theMostSpecificVariableCountsAndBothListsDo() {
    var variables =
        Map.of(
            "https_proxy",
            "a.test:1",
            "HTTPS_PROXY",
            "b.test:1",
            "http_proxy",
            " ",
            "ALL_PROXY",
            "c.test:1",
            "no_proxy",
            "x.test",
            "NO_PROXY",
            "y.test");

    assertThat(select("https://z.test", variables).orElseThrow().variable())
        .isEqualTo("https_proxy");
    assertThat(select("http://z.test", variables).orElseThrow().variable()).isEqualTo("ALL_PROXY");
    assertThat(select("http://x.test", variables)).isEmpty();
    assertThat(select("http://y.test", variables)).isEmpty();
    assertThat(select("https://z.test", Map.of("HTTP_PROXY", "a.test:1"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          p.test:3128                     | p.test:3128        |
          HTTP://my_proxy/                | my_proxy:80        |
          "http://[2001:db8::1]:8080"     | [2001:db8::1]:8080 |
          ann:s3cret@p.test:1             | p.test:1           | s3cret
          http://ann:a%40b+c%@p.test:1    | p.test:1           | a@b+c%
          http://ann:a@b:c/d#e?f@p.test:1 | p.test:1           | a@b:c/d#e?f
          """)
  void valuesAreReadAsPeopleWriteThem(String value, String address, String password) {
    var proxy = select("http://a.test", Map.of("HTTP_PROXY", value)).orElseThrow();

    assertThat(proxy).hasToString("the proxy " + address + " (HTTP_PROXY)");
    assertThat(proxy.login().map(ForwardProxy.Login::password))
        .isEqualTo(Optional.ofNullable(password));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://ann:s3cret",
        "ann:s3cret@p.test:99999",
        "ftp://ann:s3cret@p.test",
        "http://ann:s3cret@",
        "3128",
        "http://ann:s3cret@p.test/proxy.pac",
        "http://ann:s3cret@[1:2]:1",
        "socks5h://ann:s3cret@p.test:1080",
        "https://ann:s3cret@p.test"
      })
  void unusableValueIsRefusedWithoutItsPassword(String value) {
    assertThatThrownBy(() -> select("https://a.test", Map.of("HTTPS_PROXY", value)))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith("HTTPS_PROXY ")
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void socksProxyForAllProgramsIsIgnoredWithAWarning() {
    assertThat(select("https://a.test", Map.of("all_proxy", "socks5://ann:s3cret@p.test:1")))
        .isEmpty();
    assertThat(warnings).singleElement().asString().contains("all_proxy").doesNotContain("s3cret");
  }

  @Test
  void entryWithoutAMeaningIsReportedAndTheOthersCount() {
    assertThat(select("http://a.test", Map.of("HTTP_PROXY", "p.test", "no_proxy", "10.*,a.test")))
        .isEmpty();
    assertThat(warnings).singleElement().asString().contains("no_proxy", "\"10.*\"");
  }

  private Optional<ForwardProxy> select(String url, Map<String, String> variables) {
    return Proxies.from(new Settings(variables, warnings::add)).select(URI.create(url));
  }
}
