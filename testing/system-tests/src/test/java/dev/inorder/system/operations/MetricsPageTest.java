package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** metrics.md has the name and type of every metric that the services' sources register. */
class MetricsPageTest {
  private static final Path PAGE = StackTest.HOME.resolve("docs/reference/metrics.md");
  private static final Pattern USES_METERS = Pattern.compile("micrometer|Gauges|registry\\(\\)");

  /** A literal name, with the call that takes it. One that ends in a dot is a prefix. */
  private static final String REGISTRATION =
      "(?:\\b(\\w+)(?:\\.builder|<>)?\\(\\s*(?:[\\w.()]+,\\s*)?)?\"(inorder[.][\\w.]*)\"";

  private record Metric(String name, String type) {
    Stream<String> series() {
      return type.equals("summary")
          ? Stream.of("_count", "_sum", "_max").map(name::concat)
          : Stream.of(name);
    }
  }

  @Test
  void documentedMetricsEqualTheRegisteredOnes() throws IOException {
    List<Metric> registered = new ArrayList<>();
    for (var folder : sourceFolders()) {
      try (var files = Files.walk(folder)) {
        for (var file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          registeredIn(Files.readString(file)).forEach(registered::add);
        }
      }
    }

    assertThat(documented()).isNotEmpty().doesNotHaveDuplicates().hasSameElementsAs(registered);
  }

  @Test
  void alertsAndDashboardUseOnlyDocumentedMetrics() throws IOException {
    var series = documented().stream().flatMap(Metric::series).toList();

    for (var file : List.of(AlertsTest.ALERTS, AlertsTest.DASHBOARD)) {
      var used = find("\\binorder_\\w+", Files.readString(file)).map(MatchResult::group).distinct();
      assertThat(used).as("metrics in %s", file).isNotEmpty().isSubsetOf(series);
    }
  }

  private static List<Metric> documented() throws IOException {
    return find("(?m)^\\| `(inorder_\\w+)` \\| (\\w+) \\|", Files.readString(PAGE))
        .map(row -> new Metric(row.group(1), row.group(2)))
        .toList();
  }

  /** Leaves out libraries/, whose meters belong to the application and are in java.md. */
  private static List<Path> sourceFolders() throws IOException {
    try (var services = Files.list(StackTest.HOME);
        var internal = Files.list(StackTest.HOME.resolve("internal"))) {
      return Stream.concat(services, internal)
          .map(module -> module.resolve("src/main/java"))
          .filter(Files::isDirectory)
          .toList();
    }
  }

  private static Stream<Metric> registeredIn(String source) {
    if (!USES_METERS.matcher(source).find()) {
      return Stream.empty();
    }
    return find(REGISTRATION, inlineConstants(source))
        .filter(call -> !"getLogger".equals(call.group(1)))
        .flatMap(call -> names(call.group(2), source).map(name -> metric(call, name)));
  }

  private static String inlineConstants(String source) {
    var text = source;
    for (var constant : find("String ([A-Z_]+) = (\"inorder[.][\\w.]*\");", source).toList()) {
      text = text.replace(constant.group(), "");
      text = text.replaceAll("\\b" + constant.group(1) + "\\b", constant.group(2));
    }
    return text;
  }

  /** Completes a prefix from calls such as {@code show(name, "lag", ...)} in ReaderGauges. */
  private static Stream<String> names(String literal, String source) {
    if (!literal.endsWith(".")) {
      return Stream.of(literal);
    }
    var endings = find("show\\(\\s*\\w+,\\s*\"([a-z.]+)\"", source).toList();
    assertThat(endings).as("names that begin with %s", literal).isNotEmpty();
    return endings.stream().map(ending -> literal + ending.group(1));
  }

  private static Metric metric(MatchResult call, String meter) {
    var name = meter.replace('.', '_');
    return switch (String.valueOf(call.group(1))) {
      case "show", "gauge", "Gauge", "MultiGauge" -> new Metric(name, "gauge");
      case "Tally", "counter", "Counter" -> new Metric(name + "_total", "counter");
      case "timer", "Timer" -> new Metric(name + "_seconds", "summary");
      case "summary", "DistributionSummary" -> new Metric(name, "summary");
      default -> throw new AssertionError("cannot tell the metric type of " + call.group());
    };
  }

  private static Stream<MatchResult> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results();
  }
}
