package dev.inorder.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Appends events through a producer's HTTP API, which works on SQLite too. The producer commits
 * them on its own; to commit an event with your own tables, use {@link Outbox}.
 *
 * <pre>{@code
 * ProducerClient producer = ProducerClient.builder(URI.create("http://127.0.0.1:8081")).build();
 * long seq = producer.advance(NewEvent.of("order:42", "order.paid", "{}").withEventId("42-paid")).seq();
 * }</pre>
 *
 * <p>Transient failures are retried with the same event ID and body until the timeout, so an event
 * is stored at most once. A generated ID does not survive a crash of your process; derive your own
 * if that matters. An instance is thread-safe.
 */
public final class ProducerClient {
  private static final long FIRST_BACKOFF_MILLIS = 50;
  private static final long LONGEST_BACKOFF_MILLIS = 5_000;

  /** An attempt gets this long, so that a dead connection does not use up the whole timeout. */
  private static final long ATTEMPT_MILLIS = 10_000;

  /** The producer waits this long for a stage, which leaves the attempt time for the response. */
  private static final long WAIT_MILLIS = 5_000;

  private final String base;
  private final @Nullable String token;
  private final Duration timeout;
  private final HttpClient http;

  private ProducerClient(Builder builder) {
    base = builder.base;
    token = builder.token;
    timeout = builder.timeout;
    http =
        Objects.requireNonNullElseGet(
            builder.http,
            () -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  /** Prepares a client for the producer at an HTTP or HTTPS URL. */
  public static Builder builder(URI producer) {
    return new Builder(producer);
  }

  /** Short for {@link #advance(NewEvent, Stage)} with {@link Stage#COMMITTED}. */
  public AdvanceResult.Stored advance(NewEvent event) {
    return advance(event, Stage.COMMITTED);
  }

  /**
   * Appends an event and waits for a stage. At the timeout, the result is the stage that it is
   * known to have reached. An interrupt acts like the timeout, and stays set.
   *
   * @throws AdvanceFailedException if the event is refused, discarded, or not known to be committed
   */
  public AdvanceResult.Stored advance(NewEvent event, Stage stage) {
    var result = tryAdvance(event, stage);
    if (result instanceof AdvanceResult.Stored stored) {
      return stored;
    }
    // The event in an unknown result has the payload, which must not reach a log.
    throw new AdvanceFailedException(
        result,
        result instanceof AdvanceResult.Unknown(var sent, var detail)
            ? "Event %s may be committed, so send it again: %s".formatted(sent.eventId(), detail)
            : "%s does not take effect in flow %s: %s"
                .formatted(event.kind(), event.flowId(), result));
  }

  /** Short for {@link #tryAdvance(NewEvent, Stage)} with {@link Stage#COMMITTED}. */
  public AdvanceResult tryAdvance(NewEvent event) {
    return tryAdvance(event, Stage.COMMITTED);
  }

  /** Like {@link #advance(NewEvent, Stage)}, but returns every result, so check it. */
  public AdvanceResult tryAdvance(NewEvent event, Stage stage) {
    var named =
        event.eventId() != null
            ? event
            : event.withEventId(EventId.timeOrdered(Instant.now()).value());
    var attempts = new AdvanceAttempts(named);
    try {
      advance(named, CheckedEvent.of(named), stage, attempts);
    } catch (AppendRefusedException e) {
      return new AdvanceResult.Refused(
          400, "invalid_request", String.valueOf(e.getMessage()), e.violations());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      attempts.failed(e);
    }
    return attempts.result();
  }

  /**
   * Erases a flow, which needs the role {@code operate}. It returns once the erasure is committed
   * or the timeout has passed, and is safe to repeat. An interrupt acts like the timeout, and stays
   * set.
   *
   * @throws EraseFailedException if the erasure is refused, or not known to be committed
   */
  public EraseResult erase(Erasure erasure) {
    var result = tryErase(erasure);
    if (result instanceof EraseResult.Refused || result instanceof EraseResult.Unknown) {
      throw new EraseFailedException(
          result, "Flow %s is not known to be erased: %s".formatted(erasure.flowId(), result));
    }
    return result;
  }

  /** Like {@link #erase}, but returns every result, so check it. */
  public EraseResult tryErase(Erasure erasure) {
    var flowId = FlowId.parse(erasure.flowId());
    if (flowId.isEmpty()) {
      return new EraseResult.Refused(400, "invalid_request", "The flow ID " + FlowId.RULE);
    }
    var body =
        WireJson.object()
            .put("actor", erasure.actor())
            .put("reason", erasure.reason())
            .put("dry_run", erasure.dryRun());
    var request = post(body).uri(URI.create(path(flowId.get()) + "/erase")).build();
    var attempts = new EraseAttempts(erasure);
    try {
      retry(left -> request, attempts);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      attempts.failed(e);
    }
    return attempts.result();
  }

  /**
   * Reads a flow's seq, state and legal next events.
   *
   * @param type the flow's type, which gives a flow without events its state
   * @throws IOException if the type is unknown or not the flow's, the producer refuses the request,
   *     or it does not respond within the timeout
   */
  public FlowState readFlow(String flowId, String type) throws IOException, InterruptedException {
    return new HttpFlows(this::get).readFlow(flowId, type);
  }

  /**
   * Reads all of a flow's stored events after a seq, in order. The timeout applies to each page.
   *
   * @throws IOException if one is damaged, the producer refuses the request, or it does not respond
   *     within the timeout
   */
  public List<RecordedEvent> readEvents(String flowId, long afterSeq)
      throws IOException, InterruptedException {
    return new HttpFlows(this::get).readEvents(flowId, afterSeq);
  }

  private void get(String path, Attempts attempts) throws InterruptedException {
    var request = authorised(HttpRequest.newBuilder(URI.create(base + path))).build();
    retry(left -> request, attempts);
  }

  private void advance(NewEvent event, CheckedEvent checked, Stage stage, Attempts attempts)
      throws InterruptedException {
    var request = request(event, checked);
    var path = path(checked.flowId()) + "/advance";
    retry(left -> request.uri(URI.create(path + query(stage, left))).build(), attempts);
  }

  private String path(FlowId flowId) {
    return base + "/flows/" + flowId.encoded();
  }

  private static String query(Stage stage, long millisLeft) {
    return stage == Stage.COMMITTED
        ? ""
        : "?wait="
            + stage.name().toLowerCase(Locale.ROOT)
            + "&timeout_ms="
            + Math.min(millisLeft / 2, WAIT_MILLIS);
  }

  /** Each request is made from the milliseconds that are left. */
  private void retry(LongFunction<HttpRequest> request, Attempts attempts)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long backoff = FIRST_BACKOFF_MILLIS;
        ;
        backoff = Math.min(2 * backoff, LONGEST_BACKOFF_MILLIS)) {
      long left = millisUntil(deadline);
      var response = send(request.apply(left), Math.min(left, ATTEMPT_MILLIS), attempts);
      long pause = pause(response, backoff);
      if (attempts.isFinal() || pause + FIRST_BACKOFF_MILLIS >= millisUntil(deadline)) {
        return;
      }
      Thread.sleep(pause);
    }
  }

