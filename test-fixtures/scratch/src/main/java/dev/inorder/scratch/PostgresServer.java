package dev.inorder.scratch;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A PostgreSQL server of its own, in a temporary folder and on a free port of this machine. */
public final class PostgresServer implements AutoCloseable {
  private static final String USER = "inorder";

  /** Where Debian keeps the programs of each version, off the PATH. */
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  /** Names a folder with the programs to use instead of Debian's newest. */
  private static final String CHOSEN_PROGRAMS = "INORDER_POSTGRES_BIN";

  /** The user that its packages make: PostgreSQL refuses to run as root. */
  private static final String OWNER = "postgres";

  private static final AtomicInteger SCHEMAS = new AtomicInteger();

  /** All tests of a process share it, and it ends with the process. */
  private static Optional<PostgresServer> shared = Optional.empty();

  private final Path programs;
  private final Path folder;
  private final int port;

  private PostgresServer(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
  }

  /**
   * Whether PostgreSQL is installed. Where it is not, tests are left out, which is said in one
   * line.
   *
   * @throws IllegalStateException if it is not, in CI ({@code CI=true}), where nothing is left out
   */
  public static boolean isInstalled() {
    if (findPrograms().isPresent()) {
      return true;
    }
    Prerequisite.reportMissing("PostgreSQL (apt-get install postgresql)");
    return false;
  }

  /** The URL of a place for tables that nobody else has, on a server that many tests share. */
  public static synchronized String newPlace() {
    if (shared.isEmpty()) {
      var server = with("fsync=off");
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(server::close));
      shared = Optional.of(server);
    }
    return shared.get().place();
  }

  /**
   * Starts a server.
   *
   * @param settings as in {@code postgresql.conf}
   */
  public static PostgresServer with(String... settings) {
    var server = new PostgresServer(findPrograms().orElseThrow(), newFolder(), FreePort.find());
    server.initialize(settings);
    server.start();
    return server;
  }

  /** Starts a standby, and returns once commits wait for it. */
  public PostgresServer synchronousStandby() {
    var standby = new PostgresServer(programs, newFolder(), FreePort.find());
    standby.run(
        "pg_basebackup",
        "--dbname=" + uri(),
        "--pgdata=data",
        "--write-recovery-conf",
        "--checkpoint=fast",
        "--no-sync");
    standby.configure();
    standby.start();
    query("ALTER SYSTEM SET synchronous_standby_names = '*'");
    stop();
    start();
    query("COMMENT ON DATABASE postgres IS 'replicated'");
    return standby;
  }

  public void promote() {
    run("pg_ctl", "--wait", "promote");
  }

  /** Runs SQL and returns the rows as psql prints them. */
  public String query(String sql) {
    return client("psql", "--no-psqlrc", "-qAt", "--command=" + sql);
  }

  /** Runs a program such as pg_dump on its database, in its folder. */
  public String client(String program, String... arguments) {
    return run(
        program,
        Stream.concat(Stream.of("--dbname=" + uri()), Stream.of(arguments)).toArray(String[]::new));
  }

  /** Puts a new, empty cluster at the same address. */
  public void replace() {
    newCluster();
    start();
  }

  /** Moves the data to a new cluster of the same version with pg_upgrade. */
  public void upgrade() {
    var old = newCluster();
    run(
        "pg_upgrade",
        "-b",
        programs.toString(),
        "-d",
        old.toString(),
        "-D",
        "data",
        "-U",
        USER,
        "-p",
        "" + port,
        "-P",
        "" + port);
    start();
  }

  /** Sends a signal to all its processes: STOP makes it hang, CONT ends that. */
  public void signal(String name) throws IOException {
    long pid = Long.parseLong(Files.readAllLines(folder.resolve("data/postmaster.pid")).getFirst());
    run("/bin/sh", "-c", "kill -%s %d".formatted(name, pid));
    var children = ProcessHandle.of(pid).orElseThrow().children().map(child -> "" + child.pid());
    run("/bin/sh", "-c", "kill -%s %s || true".formatted(name, children.collect(joining(" "))));
  }

  public int port() {
    return port;
  }

  /** Of its one database, as the driver takes it. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:%d/postgres?user=%s".formatted(port, USER);
  }

  /** The URL of a place for tables on this server that nobody else has. */
  public String place() {
    return url() + "&currentSchema=test" + SCHEMAS.incrementAndGet();
  }

  /** Starts it again after {@link #crash}. */
  public void start() {
    run("pg_ctl", "--wait", "--log=" + folder.resolve("log"), "start");
  }

  /** Ends it as if its machine had died, except that what was written stays. */
  public void crash() {
    run("pg_ctl", "--wait", "--mode=immediate", "stop");
  }

  @Override
  public void close() {
    if (Files.exists(folder.resolve("data/postmaster.pid"))) {
      crash();
    }
    try (var files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path folder() {
    return folder;
  }

  private String uri() {
    return url().substring("jdbc:".length());
  }

  private void stop() {
    run("pg_ctl", "--wait", "--mode=fast", "stop");
  }

  /** Returns where the old cluster is now. */
  private Path newCluster() {
    stop();
    try {
      var old =
          Files.move(folder.resolve("data"), folder.resolve("old" + SCHEMAS.incrementAndGet()));
      initialize("fsync=off");
      return old;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void initialize(String... settings) {
    run("initdb", "--username=" + USER, "--auth=trust", "--encoding=UTF8", "--no-sync");
    configure(settings);
  }

  private void configure(String... settings) {
    var own =
        Stream.of(
            "listen_addresses='127.0.0.1'",
            "port=" + port,
            "unix_socket_directories='" + folder + "'",
            "max_connections=500");
    try {
      Files.write(
          folder.resolve("data/postgresql.auto.conf"),
          Stream.concat(Stream.of(settings), own).toList(),
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path newFolder() {
    try {
      var folder = Files.createTempDirectory("inorder-postgres-");
      if (isRoot()) {
        Files.setOwner(
            folder,
            folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(OWNER));
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String run(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("runuser", "-u", OWNER, "--"));
    }
    command.addAll(
        List.of("env", "PGDATA=" + folder.resolve("data"), programs.resolve(program).toString()));
    command.addAll(List.of(arguments));
    try {
      // What it says goes to a file: the server keeps its end of a pipe open.
      var said = Files.createTempFile(folder, "output", "").toFile();
      var process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(said)
              .start();
      if (process.waitFor() != 0) {
        throw new IllegalStateException(command + " failed: " + Files.readString(said.toPath()));
      }
      return Files.readString(said.toPath()).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static Optional<Path> findPrograms() {
    var chosen = System.getenv(CHOSEN_PROGRAMS);
    if (chosen == null || chosen.isEmpty()) {
      return findDebianPrograms();
    }
    var programs = Path.of(chosen).toAbsolutePath();
    if (!Files.isExecutable(programs.resolve("initdb"))) {
      throw new IllegalStateException(CHOSEN_PROGRAMS + " has no initdb: " + programs);
    }
    return Optional.of(programs);
  }

  private static Optional<Path> findDebianPrograms() {
    if (!Files.isDirectory(VERSIONS)) {
      return Optional.empty();
    }
    try (var versions = Files.list(VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(programs -> Files.isExecutable(programs.resolve("initdb")))
          .max(Comparator.naturalOrder());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
