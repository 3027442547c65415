package dev.inorder.console;

import dev.inorder.kit.http.PageFiles;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.peer.Contact;
import dev.inorder.peer.ServiceClient;
import java.util.List;

/** The page under {@code /console/}, and all that it asks for. */
public final class Console implements AutoCloseable {
  /** Nothing but its own files may run, and nothing may be asked of anybody else. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final ServiceClient producer;
  private final ServiceClient consumer;
  private final Wakeups wakeups;

  /** The relay hands on what whoever asks has shown, and lends nobody its own token. */
  public Console(Contact producer, Contact consumer) {
    this.producer = new ServiceClient(producer.withoutToken());
    this.consumer = new ServiceClient(consumer.withoutToken());
    this.wakeups = new Wakeups(this.producer);
  }

  public List<Route> routes() {
    return Route.join(
        // First, since the files are asked for under any name.
        List.of(Route.get(Role.READ, "/console/events", wakeups::answer)),
        new PageFiles(Role.READ, "/dev/inorder/console", POLICY).routes(),
        Forwarding.toProducer(producer),
        Forwarding.toConsumer(consumer));
  }

  /** Ends what pages wait for; they are not answered any more. */
  @Override
  public void close() {
    wakeups.close();
    producer.close();
    consumer.close();
  }
}
