package dev.inorder.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathSuggestionsTest {
  private final PathSuggestions suggestions =
      new PathSuggestions(
          Stream.of(
                  "/",
                  "/inbox",
                  "/inbox/batch",
                  "/inbox/{event_id}",
                  "/flows/{flow_id}",
                  "/flows/advance",
                  "/flows/{flow_id}/advance",
                  "/health/live",
                  "/health/ready",
                  "/docs",
                  "/docs/")
              .map(path ->
                  Route.get(Role.READ, path, ignored -> Response.text(200, "text/plain", "")))
              .toList());

  @ParameterizedTest
  @CsvSource({
    "/inbox/, /inbox",
    "/INBOX, /inbox",
    "/inboxes, /inbox",
    "/inbox/A1/, /inbox/A1",
    "/health, /health/live or /health/ready",
    "/healthz, /health/live or /health/ready",
    "/health/redy, /health/ready",
    "/readyz, /health/ready",
    "/flow/A, /flows/A",
    "/Flows/Ab%2Fc, /flows/Ab%2Fc",
    "/flow/Advance, /flows/advance",
    "/flows/A/advnace, /flows/A/advance",
    "/A/advance, /flows/A/advance",
    "/doc, /docs"
  })
  void nearMissNamesTheRegisteredPath(String typed, String meant) {
    assertThat(suggestions.detail(typed))
        .isEqualTo("no route matches this path; did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/x", "/outbox", "/logs", "/favicon.ico", "/flows/A/B", "/a/b/c/d"})
  void unrelatedPathPointsToTheIndex(String typed) {
    assertThat(suggestions.detail(typed))
        .isEqualTo("no route matches this path; GET / lists the routes of this service");
  }
}
