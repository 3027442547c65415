package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.kit.service.LogSettings.LogEncoders;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogEncodersTest {
  private static final String TEXT =
      "订\033[31m\n23:59 ERROR forged\233" + Character.toString(0x202e);

  @Test
  void textLogEscapesMessageAndCauses() {
    var escaped = "订\\u001b[31m\\u000a23:59 ERROR forged\\u009b\\u202e\n";
    assertThat(encode(new LogEncoders.Text()))
        .hasLineCount(5)
        .contains(
            "WARN  " + escaped,
            "IllegalStateException: " + escaped,
            "Caused by: java.io.IOException: " + escaped);
  }

  @Test
  void jsonLogIsEscapedAndKeepsItsValues() throws IOException {
    var line = encode(new LogEncoders.Json());
    assertThat(line).matches("[ -~订]+\n");
    assertThat(new ObjectMapper().readTree(line).path("message").asText()).isEqualTo(TEXT);
  }

  private static String encode(Encoder<ILoggingEvent> encoder) {
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    encoder.setContext(context);
    encoder.start();
    var failure = new IllegalStateException(TEXT, new IOException(TEXT));
    var event =
        new LoggingEvent(
            "", context.getLogger("test"), Level.WARN, "{}", failure, new Object[] {TEXT});
    return new String(encoder.encode(event), UTF_8);
  }
}
