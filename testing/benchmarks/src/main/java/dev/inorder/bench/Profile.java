package dev.inorder.bench;

import static java.util.Map.Entry.comparingByValue;

import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/** Where the programs spend their time, as Java's flight recorder sees it. */
final class Profile {
  /** Taken by the time that a thread has a processor, in native code too. */
  private static final String SAMPLE = "jdk.CPUTimeSample";

  /** What the JVMs of the programs are told, to record from their start on. */
  static final List<String> OPTIONS =
      List.of("-XX:StartFlightRecording=settings=profile," + SAMPLE + "#enabled=true");

  private static final int METHODS = 40;

  private Profile() {}

  /** Prints the methods of each program in which most samples were taken. */
  static void print(Stand stand, PrintStream out) {
    for (var service : Service.values()) {
      var recording = stand.folder().resolve(service.word() + ".jfr");
      dump(stand.process(service).pid(), recording);
      out.printf("%n%s: share of samples, method%n", service.word());
      print(recording, out);
    }
  }

  private static void dump(long pid, Path recording) {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      new ProcessBuilder(jcmd, Long.toString(pid), "JFR.dump", "filename=" + recording)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void print(Path recording, PrintStream out) {
    Map<String, Integer> hottest = new HashMap<>();
    Map<String, Integer> ours = new HashMap<>();
    int samples = 0;
    try (var events = new RecordingFile(recording)) {
      while (events.hasMoreEvents()) {
        var event = events.readEvent();
        var stack = event.getStackTrace();
        if (event.getEventType().getName().equals(SAMPLE) && stack != null) {
          hottest.merge(name(stack.getFrames().getFirst()), 1, Integer::sum);
          stack.getFrames().stream()
              .map(Profile::name)
              .filter(name -> name.startsWith("dev.inorder"))
              .distinct()
              .forEach(name -> ours.merge(name, 1, Integer::sum));
          samples++;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    print(hottest, samples, out);
    out.println("Inorder's methods, including callees:");
    print(ours, samples, out);
  }

  private static void print(Map<String, Integer> hits, double all, PrintStream out) {
    hits.entrySet().stream()
        .sorted(comparingByValue(Comparator.reverseOrder()))
        .limit(METHODS)
        .forEach(hit -> out.printf("%5.1f %%  %s%n", 100 * hit.getValue() / all, hit.getKey()));
  }

  private static String name(RecordedFrame frame) {
    var method = frame.getMethod();
    return method.getType().getName() + "." + method.getName();
  }
}
