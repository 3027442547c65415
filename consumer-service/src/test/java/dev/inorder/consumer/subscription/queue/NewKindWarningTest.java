package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.LoggedWarnings;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
@Isolated("reads the log")
class NewKindWarningTest extends KindFixture {
  private static final Pattern WARNING =
      Pattern.compile(
          "their replay(?<caution>.*), run .* replay s .*--kinds (?<kinds>\\S+) --until (?<until>\\S+) --dry-run");

  @AutoClose private final LoggedWarnings log = new LoggedWarnings();

  NewKindWarningTest(Engine engine) {
    super(engine);
  }

  @Test
  void replayOfTheWarningHasOnlyTheEventsThatAWildcardHasAdded() {
    kinds("log.a");
    apply(event("A", 1, "log.c", "{}"), event("A", 2, "log.b", "{}"), event("A", 3, "log.a", "{}"));
    awaitHandled("s");
    kinds("log.*");
    eventually(() -> assertThat(command()).isPresent());
    var command = command().orElseThrow();
    var until = Instant.parse(command.group("until"));
    eventually(() -> assertThat(Instant.now()).isAfter(until));
    apply(event("A", 4, "log.b", "{}"));
    awaitHandled("s");

    assertThat(command.group("caution")).isEmpty();
    assertThat(command.group("kinds")).isEqualTo("log.b,log.c");
    var replay =
        "{\"kinds\":[\"log.b\",\"log.c\"],\"until\":\"%s\",\"dry_run\":true,\"actor\":\"a\",\"reason\":\"r\"}"
            .formatted(until);
    var preview = consumer.post("/subscriptions/s/replay", replay).body();
    assertThat(preview.path("events").asInt()).as("%s", preview).isEqualTo(2);
  }

  @Test
  void warningSaysWhenNoTimeSeparatesTheEventsThatWereLeftOut() {
    kinds("log.a");
    apply(event("A", 1, "log.b", "{}"), event("A", 2, "log.a", "{}"));
    awaitHandled("s");
    failQueueingOfSeq(3);
    apply(event("A", 3, "log.a", "{}"), event("A", 4, "log.b", "{}"));
    consumer.tables().change("UPDATE effect SET at = (SELECT max(at) FROM effect)");

    // A PUT would first read the backlog.
    consumer
        .tables()
        .change("UPDATE subscription SET definition = replace(definition, 'log.a', 'log.*')");

    eventually(() -> assertThat(command()).isPresent());
    assertThat(command().orElseThrow().group("caution")).contains("may repeat handled events");
    allowQueueing();
  }

  private Optional<MatchResult> command() {
    return log.containing("has new kinds").stream()
        .flatMap(line -> WARNING.matcher(line).results())
        .findFirst();
  }
}
