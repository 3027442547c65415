import com.sun.net.httpserver.HttpServer;
import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.ProducerClient;
import dev.inorder.client.Stage;
import dev.inorder.client.WebhookVerifier;
import dev.inorder.client.Worker;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** An application on the jars in this folder. It prints each result after "> ". */
class ReleasedClient {
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final NewEvent PLACED =
      NewEvent.of("order:j", "order.placed", "{\"total\":12.50}").withEventId("j1");

  /** The arguments are the URLs of the database, the producer and the consumer. */
  public static void main(String[] arguments) throws Exception {
    var database = new PGSimpleDataSource();
    database.setUrl(arguments[0]);
    append(database, PLACED);
    append(database, PLACED);
    append(database, NewEvent.of("order:k", "order.placed", "{\"total\":-1}"));
    append(database, NewEvent.of("order:j", "order.paid", "{}").withEventId("j1"));
    append(database, NewEvent.of("order:j", "order.paid", "{}").withExpectedSeq(0));
    append(database, NewEvent.of("order:j", "order.shipped", "{}"));
    var paid = NewEvent.of("order:j", "order.paid", "{}").withEventId("j2");
    print(ProducerClient.builder(URI.create(arguments[1])).build().advance(paid, Stage.APPLIED));
    handle(database);
    receive(URI.create(arguments[2]));
  }

  private static void append(DataSource database, NewEvent event) throws SQLException {
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      print("seq " + new Outbox().append(connection, event));
      connection.commit();
    } catch (AppendRefusedException e) {
      print("refused " + e.getSQLState());
    }
  }

  /** The first attempt fails, so that the worker calls fail too. */
  private static void handle(DataSource database) throws InterruptedException {
    var hasFailed = new AtomicBoolean();
    var handled = new CountDownLatch(2);
    var builder =
        Worker.builder(
            database,
            "stock",
            (unused, event) -> {
              if (!hasFailed.getAndSet(true)) {
                throw new IllegalStateException("out of stock");
              }
              print("handled " + event.eventId() + " " + event.kind() + " " + event.payload());
              handled.countDown();
            });
    try (var worker = builder.start()) {
      handled.await();
    }
  }

  private static void receive(URI consumer) throws Exception {
    var verified = new CompletableFuture<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = exchange.getRequestBody().readAllBytes();
            var hook =
                new WebhookVerifier(SECRET).verify(exchange.getRequestHeaders()::getFirst, body);
            exchange.sendResponseHeaders(204, -1);
            verified.complete(
                hook.event().eventId() + " " + hook.state() + " " + hook.previousSeq());
          } catch (Exception e) {
            verified.completeExceptionally(e);
          }
        });
    server.start();
    var definition =
        """
        {"kinds":["order.paid"],"from":"beginning","webhook":{"url":"http://127.0.0.1:%d/","secrets":["%s"]}}\
        """
            .formatted(server.getAddress().getPort(), SECRET);
    var request =
        HttpRequest.newBuilder(consumer.resolve("/subscriptions/mail"))
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(definition));
    try (var http = HttpClient.newHttpClient()) {
      print("subscribed " + http.send(request.build(), BodyHandlers.discarding()).statusCode());
      print("verified " + verified.get());
    } finally {
      server.stop(0);
    }
  }

  private static void print(Object result) {
    System.out.println("> " + result);
  }
}
