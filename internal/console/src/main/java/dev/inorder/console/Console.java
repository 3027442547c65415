package dev.inorder.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.console.Backend.LocalBackend;
import dev.inorder.kit.http.PageFiles;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.Version;
import dev.inorder.peer.ServiceClient.Contact;
import java.util.List;
import java.util.function.Supplier;

/** The page under {@code /console/}, and all that it asks for. */
public final class Console implements AutoCloseable {
  /** Nothing but its own files may run, and nothing may be asked of anybody else. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final String host;
  private final Backend producer;
  private final Backend consumer;
  private final Wakeups wakeups;

  private Console(String host, Backend producer, Backend consumer) {
    this.host = host;
    this.producer = producer;
    this.consumer = consumer;
    this.wakeups = new Wakeups(producer);
  }

  /** The relay hands on what whoever asks has shown, and lends nobody its own token. */
  public Console(Contact producer, Contact consumer) {
    this("relay", new HttpBackend("producer", producer), new HttpBackend("consumer", consumer));
  }

  /** For services in this process, given their routes with the check of tokens. */
  public static Console inProcess(Supplier<List<Route>> producer, Supplier<List<Route>> consumer) {
    return new Console("node", new LocalBackend(producer), new LocalBackend(consumer));
  }

  public List<Route> routes() {
    return Route.join(
        // First, since the files are asked for under any name.
        List.of(Route.get(Role.READ, "/console/events", wakeups::answer)),
        List.of(Route.get(Role.READ, "/console/api/host", ignored -> host())),
        new PageFiles(Role.READ, "/dev/inorder/console", POLICY).routes(),
        Forwarding.toProducer(producer),
        Forwarding.toConsumer(consumer));
  }

  private Response host() {
    return Response.json(
        200,
        JsonNodeFactory.instance.objectNode().put("host", host).put("version", Version.CURRENT));
  }

  /** Ends what pages wait for; they are not answered any more. */
  @Override
  public void close() {
    wakeups.close();
    producer.close();
    consumer.close();
  }
}
