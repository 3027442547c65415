package dev.inorder.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Gives a Spring Boot test an {@link InorderTester}, and an outbox in memory that checks events
 * against the flow files of {@code inorder.flows}. No worker or embedded node starts, so any
 * database will do.
 *
 * <p>Slices such as {@code @DataJpaTest} do not scan for components, so {@code @Import} the classes
 * that have your handlers.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration
public @interface AutoConfigureInorder {
  /**
   * Folders or files with the flow types of other services, such as {@code
   * file:../orders/src/main/resources/flows}. {@link InorderTester#deliver} checks events against
   * them. The application cannot append these types.
   */
  String[] upstreamFlows() default {};
}
