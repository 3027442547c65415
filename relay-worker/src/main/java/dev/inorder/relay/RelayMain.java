package dev.inorder.relay;

import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.kit.operations.StandardOutput;
import java.util.List;

/** {@code java -jar relay-worker.jar}; with arguments it does one thing and ends. */
public final class RelayMain {
  private RelayMain() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      var command = new RelayCommand(System.getenv(), System.out, System.err);
      StandardOutput.exit("relay-worker", command.run(List.of(arguments)));
    }
    ServiceProcess.run("relay-worker", System.getenv(), RelaySettings::from, RelayService::start);
  }
}
