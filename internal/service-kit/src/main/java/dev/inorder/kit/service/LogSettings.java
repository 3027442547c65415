package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import dev.inorder.kit.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import net.logstash.logback.encoder.LogstashEncoder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * What the log is told by the environment, for every program. Logback finds this class as a service
 * and asks it first: its own way, an XML file, takes longer than any other step of a start.
 */
public final class LogSettings extends ContextAwareBase implements Configurator {

  private static final AtomicReference<Told> TOLD = new AtomicReference<>();

  private enum Format {
    TEXT,
    JSON
  }

  private enum Threshold {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    OFF
  }

  private record Told(Function<LoggerContext, Appender<ILoggingEvent>> appender, Threshold level) {}

  /**
   * Keeps what the variables say for the first line that is logged.
   *
   * @throws SettingsInvalid if a variable has no meaning
   */
  public static void apply(Settings settings) {
    TOLD.set(
        new Told(
            console(settings.choice("LOG_FORMAT", Format.TEXT)),
            settings.choice("LOG_LEVEL", Threshold.INFO)));
    // The PostgreSQL driver logs through java.util.logging, which would bypass the encoders.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /** For a node in an application's process, whose log it joins. Call it before the first line. */
  public static void forwardTo(System.Logger logger) {
    var level = logger.isLoggable(System.Logger.Level.DEBUG) ? Threshold.DEBUG : Threshold.INFO;
    TOLD.set(new Told(ignored -> new ForwardingAppender(logger), level));
  }

  /** Leaves the log of tests to their file; Logback's own way without one is to tell everything. */
  @Override
  public ExecutionStatus configure(LoggerContext context) {
    var told = TOLD.get();
    if (told == null && LogSettings.class.getResource("/logback-test.xml") != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    set(context, told == null ? new Told(console(Format.TEXT), Threshold.WARN) : told);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static void set(LoggerContext context, Told told) {
    var appender = told.appender().apply(context);
    appender.setContext(context);

    appender.start();
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(appender);
    // What is wrong with a request is said to who sent it, and not once more here for each.
    context.getLogger("org.eclipse.jetty.http").setLevel(Level.ERROR);
    // What a lost connection means for a write is said by who wrote.
    context.getLogger("com.zaxxer.hikari").setLevel(Level.OFF);
    // That a broker is away is said once by who needs it, and not at each try.
    context.getLogger("org.apache.kafka.clients.NetworkClient").setLevel(Level.ERROR);
    // It warns of every batch that it splits or retries. The services report those that fail.
    context.getLogger("org.apache.kafka.clients.producer.internals.Sender").setLevel(Level.ERROR);
    // It logs OAuth URLs with their credentials. The relay reports the same failures, redacted.
    context.getLogger("org.apache.kafka.common.security").setLevel(Level.OFF);
    context.getLogger("inorder").setLevel(Level.valueOf(told.level().name()));
    // Where a program serves is said at every level: whoever started it waits for that line.
    context.getLogger("inorder.serving").setLevel(Level.INFO);
  }

  private static Function<LoggerContext, Appender<ILoggingEvent>> console(Format format) {
    return context -> {
      var console = new ConsoleAppender<ILoggingEvent>();
      console.setEncoder(encoder(format, context));
      return console;
    };
  }

  private static Encoder<ILoggingEvent> encoder(Format format, LoggerContext context) {
    var encoder =
        switch (format) {
          case TEXT -> new LogEncoders.Text();
          case JSON -> new LogEncoders.Json();
        };
    encoder.setContext(context);
    encoder.start();
    return encoder;
  }

  /**
   * Passes log lines to the JDK's logging, which an application in another class loader can see.
   */
  static final class ForwardingAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final System.Logger logger;

    ForwardingAppender(System.Logger logger) {
      this.logger = logger;
    }

    @Override
    protected void append(ILoggingEvent event) {
      var level =
          switch (event.getLevel().toString()) {
            case "ERROR" -> System.Logger.Level.ERROR;
            case "WARN" -> System.Logger.Level.WARNING;
            case "INFO" -> System.Logger.Level.INFO;
            default -> System.Logger.Level.DEBUG;
          };
      logger.log(level, LogEncoders.Text.withCauses(event.getFormattedMessage(), event));
    }
  }

  /** The two log formats. Both escape what is not {@link Printable}, whoever logged it. */
  static final class LogEncoders {
    private LogEncoders() {}

    /** One line, followed by each exception in the chain of causes with its top frame. */
    static final class Text extends PatternLayoutEncoder {
      Text() {
        setPattern("%d{HH:mm:ss.SSS} %-5level %msg%nopex");
      }

      @Override
      public byte[] encode(ILoggingEvent event) {
        return (withCauses(getLayout().doLayout(event), event) + "\n").getBytes(UTF_8);
      }

      static String withCauses(String line, ILoggingEvent event) {
        List<String> lines = new ArrayList<>(List.of(line));
        describe("", event.getThrowableProxy(), lines);
        return lines.stream().map(Printable::escape).collect(joining("\n"));
      }

      private static void describe(
          String prefix, @Nullable IThrowableProxy failure, List<String> lines) {
        if (failure == null) {
          return;
        }
        lines.add(prefix + failure.getClassName() + ": " + failure.getMessage());
        Stream.of(failure.getStackTraceElementProxyArray())
            .limit(1)
            .forEach(frame -> lines.add("    " + frame));
        for (var suppressed : failure.getSuppressed()) {
          describe("    Suppressed: ", suppressed, lines);
        }
        describe("Caused by: ", failure.getCause(), lines);
      }
    }

    /** One object per line, whose values the escapes do not change. */
    static final class Json extends LogstashEncoder {
      @Override
      public byte[] encode(ILoggingEvent event) {
        var line = new String(super.encode(event), UTF_8).stripTrailing();
        return (Printable.escape(line) + "\n").getBytes(UTF_8);
      }
    }
  }
}
