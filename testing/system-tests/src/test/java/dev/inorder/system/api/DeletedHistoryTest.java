package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The relay's consumer is restored to before events that the producer has deleted. */
@Tag("proof")
class DeletedHistoryTest extends CommandStack {
  @Test
  void explanationLeadsToTheVoidOfTheBase() throws IOException {
    shutDown(producer);
    settings.put("PRODUCER_RETENTION", "1s");
    producer = keep(Served.producer(folder, 1000, settings));
    register(consumer, DOOR);
    var relay = startRelay();
    run(producer, "advance D door.opened --wait=applied").ok();
    var database = Path.of(settings.get("CONSUMER_DB"));
    relay = restartAfterCopy(relay, database, folder.resolve("backup"));
    for (var step : List.of("D door.closed", "D door.opened", "E door.opened")) {
      run(producer, "advance %s --wait=applied".formatted(step)).ok();
    }
    awaitJson(producer, "/flows/D", "'base':{'seq':3");

    restartAfterCopy(relay, folder.resolve("backup"), database);
    awaitJson(producer, "/flows/D/explain", "history_gone", "'action':'void'");
    assertThat(run(producer, "explain D").ok())
        .contains("up to seq 1, but", "inorder void")
        .doesNotContain("did not come from");

    var base = json(producer, "/flows/D/explain").path("event_id").asText();
    run(producer, "void %s --reason=r".formatted(base)).ok();
    run(producer, "advance D door.closed --wait=applied").ok();
  }

  private Served restartAfterCopy(Served relay, Path from, Path to) throws IOException {
    shutDown(relay);
    shutDown(consumer);
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    consumer = keep(Served.consumer(folder, 1000, settings));
    return startRelay();
  }
}
