package dev.inorder.kit.operations;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.service.LogSettings;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.service.StopDeadline;
import dev.inorder.kit.text.Printable;
import dev.inorder.kit.tracing.Tracing;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * A program from its start to its end: settings from the environment, one clear line where it
 * cannot start, a stop with a deadline on SIGTERM, and an end of its own where going on would be a
 * guess.
 */
public final class ServiceProcess {
  /** The exit code where the settings are wrong. */
  public static final int WRONG_SETTINGS = 2;

  /** The exit code where the program cannot serve, or its stop fails or misses the deadline. */
  public static final int CANNOT_SERVE = 1;

  /** The exit code after a failure that only a restart can heal. */
  public static final int BROKEN = 70;

  /** A stop may hang just because nobody reads the log. */
  private static final Duration LONGEST_LOG = Duration.ofSeconds(1);

  private final String name;
  private final StopDeadline deadline;
  private final Thread main = Thread.currentThread();
  private final Semaphore ended = new Semaphore(0);
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
  private final AtomicInteger exitCode = new AtomicInteger();

  ServiceProcess(String name, StopDeadline deadline) {
    this.name = name;
    this.deadline = deadline;
  }

  /**
   * Runs a service until it is told to stop, and ends the process.
   *
   * @param configure reads the service's own settings
   */
  public static <S> void run(
      String name,
      Map<String, String> environment,
      Function<Settings, S> configure,
      BiFunction<S, KitTelemetry, AutoCloseable> start) {
    new ServiceProcess(name, StopDeadline.DEFAULT).run(environment, configure, start);
  }

  <S> void run(
      Map<String, String> environment,
      Function<Settings, S> configure,
      BiFunction<S, KitTelemetry, AutoCloseable> start) {
    spareLibraries();
    escapeUncaughtExceptions();
    // Before the start: a program may be told to stop as soon as it is there.
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(this::onSignal));
    var settings =
        new Settings(environment, warning -> LoggerFactory.getLogger("inorder").warn(warning));
    AutoCloseable service = start(settings, configure, start);
    ended.acquireUninterruptibly();
    close(service);
    exit();
  }

  /** Ends the program because going on would be a guess; what it has taken is answered first. */
  private void breakDown() {
    if (exitCode.compareAndSet(0, BROKEN)) {
      // The stop must begin even if no further thread can be started.
      ended.release();
      Thread.ofPlatform().daemon().name("stop").start(this::stop);
    }
  }

  /** The JVM's own handler would print their messages raw. */
  public static void escapeUncaughtExceptions() {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) ->
        System.err.printf(
            "Exception in thread \"%s\" %s", thread.getName(), Printable.stackTrace(failure)));
  }

  /** Answers what libraries would ask at every start, and take a quarter of its time for. */
  private static void spareLibraries() {
    // Jetty would start the JVM's management to learn how large a reference is; this many of the
    // small ones fill a line of 64 bytes.
    System.setProperty("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    // Jetty would list the locales of the whole world; the programs speak English alone.
    System.setProperty("java.locale.providers", "SPI");
  }

  private <S> AutoCloseable start(
      Settings settings,
      Function<Settings, S> configure,
      BiFunction<S, KitTelemetry, AutoCloseable> start) {
    try {
      LogSettings.apply(settings);
      var configured = configure.apply(settings);
      var tracing = Tracing.start(name, settings);
      var service = start.apply(configured, new KitTelemetry(this::breakDown, tracing));
      return () -> {
        service.close();
        tracing.ifPresent(Tracing::close);
      };
    } catch (SettingsInvalid e) {
      throw exit(WRONG_SETTINGS, e);
    } catch (DatabaseUnusable | HttpServer.CannotListen e) {
      throw exit(CANNOT_SERVE, e);
    } catch (RuntimeException | Error e) {
      System.err.print(Printable.stackTrace(e));
      throw exit(CANNOT_SERVE, e);
    }
  }

  private void onSignal() {
    stop();
    // A stop that was asked for and went well is a success, not death by a signal.
    Runtime.getRuntime().halt(exitCode.get());
  }

  /** Has the main thread stop the service, after a start that is still running. */
  private void stop() {
    ended.release();
    deadline.await(stopped, main).ifPresent(this::giveUp);
  }

  /** This is as safe as a kill: open transactions roll back, and leases expire. */
  private void giveUp(StopDeadline.Missed missed) {
    exitCode.compareAndSet(0, CANNOT_SERVE);
    Runnable log =
        () -> LoggerFactory.getLogger("inorder").error("{} {}", name, missed.getMessage(), missed);
    try {
      Thread.ofPlatform().daemon().name("stop log").start(log).join(LONGEST_LOG);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Runtime.getRuntime().halt(exitCode.get());
    }
  }

  private void close(AutoCloseable service) {
    try {
      service.close();
    } catch (Exception | Error e) {
      System.err.println(Printable.message(name + ": did not stop cleanly: " + e));
      exitCode.compareAndSet(0, CANNOT_SERVE);
    }
  }

  private IllegalStateException exit(int code, Throwable cause) {
    System.err.println(Printable.message(name + ": " + cause.getMessage()));
    exitCode.set(code);
    exit();
    return new IllegalStateException("the process has exited", cause);
  }

  private void exit() {
    stopped.complete(true);
    System.exit(exitCode.get());
  }
}
