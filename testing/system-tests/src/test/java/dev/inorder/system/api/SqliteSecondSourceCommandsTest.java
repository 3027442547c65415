package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@Tag("proof")
class SqliteSecondSourceCommandsTest extends SecondSourceCommandsContract {
  SqliteSecondSourceCommandsTest() {
    engine = Engine.SQLITE;
  }

  @Test
  void backupAndRestoreCoverEverySource() throws IOException {
    deliverFromTheSecond();
    var source = sourceOf(second);
    var backup = folder.resolve("backup");
    assertThat(run("backup " + backup + databases(secondSettings)).ok())
        .contains("consumer.db." + source, "3 in the inbox");

    var elsewhere = folder.resolve("elsewhere/consumer.db");
    run("restore consumer %s --consumer-db=%s".formatted(backup, elsewhere)).ok();
    settings.put("CONSUMER_DB", elsewhere.toString());
    var restored = keep(Served.consumer(folder, 1000, settings));

    assertThat(get(restored, "/projection/A")).contains("\"held\":3");
    assertThat(get(restored, "/projection/A?source=" + source)).contains("\"held\":5");
  }

  @Test
  void restoreOfSeveralSourcesChangesAllOrNothing() throws IOException {
    var early = folder.resolve("early");
    var late = folder.resolve("late");
    var databases = databases(settings);
    run("backup " + early + databases).ok();
    deliverFromTheSecond();
    run("backup " + late + databases).ok();
    var first = sourceOf(producer);
    var copy = late.resolve("consumer.db." + sourceOf(second));
    shutDown(consumer);
    var file = Path.of(settings.get("CONSUMER_DB"));
    var before = Files.readAllBytes(file);

    Files.writeString(copy, "damaged");
    assertThat(run("restore consumer " + late + databases).exit(2)).contains("has changed");
    Files.delete(copy);
    assertThat(run("restore consumer " + late + databases).exit(2)).contains(copy + " is missing");
    assertThat(file).hasBinaryContent(before);

    assertThat(run("restore consumer %s --source=%s%s".formatted(late, first, databases)).ok())
        .startsWith("Restored " + file + " from");
    Files.move(file, folder.resolve("lost"));
    assertThat(run("restore consumer " + early + databases).ok())
        .contains(sourceOf(second) + " is not in the backup and stays");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void migrateOfACopiedFolderWithoutLockFilesLeavesNoSourceOut() throws IOException {
    deliverFromTheSecond();
    var backup = folder.resolve("backup");
    run("backup " + backup + databases(settings)).ok();

    var place = PostgresServer.newPlace();
    var from = new Storage.LocalFile(backup.resolve("consumer.db"));
    new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES)
        .run(from, new Storage.Server(place), ignored -> {});

    settings.put("CONSUMER_DB", place);
    var migrated = keep(Served.consumer(folder, 1000, settings));
    assertThat(get(migrated, "/projection/A?source=" + sourceOf(second))).contains("\"held\":5");
  }
}
