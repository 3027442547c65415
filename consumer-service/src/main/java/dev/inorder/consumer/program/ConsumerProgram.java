package dev.inorder.consumer.program;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.program.Migration;
import dev.inorder.kit.program.Program;
import dev.inorder.kit.program.Rehearsal;
import dev.inorder.kit.program.Settings;
import dev.inorder.kit.tracing.Tracing;
import java.time.InstantSource;
import java.util.List;

/** {@code java -jar consumer-service.jar}; with arguments it does one thing and ends. */
public final class ConsumerProgram {
  private ConsumerProgram() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES)
          .runAndExit("consumer-service", List.of(arguments));
    }
    Program.run("consumer-service", System.getenv(), ConsumerProgram::start);
  }

  private static AutoCloseable start(Settings settings, Program program) {
    var given = ConsumerSettings.from(settings);
    var kit = new KitTelemetry(program::breakDown, Tracing.start("consumer-service", settings));
    Rehearsal.of(ConsumerRehearsal::play, kit.log());
    return kit.closedAfter(ConsumerService.start(given, InstantSource.system(), kit));
  }
}