  private HttpRequest.Builder request(NewEvent event, CheckedEvent checked) {
    var body =
        WireJson.object()
            .put("event_id", event.eventId())
            .put("kind", event.kind())
            .put("schema", event.schema());
    body.putRawValue("payload", new RawValue(checked.payload().text()));
    if (event.expectedSeq() != null) {
      body.put("expected_seq", event.expectedSeq());
    }
    var request = post(body);
    checked.traceparent().ifPresent(value -> request.header(TraceParent.NAME, value));
    return request;
  }

  private HttpRequest.Builder post(JsonNode body) {
    return authorised(
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body.toString())));
  }

  private HttpRequest.Builder authorised(HttpRequest.Builder request) {
    return token == null ? request : request.header("Authorization", "Bearer " + token);
  }

  /** A request's own timeout would not cover the response body. */
  private @Nullable HttpResponse<String> send(HttpRequest request, long millis, Attempts attempts)
      throws InterruptedException {
    var pending = http.sendAsync(request, BodyHandlers.ofString());
    try {
      var response = pending.get(millis, MILLISECONDS);
      attempts.responded(response.statusCode(), response.body());
      return response;
    } catch (ExecutionException | TimeoutException e) {
      attempts.failed(Objects.requireNonNullElse(e.getCause(), e));
      return null;
    } finally {
      pending.cancel(true);
    }
  }

  private static long pause(@Nullable HttpResponse<String> response, long backoff) {
    if (response != null && response.statusCode() == 202) {
      return FIRST_BACKOFF_MILLIS; // The producer has done the waiting.
    }
    long jittered = ThreadLocalRandom.current().nextLong(backoff / 2, backoff + 1);
    return response == null
        ? jittered
        : Math.max(
            jittered, retryAfterMillis(response.headers().firstValue("Retry-After").orElse("0")));
  }

  private static long retryAfterMillis(String header) {
    if (header.matches("[0-9]{1,12}")) {
      return 1000 * Long.parseLong(header);
    }
    try {
      return Duration.between(
              Instant.now(), ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME))
          .toMillis();
    } catch (DateTimeParseException e) {
      return 0;
    }
  }

  private static long millisUntil(long deadline) {
    return Math.max(0, Duration.ofNanos(deadline - System.nanoTime()).toMillis());
  }

  /** The settings of a client. An invalid value throws {@link IllegalArgumentException}. */
  public static final class Builder {
    private final String base;
    private @Nullable String token;
    private Duration timeout = Duration.ofSeconds(30);
    private @Nullable HttpClient http;

    private Builder(URI producer) {
      if (!String.valueOf(producer.getScheme()).matches("(?i)https?")
          || producer.getHost() == null
          || producer.getRawUserInfo() != null
          || producer.getRawQuery() != null
          || producer.getRawFragment() != null) {
        throw new IllegalArgumentException(
            "The producer's URL must be like http://127.0.0.1:8081, without user, query or fragment, and without _ in its host");
      }
      base = producer.toString().replaceFirst("/+$", "");
    }

    /** The bearer token, if the producer requires one. */
    public Builder token(String token) {
      if (!token.matches("[!-~]+")) {
        throw new IllegalArgumentException("The token must be printable ASCII without white space");
      }
      this.token = token;
      return this;
    }

    /** The limit for one call, with all its retries and waiting: 100 ms to 1 day. Default: 30 s. */
    public Builder timeout(Duration timeout) {
      this.timeout = Ranges.require("timeout", timeout, Duration.ofMillis(100), Duration.ofDays(1));
      return this;
    }

    /** Your own HTTP client, for example with a proxy or a private certificate authority. */
    public Builder httpClient(HttpClient client) {
      http = requireNonNull(client, "client");
      return this;
    }

    /** Creates the client. It does not contact the producer. */
    public ProducerClient build() {
      return new ProducerClient(this);
    }
  }

  /** What the attempts to send one request have established. */
  interface Attempts {
    void responded(int status, String text);

    void failed(Throwable error);

    /** Whether another attempt would not help. */
    boolean isFinal();

    /** Whether the retry rules say to send the request again after this status. */
    static boolean isTransient(int status) {
      return status >= 500 || status == 408 || status == 429;
    }
  }
}
