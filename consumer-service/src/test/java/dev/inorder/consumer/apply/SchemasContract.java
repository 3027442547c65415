package dev.inorder.consumer.apply;

import static dev.inorder.consumer.Samples.event;
import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.StoreContract;
import dev.inorder.consumer.apply.SchemaStore.Support;
import dev.inorder.event.Payload;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What every store of the supported schemas must do. It begins with schema 1 supported. */
public abstract class SchemasContract extends StoreContract {

  @Test
  void everySchemaThatCanBeDecodedIsListedWhetherItIsOrNot() {
    assertThat(supported()).isEqualTo(Map.of(1, true, 2, false));
  }

  @Test
  void aSchemaIsTurnedOnAndOff() {
    decide(2, true);
    assertThat(supported()).isEqualTo(Map.of(1, true, 2, true));
    decide(1, false);
    assertThat(supported()).isEqualTo(Map.of(1, false, 2, true));
    decide(2, false);
    assertThat(supported()).isEqualTo(Map.of(1, false, 2, false));
  }

  @Test
  void decidingTheSameTwiceChangesNothing() {
    decide(2, true);
    decide(2, true);
    assertThat(supported()).isEqualTo(Map.of(1, true, 2, true));
  }

  @Test
  void whatSomebodyDecidedOutlivesWhatTheSettingsSay() {
    decide(1, false);
    schemas().supportUndecided(Set.of(1, 2));
    assertThat(supported()).isEqualTo(Map.of(1, false, 2, true));
  }

  @Test
  void aDecisionIsThereAfterTheStoreWasClosed() {
    decide(1, false);
    decide(2, true);
    reopen();
    assertThat(supported()).isEqualTo(Map.of(1, false, 2, true));
  }

  @Test
  void nothingUndecidedChangesNothing() {
    schemas().supportUndecided(Set.of());
    assertThat(supported()).isEqualTo(Map.of(1, true, 2, false));
  }

  @Test
  void theFlowsThatWaitForASchemaAreCounted() {
    givenApplied(stepOfSchema2("A", 1), stepOfSchema2("B", 1), step("C", 2));
    givenApplied(event("D", 1, "unheard_of", 1, Payload.of("amount", 3)));
    assertThat(schemas().all())
        .isEqualTo(Map.of(1, new Support(true, 0), 2, new Support(false, 2)));
    decide(2, true);
    applyAll("A");
    assertThat(schemas().all().get(2)).isEqualTo(new Support(true, 1));
  }

  private Map<Integer, Boolean> supported() {
    return schemas().all().entrySet().stream()
        .collect(toMap(Map.Entry::getKey, schema -> schema.getValue().isSupported()));
  }
}
