package dev.inorder.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says how many tests passed, how many were left out and why, and which classes are too slow for
 * {@code mvn verify}. It prints when Maven exits, below Maven's own summary. Maven has closed this
 * class's loader by then, so there must be no other class.
 */
public final class TestSummary {
  /** The share of all classes' time that one may take. A share does not depend on the machine. */
  private static final double SLOW_SHARE = 0.05;

  /** In a run of only a few classes, shares mean nothing. */
  private static final int WHOLE_RUN_CLASSES = 100;

  /** These prove the main job or check the architecture, and so may take longer. */
  private static final List<String> ESSENTIAL =
      List.of("CrashIT", "TwoNodesIT", "EmbeddedNodeIT", "StructureTest");

  private TestSummary() {}

  /** The arguments are the checkout, the build's start in milliseconds, and the excluded tags. */
  public static void main(String[] arguments) {
    Runnable print =
        () -> {
          boolean isFastRun = arguments[2].contains("proof");
          List<Path> files = filesSince(Path.of(arguments[0]), Long.parseLong(arguments[1]));
          print(isFastRun ? describeFastRun(files) : describe(files));
        };
    // The plugin destroys this thread's own group.
    ThreadGroup group = Thread.currentThread().getThreadGroup().getParent();
    Runtime.getRuntime().addShutdownHook(new Thread(group, print));
  }

  /** The lines about the reports and the notes of missing software among these files. */
  public static List<String> describe(List<Path> files) {
    List<String> suites = suites(files);
    List<String> lines = new ArrayList<>();
    if (suites.isEmpty()) {
      return lines;
    }
    long skipped = (long) sum(suites, "skipped");
    List<String> missing =
        files.stream()
            .filter(file -> file.toString().contains("missing-software"))
            .map(TestSummary::read)
            .distinct()
            .sorted()
            .toList();
    // JUnit counts a disabled method once, and not at all the cases that a test itself omits.
    lines.add(
        String.format(
            "%d tests passed, and %s were left out.",
            (long) (sum(suites, "tests") - sum(suites, "failures") - sum(suites, "errors"))
                - skipped,
            (missing.isEmpty() ? "" : "at least ") + skipped));
    missing.forEach(what -> lines.add("To run what was left out, install " + what + "."));
    return lines;
  }

  /** The same, with a line for each slow class. */
  public static List<String> describeFastRun(List<Path> files) {
    List<String> lines = describe(files);
    List<String> suites = suites(files);
    double total = sum(suites, "time");
    for (String suite : suites) {
      String name = attribute(suite, "name").replaceFirst(".*\\.", "");
      double share = Double.parseDouble(attribute(suite, "time")) / total;
      if (suites.size() >= WHOLE_RUN_CLASSES && share > SLOW_SHARE && !ESSENTIAL.contains(name)) {
        lines.add(
            String.format(
                Locale.ROOT,
                "Too slow for mvn verify: %s took %.0f %% of the tests' time. Tag it proof.",
                name,
                100 * share));
      }
    }
    return lines;
  }

  private static List<String> suites(List<Path> files) {
    return files.stream()
        .filter(file -> file.toString().matches(".*-reports.TEST-.*\\.xml"))
        .map(file -> find("(<testsuite [^>]*>)", read(file)))
        .toList();
  }

  private static double sum(List<String> suites, String attribute) {
    return suites.stream()
        .mapToDouble(suite -> Double.parseDouble(attribute(suite, attribute)))
        .sum();
  }

  private static String attribute(String suite, String name) {
    return find(" " + name + "=\"([^\"]*)\"", suite);
  }

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    return found.find() ? found.group(1) : "0";
  }

  /** The deepest reports are in testing/fixtures/NAME/target/NAME-reports. */
  private static List<Path> filesSince(Path checkout, long millis) {
    try (Stream<Path> files =
        Files.find(
            checkout,
            6,
            (file, about) ->
                about.isRegularFile() && about.lastModifiedTime().toMillis() >= millis)) {
      return files.toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void print(List<String> lines) {
    try {
      for (String line : lines) {
        new FileOutputStream(FileDescriptor.out).write((line + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
