package dev.inorder.kit.http;

import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Refuses a client that was routed here. Before version 28, Docker forwards a neighbour's packets
 * to a port that is published on loopback. They keep their source address, whereas the host's own
 * requests come from the gateway of the container's subnet.
 */
final class OwnSubnets implements Consumer<Request> {
  private final String setting;
  private volatile List<InterfaceAddress> subnets = List.of();

  OwnSubnets(String setting) {
    this.setting = setting;
  }

  @Override
  public void accept(Request request) {
    var client = InetAddress.ofLiteral(request.address().replaceAll("%.*|[\\[\\]]", ""));
    if (contains(client)) {
      return;
    }
    // A running container can join another network.
    subnets = list();
    if (!contains(client)) {
      var detail =
          "the client %s is outside this service's subnets, and %s is subnet; set tokens to serve other machines"
              .formatted(client.getHostAddress(), setting);
      throw new RequestRejected(ProblemCode.FORBIDDEN.problem(detail));
    }
  }

  private boolean contains(InetAddress client) {
    return subnets.stream()
        .anyMatch(own -> sharePrefix(own.getAddress(), client, own.getNetworkPrefixLength()));
  }

  static boolean sharePrefix(InetAddress one, InetAddress other, int bits) {
    byte[] first = one.getAddress();
    byte[] second = other.getAddress();
    return first.length == second.length
        && new BigInteger(1, first).xor(new BigInteger(1, second)).bitLength()
            <= first.length * Byte.SIZE - bits;
  }

  private static List<InterfaceAddress> list() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(each -> each.getInterfaceAddresses().stream())
          .toList();
    } catch (SocketException e) {
      throw new UncheckedIOException("failed to list the network interfaces", e);
    }
  }
}
