package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What the commands say about retention and erasure where a relay delivers. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class DeletionCommandsTest extends CommandStack {
  @Test
  void holdsAreNamedUntilTheFlowIsErased() throws IOException {
    register(consumer, DOOR);
    assertThat(
            send(
                consumer,
                "PUT /subscriptions/mail",
                "{\"from\":\"beginning\",\"webhook\":{\"url\":\"%s/none\",\"secrets\":[\"whsec_%s\"]}}"
                    .formatted(url(producer), "A".repeat(32)),
                "Content-Type",
                JSON))
        .startsWith("201");
    run(producer, "subscriptions pause mail --reason=r").ok();
    run(producer, "advance D door.opened").ok();
    run(producer, "advance E door.opened").ok();
    awaitOutput("retention 1s", "Held back by the relay's consumer", "files do not shrink");
    run(producer, "erase D --reason=r").ok();
    awaitOutput("explain D", "erasure at seq 2");

    startRelay();
    awaitOutput("explain D", "accepted the erasure", "mail");
    awaitOutput("retention 1s", "Held back by subscription mail", "subscriptions show mail");
    awaitOutput("projection", "erasing");

    assertThat(run(producer, "subscriptions delete mail").exit(1)).contains("waiting", "--yes");
    run(producer, "subscriptions delete mail --yes").ok();
    assertThat(run(producer, "erase D --reason=r --wait --json").ok())
        .contains("\"result\":\"erased\"");
    awaitOutput("flow D", "D is erased", "up to seq 1 are deleted", "Finished at seq 2");
    awaitOutput("inbox --flow-id=D", "door.@erased", "up to seq 1 are deleted at the consumer");
  }

  @Test
  void reachableServiceIsShownWithoutTheOther() {
    assertThat(run(producer, "retention 30").exit(2)).contains("invalid DURATION");
    assertThat(run(producer, "retention 30 days --json").ok())
        .contains("\"producer\":{", "\"sources\":[{", "2592000");
    shutDown(producer);
    assertThat(run(producer, "retention").exit(3))
        .contains("the producer is not shown", "retention is off");
    assertThat(run("retention --consumer=" + url(consumer)).ok()).contains("retention is off");
  }

  private void awaitOutput(String line, String... parts) {
    await().untilAsserted(() -> assertThat(run(producer, line).ok()).contains(parts));
  }
}
