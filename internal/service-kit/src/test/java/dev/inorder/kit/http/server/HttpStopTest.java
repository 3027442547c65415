package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.http.Entrance;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("a server of another test could get the port that was freed")
class HttpStopTest {
  private static final String HELD = head("GET /held HTTP/1.1", "Host: x");
  private static final String NEW = head("GET /things/a HTTP/1.1", "Host: x");
  private static final String POST =
      head(
          "POST /things/a HTTP/1.1",
          "Host: x",
          "Content-Type: application/json",
          "Content-Length: 2",
          "Expect: 100-continue");

  private final Things things = Things.start();

  @Test
  void whatWasTakenIsFinishedAndWhatIsNewIsRefused() throws Exception {
    CompletableFuture<Void> stop;
    try (var taken = RawClient.to(things.port());
        var kept = RawClient.to(things.port())) {
      assertThat(kept.send(NEW).read().status()).isEqualTo(200);
      taken.send(HELD);
      things.held.await();
      stop = CompletableFuture.runAsync(things.server::close);
      await().until(this::isDeaf);
      kept.send(NEW).read().isProblem(503, "storage_unavailable");
      assertThat(kept.isClosedByServer()).isTrue();
      assertThat(stop).isNotDone();
      things.release.countDown();
      assertThat(taken.read().body()).isEqualTo("{\"done\":\"true\"}");
    }
    stop.join();
  }

  @Test
  void aBodyThatIsStillComingIsTakenToItsEnd() throws Exception {
    CompletableFuture<Void> stop;
    try (var taken = RawClient.to(things.port())) {
      assertThat(taken.send(POST).readHead().status()).isEqualTo(100);
      stop = CompletableFuture.runAsync(things.server::close);
      await().until(this::isDeaf);
      assertThat(taken.send("{}").read().body()).isEqualTo("{\"size\":\"2\"}");
    }
    stop.join();
  }

  @Test
  void aConnectionOnWhichNothingIsAskedDoesNotHoldUpTheStop() throws IOException {
    try (var idle = RawClient.to(things.port());
        var half = RawClient.to(things.port())) {
      assertThat(idle.send(NEW).read().status()).isEqualTo(200);
      half.send("GET /things/a HT");
      things.close();
      assertThat(idle.isClosedByServer()).isTrue();
      assertThat(half.isClosedByServer()).isTrue();
    }
  }

  @Test
  void whatDoesNotFinishIsCutOffAndDoesNotFailTheStop() throws Exception {
    try (var taken = RawClient.to(things.port())) {
      taken.send(HELD);
      things.held.await();
      things.server.close(Duration.ZERO);
      assertThat(taken.isClosedByServer()).isTrue();
    }
  }

  @Test
  void theStopWaitsForASocketThatIsBeingAcceptedAndClosesIt() throws Exception {
    var accepted = new CompletableFuture<Boolean>();
    var mayContinue = new CompletableFuture<Boolean>();
    var server = new Server();
    var connector =
        new JettyServer.PortConnector(
            Entrance.open("127.0.0.1", 0), server, new HttpConfiguration()) {
          @Override
          protected void configure(Socket socket) {
            accepted.complete(true);
            mayContinue.join();
          }
        };
    server.addConnector(connector);
    server.start();

    try (things;
        var client = RawClient.to(connector.getLocalPort())) {
      accepted.join();
      var closing = Thread.ofPlatform().start(connector::close);
      await().until(() -> closing.getState() == Thread.State.BLOCKED || !closing.isAlive());
      assertThat(closing.isAlive()).isTrue();
      mayContinue.complete(true);
      closing.join();
      server.stop();
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void afterTheStopNobodyListens() {
    things.close();
    assertThatThrownBy(() -> RawClient.to(things.port())).isInstanceOf(ConnectException.class);
  }

  private boolean isDeaf() throws IOException {
    try (var ignored = RawClient.to(things.port())) {
      return false;
    } catch (ConnectException e) {
      return true;
    }
  }
}
