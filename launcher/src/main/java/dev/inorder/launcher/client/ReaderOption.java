package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.http.Tokens;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.terminal.CommandFailed;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * {@code --reader}, for the commands that copy events from the consumers of a producer's readers.
 */
public final class ReaderOption {
  @Option(
      names = "--reader",
      paramLabel = "NAME=URL",
      description =
          "The URL of a reader's consumer, and its token in $INORDER_READER_TOKEN_<NAME> if it needs one."
              + " Repeatable. Default: the URL that the reader reported, without a token.")
  private Map<String, String> urls = new LinkedHashMap<>();

  /** The readers whose URLs were given. */
  public Set<String> names() {
    for (var name : urls.keySet()) {
      // A faulty option is a usage error, and not an unreachable reader.
      given(name);
    }
    return urls.keySet();
  }

  /** How to give the address and the token of a reader. */
  public static String advice(String name) {
    return "give its consumer's URL with --reader %s=URL (and a token, if it needs one, in %s)"
        .formatted(name, variable(name));
  }

  private static String variable(String name) {
    return "INORDER_READER_TOKEN_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /**
   * The consumer of a reader.
   *
   * @throws CommandFailed unless it responds, has that name, and reads this producer
   */
  public Server connect(String name, ReaderList feed, Servers servers) {
    var consumer =
        given(name)
            .or(() ->
                Optional.of(servers)
                    .filter(ignored ->
                        name.equals(feed.response().path("name").asText())
                            && servers.knowsConsumer())
                    .map(Servers::consumer))
            .or(() -> feed.reader(name).flatMap(ReaderOption::reported))
            .orElseThrow(() -> refused("reader %s has reported no URL".formatted(name)));
    var upstreams = upstreams(name, consumer);
    boolean readsThisProducer =
        upstreams
            .path("items")
            .valueStream()
            .anyMatch(each -> each.path("source").asText().equals(feed.source()));
    if (!readsThisProducer || !upstreams.path("name").asText(name).equals(name)) {
      throw refused(
          "%s is not the consumer of this producer's reader %s".formatted(consumer.url(), name));
    }
    return consumer;
  }

  private static JsonNode upstreams(String name, Server consumer) {
    try {
      return consumer.get(Servers.UPSTREAMS);
    } catch (CommandFailed e) {
      // The advice after the cause is for this service's own consumer.
      throw refused(
          "reader %s cannot be read: %s"
              .formatted(name, String.valueOf(e.getMessage()).replaceFirst("(?s); .*", "")));
    }
  }

  private Optional<Server> given(String name) {
    var settings = new Settings(System.getenv());
    return Optional.ofNullable(urls.get(name))
        .map(text -> {
          if (!ServiceName.isValid(name)) {
            throw wrongUse("--reader takes NAME=URL, where NAME is " + ServiceName.RULE);
          }
          var token = settings.secret(variable(name), Tokens.ONE, Tokens::token).map(Supplier::get);
          return consumer(Servers.url(settings.option("--reader " + name, text)), token);
        });
  }

  /** Whoever fetches chooses this URL, so it gets no token. */
  private static Optional<Server> reported(JsonNode reader) {
    return new Setting("url", reader.path("url").asText(), ignored -> {})
        .url()
        .map(url -> consumer(Servers.base(url), Optional.empty()));
  }

  private static Server consumer(URI url, Optional<String> token) {
    var variables = new HashMap<>(System.getenv());
    variables.keySet().removeAll(Set.of(Server.TOKEN, Server.TOKEN + "_FILE"));
    token.ifPresent(text -> variables.put(Server.TOKEN, text));
    return new Server(Service.CONSUMER, url, List.of(new Settings(variables)), Server.READ_TIMEOUT);
  }
}
