package dev.inorder.launcher.stack;

import static dev.inorder.launcher.terminal.CommandFailed.refused;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.terminal.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code ./inorder demo}. */
@Command(
    header = "Demonstrate ordering and recovery in under a minute.",
    description = {
      "Run the real services in a temporary folder and show three cases: normal delivery,"
          + " out-of-order delivery, and a consumer that is killed in the middle of a flow.",
      "Exit code 0 only if every event was applied exactly once and in order."
    },
    footer = {"", "Example: ./inorder demo"})
public final class DemoCommand implements Callable<Integer> {
  @Override
  public Integer call() throws IOException {
    var demo = new Demo(Service.home(), System.out);
    try (demo) {
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(demo::close));
      return (demo.run() ? ExitCode.DONE : ExitCode.REFUSED).code();
    } catch (IllegalStateException | UncheckedIOException e) {
      throw refused(String.valueOf(e.getMessage()));
    }
  }
}
