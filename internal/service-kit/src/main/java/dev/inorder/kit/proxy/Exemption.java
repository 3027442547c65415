package dev.inorder.kit.proxy;

import java.math.BigInteger;
import java.net.IDN;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** One entry of {@code NO_PROXY}. */
@FunctionalInterface
interface Exemption {
  Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");
  Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");

  boolean covers(String host, int port);

  static Optional<Exemption> parse(String entry) {
    var withPort = WITH_PORT.matcher(entry);
    if (withPort.matches()) {
      int wanted = Integer.parseInt(withPort.group(2));
      return parse(withPort.group(1))
          .map(hosts -> (host, port) -> port == wanted && hosts.covers(host, port));
    }
    var range = RANGE.matcher(entry);
    if (range.matches()) {
      return Hosts.address(range.group(1))
          .flatMap(first -> range(first, Integer.parseInt(range.group(2))));
    }
    if (entry.equals("*")) {
      return Optional.of((anyHost, anyPort) -> true);
    }
    return Hosts.address(entry).flatMap(one -> range(one, bits(one))).or(() -> domain(entry));
  }

  private static Optional<Exemption> range(InetAddress first, int prefix) {
    int free = bits(first) - prefix;
    return free < 0
        ? Optional.empty()
        : Optional.of((host, ignored) ->
            Hosts.address(host)
                .filter(address -> bits(address) == bits(first))
                .filter(address -> number(address).xor(number(first)).bitLength() <= free)
                .isPresent());
  }

  private static Optional<Exemption> domain(String entry) {
    var name = Hosts.bare(entry.replaceFirst("^\\*?\\.", ""));
    if (!name.matches("(?U)[\\w-]+(\\.[\\w-]+)*")) {
      return Optional.empty();
    }
    try {
      var domain = IDN.toASCII(name);
      return Optional.of((host, ignored) ->
          Hosts.address(host).isEmpty()
              && (Hosts.bare(host).endsWith("." + domain)
                  || (!entry.startsWith("*") && Hosts.bare(host).equals(domain))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static int bits(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }

  private static BigInteger number(InetAddress address) {
    return new BigInteger(1, address.getAddress());
  }
}
