package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Operates a console in a browser that is started once for all tests of a class. */
@ExtendWith(NeedsBrowser.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@ResourceLock(value = StackTest.NETWORK_INTERFACES, mode = ResourceAccessMode.READ)
abstract class PageTest {
  final Browser browser = new Browser();

  /** Changing only the fragment keeps the page, with any dialog that a failed test left open. */
  @AfterEach
  void closeDialog() {
    browser.clickAtOnce("#ask-no");
  }

  @AfterAll
  void closeBrowser() {
    browser.close();
  }

  /** Until it holds; the page may be drawn anew while it is looked at. */
  static void eventually(ThrowingRunnable claim) {
    Awaitility.await().ignoreExceptions().untilAsserted(claim);
  }

  void awaitText(String css, String... parts) {
    eventually(() -> assertThat(browser.text(css)).contains(parts));
  }

  static String row(String flow) {
    return "#rows tr[data-key='%s']".formatted(flow);
  }

  void assertThatAllCanUseIt() {
    browser.show(1280, 900, "light");
    assertThat(browser.barriers()).isEmpty();
    browser.show(1280, 900, "dark");
    assertThat(browser.illegible()).isEmpty();
  }

  /** Presses a button in an element, and says who and why. */
  void ask(String css, String act, String why) {
    eventually(() -> browser.press(css, act));
    eventually(() -> assertThat(browser.text("#ask")).contains(act));
    browser.type("#ask-actor", "tester");
    browser.type("#ask-reason", why);
  }

  void act(String css, String act, String why) {
    ask(css, act, why);
    browser.press("#ask", act);
  }
}
