package dev.inorder.libraries;

import static java.util.Objects.requireNonNull;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;

/** The ways to run a handler: in the plain worker, or under one of Spring's managers. */
enum Adapter {
  PLAIN,
  SPRING_JDBC,
  SPRING_JPA;

  record Bean(DataSource dataSource, Handler handler) {
    @InorderHandler(subscription = "${name}", batchSize = 100)
    void handle(ReceivedEvent event) throws Exception {
      handler.handle(DataSourceUtils.getConnection(dataSource), event);
    }
  }

  AutoCloseable start(DataSource dataSource, String subscription, Handler handler) {
    if (this == PLAIN) {
      return Worker.builder(dataSource, subscription, handler)
          .batchSize(100)
          .pollInterval(Duration.ofMillis(20))
          .start();
    }
    var context = context(manager(dataSource), subscription);
    context.registerBean(Bean.class, () -> new Bean(dataSource, handler));
    context.refresh();
    return context;
  }

  PlatformTransactionManager manager(DataSource dataSource) {
    if (this != SPRING_JPA) {
      return new JdbcTransactionManager(dataSource);
    }
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(dataSource);
    factory.setPackagesToScan("no.entities");
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.afterPropertiesSet();
    return new JpaTransactionManager(requireNonNull(factory.getObject()));
  }

  /** A context with the starter, which the caller completes and refreshes. */
  static AnnotationConfigApplicationContext context(
      PlatformTransactionManager primary, String subscription) {
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", Map.of("name", subscription)));
    context.registerBean(
        "manager", PlatformTransactionManager.class, () -> primary, bean -> bean.setPrimary(true));
    context.register(InorderAutoConfiguration.class);
    return context;
  }
}
