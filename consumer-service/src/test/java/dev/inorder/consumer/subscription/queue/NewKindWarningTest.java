package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inorder.fixtures.Engine;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
@Isolated("reads the log")
class NewKindWarningTest extends KindFixture {
  private final Logger logger = (Logger) LoggerFactory.getLogger("inorder");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  NewKindWarningTest(Engine engine) {
    super(engine);
  }

  @BeforeEach
  void readLog() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.WARN);
  }

  @AfterEach
  void stopReadingLog() {
    logger.setLevel(null);
    logger.detachAppender(log);
  }

  @Test
  void warningAfterAWildcardCountsOnlyTheKindsThatWereLeftOut() {
    kinds("log.a");
    apply(
        event("A", 1, "log.c", "{}"),
        event("A", 2, "log.b", "{}"),
        event("A", 3, "log.b", "{}"),
        event("A", 4, "log.a", "{}"));
    awaitHandled("s");

    kinds("log.*");

    eventually(() ->
        assertThat(log.list)
            .extracting(ILoggingEvent::getFormattedMessage)
            .anySatisfy(
                line -> assertThat(line).contains("are not queued: 2 of log.b, 1 of log.c;")));
  }
}
