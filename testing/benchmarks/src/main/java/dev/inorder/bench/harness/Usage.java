package dev.inorder.bench.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a process has used since it began, as Linux counts it.
 *
 * @param cpuSeconds of all its threads, in the program and in the system for it
 * @param exitedChildrenCpuSeconds of its child processes that have exited
 * @param residentMb the memory that it has now
 * @param peakMb the most memory that it had at a time
 * @param writtenBytes what it had written to disk, or has still to be
 */
public record Usage(
    double cpuSeconds,
    double exitedChildrenCpuSeconds,
    double residentMb,
    double peakMb,
    long writtenBytes) {

  private static final double TICKS_IN_A_SECOND = 100;

  public static Usage of(long pid) {
    var process = Path.of("/proc", Long.toString(pid));
    // Behind the name of the program, which may have spaces.
    var stat = read(process.resolve("stat"));
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    double ticks = Double.parseDouble(fields[11]) + Double.parseDouble(fields[12]);
    double childTicks = Double.parseDouble(fields[13]) + Double.parseDouble(fields[14]);
    var status = read(process.resolve("status"));
    return new Usage(
        ticks / TICKS_IN_A_SECOND,
        childTicks / TICKS_IN_A_SECOND,
        number(status, "VmRSS:") / 1024.0,
        number(status, "VmHWM:") / 1024.0,
        number(read(process.resolve("io")), "\nwrite_bytes:"));
  }

  /**
   * The CPU time of a process's first thread, which is far more precise than {@link #cpuSeconds}.
   */
  public static long mainThreadNanos(long pid) {
    return number(read(Path.of("/proc", Long.toString(pid), "schedstat")), "");
  }

  private static long number(String text, String name) {
    var line = text.substring(text.indexOf(name) + name.length()).strip();
    return Long.parseLong(line.split("\\s", 2)[0]);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("what a process uses is only known on Linux", e);
    }
  }
}
