package dev.inorder.kit.service;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The tokens or secrets in a file, reloaded when it changes. An entry of a list is valid only while
 * the file has it, even if the rest is invalid. A single entry is used until it is replaced.
 */
final class SecretFile<T> implements Supplier<T> {
  static final Duration REST = Duration.ofSeconds(1);

  /** A file that is empty or invalid may be in the middle of a rewrite, which gets this long. */
  private static final Duration REWRITE = Duration.ofMillis(200);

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
      try {
        var found = read();
        if (!found.equals(text) && !isComplete(found)) {
          Thread.sleep(REWRITE);
          found = read();
        }
        if (!found.equals(text)) {
          text = found;
          load();
        }
      } catch (IOException e) {
        LOG.warn(
            "failed to read {}; the previous entries stay valid: {}",
            format.source(),
            e.toString());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean isComplete(String found) {
    try {
      return !format.entries(found).isEmpty();
    } catch (SettingsInvalid e) {
      return false;
    }
  }

  private void load() {
    try {
      use(format.entries(text));
      LOG.atLevel(entries.isEmpty() ? Level.WARN : Level.INFO)
          .log("{} has changed; valid entries: {}", file, entries.size());
    } catch (SettingsInvalid e) {
      if (format.none().isPresent()) {
        use(entries.stream().filter(SecretFormat.written(text)::contains).toList());
      }
      LOG.warn("{}; previous entries that stay valid: {}", e.getMessage(), entries.size());
    }
  }

  private void use(List<String> next) {
    value = format.none().filter(ignored -> next.isEmpty()).orElseGet(() -> format.value(next));
    entries = next;
  }

  /** A file that was deleted or locked away is empty. Other failures say nothing about its text. */
  private String read() throws IOException {
    try {
      return TextFile.read(file);
    } catch (NoSuchFileException | AccessDeniedException e) {
      return "";
    }
  }
}
