package dev.inorder.spring;

import dev.inorder.client.AroundTransaction;
import dev.inorder.client.Outbox;
import dev.inorder.client.internal.FastAppend;
import dev.inorder.spring.Metrics.MicrometerMetrics;
import dev.inorder.spring.internal.ApplicationDatabase;
import dev.inorder.spring.internal.Handlers;
import dev.inorder.spring.internal.NodeHealth;
import dev.inorder.spring.internal.OutboxDouble;
import dev.inorder.spring.internal.UnknownProperties;
import dev.inorder.spring.internal.Wakeups;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Provides {@link InorderOutbox} and runs {@link InorderHandler} methods, on the application's
 * primary transaction manager.
 */
// Beans are looked up when they are needed, not by conditions, so this class need not be ordered
// after other auto-configurations, whose names differ between Spring Boot 3 and 4.
@AutoConfiguration
@EnableConfigurationProperties(InorderProperties.class)
public final class InorderAutoConfiguration {
  private static final String HEALTH_ENABLED = "management.health.inorder.enabled";

  private final SpringTransactions transactions;
  private final InorderProperties properties;
  private final Traces traces;

  InorderAutoConfiguration(
      ObjectProvider<PlatformTransactionManager> manager,
      InorderProperties properties,
      ListableBeanFactory beans,
      Environment environment) {
    UnknownProperties.refuse(environment, "inorder.handlers", InorderProperties.Handlers.class);
    UnknownProperties.refuse(environment, "inorder.outbox", InorderProperties.Outbox.class);
    UnknownProperties.refuse(environment, "inorder.inbox", InorderProperties.Inbox.class);
    var primary =
        hasDatabase(beans, manager)
            ? manager.getObject()
            : new DataSourceTransactionManager(new MissingDataSource());
    this.transactions =
        new SpringTransactions(primary, beans.getBeanProvider(OutboxDouble.class).getIfAvailable());
    this.properties = properties;
    this.traces = new Traces(beans);
  }

  private static boolean hasDatabase(
      ListableBeanFactory beans, ObjectProvider<PlatformTransactionManager> managers) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length > 0
        || managers.stream().anyMatch(each -> SpringTransactions.dataSourceOf(each) != null);
  }

  @Bean
  ApplicationDatabase inorderDatabase() {
    return new ApplicationDatabase(
        Optional.of(transactions.dataSource())
            .filter(source -> !(source instanceof MissingDataSource)));
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static TransactionalListeners inorderTransactionalListeners(
      ConfigurableListableBeanFactory beans) {
    return new TransactionalListeners(beans);
  }

  @Bean
  @ConditionalOnMissingBean
  InorderOutbox inorderOutbox(BeanFactory beans) {
    var metrics = metrics(beans);
    FastAppend fast =
        (connection, event) -> {
          var seq = transactions.fastAppend().append(connection, event);
          seq.ifPresent(ignored -> metrics.appendedFast());
          return seq;
        };
    return new InorderOutbox(
        new Outbox(properties.outbox().schema()).withoutCommitGuard(fast),
        transactions,
        PayloadMapper.of(beans),
        metrics,
        traces);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static HandlerClasses inorderHandlerClasses() {
    return new HandlerClasses();
  }

  @Bean
  SmartInitializingSingleton inorderCommitGuards(
      ObjectProvider<ConfigurableTransactionManager> managers) {
    return () -> managers.forEach(transactions::guard);
  }

  @Bean
  HandlerWorkers inorderWorkers(ConfigurableListableBeanFactory beans) {
    return new HandlerWorkers(
        new HandlerScanner(beans, transactions),
        transactions,
        properties,
        metrics(beans),
        traces,
        beans.getBeanProvider(AroundTransaction.class));
  }

  @Bean
  Wakeups inorderWakeups() {
    return transactions.wakeups();
  }

  @Bean
  SubscriptionDeclarations inorderDeclarations(ConfigurableListableBeanFactory beans) {
    return new SubscriptionDeclarations(beans);
  }

  @Bean
  Handlers inorderDirectHandlers(ConfigurableListableBeanFactory beans) {
    return new DirectHandlers(beans, transactions, traces);
  }

  private static Metrics metrics(BeanFactory beans) {
    return ClassUtils.isPresent(
            "io.micrometer.core.instrument.MeterRegistry", Metrics.class.getClassLoader())
        ? MicrometerMetrics.find(beans)
        : Metrics.NONE;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
  static class OnBoot3 {
    @Bean
    Boot3Health inorderHealthIndicator(HandlerWorkers workers, ObjectProvider<NodeHealth> node) {
      return new Boot3Health(() -> HealthReport.of(workers, node));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
  static class OnBoot4 {
    @Bean
    Boot4Health inorderHealthIndicator(HandlerWorkers workers, ObjectProvider<NodeHealth> node) {
      return new Boot4Health(() -> HealthReport.of(workers, node));
    }
  }
}
