package dev.inorder.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.service.ReleaseNumber;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * What a database must contain.
 *
 * @param applicationId the number that tells a database of this service from every other one
 * @param owner the class beside whose compiled form the scripts lie
 * @param scripts the names of the migration scripts, in the order of their numbers; script n brings
 *     a database from schema version n - 1 to n. Each new one begins with its {@link Declaration}.
 * @param functions on PostgreSQL, the files in {@code postgres/functions}, without {@code .sql}.
 *     They are applied in this order after the last script, so a change to one needs a new script.
 *     Those that both services have lie beside this class.
 * @param sharedSequences on PostgreSQL, by table, the other tables that hold positions from its
 *     sequence
 * @param lockedFirst on PostgreSQL, the tables with which applications' calls begin. A migration
 *     that changes tables locks these first, so that calls wait before they hold anything.
 */
public record Schema(
    int applicationId,
    Class<?> owner,
    List<String> scripts,
    List<String> functions,
    Map<String, List<String>> sharedSequences,
    List<String> lockedFirst) {
  /** How long to wait for a migration, which may rewrite millions of rows. */
  public static final Duration MIGRATION_TIMEOUT = Duration.ofHours(24);

  /**
   * Opening a database goes through all scripts several times, and a consumer opens one per source.
   */
  private static final Map<Map.Entry<Class<?>, String>, String> TEXTS = new ConcurrentHashMap<>();

  private static final Pattern DECLARATION =
      Pattern.compile(
          "-- Added in (\\d+\\.\\d+)\\. Oldest release that can run on it: (\\d+\\.\\d+)\\.");

  /**
   * The first line of a migration. One without it is a migration that every release must know.
   *
   * @param release the first that has the migration
   */
  public record Declaration(ReleaseNumber release, OldestRelease oldest) {}

  public Schema(int applicationId, Class<?> owner, List<String> scripts) {
    this(applicationId, owner, scripts, List.of(), Map.of(), List.of());
  }

  public int version() {
    return scripts.size();
  }

  /** The text of the script that leads to {@code version}. */
  public String script(int version) {
    return read(scripts.get(version - 1));
  }

  public Optional<Declaration> declaration(int version) {
    var line = DECLARATION.matcher(script(version));
    if (!line.lookingAt()) {
      return Optional.empty();
    }
    var oldest = new OldestRelease(ReleaseNumber.of(line.group(2)), "its tables");
    return Optional.of(new Declaration(ReleaseNumber.of(line.group(1)), oldest));
  }

  /** The oldest release that can run on the migrated tables; empty if no migration declares one. */
  public Optional<ReleaseNumber> oldestRelease() {
    return declaration(version()).map(declared -> declared.oldest.number());
  }

  /** The last migration that a release knows. Those without a declaration count as known. */
  public int versionOf(ReleaseNumber release) {
    int version = version();
    while (version > 0
        && declaration(version).filter(found -> release.isBefore(found.release)).isPresent()) {
      version--;
    }
    return version;
  }

  /** The statements that create or replace the functions. */
  public List<String> functionSources() {
    return functions.stream().map(name -> read("postgres/functions/" + name + ".sql")).toList();
  }

  private String read(String name) {
    return TEXTS.computeIfAbsent(Map.entry(owner, name), key -> load(name));
  }

  private String load(String name) {
    var home = owner.getResource(name) == null ? Schema.class : owner;
    try (var in = home.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("the migration " + name + " is not in the jar");
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the migration " + name + " cannot be read", e);
    }
  }
}
