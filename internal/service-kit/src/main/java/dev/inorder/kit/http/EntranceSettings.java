package dev.inorder.kit.http;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.SettingsInvalid;
import dev.inorder.kit.service.VariableNames;
import dev.inorder.kit.tls.ServerKey;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** What every program is told of who may ask it. */
public final class EntranceSettings {
  private static final int LARGEST_LIMIT = 1_000_000;

  private EntranceSettings() {}

  private enum Guarded {
    HERE,
    ELSEWHERE
  }

  /**
   * Reads the variables.
   *
   * @param service the beginning of their names
   * @throws SettingsInvalid if one has no meaning, or if others could reach the program and nobody
   *     would have to say who they are
   */
  public static Entrance read(Settings settings, String service, int usualPort) {
    VariableNames.checkService(settings, service);
    var host = settings.host(service + "_HOST", "127.0.0.1");
    var port = settings.port(service + "_PORT", usualPort);
    var tokens = settings.secrets(service + "_TOKENS", Tokens.RULE, Tokens::parse, Tokens.NONE);
    var guarded = settings.choice(service + "_GUARDED", Guarded.HERE);
    if (tokens.isEmpty() && guarded == Guarded.HERE && !isLoopback(service, host)) {
      throw new SettingsInvalid(
          ("%1$s_HOST is \"%2$s\", which other hosts can reach, but no tokens are configured: set"
                  + " %1$s_TOKENS, or %1$s_GUARDED=elsewhere if access is controlled externally")
              .formatted(service, host));
    }
    var limit = settings.optionalInteger(service + "_RATE_LIMIT", 1, LARGEST_LIMIT);
    return new Entrance(host, port, tokens, tls(settings, service), limit);
  }

  private static Optional<SSLContext> tls(Settings settings, String service) {
    var certificate = service + "_TLS_CERTIFICATE";
    var key = service + "_TLS_KEY";
    if (!settings.has(certificate) && !settings.has(key)) {
      return Optional.empty();
    }
    if (!settings.has(certificate) || !settings.has(key)) {
      throw new SettingsInvalid("%s and %s must be set together".formatted(certificate, key));
    }
    return Optional.of(
        settings.pem(certificate, file -> ServerKey.read(file, settings.file(key, ""))));
  }

  private static boolean isLoopback(String service, String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new SettingsInvalid(
          service + "_HOST", host, "a host name or an address of this machine");
    }
  }
}
