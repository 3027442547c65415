package dev.inorder.system.example;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.system.example.PlannedOrder.Payment;
import dev.inorder.system.example.Shop.Part;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Places orders in the example shop while its seven processes are killed at random. {@code
 * -Dinorder.rounds=} sets the number of kills, and {@code -Dinorder.orders=} that of orders.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(NeedsExamples.class)
class OrdersCrashIT {
  private static final int KILLS =
      Math.max(Part.values().length, Integer.getInteger("inorder.rounds", TestSize.of(14, 7)));
  private static final int ORDERS = Integer.getInteger("inorder.orders", 30 * KILLS);
  private static final long SEED = Long.getLong("inorder.seed", System.nanoTime());

  private static final String CONFIRMED = "SELECT id FROM orders WHERE status = 'CONFIRMED'";

  private final Random random = new Random(SEED);
  private final List<PlannedOrder> plan =
      LongStream.rangeClosed(1, ORDERS).mapToObj(id -> PlannedOrder.random(id, random)).toList();
  private final Shop shop;
  private final Customers customers;

  OrdersCrashIT(@TempDir Path folder) {
    this.shop = new Shop(folder);
    this.customers = new Customers(shop);
  }

  @AfterEach
  void stop() {
    customers.close();
    shop.close();
  }

  @Test
  void moneyAndStockBalanceAfterRandomKills() throws Exception {
    assertThat(ORDERS).as("orders for %d kills", KILLS).isGreaterThanOrEqualTo(30 * KILLS);
    System.out.printf("orders: -Dinorder.seed=%d%n", SEED);
    long start = System.nanoTime();
    shop.startAll();

    var rounds = drawVictims();
    for (int i = 0; i < rounds.size(); i++) {
      killDuring(share(i, rounds.size()), share(i + 1, rounds.size()), rounds.get(i));
    }
    customers.awaitAll();
    var judge = new ShopJudge(shop, plan);
    Shop.await()
        .pollInterval(Duration.ofSeconds(1))
        .failFast(shop::requireAlive)
        .untilAsserted(() -> assertThat(judge.faults()).isEmpty());
    shop.awaitDrained();

    assertThat(judge.faults()).isEmpty();
    assertThat(outcomes())
        .containsKeys(
            "CONFIRMED RECEIVED", "EXPIRED NONE", "EXPIRED REFUNDED", "SOLD_OUT REFUNDED");
    Shop.await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(this::requireErasedAddressesToBeGone);
    requireConsistentDatabases();
    report(rounds, Duration.ofNanos(System.nanoTime() - start));
    requireToNoticeFaults(judge);
    requireTakeLoopToIsolateAFailure();
    requireResumeToWorkThroughTheAdminPath();
  }

  private void requireResumeToWorkThroughTheAdminPath() {
    var database = shop.database(Part.ORDER_DB);
    shop.awaitDrained();
    database.client("pg_dump", "--format=custom", "--file=backup");
    saveCustomerAt(1);
    shop.kill(Part.ORDER_SERVICE);
    database.replace();
    database.client("pg_restore", "--single-transaction", "backup");
    shop.start(Set.of(Part.ORDER_SERVICE));

    var admin = shop.client(Part.ORDER_SERVICE).url() + "/admin/";
    command("resume", "--producer=" + admin + "producer", "--consumer=" + admin + "consumer");

    saveCustomerAt(2);
  }

  private void saveCustomerAt(int seq) {
    assertThat(
            shop.client(Part.ORDER_SERVICE)
                .put("/customers/0", "{\"email\":\"a@example.com\"}")
                .status())
        .isEqualTo(204);
    Shop.await()
        .until(() ->
            shop.tables(Part.PAYMENT_DB).count("inbox_orders.effect WHERE flow_id = 'customer:0'")
                == seq);
  }

  /** Rounds of one to four victims, drawn without replacement so that a short run has each. */
  private List<Set<Part>> drawVictims() {
    var parts = new ArrayList<>(List.of(Part.values()));
    List<Set<Part>> rounds = new ArrayList<>();
    int size = 0;
    for (int kill = 0; kill < KILLS; kill++) {
      int next = kill % parts.size();
      if (next == 0) {
        Collections.shuffle(parts, random);
      }
      if (next == 0 || rounds.getLast().size() == size) {
        rounds.add(EnumSet.noneOf(Part.class));
        size = TestSize.of(random.nextInt(1, 4), 4);
      }
      rounds.getLast().add(parts.get(next));
    }
    return rounds;
  }

  /**
   * Sends the first half of these orders and waits until the saga confirms one again. The kill
   * comes somewhere in the second half, whose rest is sent during the outage.
   */
  private void killDuring(int from, int to, Set<Part> victims) throws Exception {
    int middle = (from + to) / 2;
    var orders = shop.tables(Part.ORDER_DB);
    int confirmed = orders.rows(CONFIRMED).size();
    customers.submit(plan.subList(from, middle));
    Shop.await()
        .failFast(shop::requireAlive)
        .until(() -> orders.rows(CONFIRMED).size() > confirmed);

    customers.submit(plan.subList(middle, to));
    int finished = random.nextInt(middle + 1, to);
    customers.awaitFirst(finished);
    shop.requireAlive();
    System.out.printf("killing %s after order %d%n", victims, finished);
    victims.forEach(shop::kill);
    shop.start(victims);
  }

