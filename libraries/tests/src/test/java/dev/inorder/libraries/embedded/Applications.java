package dev.inorder.libraries.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Starts applications with an embedded node on a new database, and closes them after the test. */
abstract class Applications {
  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  static final String PORTS = "--inorder.ports=0";
  static final String TOKEN = "the-token-of-the-tracking-service";

  final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
  final Database database = Database.create();

  @SuppressWarnings("NullAway.Init")
  @TempDir
  Path folder;

  @BeforeEach
  void writeFlowType() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("flows")).resolve("parcel.yaml"), Database.FLOW_TYPE);
  }

  @AfterEach
  void closeContexts() {
    contexts.forEach(ConfigurableApplicationContext::close);
  }

  ConfigurableApplicationContext start(Database on, String... arguments) {
    return start(new SpringApplicationBuilder(Parcels.class), on, arguments);
  }

  ConfigurableApplicationContext start(
      SpringApplicationBuilder application, Database on, String... arguments) {
    // The other tests of this JVM have it switched off.
    var isSet = String.join("", arguments).contains("embedded.enabled");
    var all =
        Stream.of(
                on.properties(),
                List.of(arguments),
                isSet ? List.<String>of() : List.of("--inorder.embedded.enabled=true"))
            .flatMap(List::stream);
    var context =
        application
            .properties("inorder.flows=file:" + folder.resolve("flows"))
            .run(all.toArray(String[]::new));
    contexts.add(context);
    return context;
  }

  static SpringApplicationBuilder with(DataSource source) {
    return new SpringApplicationBuilder(Parcels.class)
        .initializers(context ->
            ((GenericApplicationContext) context).registerBean(DataSource.class, () -> source));
  }

  /** The health classes differ between the versions of Spring Boot. */
  static String health(ApplicationContext context) throws ReflectiveOperationException {
    var indicator = context.getBean("inorderHealthIndicator");
    return indicator.getClass().getInterfaces()[0].getMethod("health").invoke(indicator).toString();
  }

  static String get(URI url) throws IOException {
    try (var in = url.toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /** Starts an application with a web server. */
  ConfigurableApplicationContext startWeb(Class<?> more, Database on, String... arguments) {
    return start(
        new SpringApplicationBuilder(Parcels.class, more),
        on,
        Stream.concat(
                Stream.of(
                    "--spring.main.web-application-type=servlet",
                    "--server.port=0",
                    "--server.address=127.0.0.1"),
                Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** The URL of the {@code server} or of {@code management}. */
  static String url(ApplicationContext context, String server) {
    return "http://127.0.0.1:" + context.getEnvironment().getProperty("local." + server + ".port");
  }

  /** Posts JSON, or gets if that is empty. It returns the status, a space and the body. */
  static String send(String url, String json, String... headers) {
    return sendLater(url, json, headers).join();
  }

  static CompletableFuture<String> sendLater(String url, String json, String... headers) {
    return request("POST", url, json, headers);
  }

  static CompletableFuture<String> request(
      String method, String url, String json, String... headers) {
    var request = HttpRequest.newBuilder(URI.create(url));
    if (!json.isEmpty()) {
      request
          .header("Content-Type", "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(response -> response.statusCode() + " " + response.body());
  }
}
