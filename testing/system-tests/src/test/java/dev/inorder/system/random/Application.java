package dev.inorder.system.random;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.system.handlers.EntryTable;
import dev.inorder.system.handlers.Jdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Books entries on accounts, and appends an event for each in the same transaction. Its table
 * {@code entry} is the oracle. All sources use the same flow IDs and event IDs. Some accounts are
 * those of persons: their payloads have a marker, and they are soon erased.
 */
final class Application implements AutoCloseable {
  private static final int THREADS = 2;
  private static final int TRANSACTIONS_PER_SESSION = 10;
  private static final Duration PACE = Duration.ofMillis(100);

  /** The load comes in bursts with a trickle between them, so a slow machine gets no more of it. */
  private static final int BURST = 60;

  private static final int TRICKLE_ONE_IN = 20;

  private static final int PERSON_ONE_IN = 12;
  private static final Pattern MARKER = Pattern.compile("secret-[\\w:-]+\\.");

  /** Of those whose entries are committed, or are in this transaction. */
  private static final String ANY_PERSON =
      "SELECT id FROM app.account WHERE starts_with(id, 'person:') AND NOT is_erased ORDER BY random() LIMIT 1";

  private static final List<String> SETTINGS =
      List.of(
          "client_encoding = WIN1252",
          "client_encoding = LATIN1",
          "client_encoding = SJIS",
          "standard_conforming_strings = off",
          "bytea_output = escape",
          "search_path = ''",
          "extra_float_digits = -15",
          "array_nulls = off",
          "transform_null_equals = on",
          "quote_all_identifiers = on",
          "TimeZone = 'Pacific/Chatham'",
          "default_transaction_isolation = 'repeatable read'",
          "default_transaction_isolation = serializable");

  /** A {@code %d} takes a number that no other entry has. */
  private static final List<String> PAYLOADS =
      List.of(
          "{\"entry\":%d,\"total\":12.50}",
          "{ \"name\": \"Müller\", \"entry\": %d }",
          "{\"entry\":%d,\"名前\":\"😀 \\u00e9\",\"text\":\"a \\\"b\\\" \\\\ 'c'\\n\"}",
          "{\"entry\":%d,\"z\":[1e2,null,{\"b\":0.10,\"a\":12345678901234567890123}]}",
          "{\"payload\":{\"a\":1},\"schema\":2,\"seq\":7}",
          "{}");

  private static final List<String> ACCOUNTS = List.of("account:", "Größe/", "口座'\"");
  private static final List<String> PAYLOAD_TYPES = List.of("text", "json", "jsonb");

  private final Database database;
  private final Catalog catalog;
  private final List<Thread> threads = new ArrayList<>();
  private final List<String> refusals = new CopyOnWriteArrayList<>();
  private final AtomicInteger entries = new AtomicInteger();

  /** A transaction holds one permit, and a stopped application has none. */
  private final Semaphore permits = new Semaphore(0, true);

  private volatile int burstEnd = BURST;
  private volatile boolean isClosed;

  /** Creates the tables. The application is stopped at first. */
  Application(Database database, Catalog catalog, Random random) throws SQLException {
    this.database = database;
    this.catalog = catalog;
    database.run(EntryTable.CREATE);
    for (int i = 0; i < THREADS; i++) {
      var own = new Random(random.nextLong());
      threads.add(Thread.ofPlatform().daemon().start(() -> runSessions(own)));
    }
  }

  void start() {
    permits.release(THREADS);
  }

  /** Returns when no transaction is open. */
  void stop() {
    permits.acquireUninterruptibly(THREADS);
  }

  /** Starts a burst of entries, and returns the condition that it is under way. */
  Callable<Boolean> burst() {
    int start = entries.get();
    burstEnd = start + BURST;
    return () -> entries.get() >= start + BURST / 3;
  }

  /** Books an entry on a new account, and leaves the transaction open. */
  Connection begin(Random random) throws SQLException {
    var connection = DriverManager.getConnection(database.url("app"));
    connection.setAutoCommit(false);
    book(connection, "slow:" + entries.incrementAndGet(), catalog.newestVersion(), random);
    return connection;
  }

