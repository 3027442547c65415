package dev.inorder.system.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.CrashPoint;
import dev.inorder.system.experiment.CrashTrial;
import dev.inorder.system.experiment.Disk;
import dev.inorder.system.experiment.Experiment;
import dev.inorder.system.experiment.Trial;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The experiment, run on the packaged programs. */
@Tag("proof")
class ExperimentIT {

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final List<String> NONE = List.of();
  private static final List<String> FLOW = List.of("A 1 reserved 3");
  private static final Disk NOTHING = new Disk(NONE, NONE, NONE, NONE, NONE);
  private static final Disk COMMITTED = new Disk(FLOW, List.of("A1 0"), NONE, NONE, NONE);
  private static final Disk RECEIVED =
      new Disk(FLOW, List.of("A1 0"), List.of("A1 pending"), NONE, NONE);
  private static final Disk ACCEPTED =
      new Disk(FLOW, List.of("A1 1"), List.of("A1 pending"), NONE, NONE);
  private static final Disk APPLIED_ONCE =
      new Disk(FLOW, List.of("A1 1"), List.of("A1 applied"), FLOW, List.of("A1 1 reserved 3"));

  /** Each scenario runs once, for all tests that look at it. */
  private static final Map<String, JsonNode> RESULTS = new HashMap<>();

  static List<String> scenarios() {
    return Experiment.names();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void whatIsSeenIsWhatTheFrozenResultsSay(String scenario) {
    assertThat(live(scenario)).isEqualTo(Experiment.frozen().path(scenario));
  }

  @ParameterizedTest
  @EnumSource
  void anExitLeavesAWholeStepOrNoneAndTheStepTakesEffectOnce(CrashPoint exit) throws Exception {
    var name = "exit-" + exit.name().toLowerCase(Locale.ROOT).replace('_', '-');
    assertRecovered(exit, MAPPER.treeToValue(live(name), CrashTrial.class));
  }

  /** A small run has each commit, and one point before a commit in each service. */
  static List<CrashPoint> postgresPoints() {
    return TestSize.of(
        List.of(CrashPoint.values()),
        List.of(
            CrashPoint.OUTBOX_WRITTEN,
            CrashPoint.ADVANCE_COMMITTED,
            CrashPoint.RECEIPT_COMMITTED,
            CrashPoint.ACCEPTED_COMMITTED,
            CrashPoint.EFFECT_WRITTEN,
            CrashPoint.APPLY_COMMITTED));
  }

  @ParameterizedTest
  @MethodSource("postgresPoints")
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void crashOnPostgresLeavesTheSameRowsAndOneEffect(CrashPoint exit) throws IOException {
    var urls =
        Map.of(
            Service.PRODUCER,
            PostgresServer.newPlace(),
            Service.CONSUMER,
            PostgresServer.newPlace());
    var trial = Trial.prepare(StackTest.HOME, System.out, urls);
    try (trial) {
      try {
        assertRecovered(exit, CrashTrial.run(exit, trial));
      } catch (RuntimeException | AssertionError e) {
        var log = trial.log();
        log.forEach(System.out::println);
        // Maven's summary shows only the message.
        var tail = String.join("\n", log.subList(Math.max(0, log.size() - 8), log.size()));
        throw new AssertionError("%s: %s (%s)%n%s".formatted(exit, e, e.getCause(), tail), e);
      }
    }
  }

  private static void assertRecovered(CrashPoint exit, CrashTrial seen) {
    assertThat(seen.code()).isEqualTo(CrashPoint.CODE);
    assertThat(seen.before()).isEqualTo(survivors(exit));
    assertThat(seen.again())
        .isEqualTo(survivors(exit).equals(NOTHING) ? "201 committed" : "200 existing");
    assertThat(seen.after()).isEqualTo(APPLIED_ONCE);
  }

  private static Disk survivors(CrashPoint exit) {
    return switch (exit) {
      case FLOW_MOVED, OUTBOX_WRITTEN -> NOTHING;
      case ADVANCE_COMMITTED, INBOX_WRITTEN, CLAIMED -> COMMITTED;
      case RECEIPT_COMMITTED, ACCEPTED_WRITTEN, DELIVERED -> RECEIVED;
      case ACCEPTED_COMMITTED, PROJECTION_MOVED, EFFECT_WRITTEN, REPORTED -> ACCEPTED;
      case APPLY_COMMITTED -> APPLIED_ONCE;
    };
  }

  @ParameterizedTest
  @CsvSource({
    "race-one-advance,     201 committed, 200 existing",
    "race-six-first-steps, 201 committed, 412 stale",
    "race-one-receipt,     202 accepted,  200 duplicate"
  })
  void ofSixWhoRaceOneWinsAndFiveAreToldSo(String race, String winner, String loser) {
    assertThat(texts(live(race).path("answers")))
        .hasSize(6)
        .containsOnlyOnce(winner)
        .containsAll(Collections.nCopies(5, loser))
        .containsOnly(winner, loser);
  }

  @Test
  void ofSixWhoAskForOneStepOneDoesIt() {
    var race = live("race-one-apply");
    assertThat(texts(race.path("answers")))
        .hasSize(6)
        .containsOnlyOnce("200 applied 1, idle")
        .containsOnly("200 applied 1, idle", "200 applied 0, idle");
    assertThat(texts(race.path("disk").path("effect"))).containsExactly("A1 1 reserved 3");
  }

  @Test
  void ofSixRelaysNoneGetsAnotherAnswerAndEveryEventHasOneEffect() {
    var race = live("race-six-relays");
    assertThat(race.path("answers")).isEmpty();
    assertThat(race.path("disk").path("inbox")).hasSize(30);
    assertThat(texts(race.path("disk").path("effect")))
        .hasSize(30)
        .startsWith("F01 1 reserved 3", "F02 2 confirmed 3", "F03 3 released 0");
  }

  @Test
  void whatWasBlockedIsAppliedAsItCame() {
    var moments = live("schema-2-blocked").path("moments");
    assertThat(texts(moments.path(0).path("bodies")))
        .hasSize(3)
        .isEqualTo(texts(moments.path(1).path("bodies")))
        .element(1)
        .asString()
        .contains("\"payload\":{\"units\":3},\"schema\":2");
  }

  private static JsonNode live(String scenario) {
    return RESULTS.computeIfAbsent(
        scenario,
        ignored -> {
          var experiment = new Experiment(StackTest.HOME, System.out);
          try (experiment) {
            experiment.run(List.of(scenario));
            return experiment.result(scenario);
          }
        });
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}
