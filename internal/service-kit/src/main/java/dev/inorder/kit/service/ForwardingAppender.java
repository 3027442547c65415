package dev.inorder.kit.service;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Passes log lines to the JDK's logging, which an application in another class loader can see. */
final class ForwardingAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private final Logger logger;

  ForwardingAppender(Logger logger) {
    this.logger = logger;
  }

  @Override
  protected void append(ILoggingEvent event) {
    var level =
        switch (event.getLevel().toString()) {
          case "ERROR" -> Level.ERROR;
          case "WARN" -> Level.WARNING;
          case "INFO" -> Level.INFO;
          default -> Level.DEBUG;
        };
    logger.log(level, LogEncoders.Text.withCauses(event.getFormattedMessage(), event));
  }
}
