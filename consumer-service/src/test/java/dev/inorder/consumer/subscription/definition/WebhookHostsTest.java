package dev.inorder.consumer.subscription.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import java.util.List;
import java.util.Map;
import okhttp3.HttpUrl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares text only; nothing is resolved or requested. */
class WebhookHostsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                  | http://LOCALHOST:9000/          | true
          ''                  | http://127.0.0.2/               | true
          ''                  | http://[0:0::1]/                | true
          ''                  | http://127.0.0.1.example/       | false
          ''                  | http://stock.example/#localhost | false
          stock.example       | http://localhost/               | false
          a, Stock.Example    | https://stock.example:8443/     | true
          stock.example:443   | https://stock.example/          | true
          stock.example:443   | http://stock.example/           | false
          *.shop.example      | http://eu.stock.shop.example/   | true
          *.shop.example      | http://myshop.example/          | false
          *.shop.example:8080 | http://a.shop.example:8080/     | true
          stock_service       | http://stock_service/           | true
          bücher.example      | http://xn--bcher-kva.example/   | true
          """)
  void hostsAreComparedAsTheClientParsesThem(String list, String url, boolean isAllowed) {
    assertThat(hosts(list).allows(HttpUrl.get(url))).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://stock.example", "stock.example/hook", "stock:99999", "a*.example"})
  void malformedEntryNamesTheVariable(String list) {
    assertThatThrownBy(() -> hosts(list)).hasMessageContaining("CONSUMER_WEBHOOK_HOSTS");
  }

  private static WebhookHosts hosts(String list) {
    return WebhookHosts.fromSetting(
        new Settings(Map.of("CONSUMER_WEBHOOK_HOSTS", list)), List.of());
  }
}
