package dev.inorder.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whom a service serves without tokens. NodeTest checks that each port applies these rules. */
class WithoutTokensTest {
  private static final Route ROUTE =
      Route.get(Role.ANYBODY, "/", _ -> Response.text(200, "text/plain", "served"));

  private record Head(String host, String address, boolean isTrusted) implements Request.Head {
    @Override
    public String method() {
      return "GET";
    }

    @Override
    public String path() {
      return "/";
    }

    @Override
    public String query() {
      return "";
    }

    @Override
    public Optional<String> header(String name) {
      return Optional.of(host).filter(_ -> name.equals("Host"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8081, true, true",
    "LOCALHOST, true, true",
    "shop.localhost.:8081, true, true",
    "127.0.0.1:8081, true, true",
    "[::1]:8081, true, true",
    "[::1], true, true",
    "host.docker.internal:8081, true, true",
    "orders.example:443, true, true",
    "eu.shop.example, true, true",
    "producer-service:8081, false, true",
    "orders.shop.svc, false, true",
    "orders.shop.svc.cluster.local.:8081, false, true",
    "foreign.example:8081, false, false",
    "foreign.:8081, false, false",
    "localhost.foreign.example, false, false",
    "127.0.0.1.foreign.example, false, false",
    "www.orders.example, false, false",
    "myshop.example, false, false"
  })
  void hostMustBeOneThatNoStrangerCanRegister(String host, boolean onLoopback, boolean inNetwork)
      throws Exception {
    var head = new Head(host, "127.0.0.1", false);
    var listed = "Orders.example, *.shop.example";

    assertThat(isServed(head, Map.of("RELAY_ALLOWED_HOSTS", listed))).isEqualTo(onLoopback);
    for (var guarded : List.of("elsewhere", "subnet")) {
      assertThat(isServed(head, Map.of("RELAY_ALLOWED_HOSTS", listed, "RELAY_GUARDED", guarded)))
          .isEqualTo(inNetwork);
    }
  }

  @Test
  void tokensOrTheApplicationsOwnLoginAllowEveryHost() throws Exception {
    var tokens = Map.of("RELAY_TOKENS", "read:0123456789abcdef");

    assertThat(isServed(new Head("orders.example", "127.0.0.1", false), tokens)).isTrue();
    assertThat(isServed(new Head("orders.example", "127.0.0.1", true), Map.of())).isTrue();
  }

  @Test
  void entryThatIsNoHostNameIsRefused() {
    for (var entry : List.of("*", "orders.example:8081", "http://orders.example")) {
      assertThatThrownBy(() -> entrance(Map.of("RELAY_ALLOWED_HOSTS", entry)))
          .hasMessageContainingAll("RELAY_ALLOWED_HOSTS", "without a port");
    }
  }

  @Test
  void subnetRefusesARoutedClient() throws Exception {
    var subnet = Map.of("RELAY_GUARDED", "subnet");
    var routed = new Head("localhost", "203.0.113.9", false);

    assertThat(isServed(new Head("localhost", "127.0.0.2", false), subnet)).isTrue();
    assertThat(isServed(routed, subnet)).isFalse();
    assertThat(isServed(new Head("localhost", "[2001:db8::9%1]", false), subnet)).isFalse();
    assertThat(isServed(routed, Map.of("RELAY_GUARDED", "elsewhere"))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.16.2, 192.168.31.255, 20, true",
    "192.168.16.2, 192.168.32.0, 20, false",
    "192.168.16.2, 192.168.1.7, 20, false",
    "fd00::2, fd00::1, 64, true",
    "::1, 0.0.0.1, 0, false"
  })
  void subnetEndsAtItsPrefix(String own, String client, int bits, boolean isInside) {
    assertThat(
            OwnSubnets.sharePrefix(InetAddress.ofLiteral(own), InetAddress.ofLiteral(client), bits))
        .isEqualTo(isInside);
  }

  private static Entrance entrance(Map<String, String> variables) {
    return EntranceSettings.read(new Settings(variables), "RELAY", 80);
  }

  @SuppressWarnings("NullAway") // No check reads the body.
  private static boolean isServed(Head head, Map<String, String> variables)
      throws InterruptedException {
    var route = entrance(variables).guarded(List.of(ROUTE)).getFirst();
    try {
      return route.endpoint().answer(new Request(route, Map.of(), head, null)).status() == 200;
    } catch (RequestRejected e) {
      return false;
    }
  }
}
