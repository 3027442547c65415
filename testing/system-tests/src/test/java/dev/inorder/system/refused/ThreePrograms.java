package dev.inorder.system.refused;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.system.api.Served;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The three programs at rest: one event has gone all its way, and no other is there. */
final class ThreePrograms implements AutoCloseable {
  private static final String APPLY = "POST /apply HTTP/1.1\r\nHost: localhost\r\n\r\n";
  private static final String LEDGERS = "GET /flows/good HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private final List<EveryRow> databases;
  private final Served producer;
  private final Served consumer;
  private final Served relay;
  private List<String> rows = List.of();

  private ThreePrograms(Path folder) {
    var files = Stream.of("producer.db", "consumer.db").map(folder::resolve).toList();
    this.databases = files.stream().map(EveryRow::of).toList();
    this.producer = Served.producer(files.getFirst(), 1);
    this.consumer = Served.consumer(files.getLast(), 1);
    this.relay = Served.relay(producer.port(), consumer.port());
  }

  static ThreePrograms start(Path folder) throws IOException {
    var programs = new ThreePrograms(folder);
    programs.ask(Program.PRODUCER, Program.PRODUCER.write("good"));
    await()
        .untilAsserted(() -> {
          programs.ask(Program.CONSUMER, APPLY);
          assertThat(programs.ask(Program.PRODUCER, LEDGERS).bytes()).contains("\"applied\":1");
        });
    programs.rows = programs.everything();
    return programs;
  }

  RawAnswer ask(Program program, String bytes) throws IOException {
    var served =
        switch (program) {
          case PRODUCER -> producer;
          case CONSUMER -> consumer;
          case RELAY -> relay;
        };
    return RawAnswer.to(served.port(), bytes);
  }

  /** Repeats what was written at first, which writes nothing more. */
  void assertServes(Program program) throws IOException {
    assertThat(ask(program, program.write("good")).statuses()).containsExactly("200");
  }

  /** The rows that are new or others since this was asked last, in all tables of both databases. */
  List<String> changes() {
    var now = everything();
    var changes = new ArrayList<>(now);
    changes.removeAll(rows);
    rows = now;
    return changes;
  }

  private List<String> everything() {
    return databases.stream().flatMap(database -> database.rows().stream()).toList();
  }

  @Override
  public void close() {
    relay.close();
    producer.close();
    consumer.close();
    databases.forEach(EveryRow::close);
  }
}
