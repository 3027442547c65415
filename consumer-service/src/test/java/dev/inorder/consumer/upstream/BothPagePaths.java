package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives the same pages to a reader with the fast path and to one with only the general path. */
abstract class BothPagePaths {
  final Map<String, Feed.Entry> last = new HashMap<>();
  final List<PageReader> readers = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() {
    readers.forEach(PageReader::close);
    assertThat(readers).allSatisfy(reader -> assertThat(reader.failures).isEmpty());
  }

  /** The reader remembers flow A, and takes B for new. Nothing is applied after the change. */
  void assertGuardFails(Engine engine, Consumer<PageReader> change) throws IOException {
    open(engine);
    assertThat(keep(next("A", "door.opened"))).isTrue();
    assertThat(keep(next("A", "door.passed"))).isTrue();
    readers.forEach(change);
    readers.getLast().restartWithoutFastPath();
    var page = new Feed.Entry[] {next("A", "door.passed"), next("B", "door.opened")};

    assertThat(readers).noneMatch(reader -> reader.keep(page));
    assertSameTables();
  }

  void open(Engine engine) throws IOException {
    readers.add(new PageReader(engine, Files.createDirectory(folder.resolve("fast")), true));
    readers.add(new PageReader(engine, Files.createDirectory(folder.resolve("general")), false));
  }

  PageReader fast() {
    return readers.getFirst();
  }

  boolean keep(Feed.Entry... entries) {
    var paths = readers.stream().map(reader -> reader.keep(entries)).toList();
    readers.forEach(PageReader::settle);
    return paths.getFirst();
  }

  void assertSameTables() {
    var expected = readers.getLast().tables();
    assertThat(expected).containsKeys("effect", "projection_data", "subscription_event");
    fast()
        .tables()
        .forEach((table, rows) -> assertThat(rows).as(table).isEqualTo(expected.get(table)));
  }

  Feed.Entry next(String flow, String kind) {
    var before = Optional.ofNullable(last.get(flow));
    long seq = before.map(Feed.Entry::seq).orElse(0L) + 1;
    var event = entry(flow + "-" + seq, flow, seq, kind, History.UNKNOWN).event().orElseThrow();
    var history = before.map(Feed.Entry::history).orElse(History.START).then(event);
    last.put(flow, entry(flow + "-" + seq, flow, seq, kind, history));
    return last.get(flow);
  }

  static Feed.Entry entry(String id, String flow, long seq, String kind, History history) {
    var event =
        EventReader.readStored(
            """
            {"event_id":"%s","flow_id":"%s","kind":"%s","payload":{"n%d":%<d},"schema":1,"seq":%<d}\
            """
                .formatted(id, flow, kind, seq));
    return new Feed.Entry(
        new FlowId(flow),
        seq,
        Optional.of(event),
        Optional.empty(),
        history,
        new EventContext(Optional.empty(), Optional.of(PageReader.CLOCK.instant())),
        Optional.empty(),
        false);
  }
}
