package dev.inorder.kit.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long answers to clients that do not take them, which must not use up the heap. */
@Tag("proof")
class HttpAnswerMemoryTest {
  private static final String GET = "GET /long HTTP/1.1\r\nHost: x\r\n\r\n";
  private static final String POST =
      "POST /long HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
          + "Content-Length: 100\r\n\r\n"
          + "x".repeat(100);

  @Test
  void aLongOneTooManyIsRefusedUntilTheOthersAreTaken() throws IOException {
    try (var things = Things.startWithMemory(new ResponseMemory(Things.LONG))) {
      try (var ignored = leftUnread(things, GET)) {
        RawClient.ask(things.port(), GET).isProblem(503, "storage_unavailable");
        var shorter = GET.replace("/long", "/things");
        assertThat(RawClient.ask(things.port(), shorter).status()).isEqualTo(200);
      }
      await().until(() -> RawClient.ask(things.port(), GET).status() == 200);
    }
  }

  @Test
  void whoeverReadsNothingKeepsNobodyFromHearingWhatWasDone() throws IOException {
    try (var things = Things.startWithMemory(new ResponseMemory(Things.LONG));
        var ignored = leftUnread(things, GET)) {
      assertThat(RawClient.ask(things.port(), POST).status()).isEqualTo(200);
    }
  }

  /** Whoever repeats a step is answered from what is on disk. */
  @Test
  void whatWasDoneIsNotSaidToBeUndone() throws IOException {
    try (var things = Things.startWithMemory(new ResponseMemory(Things.LONG));
        var ignored = leftUnread(things, POST)) {
      RawClient.ask(things.port(), POST).isProblem(503, "commit_unknown");
    }
  }

  private static RawClient leftUnread(Things things, String request) throws IOException {
    var slow = RawClient.to(things.port());
    slow.send(request);
    assertThat(slow.readHead().status()).isEqualTo(200);
    return slow;
  }
}
