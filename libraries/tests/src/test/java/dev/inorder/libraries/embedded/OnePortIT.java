package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.spring.InorderOutbox;
import dev.inorder.spring.embedded.EmbeddedNode;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.support.TransactionTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class OnePortIT extends Applications {
  private static final String ADMIN = "the-token-of-the-operator";
  private static final String FEED = "--inorder.embedded.feed-path=feed/";
  private static final String FETCH = "{'consumer':'test','from':'beginning'}";

  /** Stands in for the application's security, which takes the role from a header. */
  static class Roles extends HttpFilter {
    final AtomicInteger returnedPolls = new AtomicInteger();

    @Override
    protected void doFilter(
        HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      chain.doFilter(
          new HttpServletRequestWrapper(request) {
            @Override
            public boolean isUserInRole(String role) {
              return role.equals(getHeader("Role"));
            }
          },
          response);
      if (request.getHeader("Long-Poll") != null) {
        returnedPolls.incrementAndGet();
      }
    }
  }

  @Test
  void feedConsoleAndApiNeedTokensAndNoOtherPort() throws IOException {
    var depot =
        startWeb(
            Roles.class,
            Database.create(),
            FEED,
            "--inorder.name=depot",
            "--server.servlet.context-path=/app",
            "--inorder.embedded.admin-path=/admin",
            "--inorder.tokens.feed.application=" + TOKEN,
            "--inorder.tokens.operate=" + ADMIN);
    var base = url(depot, "server") + "/app";
    // The page is larger than the buffers of the server and the socket.
    var payload = Map.of("text", "x".repeat(50_000));
    depot
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(status ->
            IntStream.range(0, 100)
                .forEach(each ->
                    depot.getBean(InorderOutbox.class).append("A", "parcel.sent", payload)));

    start(
        database,
        "--inorder.ports=off",
        "--inorder.upstreams.depot.url=" + base + "/feed",
        "--inorder.upstreams.depot.from=beginning",
        "--inorder.upstreams.depot.token=" + TOKEN);

    eventually(() ->
        assertThat(database.rows("SELECT seq FROM handled ORDER BY n"))
            .isEqualTo(IntStream.rangeClosed(1, 100).mapToObj(Integer::toString).toList()));
    String[] admin = {"Authorization", "Bearer " + ADMIN};
    assertThat(send(base + "/feed/readers/other/fetch", FETCH)).startsWith("401");
    assertThat(send(base + "/admin", "")).startsWith("302");
    assertThat(send(base + "/feed/flows/A", "", admin)).startsWith("404");
    for (var path :
        List.of(
            "console/",
            "console/?continue",
            "console/api/consumer/subscriptions",
            "producer/flows/A",
            "producer/health/ready",
            "consumer/openapi.json",
            "consumer")) {
      assertThat(send(base + "/admin/" + path, "")).as(path).startsWith("401");
      assertThat(send(base + "/admin/" + path, "", admin)).as(path).startsWith("200");
    }
    assertThat(send(base + "/admin/producer/", "", admin)).contains("/app/admin/producer/docs");
    assertThat(send(base + "/admin/producer/readers/application", "", admin))
        .startsWith("200")
        .doesNotContain("\"url\"");
    assertThatThrownBy(depot.getBean(EmbeddedNode.class)::producerUrl)
        .hasMessageContaining("has no port");
  }

  @Test
  void longPollsHoldNoServletThreadAndEndAtShutdown() throws Exception {
    var context =
        startWeb(
            Roles.class,
            database,
            FEED,
            "--inorder.embedded.feed-role=READER",
            "--inorder.embedded.admin-path=/admin",
            "--inorder.embedded.admin-role=ADMIN",
            "--management.server.port=0",
            "--server.tomcat.threads.max=2",
            "--server.tomcat.threads.min-spare=1",
            "--spring.lifecycle.timeout-per-shutdown-phase=1h");
    var base = url(context, "server");
    var admin = url(context, "management") + "/admin";
    assertThat(send(base + "/feed/readers/r/fetch", FETCH, "Role", "ADMIN")).startsWith("403");
    assertThat(send(admin + "/producer/readers", "", "Role", "READER")).startsWith("403");
    assertThat(send(base + "/admin/producer/readers", "", "Role", "ADMIN")).startsWith("404");

    var polls =
        IntStream.range(0, 6)
            .mapToObj(reader -> longPoll(base + "/feed/readers/r" + reader + "/fetch"))
            .toList();

    eventually(() -> assertThat(context.getBean(Roles.class).returnedPolls).hasValue(6));
    assertThat(polls).noneMatch(CompletableFuture::isDone);
    context.close();
    assertThat(polls).allSatisfy(poll -> assertThat(poll.join()).startsWith("503"));
  }

  private static CompletableFuture<String> longPoll(String url) {
    var first = FETCH.replace("}", ",'wait_ms':30000,'types':['other']}");
    var cursor = send(url, first, "Role", "READER").replaceFirst(".*(\"cursor\":[^,]+).*", "$1");
    return sendLater(
        url, first.replace("}", "," + cursor + "}"), "Role", "READER", "Long-Poll", "yes");
  }

  @Test
  void consoleStreamsOnTheManagementPortUntilShutdown() throws Exception {
    var context =
        startWeb(
            Roles.class,
            database,
            "--inorder.embedded.admin-path=/admin",
            "--inorder.tokens.read=" + ADMIN,
            "--management.server.port=0",
            "--spring.lifecycle.timeout-per-shutdown-phase=1h");
    var request =
        HttpRequest.newBuilder(URI.create(url(context, "management") + "/admin/console/events"))
            .header("Authorization", "Bearer " + ADMIN)
            .build();

    var lines = HTTP.send(request, HttpResponse.BodyHandlers.ofLines()).body().iterator();

    assertThat(lines.next()).isEqualTo("event: change");
    context.close();
    assertThat(lines).toIterable().contains("data: {}");
  }

  @Test
  @Tag("one-boot")
  @ExtendWith(OutputCaptureExtension.class)
  void roleNeedsNoTokenButOtherSitesAndBrokenBodiesAreRefused(CapturedOutput output)
      throws IOException {
    var context =
        startWeb(
            Roles.class,
            database,
            "--inorder.embedded.admin-path=/admin",
            "--inorder.embedded.admin-role=ADMIN",
            "--inorder.tokens.read=" + ADMIN,
            "--inorder.ports=0");
    var pause = url(context, "server") + "/admin/consumer/subscriptions/tracking/pause";
    var body = "{'actor':'me','reason':'test'}";

    var target = URI.create(pause);
    try (var socket = new Socket(target.getHost(), target.getPort())) {
      socket
          .getOutputStream()
          .write(
              "POST %s HTTP/1.1\r\nHost: a\r\nRole: ADMIN\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{"
                  .formatted(target.getPath())
                  .getBytes(UTF_8));
      socket.shutdownOutput();
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 400");
    }
    assertThat(output.getAll()).doesNotContain("non-blocking mode");
    assertThat(send(pause, body)).startsWith("401");
    assertThat(send(pause, body, "Role", "ADMIN", "Sec-Fetch-Site", "cross-site"))
        .startsWith("403");
    assertThat(send(pause, body, "Role", "ADMIN")).contains("\"paused\"");
    assertThat(
            send(
                context.getBean(EmbeddedNode.class).consumerUrl() + "/subscriptions",
                "",
                "Role",
                "ADMIN"))
        .startsWith("401");
  }
}
