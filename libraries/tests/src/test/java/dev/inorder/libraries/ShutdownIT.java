package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Only a real process shows that a log line survives the JVM's exit. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class ShutdownIT {
  static class Application {
    @InorderHandler(subscription = "${name}")
    void hang(ReceivedEvent event) throws InterruptedException {
      System.out.println("handling " + event.flowId());
      new CountDownLatch(1).await();
    }

    /** The arguments are the library, the database and the subscription. */
    public static void main(String[] arguments) {
      var database = new DriverManagerDataSource(arguments[1]);
      if (arguments[0].equals("client")) {
        var worker =
            Worker.builder(database, arguments[2], (own, event) -> new Application().hang(event))
                .shutdownTimeout(Duration.ofSeconds(1))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
        return;
      }
      var spring = new SpringApplication(Application.class, InorderAutoConfiguration.class);
      spring.addInitializers(context ->
          context
              .getBeanFactory()
              .registerSingleton("manager", new JdbcTransactionManager(database)));
      spring.run("--name=" + arguments[2], "--inorder.handlers.shutdown-timeout=1s");
    }
  }

  @ParameterizedTest
  @CsvSource({"client, Subscription", "starter, WARN"})
  void rollbackAfterSigtermIsLogged(String library, String marker, @TempDir Path folder)
      throws Exception {
    var name = Stack.newName();
    Stack.subscribe(name, "log." + name);
    Stack.queue(name, "log." + name, List.of(name));
    var output = folder.resolve("output");
    var process = Stack.launch(Application.class, output, library, Stack.APP_URL, name);
    try {
      Stack.eventually(() -> assertThat(Files.readString(output)).contains("handling " + name));
      process.destroy();
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(Files.readAllLines(output))
        .filteredOn(line -> line.contains("shutdown rolls back"))
        .singleElement()
        .asString()
        .contains(marker, "seq 1 of flow " + name);
    Stack.awaitLag(name, 1);
  }
}
