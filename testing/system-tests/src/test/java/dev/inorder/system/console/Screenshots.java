package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Makes the pictures in docs/images; {@code make screenshots} runs it. */
class Screenshots extends BrowserTest {
  private static final int FINISHED = 40;

  @Test
  void take() throws IOException {
    for (int flow = 0; flow < FINISHED; flow++) {
      Step.of("order-" + (1010 + flow), 3)
          .forEach(step -> producer().post(step.advancePath(), step.advance()));
    }
    quarantine("order-1063");
    block("order-1064");
    consumer().post("/inbox", Step.of("order-1065", 3).getLast().event());
    advance("order-1065");
    browser.show(1280, 860, "light");
    open("");
    eventually(() -> assertThat(browser.text("#tiles")).contains("gaps\n1", "blocked\n1"));
    eventually(() -> assertThat(browser.text("#rows")).contains("event 2 is not committed"));
    keep("console");
    browser.show(1280, 860, "dark");
    keep("console-dark");
    browser.show(1280, 860, "light");
    open("#flow=order-1063");
    eventually(() -> assertThat(browser.text("#flow")).contains("a different event"));
    keep("console-flow");
    takeTypedFlow();
  }

  private void takeTypedFlow() throws IOException {
    register("order", Files.readString(StackTest.HOME.resolve("flows/order.yaml")));
    append(
        "order:42",
        "order.placed",
        "{\"total\":12.50,\"customer\":{\"email\":\"ann@example.com\"}}");
    for (int items = 1; items <= 24; items++) {
      append("order:42", "order.item_added", "{\"items\":%d}".formatted(items));
    }
    browser.show(1280, 860, "light");
    open("#flow=order:42");
    eventually(() ->
        assertThat(browser.text("#flow"))
            .contains("25 applied events", "All committed events are applied"));
    keep("console-typed");
  }

  private void keep(String name) throws IOException {
    var folder = Files.createDirectories(StackTest.HOME.resolve("docs/images"));
    Files.write(folder.resolve(name + ".png"), browser.picture());
  }
}
