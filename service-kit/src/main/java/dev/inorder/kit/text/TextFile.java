package dev.inorder.kit.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small configuration file as editors and shells save it. */
public final class TextFile {
  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  /** UTF-8, or UTF-16 with a BOM. BOMs are dropped, and invalid bytes become U+FFFD. */
  public static String read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IOException("the file is larger than 16 MiB");
      }
      int start = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
      return new String(bytes, start == 0xFEFF || start == 0xFFFE ? UTF_16 : UTF_8)
          .replace("\uFEFF", "");
    }
  }
}
