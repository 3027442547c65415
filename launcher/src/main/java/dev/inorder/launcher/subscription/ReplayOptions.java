package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.types.internal.Durations;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that select a replay's events. */
final class ReplayOptions {
  private static final Pattern SEQS = Pattern.compile("(\\d{1,18})?(-|\\.\\.)?(\\d{1,18})?");

  @Option(
      names = "--seq",
      paramLabel = "N",
      description =
          "The failed event's seq. Nothing changes if the flow has moved on. For replay, a seq or a range such as 2-5 or 2-.")
  private Optional<String> seq = Optional.empty();

  @Option(names = "--flow", paramLabel = "FLOW", description = "Replay only this flow.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description = "Replay only these kinds, or prefixes such as order.*.")
  private List<String> kinds = new ArrayList<>();

  @Option(names = "--missed", description = "Replay only the missed events.")
  private boolean isOnlyMissed;

  @Option(names = "--skipped", description = "Replay only the skipped events.")
  private boolean isOnlySkipped;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Replay only the events applied at or after a time, such as 2026-03-01T09:30Z, or 2h for two hours ago.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Replay only the events applied before a time.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--resend",
      description =
          "Events were lost on their way: readers process only those that they lack, and as new ones.")
  private boolean isResend;

  /** The one seq that retry and skip take. */
  Optional<Long> oneSeq() {
    return seq.map(text -> {
      try {
        return Long.valueOf(text);
      } catch (NumberFormatException e) {
        throw wrongUse("--seq must be one seq, not \"%s\"".formatted(text));
      }
    });
  }

  ObjectNode addTo(ObjectNode request) {
    request.put("missed", isOnlyMissed).put("skipped", isOnlySkipped).put("resend", isResend);
    flow.ifPresent(id -> request.put("flow_id", id));
    kinds.forEach(kind -> request.withArrayProperty("kinds").add(kind));
    seq.ifPresent(text -> addSeqs(request, text));
    since.ifPresent(text -> request.put("since", time("--since", text).toString()));
    until.ifPresent(text -> request.put("until", time("--until", text).toString()));
    return request;
  }

  private static void addSeqs(ObjectNode request, String text) {
    var parts = SEQS.matcher(text.replace(" ", ""));
    if (!parts.matches()
        || (parts.group(1) == null && parts.group(3) == null)
        || (parts.group(2) == null && parts.group(3) != null)
        || text.matches(".*\\d +\\d.*")) {
      throw wrongUse(
          "--seq must be a seq or a range such as 2-5 or 2-, not \"%s\"".formatted(text));
    }
    Optional.ofNullable(parts.group(1))
        .ifPresent(first -> request.put("first_seq", Long.parseLong(first)));
    Optional.ofNullable(parts.group(parts.group(2) == null ? 1 : 3))
        .ifPresent(last -> request.put("last_seq", Long.parseLong(last)));
  }

  /** A time without an offset is in this machine's zone. */
  private static Instant time(String option, String given) {
    var age = Durations.parse(given);
    if (age.isPresent()) {
      return Instant.now().minus(age.get());
    }
    var text = given.strip().toUpperCase(Locale.ROOT);
    try {
      var zone = ZoneId.systemDefault();
      if (!text.contains(":")) {
        return LocalDate.parse(text).atStartOfDay(zone).toInstant();
      }
      // PostgreSQL prints an offset of whole hours without its minutes.
      var iso = text.replaceFirst(" ", "T").replaceFirst("([+-]\\d\\d)$", "$1:00");
      var time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
      return time instanceof LocalDateTime local
          ? local.atZone(zone).toInstant()
          : Instant.from(time);
    } catch (DateTimeException e) {
      throw wrongUse(
          "%s must be a time such as 2026-03-01T09:30Z or 2026-03-01, or an age such as 30m, 2h or 7d, not \"%s\""
              .formatted(option, given));
    }
  }
}
