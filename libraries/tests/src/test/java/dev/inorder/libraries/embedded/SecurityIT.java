package dev.inorder.libraries.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The node's paths leave the rules of the application's Spring Security as they are. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SecurityIT extends Applications {
  private static final String FETCH = "{'consumer':'test','from':'beginning'}";

  @RestController
  static class Pages {
    @GetMapping({"/hello", "/secret"})
    String page() {
      return "page";
    }
  }

  @Import(Pages.class)
  static class Secured {
    /** The manual's chain, here for the feed only. */
    @Bean
    @Order(0)
    SecurityFilterChain inorderSecurity(HttpSecurity http) throws Exception {
      return http.securityMatcher(
              PathPatternRequestMatcher.withDefaults().matcher("/inorder/feed/**"))
          .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
          .csrf(csrf -> csrf.disable())
          .build();
    }

    @Bean
    SecurityFilterChain own(HttpSecurity http) throws Exception {
      if (!SpringBootVersion.getVersion().startsWith("3.")) {
        // Here a plain matcher cannot name a path outside the servlet path.
        var producer =
            PathPatternRequestMatcher.withDefaults().matcher("/inorder/admin/producer/**");
        http.authorizeHttpRequests(requests -> requests.requestMatchers(producer).denyAll());
      }
      return http.authorizeHttpRequests(requests ->
              requests
                  .requestMatchers("/hello")
                  .permitAll()
                  .requestMatchers("/secret", "/inorder/admin/producer/**", "/consumer/**")
                  .denyAll()
                  .anyRequest()
                  .permitAll())
          .build();
    }
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "'', /api", "/app, /api"})
  void plainMatchersProtectPagesAndTheNodesPaths(String contextPath, String servletPath) {
    var context =
        startWeb(
            Secured.class,
            database,
            "--spring.autoconfigure.exclude=${brave-configurations},${otel-configurations},${sql-configurations}",
            "--server.servlet.context-path=" + contextPath,
            "--spring.mvc.servlet.path=" + (servletPath.isEmpty() ? "/" : servletPath),
            "--inorder.embedded.feed-path=/inorder/feed",
            "--inorder.embedded.admin-path=/inorder/admin",
            "--inorder.tokens.feed.reader=" + TOKEN,
            "--inorder.tokens.read=" + TOKEN + "-too");
    var base = url(context, "server") + contextPath;
    var fetch = base + "/inorder/feed/readers/reader/fetch";
    String[] read = {"Authorization", "Bearer " + TOKEN + "-too"};

    assertThat(send(base + servletPath + "/hello", "")).isEqualTo("200 page");
    assertThat(send(base + servletPath + "/secret", "")).startsWith("403");
    assertThat(send(fetch, FETCH)).startsWith("401");
    assertThat(send(fetch, FETCH, "Authorization", "Bearer " + TOKEN)).startsWith("200");
    // A rule is compared with the whole path, and not with what follows the node's.
    assertThat(send(base + "/inorder/admin/producer/flows", "", read)).startsWith("403");
    assertThat(send(base + "/inorder/admin/consumer/subscriptions", "", read)).startsWith("200");
  }
}
