package dev.inorder.system.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.service.Version;
import dev.inorder.system.example.Shop.Part;
import dev.inorder.system.release.Build;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves the example's Spring applications between the previous release and this build, while orders
 * arrive.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(NeedsExamples.class)
class EmbeddedUpgradeIT {
  private static final String CURRENT_JAR = "-" + Version.CURRENT + ".jar";
  private static final Map<Part, String> APPLICATIONS =
      Map.of(Part.ORDER_SERVICE, "order-service", Part.STOCK_SERVICE, "stock-service");

  @TempDir Path folder;
  private final Random random = new Random(1);
  private final List<PlannedOrder> plan =
      LongStream.rangeClosed(1, 300).mapToObj(id -> PlannedOrder.random(id, random)).toList();

  @Test
  void releasedReplicaWorksBesideACurrentOneUntilItIsReplaced() throws Exception {
    try (var shop = new Shop(folder);
        var customers = new Customers(shop)) {
      shop.useOnce(Part.STOCK_SERVICE, withPreviousLibraries("stock-service"));
      shop.startAll();
      assertThat(version(shop)).isNotEqualTo(Version.CURRENT);

      customers.submit(plan.subList(0, 100));
      shop.addReplica(Part.STOCK_SERVICE);
      customers.submit(plan.subList(100, 200));
      customers.awaitAll();
      shop.awaitDrained();
      customers.submit(plan.subList(200, 300));
      customers.awaitFirst(220);
      shop.replaceEarlierReplica(Part.STOCK_SERVICE);
      assertThat(version(shop)).isEqualTo(Version.CURRENT);

      assertEveryOrderIsHandledOnce(shop, customers);
    }
  }

  /** Both replicas' handlers append, and the released one serves all of their events. */
  @Test
  void releasedReplicaServesTheEventsOfThePlainAppend() throws Exception {
    try (var shop = new Shop(folder);
        var customers = new Customers(shop)) {
      shop.useOnce(Part.STOCK_SERVICE, withPreviousLibraries("stock-service"));
      shop.startAll();
      shop.addReplica(Part.STOCK_SERVICE);
      var stock = shop.database(Part.STOCK_DB);
      stock.query(
          """
          CREATE TABLE public.appends (is_plain boolean);
          CREATE FUNCTION public.note() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
            $$ BEGIN INSERT INTO public.appends SELECT current_query() LIKE 'WITH guard%'; RETURN NULL; END $$;
          CREATE TRIGGER note AFTER INSERT ON outbox.outbox_log FOR EACH ROW EXECUTE FUNCTION public.note()
          """);

      customers.submit(plan);

      assertEveryOrderIsHandledOnce(shop, customers);
      assertThat(shop.tables(Part.STOCK_DB).rows("SELECT DISTINCT is_plain::text FROM appends"))
          .containsExactlyInAnyOrder("true", "false");
    }
  }

  @Test
  void applicationsAreUpgradedRolledBackAndUpgradedAgain() throws Exception {
    Map<Part, Path> released = new HashMap<>();
    for (var application : APPLICATIONS.entrySet()) {
      released.put(application.getKey(), withPreviousLibraries(application.getValue()));
    }
    try (var shop = new Shop(folder);
        var customers = new Customers(shop)) {
      released.forEach(shop::useOnce);
      shop.startAll();

      int submitted = 0;
      for (var jars : List.of(Map.<Part, Path>of(), released, Map.<Part, Path>of())) {
        customers.submit(plan.subList(submitted, submitted + 75));
        customers.awaitFirst(submitted + 25);
        submitted += 75;
        APPLICATIONS.keySet().forEach(shop::kill);
        jars.forEach(shop::useOnce);
        shop.start(APPLICATIONS.keySet());
        assertThat(version(shop).equals(Version.CURRENT)).isEqualTo(jars.isEmpty());
      }
      customers.submit(plan.subList(submitted, plan.size()));

      assertEveryOrderIsHandledOnce(shop, customers);
    }
  }

  private static String version(Shop shop) {
    return shop.consumer(Part.STOCK_SERVICE)
        .get("/health/live")
        .body()
        .required("version")
        .asText();
  }

  private void assertEveryOrderIsHandledOnce(Shop shop, Customers customers) throws Exception {
    customers.awaitAll();
    var judge = new ShopJudge(shop, plan);
    Shop.await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(judge.faults()).isEmpty());
    assertThat(shop.consumer(Part.STOCK_SERVICE).get("/missed").body().path("items")).isEmpty();
  }

  /** The libraries keep their current file names, which the jar's index lists. */
  private Path withPreviousLibraries(String application) throws Exception {
    var copy = Files.copy(Shop.jar(application), folder.resolve(application + "-released.jar"));
    try (var jar = FileSystems.newFileSystem(copy, Map.of("compressionMethod", "STORED"));
        var libraries = Files.list(jar.getPath("BOOT-INF/lib"))) {
      var own = libraries.filter(file -> file.toString().endsWith(CURRENT_JAR)).toList();
      assertThat(own).isNotEmpty();
      for (var inside : own) {
        Files.delete(inside);
        var artifact = inside.getFileName().toString().replace(CURRENT_JAR, "");
        for (var built : previousJars(artifact)) {
          Files.copy(built, inside);
        }
      }
    }
    return copy;
  }

  /** There is none if the artifact is newer than the release. */
  private static List<Path> previousJars(String artifact) throws Exception {
    var name = ".*/target/" + artifact + "-[0-9.]+(-SNAPSHOT)?[.]jar";
    try (var found =
        Files.find(Build.PREVIOUS.home(), 4, (file, ignored) -> file.toString().matches(name))) {
      return found.toList();
    }
  }
}
