package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.annotation.Transactional;

/** Mistakes stop the application's start, before it needs a database. */
class HandlerValidationIT {
  static class Valid {
    @InorderHandler(subscription = "s", kinds = "a.b")
    void handle() {}
  }

  @Lazy
  static class Duplicate {
    @InorderHandler(
        subscription = "s",
        kinds = {"a.*", "a.b"})
    void handle() {}
  }

  static class DuplicateSchema {
    @InorderHandler(
        subscription = "s",
        kinds = "a.b",
        schema = {2, 3})
    void old() {}

    @InorderHandler(subscription = "s", kinds = "a.b", schema = 2)
    void current() {}
  }

  static class BadSource {
    @InorderHandler(subscription = "s", source = "Orders")
    void handle() {}
  }

  static class BadSchema {
    @InorderHandler(subscription = "s", schema = 0)
    void handle() {}
  }

  static class Returning {
    @InorderHandler(subscription = "s")
    int handle() {
      return 1;
    }
  }

  static class Swapped {
    @InorderHandler(subscription = "s")
    void handle(ReceivedEvent event, String payload) {}
  }

  static class Primitive {
    @InorderHandler(subscription = "s")
    void handle(long payload) {}
  }

  static class Asynchronous {
    @Async
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  static class OwnTransaction {
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  static class OtherManager {
    @Transactional("other")
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  @Retention(RetentionPolicy.RUNTIME)
  @Transactional(transactionManager = "${manager:other}")
  @interface Reporting {}

  @Reporting
  static class OtherManagerOfClass {
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  @Qualifier("other")
  static class OtherManagerByQualifier {
    @jakarta.transaction.Transactional
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  @Configuration(proxyBeanMethods = false)
  static class OtherManagerByDefault implements TransactionManagementConfigurer {
    @Override
    public TransactionManager annotationDrivenTransactionManager() {
      return new JdbcTransactionManager(new DriverManagerDataSource());
    }

    @Component
    static class Handlers {
      @Transactional
      @InorderHandler(subscription = "s")
      void handle() {}
    }
  }

  @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.REQUIRES_NEW)
  static class OwnJakartaTransaction {
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  @Qualifier("stock")
  static class SameManager {
    @Transactional("main")
    @InorderHandler(subscription = "s", kinds = "a.c")
    void byName() {}

    @Transactional
    @InorderHandler(subscription = "s", kinds = "a.d")
    void byDefault() {}
  }

  @Transactional
  static class FinalOnProxy {
    public void other() {}

    @InorderHandler(subscription = "s")
    final void handle() {}
  }

  static class BadKind {
    @InorderHandler(subscription = "s", kinds = "order*")
    void handle() {}
  }

  static class BaseKind {
    @InorderHandler(subscription = "s", kinds = "order.@base")
    void handle() {}
  }

  static class BadName {
    @InorderHandler(subscription = "my stock")
    void handle() {}
  }

  @EnableTransactionManagement(proxyTargetClass = true)
  static class Proxies {}

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(
            Duplicate.class, "Duplicate.handle handles a.b of subscription s, but so does"),
        Arguments.of(DuplicateSchema.class, "for any source with schema 2"),
        Arguments.of(BadSource.class, "invalid source \"Orders\""),
        Arguments.of(BadSchema.class, "schema versions from 1"),
        Arguments.of(Returning.class, "Returning.handle must return void"),
        Arguments.of(Swapped.class, "both in this order"),
        Arguments.of(Primitive.class, "cannot receive a JSON object as long"),
        Arguments.of(Asynchronous.class, "must not be @Async"),
        Arguments.of(OwnTransaction.class, "propagation that leaves the transaction"),
        Arguments.of(OwnJakartaTransaction.class, "propagation that leaves the transaction"),
        Arguments.of(OtherManager.class, "another transaction manager"),
        Arguments.of(OtherManagerOfClass.class, "another transaction manager"),
        Arguments.of(OtherManagerByQualifier.class, "another transaction manager"),
        Arguments.of(OtherManagerByDefault.class, "another transaction manager"),
        Arguments.of(FinalOnProxy.class, "must not be private or final"),
        Arguments.of(BadKind.class, "invalid kind \"order*\""),
        Arguments.of(BaseKind.class, "never handed to a subscription"),
        Arguments.of(BadName.class, "subscription name \"my stock\""));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void invalidHandlerFailsTheStart(Class<?> bean, String message) {
    assertThatThrownBy(() -> start(bean, Map.of()).close()).hasMessageContaining(message);
  }

  @Test
  void handlerMayNameThePrimaryManager() {
    try (var context = start(SameManager.class, Map.of())) {
      assertThat(context.getBean("inorderWorkers", SmartLifecycle.class).isRunning()).isTrue();
    }
  }

  @Test
  void invalidPropertyFailsTheStart() {
    assertThatThrownBy(() -> start(Valid.class, Map.of("inorder.handlers.batch-size", "0")).close())
        .hasMessageContaining("batch size is 0");
  }

  @Test
  void disabledHandlersDoNotRun() {
    try (var context = start(Valid.class, Map.of("inorder.handlers.enabled", "false"))) {
      assertThat(context.getBean("inorderWorkers", SmartLifecycle.class).isRunning()).isFalse();
    }
  }

  @Test
  void propertiesHaveMetadata() throws IOException {
    var files =
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:META-INF/spring-configuration-metadata.json");
    var own =
        Stream.of(files)
            .filter(file -> file.toString().contains("inorder-spring-boot-starter"))
            .findAny()
            .orElseThrow();
    assertThat(own.getContentAsString(StandardCharsets.UTF_8))
        .contains(
            "inorder.handlers.batch-size",
            "Limit of events in one transaction",
            "management.health.inorder.enabled");
  }

  private static AnnotationConfigApplicationContext start(
      Class<?> bean, Map<String, Object> properties) {
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", properties));
    for (var name : List.of("main", "other")) {
      context.registerBean(
          name,
          JdbcTransactionManager.class,
          () -> new JdbcTransactionManager(new DriverManagerDataSource()),
          definition -> definition.setPrimary(name.equals("main")));
    }
    context.register(Proxies.class, InorderAutoConfiguration.class, Valid.class, bean);
    context.refresh();
    return context;
  }
}
