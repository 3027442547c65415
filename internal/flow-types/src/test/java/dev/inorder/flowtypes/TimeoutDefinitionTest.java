package dev.inorder.flowtypes;

import static dev.inorder.flowtypes.DefinitionTest.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.Kind;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import dev.inorder.types.Registration;
import dev.inorder.types.Timeout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeoutDefinitionTest {
  private static final String ORDER =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed:
          on: { paid: done, expired: done }
          after: { 15m: expired }
        done: { final: true }
      events: { expired: { 1: { type: object } } }
      """;

  private static final String UNTIMED = ORDER.replace("after: { 15m: expired }", "");

  @ParameterizedTest
  @CsvSource({"90s, 1m30s", "1h30m, 1h30m", "2 hours, 2h", "1w, 7d", "PT15M, 15m"})
  void durationIsStoredInOneForm(String typed, String stored) {
    var type = parse(ORDER.replace("15m", typed));

    assertThat(type.json()).contains("\"after\":{\"" + stored + "\":\"expired\"}");
    assertThat(FlowType.ofStored(type.json()).digest()).isEqualTo(type.digest());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          15m: expired     | 900: expired           | 7 | given with a unit
          15m: expired     | 0s: expired            | 7 | longer than zero
          15m: expired     | 500ms: expired         | 7 | from 1s to 36500d
          15m: expired     | 1M: expired            | 7 | minutes or months
          15m: expired     | expired: 15m           | 7 | "expired" must be a period
          15m: expired     | 15m: done              | 7 | "done" must be a transition of the state "placed", which has [paid, expired]
          15m: expired     | 15m: [expired]         | 7 | must be followed by a name
          15m: expired     | 1m: paid, 15m: expired | 7 | exactly one duration
          { 15m: expired } | 15m                    | 7 | like after: { 15m: expired }
          { 15m: expired } | {}                     | 7 | exactly one duration
          type: object     | required: [why]        | 7 | with the payload {}
          final: true      | after: { 1s: paid }    | 8 | must be a transition of the state "done"
          new: { on        | new: { after: { 1s: placed }, on | 4 | would never start
          """)
  void faultyTimeoutIsRefusedWithLineAndCause(String part, String other, int line, String cause) {
    assertThatThrownBy(() -> parse(ORDER.replace(part, other)))
        .isInstanceOf(InvalidFlowType.class)
        .hasMessageContaining("line " + line)
        .hasMessageContaining(cause);
  }

  @Test
  void timeoutUsesTheLowestSchemaVersionThatAcceptsAnEmptyPayload() {
    var type = parse(ORDER.replace("1: { type: object }", "1: { required: [why] }, 2: {}, 10: {}"));

    assertThat(type.timeouts())
        .isEqualTo(
            Map.of("placed", new Timeout(Duration.ofMinutes(15), new Kind("order.expired"), 2)));
  }

  @Test
  void typeWithEventsMayGainAndChangeATimeout() {
    assertThat(change(UNTIMED, ORDER).detail())
        .endsWith("was updated; the timeout of state placed changed from off to expired after 15m");
    assertThat(change(ORDER, ORDER.replace("15m", "1h")).detail())
        .endsWith("changed from expired after 15m to expired after 1h");
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "Off", "false", "none"})
  void offRemovesATimeoutAndIsNotStored(String word) {
    var off = ORDER.replace("{ 15m: expired }", word);

    assertThat(change(ORDER, off).detail()).endsWith("changed from expired after 15m to off");
    assertThat(change(ORDER, parse(off).jsonToRegister()).isWritten()).isTrue();
    assertThat(change(UNTIMED, off).result()).isEqualTo(Registration.Result.UNCHANGED);
    assertThat(parse(off).digest()).isEqualTo(parse(UNTIMED).digest());
  }

  @Test
  void missingTimeoutIsASubsetEvenIfAnotherDiffers() {
    var both =
        ORDER.replace("done: { final: true }", "done: { on: { paid: done }, after: { 1h: paid } }");
    var outcome = change(both, both.replace("after: { 15m: expired }", "").replace("1h", "2h"));

    assertThat(outcome.result()).isEqualTo(Registration.Result.SUBSET);
    assertThat(outcome.detail())
        .contains("the timeout of state placed (expired after 15m)", "write after: off");
  }

  @Test
  void editThatOnlyLacksATimeoutIsRefused() {
    var outcome = Registration.ofUsed(parse(ORDER), parse(UNTIMED), List.of(), () -> false);

    assertThat(outcome.result()).isEqualTo(Registration.Result.INCOMPATIBLE);
    assertThat(outcome.detail()).contains("(expired after 15m) is missing", "write after: off");
  }

  @Test
  void additionWithAMissingTimeoutIsRefused() {
    var outcome = change(ORDER, UNTIMED.replace("paid: done", "paid: done, lost: done"));

    assertThat(outcome.result()).isEqualTo(Registration.Result.INCOMPATIBLE);
    assertThat(outcome.detail()).contains("(expired after 15m) is missing", "write after: off");
  }

  @Test
  void subsetSaysThatTheStoredTimeoutsStay() {
    var outcome = change(ORDER, UNTIMED.replace("paid: done, ", ""));

    assertThat(outcome.result()).isEqualTo(Registration.Result.SUBSET);
    assertThat(outcome.detail()).contains("its timeouts are kept too");
  }

  private static Registration change(String stored, String next) {
    return Registration.ofUsed(parse(stored), parse(next), List.of(), () -> true);
  }
}
