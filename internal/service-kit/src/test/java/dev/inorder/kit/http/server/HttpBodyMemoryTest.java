package dev.inorder.kit.http.server;

import static java.lang.Thread.State.TERMINATED;
import static java.lang.Thread.State.TIMED_WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Bodies that are each within their limit, and too many at once. */
class HttpBodyMemoryTest {
  private static final Duration NONE = Duration.ZERO;
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);
  private static final int SHORT = BodyMemory.SHORT;
  private static final String POST =
      "POST /things/a HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";

  @Test
  void aBodyTooManyIsRefusedAndTakenLater() throws IOException {
    var memory = new BodyMemory(100, NONE, NONE);
    try (var things = Things.startWithMemory(memory);
        var client = RawClient.to(things.port())) {
      var other = place(memory, 60);
      client.send(POST + "Content-Length: 42\r\n\r\n" + "x".repeat(41));
      client.read().isProblem(503, "storage_unavailable");
      assertThat(client.isClosedByServer()).isTrue();
      assertThat(post(things, 40).status()).isEqualTo(200);
      other.close();
      assertThat(post(things, 100).status()).isEqualTo(200);
    }
  }

  @Test
  void whoAnnouncesMuchAndSendsLittleKeepsNobodyOut() throws IOException {
    try (var things = Things.startWithMemory(new BodyMemory(Things.LIMIT + 1, NONE, NONE));
        var announcing = RawClient.to(things.port());
        var chunked = RawClient.to(things.port())) {
      announcing.send(POST + "Content-Length: 100\r\nExpect: 100-continue\r\n\r\n");
      assertThat(announcing.readHead().status()).isEqualTo(100);
      chunked.send(POST + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n");
      assertThat(post(things, 100).status()).isEqualTo(200);
      chunked.send("0\r\n\r\n");
      assertThat(chunked.read().status()).isEqualTo(200);
    }
  }

  @Test
  void whatIsRefusedLeavesItsPlaceToo() throws IOException {
    try (var things = Things.startWithMemory(new BodyMemory(Things.LIMIT, NONE, NONE))) {
      for (int i = 0; i < 3; i++) {
        var tooLong = POST + "Transfer-Encoding: chunked\r\n\r\n32\r\n" + "x".repeat(50) + "\r\n";
        RawClient.ask(things.port(), tooLong + "33\r\n" + "x".repeat(51) + "\r\n")
            .isProblem(413, "payload_too_large");
      }
      assertThat(post(things, Things.LIMIT).status()).isEqualTo(200);
    }
  }

  @Test
  void waitingRequestLeavesTheMemoryOfItsBodyToOthers() throws IOException, InterruptedException {
    try (var things = Things.startWithMemory(new BodyMemory(100, NONE, NONE));
        var waiting = RawClient.to(things.port())) {
      waiting.send(
          POST.replace("/things/a", "/waiting") + "Content-Length: 100\r\n\r\n" + "x".repeat(100));
      things.held.await();

      assertThat(post(things, 100).status()).isEqualTo(200);

      things.release.countDown();
      assertThat(waiting.read().status()).isEqualTo(200);
    }
  }

  @Test
  void waitingFetchesRetainALimitedAmountAndKeepNoAppendFromWaiting() {
    var memory = new BodyMemory(2 * SHORT, NONE, NONE);
    var fetch = place(memory, 4 * SHORT);
    fetch.work();

    assertThat(fetch.beginWait(Role.FEED, 2 * SHORT)).isTrue();

    assertThat(memory.place().beginWait(Role.FEED, SHORT)).isFalse();
    assertThat(memory.place().beginWait(Role.FEED, 1_000)).isTrue();
    var append = place(memory, 5 * SHORT);
    append.work();
    assertThat(append.beginWait(Role.WRITE, 2 * SHORT)).isTrue();
    fetch.close();
    assertThat(memory.place().beginWait(Role.FEED, 2 * SHORT)).isTrue();
    assertRefused(() -> place(memory, 6 * SHORT));
  }

  @Test
  void whatArrivesWaitsForRoom() throws InterruptedException {
    var memory = new BodyMemory(100, LONG_ENOUGH, NONE);
    var first = place(memory, 100);
    assertWaitsFor(first, () -> place(memory, 100).close());
  }

  @Test
  void whoeverIsToStopWaitsForNoRoom() {
    var memory = new BodyMemory(100, LONG_ENOUGH, NONE);
    try (var ignored = place(memory, 100)) {
      Thread.currentThread().interrupt();
      assertRefused(() -> place(memory, 100));
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void aLongBodyWaitsForItsTurnToBeWorkedOn() throws InterruptedException {
    var memory = new BodyMemory(2 * SHORT, NONE, LONG_ENOUGH);
    var first = place(memory, SHORT + 1);
    var second = place(memory, 2 * SHORT);
    first.work();
    assertWaitsFor(first, second::work);
  }

  @Test
  void aShortBodyDoesNotStandInTheQueueOfLongOnes() throws InterruptedException {
    var memory = new BodyMemory(3 * SHORT, LONG_ENOUGH, NONE);
    var first = place(memory, 7 * SHORT);
    var waiting = Thread.ofPlatform().start(() -> place(memory, 2 * SHORT).close());
    await().until(waiting::getState, TIMED_WAITING::equals);
    assertTimeoutPreemptively(LONG_ENOUGH.dividedBy(2), () -> place(memory, SHORT).close());
    first.close();
    waiting.join();
  }

  @Test
  void longBodiesKeepNoShortOneOut() {
    var memory = new BodyMemory(2 * SHORT, NONE, NONE);
    var first = place(memory, 3 * SHORT);
    first.work();
    assertRefused(() -> place(memory, 4 * SHORT));
    var second = place(memory, SHORT);
    second.work();
    second.close();
  }

  @Test
  void aBodyLongerThanAllThatMayBeWorkedOnIsWorkedOnAlone() {
    var memory = new BodyMemory(2 * SHORT, NONE, NONE);
    var alone = place(memory, 3 * SHORT);
    alone.work();
    var other = place(memory, SHORT + 1);
    assertRefused(other::work);
    alone.close();
    other.work();
  }

  private static BodyMemory.Reservation place(BodyMemory memory, int bytes) {
    var place = memory.place();
    try {
      place.arrived(bytes);
    } catch (RequestRejected e) {
      place.close();
      throw e;
    }
    return place;
  }

  private static void assertRefused(ThrowingCallable taking) {
    assertThatThrownBy(taking)
        .isInstanceOfSatisfying(
            RequestRejected.class,
            e -> assertThat(e.problem().code()).isEqualTo("storage_unavailable"));
  }

  /** Waits until somebody waits, so that what comes of it is not a matter of luck. */
  private static void assertWaitsFor(BodyMemory.Reservation first, Runnable taking)
      throws InterruptedException {
    var failure = new AtomicReference<Throwable>();
    var second = Thread.ofPlatform().unstarted(taking);
    second.setUncaughtExceptionHandler((ignored, e) -> failure.set(e));
    second.start();
    await().until(second::getState, Set.of(TIMED_WAITING, TERMINATED)::contains);
    assertThat(second.getState()).isEqualTo(TIMED_WAITING);
    first.close();
    second.join();
    assertThat(failure).hasNullValue();
  }

  private static RawClient.Response post(Things things, int size) throws IOException {
    var head = POST + "Content-Length: " + size + "\r\n\r\n";
    return RawClient.ask(things.port(), head + "x".repeat(size));
  }
}
