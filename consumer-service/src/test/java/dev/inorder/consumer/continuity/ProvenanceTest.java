package dev.inorder.consumer.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProvenanceTest {
  @ParameterizedTest
  @CsvSource({"1,500,440", "300,299,", "300,300,300", "300,360,300", "300,361,301"})
  void markImpliesATimeOnlyForTheEventsOfItsEpoch(long epoch, long committed, Long expected) {
    var event = new EventId("e");
    var from =
        new Provenance(
            Optional.empty(), Optional.of(new Mark(epoch, 1, event)), Map.of(), Map.of());
    var context = new EventContext(Optional.empty(), Optional.of(Instant.ofEpochSecond(committed)));

    assertThat(from.conflictsBefore(event, context))
        .isEqualTo(Optional.ofNullable(expected).map(Instant::ofEpochSecond));
  }
}
