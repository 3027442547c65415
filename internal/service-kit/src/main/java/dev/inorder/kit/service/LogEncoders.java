package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import dev.inorder.kit.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.logstash.logback.encoder.LogstashEncoder;
import org.jspecify.annotations.Nullable;

/** The two log formats. Both escape what is not {@link Printable}, whoever logged it. */
final class LogEncoders {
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
