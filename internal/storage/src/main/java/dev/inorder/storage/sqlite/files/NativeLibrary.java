package dev.inorder.storage.sqlite.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.sqlite.util.OSInfo;

/**
 * Has the driver load SQLite from beside the program's jars, where the build unpacked it. Without
 * that the driver unpacks it into the temporary folder at every start, which fails where nothing
 * may be executed from there, and leaves the copy behind when the process is killed.
 */
public final class NativeLibrary {
  private static final Path FOLDER =
      beside().resolve("org/sqlite/native").resolve(system()).resolve(OSInfo.getArchName());

  private NativeLibrary() {}

  public static void locate() {
    if (Files.isDirectory(FOLDER)) {
      System.setProperty("org.sqlite.lib.path", FOLDER.toString());
    }
  }

  /** The driver's name for the system; it would start a process to rule out that it is Android. */
  private static String system() {
    var name = System.getProperty("os.name");
    return name.startsWith("Mac") ? "Mac" : name + (isMusl() ? "-Musl" : "");
  }

  /** The driver's own check takes any mapped file with "musl" in its path for that C library. */
  private static boolean isMusl() {
    try {
      return Files.readString(Path.of("/proc/self/maps"), ISO_8859_1).contains("/ld-musl-");
    } catch (IOException e) {
      return OSInfo.isMusl();
    }
  }

  private static Path beside() {
    try {
      var source = NativeLibrary.class.getProtectionDomain().getCodeSource().getLocation();
      var jar = Path.of(source.toURI());
      return jar.resolveSibling("");
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the jar location is not a valid URI", e);
    }
  }
}
