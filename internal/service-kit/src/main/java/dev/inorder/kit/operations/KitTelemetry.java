package dev.inorder.kit.operations;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.http.server.HttpEvent;
import dev.inorder.kit.service.Version;
import dev.inorder.kit.tracing.Tracing;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what happens in the kit into log lines and metrics; the one place that does. */
public final class KitTelemetry {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Timer commits =
      Timer.builder("inorder.database.commit")
          .description("Commit latency, including the sync to disk")
          .register(registry);
  private final DistributionSummary groups =
      DistributionSummary.builder("inorder.database.group")
          .description("Writes per group commit")
          .register(registry);
  private final Counter undone =
      Counter.builder("inorder.database.undone")
          .description("Writes rolled back, individually or with their commit group")
          .register(registry);
  private final Counter refused =
      Counter.builder("inorder.database.refused")
          .description("Writes rejected because the write queue was full")
          .register(registry);
  private final Counter tooMany =
      Counter.builder("inorder.http.refused")
          .description("Requests rejected by the per-address rate limit")
          .register(registry);
  private final Counter archived =
      Counter.builder("inorder.events.archived")
          .description("Events moved to the archive")
          .register(registry);
  private final Logger log = LoggerFactory.getLogger("inorder");
  private final Logger serving = LoggerFactory.getLogger("inorder.serving");
  private volatile ObjLongConsumer<Meter> recordings = (meter, amount) -> {};
  private final Runnable whenBroken;
  private final Optional<Tracing> tracing;

  /**
   * Starts with every metric at nothing.
   *
   * @param whenBroken run once the database must not be used any more
   * @param tracing whom spans are told, if anybody is to know of them
   */
  public KitTelemetry(Runnable whenBroken, Optional<Tracing> tracing) {
    this.whenBroken = whenBroken;
    this.tracing = tracing;
  }

  /** For another port of the same process, which has metrics of its own. */
  public KitTelemetry sibling() {
    return new KitTelemetry(whenBroken, tracing);
  }

  /** Logs a start-up line, after the version, at every log level. */
  public void announce(String line) {
    serving.info("Inorder {} {}", Version.CURRENT, line);
  }

  /** Whom spans are told; nobody where traces are off. */
  public Optional<Tracing> tracing() {
    return tracing;
  }

  /** Where the program writes its log. */
  public Logger log() {
    return log;
  }

  public PrometheusMeterRegistry registry() {
    return registry;
  }

  /** Tells a listener each amount of a summary, and each time of a timer in nanoseconds. */
  public void onRecord(ObjLongConsumer<Meter> listener) {
    recordings = listener;
  }

  public void on(DatabaseEvent event) {
    switch (event) {
      case DatabaseEvent.Created(var name, var identity) ->
          log.warn("created a new, empty database {} ({})", name, identity);
      case DatabaseEvent.Migrating(var name, int from, int to) ->
          // Logged at every level: the launcher lifts its start timeout on this line.
          serving.info("migrating the database {} from schema version {} to {}", name, from, to);
      case DatabaseEvent.MigrationWarning(var name, var cause) -> log.warn("{}: {}", name, cause);
      case DatabaseEvent.SchemaChecked(var name, int version, var needs) ->
          log.info("the database {} has schema version {}, and needs {}", name, version, needs);
      case DatabaseEvent.OldestReleaseRaised(var name, var needs) ->
          log.warn(
              "once this write has committed, the database {} needs {}; older releases will not start",
              name,
              needs);
      case DatabaseEvent.OldReplica(var name, var replica, var needs) ->
          log.warn(
              "the database {} needs {}, but {} is using it; replace it", name, needs, replica);
      case DatabaseEvent.Opened(var name, var identity) ->
          log.info("opened the database {} ({})", name, identity);
      case DatabaseEvent.Restored(var name, var identity) ->
          log.warn("opened the database {} ({}), which was restored from a backup", name, identity);
      case DatabaseEvent.Committed(int writes, var commit) -> {
        groups.record(writes);
        commits.record(commit);
        recordings.accept(groups, writes);
        recordings.accept(commits, commit.toNanos());
      }
      case DatabaseEvent.WriteRejected() -> refused.increment();
      case DatabaseEvent.WriteUndone(var cause) -> {
        undone.increment();
        log.error("a write was rolled back", cause);
      }
      case DatabaseEvent.GroupUndone(int writes) -> undone.increment(writes);
      case DatabaseEvent.Unwritable(var cause) ->
          log.error("the database is not writable; retrying until it is", cause);
      case DatabaseEvent.Writable() -> log.info("the database is writable again");
      case DatabaseEvent.CheckpointFailed(var cause) ->
          log.warn("failed to checkpoint the write-ahead log", cause);
      case DatabaseEvent.Archived(int rows) -> archived.increment(rows);
      case DatabaseEvent.ArchivingFailed(var cause) ->
          log.error("failed to archive finished events", cause);
      case DatabaseEvent.Broken(var cause) -> {
        log.error("the state of the database on disk is unknown; exiting", cause);
        whenBroken.run();
      }
    }
  }

  public void on(HttpEvent event) {
    switch (event) {
      case HttpEvent.Serving(var scheme, var host, int port) ->
          announce("serving " + scheme + "://" + host + ":" + port);
      case HttpEvent.TooMany() -> tooMany.increment();
      case HttpEvent.Answered(var method, var route, int status, long nanos) -> {
        var tags = Tags.of("method", method, "route", route, "status", Integer.toString(status));
        var timer = registry.timer("inorder.http.requests", tags);
        timer.record(Duration.ofNanos(nanos));
        recordings.accept(timer, nanos);
      }
      case HttpEvent.Failed(var method, var route, var cause) ->
          log.error("{} {} failed", method, route, cause);
    }
  }
}
