package dev.inorder.system.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.system.disk.Call.Acknowledged;
import dev.inorder.system.disk.Call.Created;
import dev.inorder.system.disk.Call.Deleted;
import dev.inorder.system.disk.Call.Resized;
import dev.inorder.system.disk.Call.Synced;
import dev.inorder.system.disk.Call.Written;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads what strace wrote down of a program: the calls that changed or synced the files of one
 * folder, and the answers that said that an event is committed.
 *
 * <p>A call has one line, or one when it begins and one when it returns if another thread's came
 * between. A change or an answer counts from its beginning, a sync once it has returned. Each file
 * has one thread that writes and syncs it, so none is written while it is being synced.
 */
final class Recording {
  /** The calls that strace must write down. */
  static final String CALLS = "openat,unlink,pwrite64,ftruncate,fsync,fdatasync,write,writev";

  private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");
  private static final Pattern CALL = Pattern.compile("(\\d+) +(?:<\\.\\.\\. )?(\\w+).*");
  private static final Pattern CREATED = Pattern.compile("\\(\\S+ \"(\\S+)\", \\S*O_CREAT");
  private static final Pattern DELETED = Pattern.compile("\\(\"(\\S+)\"");
  private static final Pattern WRITTEN =
      Pattern.compile("\\(\\d+<(\\S+)>, \"(\\S+)\", \\d+, (\\d+)");
  private static final Pattern RESIZED = Pattern.compile("\\(\\d+<(\\S+)>, (\\d+)");
  private static final Pattern SYNCED = Pattern.compile("\\(\\d+<(\\S+)>");
  private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");
  private static final Pattern COMMITTED =
      Pattern.compile("\"committed\",\"event\":(\\{\"event_id\":\"([^\"]+)\".*}),\"flow\":");

  private final Path folder;
  private final Set<String> present = new HashSet<>();
  private final Map<String, String> syncing = new HashMap<>();
  private final List<Call> calls = new ArrayList<>();

  private Recording(Path folder) {
    this.folder = folder;
  }

  /** The calls, in the order in which they were seen. */
  static List<Call> read(Path recorded, Path folder) throws IOException {
    var recording = new Recording(folder.toRealPath());
    try (var lines = Files.lines(recorded)) {
      lines.forEach(line -> recording.read(line).ifPresent(recording.calls::add));
    }
    return recording.calls;
  }

  private Optional<? extends Call> read(String line) {
    var call = CALL.matcher(line);
    if (!call.matches()) {
      return Optional.empty();
    }
    return switch (call.group(2)) {
      case "openat" -> file(CREATED, line).filter(present::add).map(Created::new);
      case "unlink" -> file(DELETED, line).filter(present::remove).map(Deleted::new);
      case "pwrite64" -> file(WRITTEN, line).map(file -> written(file, line));
      case "ftruncate" -> file(RESIZED, line).map(file -> resized(file, line));
      case "fsync", "fdatasync" -> synced(call.group(1), line);
      case "write", "writev" -> acknowledged(line);
      default -> Optional.empty();
    };
  }

  /** The file of the folder that a call names first, or the folder itself. */
  private Optional<String> file(Pattern pattern, String line) {
    // The shared memory is written without a call. Where it is missing, SQLite makes it anew.
    return match(pattern, line)
        .map(found -> Path.of(text(found.group(1))))
        .filter(file -> file.startsWith(folder) && !file.toString().endsWith("-shm"))
        .map(file -> folder.relativize(file).toString());
  }

  private static Written written(String file, String line) {
    var found = match(WRITTEN, line).orElseThrow();
    var bytes = ByteBuffer.wrap(HEX.parseHex(found.group(2)));
    return new Written(file, Long.parseLong(found.group(3)), bytes);
  }

  private static Resized resized(String file, String line) {
    return new Resized(file, Long.parseLong(match(RESIZED, line).orElseThrow().group(2)));
  }

  private Optional<Synced> synced(String thread, String line) {
    file(SYNCED, line).ifPresent(file -> syncing.put(thread, file));
    return line.endsWith(" = 0")
        ? Optional.ofNullable(syncing.remove(thread)).map(Synced::new)
        : Optional.empty();
  }

  private Optional<Acknowledged> acknowledged(String line) {
    var texts = TEXT.matcher(line).results().map(found -> found.group(1)).collect(joining());
    return match(COMMITTED, text(texts))
        .map(
            found -> new Answered.Committed(new EventId(found.group(2)), Digest.of(found.group(1))))
        .map(Acknowledged::new);
  }

  private static Optional<MatchResult> match(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst();
  }

  private static String text(String digits) {
    return new String(HEX.parseHex(digits), UTF_8);
  }
}
