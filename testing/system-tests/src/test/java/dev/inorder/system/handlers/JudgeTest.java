package dev.inorder.system.handlers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.SampleFlow;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.Decisions.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The judge of a subscription to the first and the third event of one flow. */
class JudgeTest {
  private static final SampleFlow FLOW = SampleFlow.Script.BUILT_IN.flow("A");

  private final Judge judge = new Judge(List.of(FLOW.event(1), FLOW.event(3)));

  @ParameterizedTest
  @CsvSource({"1 3,''", "1,lost", "1 1 3,twice", "3 1,before its predecessor", "1 2 3,unexpected"})
  void faultInTheTableIsNamed(String seqs, String fault) {
    assertThat(kinds(judge.ofTable(rows(seqs)))).isEqualTo(fault);
  }

  /** All three events are wanted here, and the facts concern the second. */
  @ParameterizedTest
  @CsvSource({
    "1 3, voided, ''",
    "1 3 2, voided, before its predecessor",
    "1 3, risked, lost",
    "1 3, risked shown, ''",
    "1 3, risked acknowledged, ''",
    "1 2 3, shown, needless miss",
    "1 3, acknowledged, 'lost,needless miss'",
    "1 2 3, overestimated shown, ''",
    "1 3, overestimated shown, lost",
    "1, stalled, ''",
    "1 3, stalled, lost",
    "1 2 1 2 3, replayed, ''",
    "1 2 3, replayed, not replayed",
    "1 2 2 2 3, replayed, twice",
    "1 2 3 1 3 2, replayed, before its predecessor",
    "1 3 2, late, ''",
    "1 3, late, lost"
  })
  void absenceOrRepetitionNeedsADecision(String seqs, String facts, String faults) {
    var events = List.of(FLOW.event(1), FLOW.event(2), FLOW.event(3));
    var miss = new Miss("deleted_at_consumer", new Range("A", 2, 2));
    var decisions = new Decisions();
    List<Miss> shown = new ArrayList<>();
    Set<String> stalled = new HashSet<>();
    for (var fact : facts.split(" ", -1)) {
      switch (fact) {
        case "voided" -> decisions.waive(List.of(miss.range()));
        case "risked" -> decisions.risk(events, miss.cause());
        case "overestimated" -> decisions.addKindAfterRestore(events);
        case "acknowledged" -> decisions.acknowledge(List.of(miss));
        case "replayed" -> decisions.replay(events, miss.range());
        case "late" -> decisions.replayMissed(List.of(miss));
        case "shown" -> shown.add(miss);
        case "stalled" -> stalled.add("A");
        default -> throw new IllegalArgumentException(fact);
      }
    }
    assertThat(kinds(new Judge(events, decisions, shown, stalled).ofTable(rows(seqs))))
        .isEqualTo(faults);
  }

  /** An entry is s (saw) or a (acknowledged), the seq, the previous_seq and the ID. */
  @ParameterizedTest
  @CsvSource({
    "s10x s10x a10x s31y a31y s31y, ''",
    "a10x s31y, lost",
    "s10x s31y a10x a31y, before its predecessor",
    "a10x a32y, wrong previous_seq",
    "s10z a10x a31y, changed when repeated"
  })
  void faultInTheLogIsNamed(String entries, String fault, @TempDir Path folder) throws IOException {
    var lines = Stream.of(entries.split(" ")).map(JudgeTest::line);
    var log = Files.write(folder.resolve("log"), lines.toList());
    assertThat(kinds(judge.ofReceiver(ReceiverLog.read(log)))).isEqualTo(fault);
  }

  private static List<String> rows(String seqs) {
    return Stream.of(seqs.split(" "))
        .map(seq -> FLOW.event(Integer.parseInt(seq)))
        .map(event -> "A %d A%<d %s 1 {\"amount\":3}".formatted(event.seq(), event.kind().value()))
        .toList();
  }

  private static String line(String entry) {
    return "%s %c {\"event\":%s,\"previous_seq\":%c}%s"
        .formatted(
            entry.charAt(0) == 'a' ? Receiver.ACKNOWLEDGED : Receiver.SAW,
            entry.charAt(3),
            FLOW.event(entry.charAt(1) - '0').body(),
            entry.charAt(2),
            Receiver.END);
  }

  private static String kinds(List<String> faults) {
    return String.join(",", faults.stream().map(fault -> fault.split(":", 2)[0]).toList());
  }
}
