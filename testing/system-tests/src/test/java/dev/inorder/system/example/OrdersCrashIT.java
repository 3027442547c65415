package dev.inorder.system.example;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.system.example.PlannedOrder.Outcome;
import dev.inorder.system.example.Shop.Part;
import dev.inorder.system.experiment.Tables;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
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
  private static final int ORDERS = Integer.getInteger("inorder.orders", 100 * KILLS);
  private static final long SEED = Long.getLong("inorder.seed", System.nanoTime());

  private static final String HANDLED = "SELECT sum(seq) FROM inbox.subscription_cursor";

  /** Drops the first event of orders -1 and -3 from the queue, and saves that of -2 and -3. */
  private static final String DROP_AND_SAVE =
      """
      CREATE TABLE saved AS SELECT * FROM inbox.subscription_event WHERE seq = 1 AND flow_id <> 'order:-1';
      DELETE FROM inbox.subscription_event WHERE seq = 1 AND flow_id <> 'order:-2';
      UPDATE inbox.subscription_event SET ready = 1
      """;

  private final Random random = new Random(SEED);
  private final List<PlannedOrder> plan =
      LongStream.rangeClosed(1, ORDERS).mapToObj(id -> PlannedOrder.random(id, random)).toList();
  private final Shop shop;
  private final Customers customers;

  OrdersCrashIT(@TempDir Path folder) {
    this.shop = new Shop(folder);
    this.customers = new Customers(shop.client(Part.ORDER_SERVICE));
  }

  @AfterEach
  void stop() {
    customers.close();
    shop.close();
  }

  @Test
  void stockEqualsTheCommittedOrdersAfterRandomKills() throws Exception {
    assertThat(ORDERS).as("orders for %d kills", KILLS).isGreaterThanOrEqualTo(4 * KILLS);
    System.out.printf("orders: -Dinorder.seed=%d%n", SEED);
    long start = System.nanoTime();
    shop.startInorder();
    shop.start(Part.ORDER_SERVICE);
    shop.start(Part.STOCK_SERVICE);

    var rounds = drawVictims();
    for (int i = 0; i < rounds.size(); i++) {
      killDuring(share(i, rounds.size()), share(i + 1, rounds.size()), rounds.get(i));
    }
    customers.awaitAll();
    shop.awaitDrained();

    shop.requireAlive();
    assertThat(new StockJudge(shop).faults(plan)).isEmpty();
    requireConsistentDatabases();
    report(rounds, Duration.ofNanos(System.nanoTime() - start));
    requireJudgeToNoticeFaults();
  }

  /** Rounds of one or two victims, drawn without replacement so that a short run has each. */
  private List<Set<Part>> drawVictims() {
    var parts = new ArrayList<>(List.of(Part.values()));
    List<Set<Part>> rounds = new ArrayList<>();
    for (int kill = 0; kill < KILLS; kill++) {
      int next = kill % parts.size();
      if (next == 0) {
        Collections.shuffle(parts, random);
      }
      if (next == 0 || rounds.getLast().size() == 2 || random.nextInt(3) > 0) {
        rounds.add(EnumSet.noneOf(Part.class));
      }
      rounds.getLast().add(parts.get(next));
    }
    return rounds;
  }

  /**
   * Sends the first half of these orders and waits until events reach the handlers again. The kill
   * comes somewhere in the second half, whose rest is sent during the outage.
   */
  private void killDuring(int from, int to, Set<Part> victims) throws Exception {
    int middle = (from + to) / 2;
    var stock = new Tables(shop.stockDb().url());
    var handled = stock.rows(HANDLED);
    customers.submit(plan.subList(from, middle));
    Shop.await().failFast(shop::requireAlive).until(() -> !stock.rows(HANDLED).equals(handled));

    customers.submit(plan.subList(middle, to));
    int finished = random.nextInt(middle + 1, to);
    customers.awaitFirst(finished);
    shop.requireAlive();
    System.out.printf("killing %s after order %d%n", victims, finished);
    victims.forEach(shop::kill);
    victims.forEach(shop::start);
  }

  private static int share(long round, int rounds) {
    return (int) (ORDERS * round / rounds);
  }

  private void requireConsistentDatabases() {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    int exitCode =
        InorderCommand.execute(
            writer,
            writer,
            "check",
            "--producer-db=" + shop.producerUrl(),
            "--consumer-db=" + shop.consumerUrl());
    assertThat(exitCode).as(output::toString).isZero();
  }

  /**
   * The negative control. It edits the subscription's queue, so that the real handlers miss one
   * event, get one twice, and get a cancellation before its order.
   */
  private void requireJudgeToNoticeFaults() throws Exception {
    var lost = new PlannedOrder(-1, "anvil", 1, Outcome.PLACED);
    var doubled = new PlannedOrder(-2, "bolt", 1, Outcome.PLACED);
    var reordered = new PlannedOrder(-3, "cog", 1, Outcome.CANCELLED);
    shop.kill(Part.STOCK_SERVICE);
    customers.submit(List.of(lost, doubled, reordered));
    customers.awaitAll();
    shop.awaitQueued(4);

    shop.stockDb().query(DROP_AND_SAVE);
    shop.start(Part.STOCK_SERVICE);
    shop.awaitDrained();
    shop.stockDb().query("INSERT INTO inbox.subscription_event SELECT * FROM saved");
    var stock = new Tables(shop.stockDb().url());
    Shop.await().until(() -> stock.count("inbox.subscription_event") == 0);

    var sent = new ArrayList<>(plan);
    sent.addAll(List.of(lost, doubled, reordered));
    assertThat(new StockJudge(shop).faults(sent))
        .map(fault -> fault.replaceFirst("( -?\\d+)+$", ""))
        .containsExactly(
            "missing stock anvil",
            "missing stock bolt",
            "unexpected stock anvil",
            "unexpected stock bolt",
            "missing reservation -1 anvil",
            "unexpected reservation -2 bolt",
            "unexpected reservation -3 cog");
  }

  private void report(List<Set<Part>> rounds, Duration duration) {
    System.out.printf(
        "orders: %s, %d events, in %d s%norders: kills %s%n",
        plan.stream().collect(groupingBy(PlannedOrder::outcome, TreeMap::new, counting())),
        new Tables(shop.orderDb().url()).count("outbox.outbox"),
        duration.toSeconds(),
        rounds.stream()
            .flatMap(Set::stream)
            .collect(groupingBy(part -> part, TreeMap::new, counting())));
  }
}
