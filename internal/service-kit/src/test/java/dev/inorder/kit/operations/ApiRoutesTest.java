package dev.inorder.kit.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.operations.ApiRoutes.RouteIndex;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

class ApiRoutesTest {

  @Test
  void indexListsDocumentedRoutesOnePerLine() throws Exception {
    var openApi =
        """
        {"info": {"title": "Inorder: consumer"}, "paths": {
          "/": {"get": {"summary": "Index"}},
          "/docs/{file}": {"get": {"summary": "Static file"}},
          "/inbox": {"parameters": [], "post": {"summary": "Deliver"}, "get": {"summary": "List"}}}}
        """;
    assertThat(RouteIndex.of(RouteIndex.outline(new ObjectMapper().readTree(openApi)), ""))
        .isEqualToNormalizingNewlines(
            """
            {
              "service" : "Inorder: consumer",
              "docs" : "/docs",
              "openapi" : "/openapi.json",
              "console" : "served by the relay at /console/",
              "routes" : {
                "POST /inbox" : "Deliver",
                "GET /inbox" : "List"
              }
            }
            """);
  }

  @Test
  void aBrowserThatHasThePageIsNotSentItAgain() throws Exception {
    try (var server = HttpServer.start("127.0.0.1", 0, new ApiRoutes().routes(), ignored -> {});
        var client = HttpClient.newHttpClient()) {
      var url = URI.create("http://127.0.0.1:" + server.port() + "/docs/swagger-ui-bundle.js");
      var first = client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
      assertThat(first.statusCode()).isEqualTo(200);
      assertThat(first.headers().allValues("Cache-Control")).containsExactly("no-cache");

      var tag = first.headers().firstValue("ETag").orElseThrow();
      var request =
          HttpRequest.newBuilder(url).header("If-None-Match", "\"other\", W/" + tag).build();
      var again = client.send(request, BodyHandlers.ofString());
      assertThat(again.statusCode()).isEqualTo(304);
      assertThat(again.body()).isEmpty();
    }
  }
}
