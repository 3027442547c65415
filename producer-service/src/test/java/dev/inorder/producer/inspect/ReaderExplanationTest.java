package dev.inorder.producer.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.DeletedHistory;
import dev.inorder.producer.model.ReaderProgress;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explanations that a running reader passes through too quickly for a test to observe. */
class ReaderExplanationTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1, 'Seq 2 is committed, but reader mail has not yet reported it as accepted'",
    "3, 1, 'Seq 2 is committed, but reader mail has not yet reported it as applied'",
    "2, 2, 'The erasure at seq 3 is committed, but reader mail has not yet reported it as accepted'",
    "3, 2, 'Reader mail has accepted the erasure at seq 3'"
  })
  void namesTheReadersNextStepTowardsAnErasure(long accepted, long applied, String why) {
    var reader =
        new ReaderProgress("mail", accepted, applied, Optional.empty(), List.of(), List.of());
    var report =
        new FlowReport(
            new Flow(new FlowId("A"), 3, FlowType.START, History.START, Optional.of("order")),
            accepted,
            applied,
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new FlowReport.Exceptions(List.of(), List.of(), applied),
            List.of(reader),
            false,
            new DeletedHistory(Optional.empty(), Optional.of(3L), List.of()));

    assertThat(ReaderExplanation.of(report, Optional.empty()).orElseThrow().why()).startsWith(why);
  }
}
