package dev.inorder.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.text.Printable;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where a command prints what it found, and in which form. */
public final class Output {
  public static final String JSON = "--json";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(names = JSON, description = "Print the result as JSON, for scripts.")
  private boolean isJson;

  private final Terminal terminal = Terminal.ofOutput();
  private volatile ExitCode exitCode = ExitCode.DONE;

  /** Prints the answer as it came, or the lines that people read. */
  public void print(JsonNode answer, Supplier<List<String>> lines) {
    if (isJson) {
      out().println(printable(answer));
    } else {
      print(lines.get());
    }
  }

  /** Prints lines for people, and nothing if JSON was requested. */
  public void print(List<String> lines) {
    if (!isJson) {
      lines.stream().map(Colours::printable).forEach(out()::println);
    }
  }

  /** Prints the pages of a list as one JSON document, holding one page at a time. */
  public void printPages(Iterable<JsonNode> pages) {
    var start = "{\"items\":[";
    var separator = "";
    var cursor = "null";
    for (var page : pages) {
      out().print(start);
      start = "";
      for (var item : page.path("items")) {
        out().print(separator + printable(item));
        separator = ",";
      }
      cursor = printable(page.path("next_cursor"));
    }
    out().println("],\"next_cursor\":" + cursor + "}");
  }

  public static String printable(JsonNode json) {
    return Printable.escape(ExactJson.compact(json));
  }

  /** A warning or an error, as one line. */
  public static String message(String text) {
    return "inorder: " + Printable.message(text);
  }

  public boolean isJson() {
    return isJson;
  }

  /** Says on standard error what is no part of the output. */
  public void warn(String line) {
    command.commandLine().getErr().println(message(line));
  }

  /** Prints lines and the start of one more on standard error, for a {@link Question}. */
  void prompt(List<String> lines, String question) {
    var err = command.commandLine().getErr();
    lines.stream().map(Colours::printable).forEach(err::println);
    err.print(question);
    err.flush();
  }

  /** Lets the command go on after a part of it has failed, but not end with exit code 0. */
  public void failLater(ExitCode exitCode) {
    this.exitCode = exitCode;
  }

  public ExitCode exitCode() {
    return exitCode;
  }

  /** Whether nobody reads the output any more. */
  public boolean isClosed() {
    // The writer does not hear of what the stream below it swallows.
    return out().checkError() || System.out.checkError();
  }

  public Terminal terminal() {
    return terminal;
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }
}
