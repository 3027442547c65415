package dev.inorder.producer.program;

import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.program.Migration;
import dev.inorder.kit.program.Program;
import dev.inorder.kit.program.Rehearsal;
import dev.inorder.kit.program.Settings;
import dev.inorder.kit.tracing.Tracing;
import dev.inorder.producer.store.ProducerSchema;
import java.time.InstantSource;
import java.util.List;

/** {@code java -jar producer-service.jar}; with arguments it does one thing and ends. */
public final class ProducerProgram {
  private ProducerProgram() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES)
          .runAndExit("producer-service", List.of(arguments));
    }
    Program.run("producer-service", System.getenv(), ProducerProgram::start);
  }

  private static AutoCloseable start(Settings settings, Program program) {
    var given = ProducerSettings.from(settings);
    var kit = new KitTelemetry(program::breakDown, Tracing.start("producer-service", settings));
    Rehearsal.of(ProducerRehearsal::play, kit.log());
    return kit.closedAfter(ProducerService.start(given, InstantSource.system(), kit));
  }
}