  private static int share(long round, int rounds) {
    return (int) (ORDERS * round / rounds);
  }

  private void requireErasedAddressesToBeGone() {
    assertThat(addressesIn(Part.ORDER_DB)).containsExactly("kept");
    assertThat(addressesIn(Part.PAYMENT_DB)).containsExactly("kept");
    assertThat(addressesIn(Part.STOCK_DB)).isEmpty();
  }

  private Set<String> addressesIn(Part database) {
    var dump = shop.database(database).client("pg_dump", "--data-only");
    return Pattern.compile("(kept|erased)\\d+@")
        .matcher(dump)
        .results()
        .map(found -> found.group(1))
        .collect(toSet());
  }

  private void requireConsistentDatabases() {
    check("orders", Part.ORDER_DB, Part.STOCK_DB);
    check("orders", Part.ORDER_DB, Part.PAYMENT_DB);
    check("stock", Part.STOCK_DB, Part.ORDER_DB);
    check("payments", Part.PAYMENT_DB, Part.ORDER_DB);
  }

  private void check(String source, Part producer, Part consumer) {
    command(
        "check",
        "--producer-db=" + shop.database(producer).url() + "&currentSchema=outbox",
        "--consumer-db=" + shop.database(consumer).url() + "&currentSchema=inbox",
        "--source=" + source);
  }

  private static void command(String... arguments) {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    int exitCode = InorderCommand.execute(writer, writer, arguments);
    assertThat(exitCode).as(output::toString).isZero();
  }

  /** The negative control: it leaves the rows that lost and repeated events would. */
  private void requireToNoticeFaults(ShopJudge judge) {
    var orders = shop.tables(Part.ORDER_DB);
    var sold = orders.rows(CONFIRMED).getFirst();
    var refunded = orders.rows("SELECT id FROM orders WHERE payment = 'REFUNDED'").getFirst();
    var payments = shop.database(Part.PAYMENT_DB);
    payments.query("DELETE FROM ledger WHERE cents < 0 AND order_id = " + refunded);
    payments.query("INSERT INTO ledger SELECT * FROM ledger WHERE order_id = " + sold);
    payments.query(
        "UPDATE outbox.outbox SET traceparent = NULL WHERE flow_id = 'payment:%s'".formatted(sold));
    shop.database(Part.STOCK_DB)
        .query("INSERT INTO reservation VALUES (%s, 'bolt', 1)".formatted(refunded));

    assertThat(judge.faults())
        .map(fault -> fault.replaceFirst("^(\\w+ \\w+ \\d+).*", "$1"))
        .containsExactly(
            "unexpected reservation " + refunded,
            "missing booking " + refunded,
            "unexpected booking " + sold,
            "broken trace " + sold);
  }

  /** While the TypeScript handler fails for one order, the next one must still be paid. */
  private void requireTakeLoopToIsolateAFailure() throws Exception {
    var failing = new PlannedOrder(ORDERS + 1, "bolt", 1, Payment.NEVER);
    var payments = shop.database(Part.PAYMENT_DB);
    payments.query(
        "ALTER TABLE invoice ADD CONSTRAINT poison CHECK (order_id <> %d)".formatted(failing.id()));
    for (var order : List.of(failing, new PlannedOrder(ORDERS + 2, "bolt", 1, Payment.PROMPT))) {
      customers.submit(List.of(order));
      customers.awaitAll();
    }
    var subscription = shop.consumer(Part.PAYMENT_NODE).get("/subscriptions/payments").body();
    assertThat(subscription.toString()).contains("order:" + failing.id(), "poison");

    payments.query("ALTER TABLE invoice DROP CONSTRAINT poison");
    var cancelled = "invoice WHERE cancelled AND order_id = " + failing.id();
    Shop.await().until(() -> shop.tables(Part.PAYMENT_DB).count(cancelled) == 1);
  }

  private Map<String, Long> outcomes() {
    return shop.tables(Part.ORDER_DB).rows("SELECT status, payment FROM orders").stream()
        .collect(groupingBy(outcome -> outcome, TreeMap::new, counting()));
  }

  private void report(List<Set<Part>> rounds, Duration duration) {
    var overtaken = "outbox.outbox WHERE seq = 3 AND body LIKE '%order.confirmed%'";
    System.out.printf(
        "orders: %s, in %d s%norders: %d were confirmed after their timeout had fired%norders: kills %s%n",
        outcomes(),
        duration.toSeconds(),
        shop.tables(Part.ORDER_DB).count(overtaken),
        rounds.stream()
            .flatMap(Set::stream)
            .collect(groupingBy(part -> part, TreeMap::new, counting())));
  }
}
