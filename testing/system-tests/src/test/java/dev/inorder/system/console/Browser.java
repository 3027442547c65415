package dev.inorder.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Chromium without a window, with one page open. */
final class Browser implements AutoCloseable {
  static final Path PROGRAM = Path.of("/usr/bin/chromium");
  static final Path DRIVER = Path.of("/usr/bin/chromedriver");

  private static final String AXE = read("/axe.min.js");
  private static final String ASK_AXE =
      """
      const [options, done] = arguments;
      const isGrave = ({ impact }) => ['serious', 'critical'].includes(impact);
      const named = ({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html);
      axe.run({ ...options, resultTypes: ['violations'] })
          .then(({ violations }) => done(violations.filter(isGrave).map(named)));
      """;

  /** It warns of each browser that is newer than itself. */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  private final ChromeDriver driver;

  Browser() {
    SELENIUM.setLevel(Level.SEVERE);
    var service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(DRIVER.toFile())
            .usingAnyFreePort()
            .build();
    var log = new LoggingPreferences();
    log.enable(LogType.BROWSER, Level.ALL);
    var options = new ChromeOptions();
    options.setBinary(PROGRAM.toFile());
    // In a container, and as root, it has no sandbox; it sees nothing but our own page.
    options.addArguments("--headless=new", "--no-sandbox", "--disable-gpu", "--hide-scrollbars");
    options.addArguments(
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-quic",
        "--disable-sync");
    options.setCapability("goog:loggingPrefs", log);
    driver = new ChromeDriver(service, options);
  }

  void open(String url) {
    driver.get(url);
  }

  /** Shows pages in this size and colour scheme from now on. */
  void show(int width, int height, String scheme) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    var feature = Map.of("name", "prefers-color-scheme", "value", scheme);
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
  }

  WebElement find(String css) {
    return driver.findElement(By.cssSelector(css));
  }

  int count(String css) {
    return driver.findElements(By.cssSelector(css)).size();
  }

  boolean has(String css) {
    return count(css) > 0;
  }

  /** Writes into a field, in place of what stood there. */
  void type(String css, String text) {
    find(css).clear();
    find(css).sendKeys(text);
  }

  /** The visible text of the one element that is meant. */
  String text(String css) {
    return find(css).getText();
  }

  /** Presses the button of this name in an element, as somebody does who has no mouse. */
  void press(String css, String name) {
    find(css).findElements(By.tagName("button")).stream()
        .filter(button -> button.getText().equals(name))
        .findFirst()
        .orElseThrow()
        .sendKeys(Keys.ENTER);
  }

  /** Clicks all elements that are meant, before the page can answer any click. */
  void clickAtOnce(String css) {
    driver.executeScript("document.querySelectorAll(arguments[0]).forEach(e => e.click())", css);
  }

  /** What an expression of numbers is in the page. */
  long number(String expression) {
    return (Long) Objects.requireNonNull(driver.executeScript("return " + expression));
  }

  /** How many requests the page has begun since a time of its own clock. */
  long requestsSince(long time) {
    return number(
        "performance.getEntriesByType('resource').filter(at => at.startTime > %d).length"
            .formatted(time));
  }

  /** Errors that the page has caused since this was last asked, violations of its policy too. */
  List<String> complaints() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
        .map(Object::toString)
        // Networks of containers come and go while this runs.
        .filter(line -> !line.contains("ERR_NETWORK_CHANGED"))
        .toList();
  }

  /** What keeps people from using the page as it is shown now, by the rules of axe-core. */
  List<?> barriers() {
    return breaches(Map.of());
  }

  /** What cannot be read well: of all rules the one that depends on colours. */
  List<?> illegible() {
    return breaches(Map.of("runOnly", List.of("color-contrast")));
  }

  private List<?> breaches(Map<String, Object> options) {
    if (number("Number('axe' in window)") == 0) {
      driver.executeScript(AXE);
    }
    return (List<?>) Objects.requireNonNull(driver.executeAsyncScript(ASK_AXE, options));
  }

  byte[] picture() {
    return driver.getScreenshotAs(OutputType.BYTES);
  }

  @Override
  public void close() {
    driver.quit();
  }

  private static String read(String resource) {
    try (var in = Objects.requireNonNull(Browser.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
