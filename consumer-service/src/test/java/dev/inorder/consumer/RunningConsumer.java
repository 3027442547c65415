package dev.inorder.consumer;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.ConsumerSettings.ApplyMode;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.consumer.upstream.Upstreams;
import dev.inorder.event.Event;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The consumer as it is wired for its users, on a port of its own, and a client of it. */
public final class RunningConsumer implements AutoCloseable {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ConsumerService service;
  private final Tables tables;

  private RunningConsumer(ConsumerSettings settings, InstantSource clock) {
    this.service =
        ConsumerService.start(settings, clock, new KitTelemetry(() -> {}, Optional.empty()));
    this.tables = new Tables(settings.database());
  }

  /** One that applies as events arrive. */
  public static RunningConsumer auto(Path folder) {
    return start(folder, ApplyMode.AUTO, Set.of(1));
  }

  /** One that applies on request alone. */
  public static RunningConsumer manual(Path folder) {
    return start(folder, ApplyMode.MANUAL, Set.of(1));
  }

  public static RunningConsumer start(Path folder, ApplyMode apply, Set<Integer> schemas) {
    return new RunningConsumer(
        settings(folder, apply, schemas, InboxLimits.DEFAULT), InstantSource.system());
  }

  /** One for which it is as late as the clock says. */
  public static RunningConsumer at(InstantSource clock, Path folder, ApplyMode apply) {
    return new RunningConsumer(settings(folder, apply, Set.of(1), InboxLimits.DEFAULT), clock);
  }

  /** One with little room that applies on request alone. */
  public static RunningConsumer limited(InboxLimits limits, Path folder) {
    return new RunningConsumer(
        settings(folder, ApplyMode.MANUAL, Set.of(1), limits), InstantSource.system());
  }

  /** One for which deliveries must be sealed by one of these secrets. */
  public static RunningConsumer sealed(String secrets, InstantSource clock, Path folder) {
    return with("CONSUMER_SECRETS", secrets, clock, folder);
  }

  /** One that archives what was finished a day ago. */
  public static RunningConsumer archiving(InstantSource clock, Path folder) {
    return with("CONSUMER_KEEP_DAYS", "1", clock, folder);
  }

  private static RunningConsumer with(
      String variable, String value, InstantSource clock, Path folder) {
    var file = folder.resolve("consumer.db").toString();
    return with(Map.of("CONSUMER_DB", file, variable, value), clock);
  }

  public static RunningConsumer with(Map<String, String> variables, InstantSource clock) {
    var environment = new HashMap<>(variables);
    environment.putIfAbsent("CONSUMER_PORT", "0");
    return new RunningConsumer(ConsumerSettings.from(new Settings(environment)), clock);
  }

  private static ConsumerSettings settings(
      Path folder, ApplyMode apply, Set<Integer> schemas, InboxLimits limits) {
    return new ConsumerSettings(
        Entrance.open("127.0.0.1", 0),
        new Storage.LocalFile(folder.resolve("consumer.db")),
        apply,
        schemas,
        limits,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        new Setting("CONSUMER_SUBSCRIPTIONS", "", warning -> {}),
        WebhookHosts.LOOPBACK,
        Optional.empty(),
        Upstreams.NONE,
        Optional.empty());
  }

  public Tables tables() {
    return tables;
  }

  int port() {
    return service.port();
  }

  /** Counts the requests that wait in {@code /progress}. */
  public int waitingPolls() {
    return service.waitingPolls();
  }

  public Reply get(String path) {
    return Reply.of(send(request(path).GET().build()));
  }

  /** Asks for what may take its time. */
  public CompletableFuture<Reply> getting(String path) {
    return client
        .sendAsync(request(path).GET().build(), BodyHandlers.ofString())
        .thenApply(Reply::of);
  }

  public Reply post(String path) {
    return Reply.of(send(request(path).POST(noBody()).build()));
  }

  public Reply post(String path, String body) {
    return Reply.of(send(json(path).POST(ofString(body)).build()));
  }

  /**
   * Sends a body only once the server asks for it. A refusal that comes while a long body is still
   * being sent may be lost with the connection.
   */
  public Reply postWhenAskedFor(String path, String body) {
    return Reply.of(send(json(path).expectContinue(true).POST(ofString(body)).build()));
  }

  public Reply put(String path, String body) {
    return Reply.of(send(json(path).PUT(ofString(body)).build()));
  }

  public Reply delete(String path) {
    return Reply.of(send(request(path).DELETE().build()));
  }

  /** Deletes a subscription with whatever waits in it. */
  public Reply deleteAnyway(String path) {
    return Reply.of(send("DELETE", path, "{\"force\":true}"));
  }

  /** Unlike a {@link Reply}, the response has a problem's detail. */
  public HttpResponse<String> send(String method, String path, String body) {
    return send(json(path).method(method, ofString(body)).build());
  }

  /** Brings an event, whatever becomes of it. */
  public Reply receive(Event event) {
    return post("/inbox", event.body());
  }

  public Reply receiveBatch(String... elements) {
    return post("/inbox/batch", "{\"events\":[" + String.join(",", elements) + "]}");
  }

  /** Brings new events, one after the other. */
  public void given(Event... events) {
    given(Arrays.asList(events));
  }

  public void given(Collection<Event> events) {
    for (var event : events) {
      assertThat(receive(event).status()).as(event.body()).isEqualTo(202);
    }
  }

  /** Brings new events, all at once. */
  public void givenTogether(Collection<Event> events) {
    var bodies = events.stream().map(Event::body).collect(Collectors.joining(","));
    var reply = post("/inbox/batch", "{\"events\":[" + bodies + "]}");
    assertThat(reply.items("results", "result")).containsOnly("accepted");
  }

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path));
  }

  public HttpRequest.Builder json(String path) {
    return request(path).header("Content-Type", "application/json");
  }

  public HttpResponse<String> send(HttpRequest request) {
    try {
      return client.send(request, BodyHandlers.ofString());
    } catch (IOException e) {
      throw new IllegalStateException(request.toString(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Stops the service and leaves the client. */
  public void stop() {
    service.close();
  }

  /** The client goes first: the server gives connections that are left idle a second to end. */
  @Override
  public void close() {
    client.close();
    service.close();
  }
}
