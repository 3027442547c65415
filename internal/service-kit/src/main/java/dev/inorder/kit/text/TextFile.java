package dev.inorder.kit.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small configuration file. */
public final class TextFile {
  public static final String NOT_UTF_8 = "is not valid UTF-8; save the file as UTF-8";
  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  /**
   * The text, without BOMs. Invalid bytes become U+FFFD, so that one in a comment cannot keep a
   * revoked token valid; see {@link #isMalformed}.
   */
  public static String read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IOException("the file is larger than 16 MiB");
      }
      return new String(bytes, UTF_8).replace("\uFEFF", "");
    }
  }

  /** Whether a part of a file's text came from bytes that are not UTF-8. */
  public static boolean isMalformed(String text) {
    return text.contains("\uFFFD");
  }
}