  /** Commits entries with a marker on a new account, which only {@link #erase} erases. */
  FlowId bookMarked(Random random) throws SQLException {
    var account = "client:" + entries.incrementAndGet();
    try (var connection = DriverManager.getConnection(database.url("app"))) {
      book(connection, account, catalog.newestVersion(), random);
      book(connection, account, catalog.newestVersion(), random);
    }
    return new FlowId(account);
  }

  void erase(FlowId account) throws SQLException {
    database.erase(Catalog.TYPE, account);
  }

  /** The markers in the payloads of the erased accounts. */
  List<String> erasedMarkers() throws SQLException {
    return database
        .run("SELECT payload FROM app.entry JOIN app.account ON id = account WHERE is_erased")
        .stream()
        .flatMap(payload -> MARKER.matcher(payload).results())
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  /** The errors that were not transient. Every append is valid, so there should be none. */
  List<String> refusals() {
    return List.copyOf(refusals);
  }

  /** The events that the committed entries stand for, those of each flow in order. */
  List<Event> events() throws SQLException {
    return database.events();
  }

  @Override
  public void close() {
    isClosed = true;
    threads.forEach(Thread::interrupt);
  }

  private void runSessions(Random random) {
    while (!isClosed) {
      var settings = List.of(anyOf(SETTINGS, random), anyOf(SETTINGS, random));
      try {
        runSession(settings, random);
      } catch (SQLException e) {
        if (!Jdbc.isTransient(e)) {
          var message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
          refusals.add(
              "%s: %s with %s: %s".formatted(database.name(), e.getSQLState(), settings, message));
        }
        LockSupport.parkNanos(PACE.toNanos());
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void runSession(List<String> settings, Random random)
      throws SQLException, InterruptedException {
    try (var connection =
        DriverManager.getConnection(database.url("app") + "&allowEncodingChanges=true")) {
      for (var setting : settings) {
        Jdbc.run(connection, "SET " + setting);
      }
      connection.setAutoCommit(false);
      for (int i = 0; i < TRANSACTIONS_PER_SESSION; i++) {
        permits.acquire();
        try {
          transact(connection, random);
        } finally {
          permits.release();
        }
        do {
          Thread.sleep(PACE);
        } while (entries.get() >= burstEnd && random.nextInt(TRICKLE_ONE_IN) != 0);
      }
    }
  }

  /** Stays open for a moment, so that transactions commit in another order than they appended. */
  private void transact(Connection connection, Random random)
      throws SQLException, InterruptedException {
    var account =
        random.nextInt(PERSON_ONE_IN) == 0
            ? "person:" + entries.incrementAndGet()
            : anyOf(ACCOUNTS, random) + (entries.get() / 100 + random.nextInt(3));
    int newestVersion = catalog.newestVersion();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      var savepoint = connection.setSavepoint();
      book(connection, account, newestVersion, random);
      if (random.nextInt(10) == 0) {
        connection.rollback(savepoint);
      }
    }
    if (random.nextInt(PERSON_ONE_IN) == 0) {
      for (var person : Jdbc.run(connection, ANY_PERSON)) {
        EntryTable.erase(connection, Catalog.TYPE, person);
      }
    }
    Thread.sleep(random.nextInt(30));
    if (random.nextInt(6) == 0) {
      connection.rollback();
    } else {
      connection.commit();
    }
  }

  private void book(Connection connection, String account, int newestVersion, Random random)
      throws SQLException {
    int entry = entries.incrementAndGet();
    var kind = catalog.anyKind(random);
    var id = random.nextBoolean() ? "entry-" + entry : "";
    var payload =
        account.startsWith("person:") || account.startsWith("client:")
            ? "{\"entry\":%d,\"mail\":\"secret-%s-%s.\"}".formatted(entry, database.name(), account)
            : anyOf(PAYLOADS, random).formatted(entry);
    EntryTable.book(
        connection,
        new EntryTable.Entry(
            account, id, kind, Catalog.anyVersion(kind, newestVersion, random), payload),
        new EntryTable.Call(anyOf(PAYLOAD_TYPES, random), random.nextInt(4) == 0));
  }

  private static String anyOf(List<String> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }
}
