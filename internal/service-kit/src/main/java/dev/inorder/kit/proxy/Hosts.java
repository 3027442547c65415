package dev.inorder.kit.proxy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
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
    return host.contains(":") ? ipv6(host) : ipv4(host, Long::parseLong);
  }

  /**
   * Whether a proxy would take the host for another machine than the user means. That holds for
   * loopback in any spelling, and for a name without a dot, such as a Compose service's.
   */
  static boolean isLocal(String host) {
    return !(host.contains(".") || host.contains(":"))
        || bare(host).matches("(.*\\.)?localhost(\\.localdomain)?")
        || Stream.of(address(host), ipv4(host, Long::decode))
            .flatMap(Optional::stream)
            .anyMatch(address -> address.isLoopbackAddress() || address.isAnyLocalAddress());
  }

  /** The JDK never resolves a host in brackets. */
  private static Optional<InetAddress> ipv6(String host) {
    try {
      return Optional.of(InetAddress.getByName("[" + bare(host) + "]"));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** Reads up to four numbers. The last one fills the remaining bytes, as in {@code 127.1}. */
  private static Optional<InetAddress> ipv4(String host, ToLongFunction<String> number) {
    if (!bare(host).matches("\\d\\w*(\\.\\d\\w*){0,3}")) {
      return Optional.empty();
    }
    try {
      var parts = Stream.of(bare(host).split("\\.")).mapToLong(number).toArray();
      long address = 0;
      for (int i = 0; i < parts.length; i++) {
        int bits = i < parts.length - 1 ? Byte.SIZE : Integer.SIZE - i * Byte.SIZE;
        if (parts[i] >= 1L << bits) {
          return Optional.empty();
        }
        address = (address << bits) | parts[i];
      }
      return Optional.of(
          InetAddress.getByAddress(ByteBuffer.allocate(4).putInt((int) address).array()));
    } catch (NumberFormatException | UnknownHostException e) {
      return Optional.empty();
    }
  }
}
