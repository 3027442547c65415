package dev.inorder.system.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * An ext4 file system of its own, 8 MiB in a file, that can fill up and turn read-only. Only root
 * may mount it.
 */
final class SmallDisk implements AutoCloseable {
  private static final String SIZE = "8M";
  private static final byte[] BLOCK = new byte[4096];

  private final Path image;
  private final Path root;

  private SmallDisk(Path image, Path root) {
    this.image = image;
    this.root = root;
  }

  /** Makes one, with its image and the folder where it is mounted in {@code folder}. */
  static SmallDisk mount(Path folder) throws IOException {
    var disk = new SmallDisk(folder.resolve("disk.img"), folder.resolve("disk"));
    Files.createDirectory(disk.root);
    run("truncate", "--size", SIZE, disk.image.toString());
    run("mkfs.ext4", "-q", disk.image.toString());
    disk.mount();
    return disk;
  }

  Path root() {
    return root;
  }

  /** Takes every block that is free. */
  void fill() throws IOException {
    try (var ballast = Files.newOutputStream(ballast(), StandardOpenOption.CREATE_NEW)) {
      while (true) {
        ballast.write(BLOCK);
      }
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      // That is what it was filled for.
    }
  }

  /** Gives some blocks back, too few for a step. */
  void yieldSome() throws IOException {
    try (var ballast = FileChannel.open(ballast(), StandardOpenOption.WRITE)) {
      ballast.truncate(ballast.size() - 4L * BLOCK.length);
    }
  }

  void free() throws IOException {
    Files.delete(ballast());
  }

  /** Has the kernel find an error in the file system, after which it writes nothing any more. */
  void turnReadOnly() throws IOException {
    var device = Path.of(run("findmnt", "--noheadings", "--output", "SOURCE", root.toString()));
    var trigger = Path.of("/sys/fs/ext4", device.getFileName().toString(), "trigger_fs_error");
    Files.writeString(trigger, "1");
  }

  /** Mounts it anew, as after a reboot; nobody may use it meanwhile. */
  void repair() throws IOException {
    unmount();
    mount();
  }

  @Override
  public void close() throws IOException {
    unmount();
  }

  private Path ballast() {
    return root.resolve("ballast");
  }

  private void mount() throws IOException {
    run("mount", "-o", "loop,errors=remount-ro", image.toString(), root.toString());
  }

  private void unmount() throws IOException {
    run("umount", root.toString());
  }

  private static String run(String... command) throws IOException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(List.of(command) + ": " + output);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(List.of(command) + " was not waited for", e);
    }
    return output;
  }
}
