package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.spring.embedded.EmbeddedNode;
import dev.inorder.spring.embedded.EmbeddedNodeAutoConfiguration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(OutputCaptureExtension.class)
@Tag("proof")
class MistakesIT extends Applications {
  private final ApplicationContextRunner bare =
      new ApplicationContextRunner()
          .withPropertyValues("inorder.embedded.enabled=true")
          .withConfiguration(
              AutoConfigurations.of(
                  InorderAutoConfiguration.class, EmbeddedNodeAutoConfiguration.class));
  private final ApplicationContextRunner onH2 =
      bare.withBean(
              JdbcTransactionManager.class,
              () -> new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
          .withBean(Transactions.class);

  static class Transactions extends TransactionTemplate {
    Transactions(PlatformTransactionManager manager) {
      super(manager);
    }
  }

  static class Mistyped {
    @InorderHandler(
        subscription = "sales",
        kinds = {"sale.mdae", "sales.made", "future.made", "sale.*"})
    void handle() {}
  }

  @Test
  void contextWithoutADataSourceStartsAndIsDownOnlyIfItShouldGetEvents() {
    bare.withPropertyValues("inorder.upstreams.shop.token=${UNSET}")
        .run(context -> assertThat(health(context)).startsWith("DOWN"));
    bare.run(context -> {
      assertThat(health(context)).startsWith("UP");
      assertThatThrownBy(() -> context.getBean(InorderOutbox.class).append("A", "a.b", "{}"))
          .hasMessageContaining("needs an open transaction");
    });
    bare.withBean(Mistyped.class)
        .run(context -> eventually(() -> assertThat(health(context)).startsWith("DOWN")));
  }

  @Test
  void adviceForH2Works(CapturedOutput output) {
    onH2.run(context -> assertThat(health(context)).startsWith("UP"));
    var used = onH2.withBean(Mistyped.class);
    for (var runner :
        List.of(used, used.withPropertyValues("inorder.database=" + database.url()))) {
      runner.run(context ->
          assertThat(context)
              .getFailure()
              .hasStackTraceContaining(
                  "set inorder.embedded.enabled=false and inorder.handlers.enabled=false"));
    }

    used.withPropertyValues("inorder.embedded.enabled=false", "inorder.handlers.enabled=false")
        .run(context -> {
          assertThat(health(context)).startsWith("UP");
          assertThatThrownBy(() -> Parcels.append(context, "A", "sent"))
              .hasMessageContaining("the application's database is H2");
        });
    assertThat(output.getAll()).doesNotContain("Syntax error");
  }

  @Test
  void misspeltKeyStopsTheStart() {
    for (var key :
        List.of("handlers.enabeld", "handlers.stuck.after", "inbox.shema", "embedded.own-event")) {
      bare.withPropertyValues("inorder." + key + "=false")
          .run(context ->
              assertThat(context)
                  .getFailure()
                  .hasStackTraceContaining("inorder." + key + " is not a property"));
    }
  }

  @Test
  void otherSpellingsAndKubernetesServiceLinksAreAccepted() {
    Map<String, Object> variables =
        Map.of(
            "INORDER_HANDLERS_POLL_INTERVAL", "1s",
            "INORDER_HANDLERS_SERVICE_HOST", "10.0.0.1",
            "INORDER_HANDLERS_PORT_80_TCP_PORT", "80");
    bare.withPropertyValues("inorder.handlers.batchSize=5")
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("more-systemEnvironment", variables)))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  @Tag("one-boot")
  void misspeltKindsOfAnUpstreamAreReportedAtEachStart(CapturedOutput output) {
    var shop =
        start(
            Database.create(),
            PORTS,
            "--inorder.name=shop",
            "--inorder.flows=classpath:upstream-flows/");
    String[] upstream = {
      "--inorder.upstreams.shop.from=beginning",
      "--inorder.upstreams.shop.url=" + shop.getBean(EmbeddedNode.class).producerUrl()
    };
    List<String> expected = new ArrayList<>();

    // The upstream is gone at the second start.
    for (int start = 0; start < 2; start++) {
      start(new SpringApplicationBuilder(Parcels.class, Mistyped.class), database, upstream);
      expected.addAll(List.of("sale.mdae", "sales.made"));
      eventually(() ->
          assertThat(
                  Pattern.compile("handler of (\\S+) is never called")
                      .matcher(output.getAll())
                      .results()
                      .map(found -> found.group(1)))
              .containsExactlyInAnyOrderElementsOf(expected));
      closeContexts();
    }
  }

  /** The messages about an unknown key list the known ones. */
  @Test
  @Tag("one-boot")
  void metadataHasEveryKey() throws IOException {
    var metadata = new StringBuilder();
    for (var file :
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
      metadata.append(file.getContentAsString(UTF_8));
    }
    var errors = new StringBuilder();
    for (var key : List.of("qqqqqqqq", "handlers.q", "embedded.q")) {
      var error = catchThrowable(() -> start(database, "--inorder.%s=1".formatted(key)));
      errors.append(NestedExceptionUtils.getMostSpecificCause(error).getMessage()).append('\n');
    }

    var names =
        Pattern.compile("(inorder[.a-z]*?[.])q+ is not .* (?:are|one of) (.*)")
            .matcher(errors)
            .results()
            .flatMap(found ->
                Stream.of(found.group(2).split(", | and | or "))
                    .map(key -> '"' + found.group(1) + key.replace('_', '-')))
            .toList();

    assertThat(names)
        .contains(
            "\"inorder.webhook-hosts",
            "\"inorder.embedded.feed-path",
            "\"inorder.handlers.stuck-after");
    assertThat(names).filteredOn(name -> metadata.indexOf(name) < 0).isEmpty();
  }
}
