package dev.inorder.kafka;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/**
 * Checks that the brokers' ports speak Kafka without TLS. Kafka's client takes the start of a TLS
 * alert or an HTTP response for a length, and ends the process by allocating that much memory.
 */
public final class PortCheck {
  /** The request ApiVersions, which needs no login. */
  private static final byte[] REQUEST = HexFormat.of().parseHex("0000000a00120000000000010000");

  private static final int LARGEST_RESPONSE = 1 << 20;

  private PortCheck() {}

  /**
   * Returns false if no broker responds. With TLS, the handshake is left to check the port.
   *
   * @throws ConfigException if a port speaks another protocol
   */
  public static boolean run(Brokers brokers, int timeoutMs) {
    return brokers.client().getOrDefault("security.protocol", "").matches("(?i).*SSL")
        || Stream.of(brokers.servers().split(" *, *"))
            .map(server -> responds(server.replaceFirst(".*://", ""), timeoutMs))
            .reduce(false, Boolean::logicalOr);
  }

  private static boolean responds(String server, int timeoutMs) {
    int colon = server.lastIndexOf(':');
    try {
      int port = Integer.parseInt(server.substring(colon + 1));
      return Stream.of(InetAddress.getAllByName(server.substring(0, colon)))
          .anyMatch(host -> responds(new InetSocketAddress(host, port), timeoutMs));
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean responds(InetSocketAddress address, int timeoutMs) {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(address, timeoutMs);
      socket.setSoTimeout(timeoutMs);
      socket.getOutputStream().write(REQUEST);
      if (new DataInputStream(socket.getInputStream()).readInt() > LARGEST_RESPONSE) {
        throw new ConfigException(
            "port %d expects TLS or is not Kafka's; correct it, or set security.protocol to SSL or SASL_SSL"
                .formatted(address.getPort()));
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
