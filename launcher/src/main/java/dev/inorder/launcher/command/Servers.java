package dev.inorder.launcher.command;

import dev.inorder.kit.program.Settings;
import dev.inorder.kit.text.Redaction;
import dev.inorder.launcher.Service;
import java.net.URI;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where the programs are. Every command that asks one of them takes all of these options. */
final class Servers {

  @Option(
      names = "--producer",
      paramLabel = "URL",
      description =
          "The producer's URL. Default: $PRODUCER_URL, then 127.0.0.1 on $PRODUCER_PORT or 8081.")
  private Optional<String> producer = Optional.empty();

  @Option(
      names = "--consumer",
      paramLabel = "URL",
      description =
          "The consumer's URL. Default: $CONSUMER_URL, then 127.0.0.1 on $CONSUMER_PORT or 8082.")
  private Optional<String> consumer = Optional.empty();

  Server producer() {
    return server(Service.PRODUCER, producer, "8081");
  }

  Server consumer() {
    return server(Service.CONSUMER, consumer, "8082");
  }

  private static Server server(Service service, Optional<String> option, String usualPort) {
    var settings = new Settings(System.getenv());
    var port = settings.get(service.prefix() + "PORT", usualPort);
    var address =
        option
            .map(given -> settings.option("--" + service.word(), given))
            .or(() -> settings.find(service.prefix() + "URL"))
            .orElseGet(() -> settings.option(port.name(), "http://127.0.0.1:" + port.text()));
    var url =
        address
            .url()
            .orElseThrow(() ->
                new CommandFailed(
                    ExitCode.WRONG_USE,
                    "%s gives the invalid address %s; expected a URL such as http://127.0.0.1:8081"
                        .formatted(address.name(), Redaction.of(address.raw()))));
    // Requests use only the host and port, and messages must not show credentials.
    return new Server(
        service,
        URI.create(url.getScheme() + "://" + url.getRawAuthority().replaceFirst(".*@", "")));
  }

  /** The producer's source id, if the consumer has several sources to choose from. */
  Optional<String> source() {
    return consumer().get(new Query("/sources")).path("sources").size() > 1
        ? Optional.of(producerSource())
        : Optional.empty();
  }

  String producerSource() {
    return producer().get(new Query("/epoch")).path("source").asText();
  }
}
