package dev.inorder.system.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.example.Shop.Part;
import dev.inorder.system.release.Release;
import dev.inorder.system.release.ReleaseBuild;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades the example's stock service from the libraries of the latest release, while orders
 * arrive.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(NeedsExamples.class)
class EmbeddedUpgradeIT {
  @TempDir Path folder;

  @Test
  void releasedReplicaWorksBesideACurrentOneUntilItIsReplaced() throws Exception {
    var random = new Random(1);
    var plan =
        LongStream.rangeClosed(1, 300).mapToObj(id -> PlannedOrder.random(id, random)).toList();
    try (var shop = new Shop(folder);
        var customers = new Customers(shop)) {
      shop.useOnce(Part.STOCK_SERVICE, withReleasedLibraries(Shop.jar("stock-service")));
      shop.startAll();
      var version = "SELECT version FROM inbox.identity";
      assertThat(shop.tables(Part.STOCK_DB).rows(version)).containsExactly("16");

      customers.submit(plan.subList(0, 100));
      shop.addReplica(Part.STOCK_SERVICE);
      assertThat(shop.tables(Part.STOCK_DB).rows(version)).doesNotContain("16");
      customers.submit(plan.subList(100, 200));
      customers.awaitAll();
      shop.awaitDrained();
      customers.submit(plan.subList(200, 300));
      customers.awaitFirst(220);
      shop.replaceEarlierReplica(Part.STOCK_SERVICE);

      customers.awaitAll();
      var judge = new ShopJudge(shop, plan);
      Shop.await()
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> assertThat(judge.faults()).isEmpty());
      assertThat(shop.consumer(Part.STOCK_SERVICE).get("/missed").body().path("items")).isEmpty();
    }
  }

  private Path withReleasedLibraries(Path application) throws Exception {
    var copy = Files.copy(application, folder.resolve("released.jar"));
    try (var jar = FileSystems.newFileSystem(copy, Map.of("compressionMethod", "STORED"));
        var built =
            Files.find(
                ReleaseBuild.of(Release.V0_3),
                4,
                (file, attributes) -> file.toString().matches(".*/target/[^/]*[.]jar"))) {
      for (var library : built.toList()) {
        var inside = jar.getPath("BOOT-INF/lib/" + library.getFileName());
        if (Files.deleteIfExists(inside)) {
          Files.copy(library, inside);
        }
      }
    }
    return copy;
  }
}
