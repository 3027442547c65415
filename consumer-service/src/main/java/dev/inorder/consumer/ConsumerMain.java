package dev.inorder.consumer;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.storage.service.Migration;
import java.time.InstantSource;
import java.util.List;

/** {@code java -jar consumer-service.jar}; with arguments it does one thing and ends. */
public final class ConsumerMain {
  private ConsumerMain() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES)
          .runAndExit("consumer-service", List.of(arguments));
    }
    ServiceProcess.run(
        "consumer-service",
        System.getenv(),
        ConsumerSettings::from,
        (settings, kit) -> ConsumerService.start(settings, InstantSource.system(), kit));
  }
}
