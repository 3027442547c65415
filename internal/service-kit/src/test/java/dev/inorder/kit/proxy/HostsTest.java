package dev.inorder.kit.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostsTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 192.0.2.1",
    "192.0.2.010., 192.0.2.10",
    "192.0.513, 192.0.2.1",
    "127.1, 127.0.0.1",
    "4294967295, 255.255.255.255",
    "[::FFFF:192.0.2.1], 192.0.2.1",
    "2001:db8::1, 2001:db8:0:0:0:0:0:1"
  })
  void anAddressIsReadInEachOfItsForms(String host, String address) {
    assertThat(Hosts.address(host).map(InetAddress::getHostAddress)).contains(address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "1a.2b",
        "256.1",
        "1.2.3.256",
        "1.2.3.4.5",
        "4294967296",
        "99999999999999999999",
        "1..2",
        "-1",
        "a:b"
      })
  void aNameOrANumberOutOfRangeIsNoAddress(String host) {
    assertThat(Hosts.address(host)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0177.0.0.1", "0127.0.0.1", "0x7F.1", "0.0"})
  void loopbackIsLocalInDecimalOctalAndHexadecimal(String host) {
    assertThat(Hosts.isLocal(host)).isTrue();
  }
}
