package dev.inorder.kit.service;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens or secrets in a file, reloaded when it changes. If it becomes invalid, empty or
 * unreadable, the previous entries stay, except those that are commented out.
 */
final class SecretFile<T> implements Supplier<T> {
  static final Duration REST = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger("inorder");

  private final Path file;
  private final Object lock = new Object();
  private final SecretFormat<T> format;
  private final LongSupplier nanoTime;
  private final AtomicLong lookedAt;
  private String text;
  private List<String> entries;
  private volatile T value;

  /**
   * Reads the file for the first time.
   *
   * @throws SettingsInvalid if it is invalid or has no entry
   */
  SecretFile(Path file, SecretFormat<T> format, LongSupplier nanoTime) throws IOException {
    this.file = file;
    this.format = format;
    this.nanoTime = nanoTime;
    this.lookedAt = new AtomicLong(nanoTime.getAsLong());
    this.text = TextFile.read(file);
    this.entries = format.entries(text);
    this.value = format.value(entries);
  }

  @Override
  public T get() {
    long last = lookedAt.get();
    long now = nanoTime.getAsLong();
    if (now - last >= REST.toNanos() && lookedAt.compareAndSet(last, now)) {
      lookAgain();
    }
    return value;
  }

  private void lookAgain() {
    synchronized (lock) {
      var found = read(file);
      if (found.equals(text)) {
        return;
      }
      text = found;
      if (found.isBlank()) {
        LOG.warn("{} is empty or unreadable; the previous entries stay valid", format.source());
        return;
      }
      try {
        use(format.entries(found));
        LOG.info("{} has changed; valid entries: {}", file, entries.size());
      } catch (SettingsInvalid e) {
        if (format.none().isPresent()) {
          use(entries.stream().filter(SecretFormat.commentedOut(found).negate()).toList());
        }
        LOG.warn("{}; previous entries that stay valid: {}", e.getMessage(), entries.size());
      }
    }
  }

  private void use(List<String> next) {
    value = format.none().filter(ignored -> next.isEmpty()).orElseGet(() -> format.value(next));
    entries = next;
  }

  /** One that cannot be read is as good as an empty one. */
  private static String read(Path file) {
    try {
      return TextFile.read(file);
    } catch (IOException e) {
      return "";
    }
  }
}
