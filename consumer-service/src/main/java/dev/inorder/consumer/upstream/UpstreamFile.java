package dev.inorder.consumer.upstream;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.SourceId;
import dev.inorder.event.Word;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.tls.Authorities;
import dev.inorder.nodefile.ConfigValue;
import dev.inorder.nodefile.Credentials;
import dev.inorder.nodefile.TypeNames;
import dev.inorder.nodefile.UpstreamNames;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A mapping from names to upstreams, in a node's file or in one of its own. All faults are {@link
 * SettingsInvalid}.
 */
public final class UpstreamFile {
  public static final String VARIABLE = "CONSUMER_UPSTREAMS";

  private static final String READER = "CONSUMER_NAME";
  private static final List<String> REMOTE_KEYS = List.of("token", "token_file", "authorities");
  private static final List<String> KEYS =
      List.of("url", "token", "token_file", "authorities", "types", "from");
  private static final int MAX_URL_LENGTH = 2_000;

  private UpstreamFile() {}

  /**
   * Reads the file that the variable names, if it is set.
   *
   * @param own the name of the producer in the same process, which needs no URL
   */
  public static Upstreams fromSetting(Settings settings, Optional<String> own) {
    if (!settings.has(VARIABLE)) {
      return new Upstreams(ServiceName.read(settings, READER), List.of());
    }
    return read(ConfigValue.read(settings.file(VARIABLE, ""), settings), settings, own);
  }

  /** The same for a mapping that is already read. */
  public static Upstreams read(ConfigValue mapping, Settings settings, Optional<String> own) {
    var reader = ServiceName.read(settings, READER);
    var names = UpstreamNames.read(mapping);
    if (names.size() > Upstream.LIMIT) {
      throw mapping.invalid("may have at most %d upstreams".formatted(Upstream.LIMIT));
    }
    if (names.contains("upstreams") && !mapping.get("upstreams").get("from").isPresent()) {
      throw mapping
          .get("upstreams")
          .invalid("is not an upstream; start with their names, without this line");
    }
    if (!names.isEmpty() && reader.isEmpty()) {
      throw new SettingsInvalid(
          "%s needs %s, the name by which the producers know this reader"
              .formatted(VARIABLE, READER));
    }
    return new Upstreams(
        reader, mapping.members().stream().map(member -> upstream(member, own)).toList());
  }

  private static Upstream upstream(ConfigValue entry, Optional<String> own) {
    if (!entry.isMapping()) {
      throw entry.invalid(
          "must be a mapping such as { url: http://orders:8081, from: beginning }"
              + entry.element().butIs());
    }
    entry.allowKeys(KEYS);
    return new Upstream(
        entry.key(), remote(entry, own), types(entry.get("types")), from(entry.get("from")));
  }

  private static Optional<Upstream.Remote> remote(ConfigValue entry, Optional<String> own) {
    if (entry.get("url").isPresent()) {
      var url = url(entry.get("url"));
      return Optional.of(
          new Upstream.Remote(
              url,
              token(entry),
              authorities(entry.get("authorities"), url),
              Proxies.select(entry.settings(), url)));
    }
    // A source ID is that of the node's own producer, whose events a relay used to deliver.
    boolean isId = SourceId.parse(entry.key()).isPresent();
    if (own.filter(name -> isId || name.equals(entry.key())).isEmpty()) {
      throw entry.get("url").invalid("is missing; only a node's own name needs no URL");
    }
    var unused = REMOTE_KEYS.stream().map(entry::get).filter(ConfigValue::isPresent).findFirst();
    if (unused.isPresent()) {
      throw unused.get().invalid("needs a url; a node reads its own feed without either");
    }
    return Optional.empty();
  }

  /**
   * Without a slash at the end. The scheme may be left out, and so may the host if it is this one.
   */
  private static URI url(ConfigValue value) {
    var text = value.text().replaceFirst("^:?(\\d+)$", "127.0.0.1:$1");
    if (text.matches("(?s)([^/]*//)?[^/]*@.*")) {
      throw value.invalid("must not contain a user or password; use token or token_file");
    }
    var scheme = text.matches("[^/]*:443(/.*)?") ? "https://" : "http://";
    var absolute = text.matches("(?is).*://.*|https?[:/].*") ? text : scheme + text;
    return value
        .settings()
        .option(value.name(), absolute.replaceFirst("/+$", ""))
        .url()
        .filter(url -> url.getRawQuery() == null && url.getRawFragment() == null)
        .filter(url -> !url.getRawAuthority().matches(".*:0*"))
        .filter(url -> url.toString().length() <= MAX_URL_LENGTH)
        .orElseThrow(() ->
            value.invalid(
                "must be the producer's http or https URL, such as http://orders:8081, without a query and of at most %d characters"
                    .formatted(MAX_URL_LENGTH)));
  }

  private static Optional<Supplier<String>> token(ConfigValue entry) {
    var inline = entry.get("token");
    var file = entry.get("token_file");
    if (inline.isPresent() && file.isPresent()) {
      throw file.invalid("and token are both given; keep only one of them");
    }
    if (file.isSet()) {
      return Optional.of(Credentials.tokenFile(file));
    }
    if (!inline.isSet()) {
      return Optional.empty();
    }
    var token = Credentials.token(inline);
    return Optional.of(() -> token);
  }

  private static Optional<Authorities> authorities(ConfigValue file, URI url) {
    if (!file.isSet()) {
      return Optional.empty();
    }
    if (!url.getScheme().equals("https")) {
      throw file.invalid("needs a url that starts with https://");
    }
    return Optional.of(Credentials.authorities(file));
  }

  private static Set<String> types(ConfigValue list) {
    var names = list.isPresent() ? TypeNames.read(list) : List.<String>of();
    if (names.size() > Upstream.TYPES_LIMIT) {
      throw list.invalid("may have at most %d flow types".formatted(Upstream.TYPES_LIMIT));
    }
    return Set.copyOf(names);
  }

  private static Definition.From from(ConfigValue value) {
    var rule = "beginning, for the whole history, or now, for new events only";
    if (!value.isPresent()) {
      throw value.invalid("is missing; it must be " + rule);
    }
    return Word.parse(Definition.From.class, value.text().toLowerCase(Locale.ROOT))
        .orElseThrow(() -> value.invalid("must be " + rule));
  }
}
