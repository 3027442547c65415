package dev.inorder.kit.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxy that one variable names.
 *
 * @param url without credentials
 */
public record ForwardProxy(String variable, URI url, Optional<Login> login) {
  private static final Pattern VALUE =
      Pattern.compile(
          "(?i)(?:(https?|socks[45]?[ah]?)://|(?!\\w+://))(?:([^:]*)(?::(.*))?@)?"
              + "(\\[[0-9a-f:.]+]|[\\w.-]+)(?::(\\d{1,5}))?/*");
  private static final int LARGEST_PORT = 65_535;

  /** The credentials for Basic authentication. */
  public record Login(String user, String password) {
    private String encoded() {
      return Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    @Override
    public String toString() {
      return "***";
    }
  }

  /** Its error never repeats the value, because any part of a malformed one may be the password. */
  static ForwardProxy parse(Setting setting) {
    var value = VALUE.matcher(setting.text());
    if (value.matches()) {
      var scheme = Objects.toString(value.group(1), "http").toLowerCase(Locale.ROOT);
      int port = Integer.parseInt(Objects.toString(value.group(5), "80"));
      var host = value.group(4);
      boolean isHost =
          host.startsWith("[") ? Hosts.address(host).isPresent() : !host.matches("[\\d-]+|\\..*");
      if (isHost && port > 0 && port <= LARGEST_PORT) {
        var password = decoded(Objects.toString(value.group(3), ""));
        return new ForwardProxy(
            setting.name(),
            URI.create(scheme + "://" + host + ":" + port),
            Optional.ofNullable(value.group(2)).map(user -> new Login(decoded(user), password)));
      }
    }
    throw new SettingsInvalid(
        "%s must be a proxy's URL, such as http://proxy.example:3128 or http://USER:PASSWORD@proxy.example:3128; correct or unset it"
            .formatted(setting.name()));
  }

  /** A plus, and a percent sign that begins no escape, stand for themselves. */
  private static String decoded(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  /** For a client of the JDK or OkHttp, which resolves the name each time that it connects. */
  public Proxy address() {
    var parts = Proxies.parts(url);
    return new Proxy(
        Proxy.Type.HTTP,
        InetSocketAddress.createUnresolved(Hosts.bare(parts.getHost()), parts.getPort()));
  }

  /** The value of {@code Proxy-Authorization}, which must never be sent inside a tunnel. */
  public Optional<String> authorization() {
    return login.map(given -> "Basic " + given.encoded());
  }

  /** What the proxy's error pages might quote. */
  public List<String> secrets() {
    return login.stream().flatMap(given -> Stream.of(given.password, given.encoded())).toList();
  }

  /** Whether proxies use this status to deny a request, or to say that they cannot forward it. */
  public static boolean isOwnStatus(int status) {
    return Set.of(403, 407, 502, 503, 504).contains(status);
  }

  /** Why the proxy itself has responded with this status. */
  public String refusal(int status) {
    var advice = status == 407 ? "; check the user and password in " + variable : "";
    return "%s refused the request with status %d%s".formatted(this, status, advice);
  }

  @Override
  public String toString() {
    return "the proxy %s (%s)".formatted(url.getRawAuthority(), variable);
  }
}
