package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Redaction;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.nodefile.NodeVariables;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where the programs are. Every command that asks one of them takes all of these options. */
public final class Servers {
  public static final Query UPSTREAMS = new Query("/upstreams");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--producer",
      paramLabel = "URL",
      description =
          "The producer's URL. Default: $PRODUCER_URL, the node's file, then 127.0.0.1 on $PRODUCER_PORT or 8081.")
  private Optional<String> producer = Optional.empty();

  @Option(
      names = "--consumer",
      paramLabel = "URL",
      description =
          "The consumer's URL. Default: $CONSUMER_URL, the node's file, then 127.0.0.1 on $CONSUMER_PORT or 8082.")
  private Optional<String> consumer = Optional.empty();

  @Mixin private NodeOption node = new NodeOption();

  private Duration readTimeout = Server.READ_TIMEOUT;

  /** Each is kept, so that its version is checked once. */
  private final Map<Service, Server> used = new ConcurrentHashMap<>();

  /** Call it before the first request. */
  public void setReadTimeout(Duration timeout) {
    readTimeout = timeout;
  }

  /** The file of the node that the command is run for, if there is one. */
  public Optional<NodeFile> nodeFile() {
    return node.file();
  }

  public Server producer() {
    return used.computeIfAbsent(Service.PRODUCER, service -> server(service, producer, "8081"));
  }

  public Server consumer() {
    return used.computeIfAbsent(Service.CONSUMER, service -> server(service, consumer, "8082"));
  }

  private Server server(Service service, Optional<String> option, String usualPort) {
    var settings = new Settings(System.getenv());
    var port = settings.get(service.prefix() + "PORT", usualPort);
    var named =
        option
            .map(given -> settings.option("--" + service.word(), given))
            .or(() -> settings.find(service.prefix() + "URL"));
    // The file's token is for the file's address alone.
    var own = node.file().filter(ignored -> named.isEmpty()).map(NodeFile::variables);
    var address =
        named
            .or(() -> own.map(file -> settings.option("the node's file", file.url(service.name()))))
            .orElseGet(() -> settings.option(port.name(), "http://127.0.0.1:" + port.text()));
    return new Server(
        service,
        url(address),
        own.map(NodeVariables::credentials).orElse(List.of(settings)),
        readTimeout);
  }

  static URI url(Setting address) {
    return base(
        address
            .url()
            .orElseThrow(() ->
                wrongUse(
                    "%s gives the invalid address %s; expected a URL such as http://127.0.0.1:8081"
                        .formatted(address.name(), Redaction.of(address.raw())))));
  }

  /** Requests use only the host, port and path, and messages must not show credentials. */
  static URI base(URI url) {
    return URI.create(
        url.getScheme()
            + "://"
            + url.getRawAuthority().replaceFirst(".*@", "")
            + url.getRawPath().replaceAll("/+", "/").replaceFirst("/$", ""));
  }

  /** The options that a pasted command needs to reach the same consumer. */
  public String consumerOptions() {
    return node.given().map(path -> " --node " + Printable.shellQuoted(path.toString())).orElse("")
        + consumer
            .map(ignored -> " --consumer " + Printable.shellQuoted(consumer().url().toString()))
            .orElse("");
  }

  /** The same for both services. */
  public String options() {
    return producerOption()
            .map(url -> " --producer " + Printable.shellQuoted(url.toString()))
            .orElse("")
        + consumerOptions();
  }

  /** The same for one of the consumer's sources. */
  public String optionsFor(String source) {
    return " --source " + Printable.shellQuoted(source) + consumerOptions();
  }

  public List<JsonNode> upstreams() {
    return consumer().get(UPSTREAMS).path("items").valueStream().toList();
  }

  /** The upstream that is read into a source, if there is one. */
  public Optional<JsonNode> upstream(String source) {
    return upstreams().stream()
        .filter(each -> each.path("name").asText().equals(source))
        .findFirst();
  }

  public ReaderList feed() {
    return ReaderList.of(producer());
  }

  public List<Source> sources() {
    return consumer().find(new Query("/sources")).stream()
        .flatMap(found -> found.path("sources").valueStream())
        .map(Source::of)
        .toList();
  }

  /**
   * The keys of the consumer's sources, unless it is only the other end of the producer's relay.
   */
  public Optional<List<String>> independentSources() {
    var sources = sources();
    return Source.anyNamed(sources) || readsOrServesFeeds()
        ? Optional.of(Source.keys(sources))
        : Optional.empty();
  }

  private boolean readsOrServesFeeds() {
    if (!upstreams().isEmpty()) {
      return true;
    }

    try {
      return !feed().hasRelay();
    } catch (CommandFailed e) {
      // A consumer can be used without a producer.
      return false;
    }
  }

  /** The consumer's source that has this producer's events, if it has one. */
  public Optional<Source> ownSource() {
    var own = producerSource();
    return sources().stream().filter(each -> each.isCalled(own)).findFirst();
  }

  /**
   * The source that is meant if none is given: the producer's, or the only upstream.
   *
   * @return nothing if the consumer needs no parameter
   * @throws CommandFailed if there is no such source, or the choice needs a producer that does not
   *     respond
   */
  public Optional<String> source() {
    var sources = sources();
    if (Source.anyNamed(sources)) {
      return Optional.of(chooseAmong(sources));
    }
    try {
      return ofProducer(sources);
    } catch (CommandFailed e) {
      if (readsOrServesFeeds()) {
        return Optional.of(chooseAmong(sources));
      }
      throw e;
    }
  }

  /**
   * The same for a command on the producer's own events, which no other upstream may stand in for.
   */
  public Optional<String> relayedSource() {
    var sources = sources();
    return Source.anyNamed(sources) ? Optional.of(producerSource()) : ofProducer(sources);
  }

  /** A node's own feed is one upstream among the others, unless the producer was named. */
  private String chooseAmong(List<Source> sources) {
    var keys = Source.keys(sources);
    if (keys.size() == 1) {
      return keys.getFirst();
    }
    return findProducerSource()
        .flatMap(own ->
            sources.stream()
                .filter(each -> each.isCalled(own) && (each.name().isEmpty() || namesProducer()))
                .findFirst())
        .flatMap(Source::key)
        .orElseThrow(() ->
            wrongUse(
                "the consumer has several sources; choose one with --source "
                    + String.join(" or --source ", keys)));
  }

  private Optional<String> ofProducer(List<Source> all) {
    var sources = all.stream().map(Source::id).toList();

    if (sources.size() > 1) {
      return Optional.of(requireAmong(sources, producerSourceAmong(sources)));
    }
    // The only source may still be another producer's. The default producer says nothing about a
    // consumer that was named.
    if (sources.stream().anyMatch(Optional::isPresent) && (namesProducer() || !namesConsumer())) {
      findProducerSource().ifPresent(own -> requireAmong(sources, own));
    }
    return Optional.empty();
  }

  /** The URL that {@code --producer} gives, as opposed to a variable or the default. */
  public Optional<URI> producerOption() {
    return producer.map(ignored -> producer().url());
  }

  public boolean namesProducer() {
    return isNamed(Service.PRODUCER, producer);
  }

  public boolean namesConsumer() {
    return isNamed(Service.CONSUMER, consumer);
  }

  /** Whether the failure shows an outage. Nothing need listen at a default address. */
  public boolean isConsumerOutage(CommandFailed failure) {
    return failure.exitCode() == ExitCode.UNAVAILABLE
        && (namesConsumer() || nodeFile().isPresent());
  }

  /** False if only the producer is named: the default consumer need not be its own. */
  public boolean knowsConsumer() {
    return namesConsumer() || !namesProducer();
  }

  private static boolean isNamed(Service service, Optional<String> option) {
    var settings = new Settings(System.getenv());
    return option.isPresent()
        || settings.find(service.prefix() + "URL").isPresent()
        || settings.find(service.prefix() + "PORT").isPresent();
  }

  private Optional<String> findProducerSource() {
    try {
      return Optional.of(producerSource());
    } catch (CommandFailed e) {
      // The consumer's only source can be used without its producer.
      return Optional.empty();
    }
  }

  private String producerSourceAmong(List<Optional<String>> sources) {
    try {
      return producerSource();
    } catch (CommandFailed e) {
      throw e.behind(
          "the consumer has several sources (%s), so this command needs the producer%s"
              .formatted(names(sources), orSource()));
    }
  }

  private String requireAmong(List<Optional<String>> sources, String own) {
    if (sources.getFirst().isPresent() && !sources.contains(Optional.of(own))) {
      throw refused(
          ("the producer at %s is source %s, but the consumer has only %s; add it with PUT"
                  + " /sources/%2$s, or choose another with --producer URL%s")
              .formatted(producer().url(), own, names(sources), orSource()));
    }
    return own;
  }

  private String orSource() {
    return command.findOption("--source") == null ? "" : " or --source ID";
  }

  private static String names(List<Optional<String>> sources) {
    return sources.stream().map(id -> id.orElse("an unnamed one")).collect(joining(", "));
  }

  public String producerSource() {
    return producer().get(new Query("/epoch")).path("source").asText();
  }
}
