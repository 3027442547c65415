package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.experiment.Services;
import dev.inorder.system.experiment.Trial;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A test on the three services, which run from their jars unless it has {@link Processes}. */
public abstract class StackTest implements Services {
  /** The folder of the build. */
  public static final Path HOME = Path.of(System.getProperty("inorder.home", "../.."));

  /** A JUnit resource lock. Containers change the interfaces, and Chromium then aborts requests. */
  public static final String NETWORK_INTERFACES = "network interfaces";

  /**
   * A JUnit resource lock for tests whose load runs until they end. Side by side they take longer
   * than in turn.
   */
  public static final String STEADY_LOAD = "steady load";

  public static final int AMOUNT = 3;

  @TempDir public Path folder;
  public final List<String> log = Collections.synchronizedList(new ArrayList<>());
  public Stack stack = new Stack(Surroundings.closed(HOME, Path.of("")), (service, line) -> {});

  private Service[] processes = Service.values();

  @BeforeEach
  void prepareFor(TestInfo test) {
    findAnnotation(test.getTestMethod(), Processes.class)
        .or(() -> findAnnotation(getClass(), Processes.class))
        .ifPresent(only -> processes = only.value());
    prepare();
  }

  public void prepare() {
    stack =
        new MixedStack(
            surroundings(), (service, line) -> log.add(service.word() + " | " + line), processes);
  }

  @AfterEach
  void stop() {
    stack.close();
  }

  /** What the programs run in; most of them live for seconds. */
  public Surroundings surroundings() {
    return Surroundings.closed(HOME, folder).forAShortLife();
  }

  @Override
  public Stack stack() {
    return stack;
  }

  public Client.Reply advance(Step step) {
    return producer().post(step.advancePath(), step.advance());
  }

  /** Runs {@code inorder resume} and returns its output. */
  public String resume() {
    return runCommand("resume", "--producer=" + producer().url(), "--consumer=" + consumer().url());
  }

  /** Starts {@code inorder migrate} as a process. */
  public static Process startMigrate(String file, String url) throws IOException {
    var script = HOME.resolve("inorder").toAbsolutePath().toString();
    return new ProcessBuilder(script, "migrate", "--from=" + file, "--to=" + url)
        .redirectErrorStream(true)
        .start();
  }

  /** Runs a command in this JVM, requires exit code 0 and returns the output. */
  public static String runCommand(String... arguments) {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    assertThat(InorderCommand.execute(writer, writer, arguments)).as(output::toString).isZero();
    return output.toString();
  }

  /**
   * Waits for a condition, which may fail to be asked while a program is down. An assertion that
   * fails in it is no such failure, and ends the wait.
   */
  public static ConditionFactory await() {
    return Trial.await();
  }
}
