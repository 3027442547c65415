package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.util.stream.Collectors.joining;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Redaction;
import dev.inorder.launcher.stack.Service;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.nodefile.NodeVariables;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where the programs are. Every command that asks one of them takes all of these options. */
public final class Servers {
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

  /** The file of the node that the command is run for, if there is one. */
  public Optional<NodeFile> nodeFile() {
    return node.file();
  }

  public Server producer() {
    return server(Service.PRODUCER, producer, "8081");
  }

  public Server consumer() {
    return server(Service.CONSUMER, consumer, "8082");
  }

  private Server server(Service service, Optional<String> option, String usualPort) {
    var settings = new Settings(System.getenv());
    var port = settings.get(service.prefix() + "PORT", usualPort);
    var named =
        option
            .map(given -> settings.option("--" + service.word(), given))
            .or(() -> settings.find(service.prefix() + "URL"));
    // The file's token is for the file's address alone.
    var own = node.file().filter(_ -> named.isEmpty()).map(NodeFile::variables);
    var address =
        named
            .or(() -> own.map(file -> settings.option("the node's file", file.url(service.name()))))
            .orElseGet(() -> settings.option(port.name(), "http://127.0.0.1:" + port.text()));
    var url =
        address
            .url()
            .orElseThrow(() ->
                wrongUse(
                    "%s gives the invalid address %s; expected a URL such as http://127.0.0.1:8081"
                        .formatted(address.name(), Redaction.of(address.raw()))));
    // Requests use only the host and port, and messages must not show credentials.
    return new Server(
        service,
        URI.create(url.getScheme() + "://" + url.getRawAuthority().replaceFirst(".*@", "")),
        own.map(NodeVariables::credentials).orElse(settings));
  }

  /** The ids of the consumer's sources. The first has none until a relay has named it. */
  public List<Optional<String>> sources() {
    return consumer().find(new Query("/sources")).stream()
        .flatMap(found -> found.path("sources").valueStream())
        .map(each -> Optional.ofNullable(each.path("source").textValue()))
        .toList();
  }

  /**
   * The producer's source id, if the consumer has several sources to choose from.
   *
   * @throws CommandFailed if the consumer does not have the producer's source, or has several and
   *     the producer does not respond
   */
  public Optional<String> source() {
    var sources = sources();
    if (sources.size() > 1) {
      return Optional.of(requireAmong(sources, producerSourceAmong(sources)));
    }
    // The only source may still be another producer's. The default producer says nothing about a
    // consumer that was named.
    if (sources.stream().anyMatch(Optional::isPresent)
        && (namesProducer() || !isNamed(Service.CONSUMER, consumer))) {
      findProducerSource().ifPresent(own -> requireAmong(sources, own));
    }
    return Optional.empty();
  }

  /** The URL that {@code --producer} gives, as opposed to a variable or the default. */
  public Optional<URI> producerOption() {
    return producer.map(_ -> producer().url());
  }

  boolean namesProducer() {
    return isNamed(Service.PRODUCER, producer);
  }

  /** False if only the producer is named: the default consumer need not be its own. */
  public boolean knowsConsumer() {
    return isNamed(Service.CONSUMER, consumer) || !namesProducer();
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
    } catch (CommandFailed _) {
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
