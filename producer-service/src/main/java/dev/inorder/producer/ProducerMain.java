package dev.inorder.producer;

import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.service.Migration;
import java.time.InstantSource;
import java.util.List;

/** {@code java -jar producer-service.jar}; with arguments it does one thing and ends. */
public final class ProducerMain {
  private ProducerMain() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES)
          .runAndExit("producer-service", List.of(arguments));
    }
    ServiceProcess.run(
        "producer-service",
        System.getenv(),
        ProducerSettings::from,
        (settings, kit) -> ProducerService.start(settings, InstantSource.system(), kit));
  }
}
