package dev.inorder.spring;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Logs the way Spring does. The system logger goes through {@code java.util.logging}, which drops
 * everything once the JVM begins to exit.
 */
final class CommonsLogger implements System.Logger {
  private final String name;
  private final Log log;

  CommonsLogger(Class<?> owner) {
    this.name = owner.getName();
    this.log = LogFactory.getLog(name);
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public boolean isLoggable(Level level) {
    return isWarning(level) ? log.isWarnEnabled() : log.isInfoEnabled();
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable error) {
    if (isWarning(level)) {
      log.warn(message, error);
    } else {
      log.info(message, error);
    }
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
    var message = values == null ? format : MessageFormat.format(format, values);
    log(level, bundle, message, (Throwable) null);
  }

  private static boolean isWarning(Level level) {
    return level.getSeverity() >= Level.WARNING.getSeverity();
  }
}
