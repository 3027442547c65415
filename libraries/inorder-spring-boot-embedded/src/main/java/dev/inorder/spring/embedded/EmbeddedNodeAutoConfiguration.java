package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.internal.Declarations;
import dev.inorder.spring.internal.Wakeups;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Runs a node on the database of the application's primary transaction manager. The keys of a
 * node's file are properties under {@code inorder}.
 */
@AutoConfiguration(after = InorderAutoConfiguration.class)
@ConditionalOnProperty(name = "inorder.embedded.enabled", matchIfMissing = true)
public final class EmbeddedNodeAutoConfiguration {
  EmbeddedNodeAutoConfiguration() {
    IsolatedNode.requireRuntime();
  }

  /**
   * After Flyway and Liquibase, also with lazy initialisation, because they may create its schemas.
   */
  @Bean
  @DependsOnDatabaseInitialization
  EmbeddedNode inorderNode(
      ApplicationContext context,
      PlatformTransactionManager manager,
      Declarations declarations,
      Wakeups wakeups) {
    return new EmbeddedNode(new NodeConfiguration(context, manager), declarations, wakeups);
  }
}
