package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

@Tag("proof")
class HttpFirstRequestsTest {
  private static final int CLIENTS = 8;

  /** They have to meet in a moment that is short, so it is tried often. */
  @RepeatedTest(100)
  void whoComesFirstTogetherWithOthersIsAnswered() throws Exception {
    var together = new CyclicBarrier(CLIENTS);
    try (var things = Things.start();
        var threads = Executors.newFixedThreadPool(CLIENTS)) {
      Callable<Integer> first =
          () -> {
            try (var client = RawClient.to(things.port())) {
              together.await();
              return client.send(head("GET /things HTTP/1.1", "Host: a")).read().status();
            }
          };
      for (var answer :
          threads.invokeAll(IntStream.range(0, CLIENTS).mapToObj(ignored -> first).toList())) {
        assertThat(answer.get()).isEqualTo(200);
      }
    }
  }
}
