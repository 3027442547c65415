package dev.inorder.kit.proxy;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Redaction;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.IDN;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the proxy for a request by {@code HTTP_PROXY}, {@code HTTPS_PROXY}, {@code ALL_PROXY} and
 * {@code NO_PROXY}. Names are compared, and never resolved.
 */
public final class Proxies {
  public static final Proxies NONE = new Proxies(Optional.empty(), Optional.empty(), List.of());

  private final Optional<Setting> http;
  private final Optional<Setting> https;
  private final List<Exemption> exemptions;

  private Proxies(Optional<Setting> http, Optional<Setting> https, List<Exemption> exemptions) {
    this.http = http;
    this.https = https;
    this.exemptions = exemptions;
  }

  /** Reads the variables. */
  public static Proxies from(Settings settings) {
    var http = spellings(settings, "HTTP_PROXY").findFirst();
    var https = spellings(settings, "HTTPS_PROXY").findFirst();
    var all = http.isPresent() && https.isPresent() ? Optional.<Setting>empty() : forAll(settings);
    return http.isEmpty() && https.isEmpty() && all.isEmpty()
        ? NONE
        : new Proxies(http.or(() -> all), https.or(() -> all), exemptions(settings));
  }

  /** The proxy for one URL. No variable is read, and so none is refused, if the URL is local. */
  public static Optional<ForwardProxy> select(Settings settings, URI url) {
    return Hosts.isLocal(parts(url).getHost()) ? Optional.empty() : from(settings).select(url);
  }

  /** Whether this class reads the variable. */
  public static boolean isVariable(String name) {
    return name.matches("(HTTPS?|ALL|NO)_PROXY|(https?|all|no)_proxy");
  }

  /** The proxy for an http or https URL; throws like the other form. */
  public Optional<ForwardProxy> select(URI url) {
    var parts = parts(url);
    int port = parts.getPort() < 0 ? parts.getDefaultPort() : parts.getPort();
    return select(url.getScheme(), parts.getHost(), port);
  }

  /**
   * The proxy for a target, or nothing for a direct connection.
   *
   * @throws SettingsInvalid if it is not an HTTP proxy. Other programs read the same variables, so
   *     such a value is refused only where it would be used.
   */
  public Optional<ForwardProxy> select(String scheme, String host, int port) {
    var proxy =
        (scheme.equals("https") ? https : http)
            .filter(ignored -> !Hosts.isLocal(host))
            .filter(ignored -> exemptions.stream().noneMatch(each -> each.covers(host, port)))
            .map(ForwardProxy::parse);
    if (proxy.isPresent() && !proxy.get().url().getScheme().equals("http")) {
      throw new SettingsInvalid(
          "%s has the scheme %s, but only http:// proxies are supported, which also tunnel HTTPS; change it, or add %s to NO_PROXY"
              .formatted(proxy.get().variable(), proxy.get().url().getScheme(), host));
    }
    return proxy;
  }

  /** A URI has neither host nor port if its host has an underscore, but a URL has both. */
  static URL parts(URI url) {
    try {
      return url.toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A SOCKS proxy in this variable is usual, and is meant for the programs that support one. */
  private static Optional<Setting> forAll(Settings settings) {
    var all = spellings(settings, "ALL_PROXY").findFirst();
    var socks = all.filter(setting -> setting.text().matches("(?is)socks\\w*://.*"));
    socks.ifPresent(setting -> setting.warn("is ignored, because SOCKS proxies are not supported"));
    return all.filter(ignored -> socks.isEmpty());
  }

  private static List<Exemption> exemptions(Settings settings) {
    List<Exemption> exemptions = new ArrayList<>();
    for (var setting : spellings(settings, "NO_PROXY").toList()) {
      Stream.of(setting.text().split("[,;\\s]+"))
          .filter(entry -> !entry.isEmpty())
          .forEach(entry ->
              Exemption.parse(entry)
                  .ifPresentOrElse(
                      exemptions::add,
                      () ->
                          setting.warn(
                              "has the entry \"%s\", which is ignored; write a domain, an address or a range such as 10.0.0.0/8"
                                  .formatted(Redaction.of(entry)))));
    }
    return List.copyOf(exemptions);
  }

  /** The lower-case one comes first, as in curl. */
  private static Stream<Setting> spellings(Settings settings, String name) {
    return Stream.of(name.toLowerCase(Locale.ROOT), name)
        .flatMap(each -> settings.find(each).stream());
  }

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
}
