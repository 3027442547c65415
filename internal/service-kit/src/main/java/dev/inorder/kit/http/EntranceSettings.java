package dev.inorder.kit.http;

import dev.inorder.kit.http.AllowedHosts.Reach;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.service.VariableNames;
import dev.inorder.kit.tls.ServerKey;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** The access control settings that every service has. */
public final class EntranceSettings {
  private static final int LARGEST_LIMIT = 1_000_000;

  private EntranceSettings() {}

  private enum Guarded {
    HERE,
    SUBNET,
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
    var reach = guarded == Guarded.HERE ? Reach.LOOPBACK : Reach.NETWORK;
    if (tokens.isEmpty()
        && reach == Reach.LOOPBACK
        && !isLoopback(settings.get(service + "_HOST", host))) {
      throw unprotected(settings, service);
    }
    Consumer<Request> check = new AllowedHosts(settings, service, host, reach);
    if (guarded == Guarded.SUBNET) {
      check = check.andThen(new OwnSubnets(settings.get(service + "_GUARDED", "").name()));
    }
    var limit = settings.optionalInteger(service + "_RATE_LIMIT", 1, LARGEST_LIMIT);
    return new Entrance(host, port, tokens, check, tls(settings, service), limit);
  }

  private static Optional<SSLContext> tls(Settings settings, String service) {
    var certificate = service + "_TLS_CERTIFICATE";
    var key = service + "_TLS_KEY";
    if (!settings.has(certificate) && !settings.has(key)) {
      return Optional.empty();
    }
    if (!settings.has(certificate) || !settings.has(key)) {
      throw settings
          .get(certificate, "")
          .fault("and %s must be set together".formatted(settings.get(key, "").name()));
    }
    return Optional.of(
        settings.pem(certificate, file -> ServerKey.read(file, settings.file(key, ""))));
  }

  /** The advice uses a file's keys if the host came from a file. */
  private static SettingsInvalid unprotected(Settings settings, String service) {
    var host = settings.get(service + "_HOST", "");
    var remedy =
        host.name().equals(service + "_HOST")
            ? "%1$s_TOKENS, or %1$s_GUARDED=elsewhere".formatted(service)
            : "%s, or %s: elsewhere"
                .formatted(
                    settings.get(service + "_TOKENS", "").name(),
                    settings.get(service + "_GUARDED", "").name());
    return host.fault(
        "is \"%s\", which other hosts can reach, but no tokens are configured: set %s if access is controlled externally"
            .formatted(host.text(), remedy));
  }

  private static boolean isLoopback(Setting host) {
    try {
      return InetAddress.getByName(host.text()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw host.invalid("a host name or an address of this machine");
    }
  }
}
