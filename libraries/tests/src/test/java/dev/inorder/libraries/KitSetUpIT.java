package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.internal.OutboxDouble;
import dev.inorder.test.AutoConfigureInorder;
import dev.inorder.test.InorderTester;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

class KitSetUpIT {
  @TempDir static Path folder;

  @Configuration(proxyBeanMethods = false)
  static class Database {
    @Bean
    JdbcTransactionManager transactions() {
      return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
    }
  }

  @ContextConfiguration(classes = Database.class)
  static class Base {}

  @Import(InorderAutoConfiguration.class)
  static class WithoutTheAnnotation extends Base {}

  @AutoConfigureInorder
  static class WithoutFlows extends Base {}

  @AutoConfigureInorder
  @TestPropertySource(properties = "inorder.flows=classpath:flaws/")
  static class MissingFlows extends Base {}

  @AutoConfigureInorder(upstreamFlows = "file:../nowhere")
  static class MissingUpstream extends Base {}

  @AutoConfigureInorder
  static class FaultyFile extends Base {
    @DynamicPropertySource
    static void flows(DynamicPropertyRegistry properties) {
      properties.add("inorder.flows", () -> "file:" + folder);
    }
  }

  static class Mistyped {
    @InorderHandler(
        subscription = "s",
        kinds = {"sale.made", "sale.*", "sale.@erased", "other.any", "sale.notd"})
    void handle() {}
  }

  @AutoConfigureInorder(upstreamFlows = "classpath:upstream-flows/")
  @Import(Mistyped.class)
  static class MistypedKind extends Base {}

  private static ApplicationContext start(Class<?> test) {
    return new TestContextManager(test).getTestContext().getApplicationContext();
  }

  @Test
  void kitOnTheClassPathChangesNothing() {
    var context = start(WithoutTheAnnotation.class);
    assertThat(context.getBeanNamesForType(OutboxDouble.class)).isEmpty();
    assertThat(context.getEnvironment().getProperty("inorder.handlers.enabled")).isNull();
  }

  @Test
  void missingLocationFailsTheStartUnlessItIsTheDefault() {
    assertThat(start(WithoutFlows.class).getBean(InorderTester.class).appended()).isEmpty();
    assertThatThrownBy(() -> start(MissingFlows.class))
        .hasRootCauseMessage("inorder.flows is classpath:flaws/, which does not exist");
    assertThatThrownBy(() -> start(MissingUpstream.class))
        .rootCause()
        .hasMessageStartingWith("upstreamFlows names file:../nowhere, which does not exist");
  }

  @Test
  void kindThatItsTypeLacksFailsTheStart() {
    assertThatThrownBy(() -> start(MistypedKind.class))
        .rootCause()
        .hasMessageContaining("the kind sale.notd, but flow type sale has no such event");
  }

  @Test
  void faultyFileFailsTheStartAndOtherDataDoesNot() throws Exception {
    Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("a.json"), "{\"a\":1}");
    Files.writeString(folder.resolve("order.yaml"), "type: order\nstats: {}\n");
    assertThatThrownBy(() -> start(FaultyFile.class))
        .rootCause()
        .hasMessageContainingAll("order.yaml:2", "stats");
  }
}
