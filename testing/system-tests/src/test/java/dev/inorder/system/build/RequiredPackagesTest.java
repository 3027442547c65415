package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Inorder must be built on Javalin, sqlite-jdbc, Jackson, OkHttp and Testcontainers. */
@AnalyzeClasses(packages = "dev.inorder", importOptions = ImportOption.DoNotIncludeTests.class)
class RequiredPackagesTest {
  @ArchTest
  static void everyServiceServesWithJavalin(JavaClasses classes) {
    for (var service : List.of("producer", "consumer", "relay", "node")) {
      assertUses(classes, service, HttpServer.class.getName() + ".start");
    }
    assertUses(classes, "kit.http.server", "io.javalin.Javalin.start");
  }

  @ArchTest
  static void theOtherFourAreCalled(JavaClasses classes) {
    assertUses(classes, "storage.sqlite", "org.sqlite.");
    assertUses(classes, "kit.http", "com.fasterxml.jackson.databind.");
    assertUses(classes, "peer", "okhttp3.Call.execute");
    assertUses(classes, "fixtures", "org.testcontainers.containers.GenericContainer.start");
  }

  @Test
  void javalinsRouterCallsTheEndpoints() throws IOException {
    var route =
        Route.get(
            Role.ANYBODY,
            "/callers",
            request ->
                Response.text(200, "text/plain", Arrays.toString(new Throwable().getStackTrace())));
    try (var server = HttpServer.start("127.0.0.1", 0, List.of(route), event -> {});
        var body =
            URI.create("http://127.0.0.1:" + server.port() + "/callers").toURL().openStream()) {
      assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8))
          .contains("io.javalin.router.", "io.javalin.http.servlet.JavalinServlet.service");
    }
  }

  private static void assertUses(JavaClasses classes, String caller, String callee) {
    var targets =
        classes.getPackage("dev.inorder." + caller).getClasses().stream()
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .map(access -> access.getTarget().getFullName());
    assertThat(targets.anyMatch(target -> target.startsWith(callee)))
        .as("%s uses %s", caller, callee)
        .isTrue();
  }
}
