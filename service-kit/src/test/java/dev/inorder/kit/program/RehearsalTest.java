package dev.inorder.kit.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inorder.kit.http.Answer;
import dev.inorder.kit.http.HttpServer;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RehearsalTest {
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final Logger log = new LoggerContext().getLogger("rehearsal");
  private final AtomicReference<Path> stage = new AtomicReference<>();

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
  }

  @Test
  void whatWasWrittenIsDeletedAfterwards() {
    Rehearsal.of(this::write, log);
    assertThat(stage.get()).doesNotExist();
    assertThat(lines.list).isEmpty();
  }

  @Test
  void whatFailsIsToldInOneLineAndHindersNothing() {
    Rehearsal.of(
        folder -> {
          write(folder);
          throw new IllegalStateException("a slip");
        },
        log);
    assertThat(stage.get()).doesNotExist();
    assertThat(lines.list)
        .singleElement()
        .extracting(ILoggingEvent::getFormattedMessage)
        .asString()
        .contains("warm-up failed", "a slip");
  }

  @Test
  void aWishToStopIsKept() {
    Rehearsal.of(
        _ -> {
          throw new InterruptedException();
        },
        log);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void whatIsAnsweredCanBeLookedAt() {
    var routes =
        List.of(
            Route.get(Role.ANYBODY, "/flow", _ -> Answer.text(200, "text/plain", "reserved")),
            Route.post(
                Role.ANYBODY, "/echo", asked -> Answer.text(200, "text/plain", text(asked))));
    try (var server = HttpServer.start(Rehearsal.HOST, 0, routes, _ -> {})) {
      assertThat(Rehearsal.get(server.port(), "/flow")).isEqualTo("reserved");
      assertThat(Rehearsal.post(server.port(), "/echo", "{\"\u00e9\":1}"))
          .isEqualTo("{\"\u00e9\":1}");
    }
    Rehearsal.require("it is reserved", "reserved");
    assertThatThrownBy(() -> Rehearsal.require("it is reserved", "released"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("released is missing from the response it is reserved");
  }

  @Test
  void noAnswerIsAFailure() {
    int port;
    try (var server = HttpServer.start(Rehearsal.HOST, 0, List.of(), _ -> {})) {
      port = server.port();
    }
    assertThatThrownBy(() -> Rehearsal.get(port, "/flow"))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessage("/flow did not respond");
  }

  @Test
  void onlySuccessIsAnAnswer() {
    var routes =
        List.of(
            Route.post(Role.ANYBODY, "/taken", _ -> Answer.text(201, "text/plain", "")),
            Route.post(Role.ANYBODY, "/refused", _ -> Answer.text(409, "text/plain", "")));
    try (var server = HttpServer.start(Rehearsal.HOST, 0, routes, _ -> {})) {
      Rehearsal.post(server.port(), "/taken", "{}");
      for (var path : List.of("/refused", "/nowhere")) {
        assertThatThrownBy(() -> Rehearsal.post(server.port(), path, "{}"))
            .isInstanceOf(IllegalStateException.class)
            .hasMessageStartingWith(path + " returned HTTP/1.1 4");
      }
    }
  }

  private static String text(Request asked) {
    return new String(asked.json(100), UTF_8);
  }

  private void write(Path folder) throws IOException {
    assertThat(folder).isEmptyDirectory();
    stage.set(folder);
    Files.writeString(Files.createDirectory(folder.resolve("inner")).resolve("file"), "text");
  }
}
