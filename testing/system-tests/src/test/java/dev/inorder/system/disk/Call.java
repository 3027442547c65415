package dev.inorder.system.disk;

import dev.inorder.check.LedgerCheck.Answered;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a program asked of the system, as far as it matters when the power goes. */
sealed interface Call {
  /** The folder that holds the files, as the name of a file in it. */
  String FOLDER = "";

  /** What was written to a file, or which files the folder has, is on the disk for certain. */
  record Synced(String file) implements Call {}

  /** A client is being told that an event is committed. */
  record Acknowledged(Answered.Committed answer) implements Call {}

  /** Something that may or may not be on the disk until it is synced. */
  sealed interface Change extends Call {
    /** The file, or the folder, that must be synced for it. */
    String syncedWith();

    /** Brings it to a disk; to a file that is missing there, nothing can be brought. */
    void reach(Path disk) throws IOException;

    /** The parts of it that a disk does wholly or not at all. */
    default Stream<? extends Change> sectors() {
      return Stream.of(this);
    }
  }

  /** The folder has a new file. */
  record Created(String file) implements Change {
    @Override
    public String syncedWith() {
      return FOLDER;
    }

    @Override
    public void reach(Path disk) {
      // CachedDisk leaves out the files for which this is not synced.
    }
  }

  record Deleted(String file) implements Change {
    @Override
    public String syncedWith() {
      return FOLDER;
    }

    @Override
    public void reach(Path disk) throws IOException {
      Files.deleteIfExists(disk.resolve(file));
    }
  }

  record Written(String file, long offset, ByteBuffer bytes) implements Change {
    private static final int SECTOR = 512;

    @Override
    public String syncedWith() {
      return file;
    }

    @Override
    public void reach(Path disk) throws IOException {
      if (Files.exists(disk.resolve(file))) {
        try (var channel = FileChannel.open(disk.resolve(file), StandardOpenOption.WRITE)) {
          channel.write(bytes.duplicate(), offset);
        }
      }
    }

    @Override
    public Stream<Written> sectors() {
      long first = offset / SECTOR;
      long last = (offset + bytes.remaining() - 1) / SECTOR;
      return IntStream.rangeClosed(0, (int) (last - first)).mapToObj(i -> sector(first + i));
    }

    private Written sector(long number) {
      int from = (int) Math.max(0, number * SECTOR - offset);
      int to = (int) Math.min(bytes.remaining(), (number + 1) * SECTOR - offset);
      return new Written(file, offset + from, bytes.slice(from, to - from));
    }
  }

  record Resized(String file, long size) implements Change {
    @Override
    public String syncedWith() {
      return file;
    }

    @Override
    public void reach(Path disk) throws IOException {
      if (Files.exists(disk.resolve(file))) {
        try (var resized = new RandomAccessFile(disk.resolve(file).toFile(), "rw")) {
          resized.setLength(size);
        }
      }
    }
  }
}
