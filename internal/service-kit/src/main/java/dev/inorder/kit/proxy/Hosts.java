package dev.inorder.kit.proxy;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the host of a URL without resolving it. */
final class Hosts {
  private Hosts() {}

  /** In lower case, and without brackets or a final dot. */
  static String bare(String host) {
    return host.toLowerCase(Locale.ROOT).replaceAll("^\\[|[\\].]$", "");
  }

  /** The address, if the host is one. */
  static Optional<InetAddress> address(String host) {
    return literal(host, InetAddress::ofLiteral);
  }

  /**
   * Whether a proxy would take the host for another machine than the user means. That holds for
   * loopback in any spelling, and for a name without a dot, such as a Compose service's.
   */
  static boolean isLocal(String host) {
    return !(host.contains(".") || host.contains(":"))
        || bare(host).matches("(.*\\.)?localhost(\\.localdomain)?")
        || Stream.of(address(host), literal(host, Inet4Address::ofPosixLiteral))
            .flatMap(Optional::stream)
            .anyMatch(address -> address.isLoopbackAddress() || address.isAnyLocalAddress());
  }

  private static Optional<InetAddress> literal(String host, Function<String, InetAddress> parse) {
    try {
      return Optional.of(parse.apply(bare(host)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
