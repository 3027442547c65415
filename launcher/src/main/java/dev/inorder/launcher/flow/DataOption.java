package dev.inorder.launcher.flow;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.Limits;
import dev.inorder.event.StrictJson;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import picocli.CommandLine.TypeConversionException;

/** The value of {@code --data}: inline JSON, a file or standard input. */
final class DataOption {
  private static final byte[] BOM = "\uFEFF".getBytes(UTF_8);

  /** Leaves space in the request for the event id, the kind and the other members. */
  private static final int MAX_BYTES = Limits.TYPED_BODY_BYTES - 4 * 1024;

  private DataOption() {}

  /** The JSON object as the user wrote it. The producer canonicalises and validates it. */
  static String read(String option) {
    var bytes = bytes(option);
    if (bytes.length > MAX_BYTES) {
      throw invalid(
          "is larger than %d KiB; the limit for an event is %d KiB in canonical form"
              .formatted(MAX_BYTES / 1024, Limits.TYPED_EVENT_BYTES / 1024));
    }
    if (Arrays.equals(Arrays.copyOf(bytes, BOM.length), BOM)) {
      bytes = Arrays.copyOfRange(bytes, BOM.length, bytes.length);
    }
    if (StrictJson.read(bytes) instanceof StrictJson.Reading.NotJson(var fault)) {
      throw invalid(
          fault.detail()
              + (option.matches("[\\w./~].*") ? "; to read a file, use --data @FILE" : ""));
    }
    var json = new String(bytes, UTF_8).strip();
    if (!json.startsWith("{")) {
      throw invalid("must be a JSON object, such as {\"total\":12.50}");
    }
    return json;
  }

  private static byte[] bytes(String option) {
    boolean isStdin = option.equals("-") || option.equals("@-");
    if (!isStdin && !option.startsWith("@")) {
      return option.getBytes(UTF_8);
    }
    try (var in = isStdin ? System.in : Files.newInputStream(Text.path(option.substring(1)))) {
      return in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw invalid(option + ": no such file");
    } catch (IOException | TypeConversionException e) {
      throw invalid(option + " cannot be read: " + e.getMessage());
    }
  }

  private static CommandFailed invalid(String cause) {
    return wrongUse("--data " + cause);
  }
}
