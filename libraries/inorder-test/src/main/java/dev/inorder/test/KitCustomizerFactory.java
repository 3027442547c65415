package dev.inorder.test;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Applies {@link AutoConfigureInorder} to the test's context. */
final class KitCustomizerFactory implements ContextCustomizerFactory {
  private static final Map<String, Object> SWITCHED_OFF =
      Map.of(
          "inorder.handlers.enabled", false,
          "inorder.handlers.declare", false,
          "inorder.embedded.enabled", false);

  /** Part of the key by which Spring caches contexts. */
  record Settings(List<String> upstreamFlows) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("inorderTest", SWITCHED_OFF));
      context.getBeanFactory().registerSingleton("inorderTestSettings", this);
    }
  }

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    var annotation =
        TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureInorder.class);
    return annotation == null ? null : new Settings(List.of(annotation.upstreamFlows()));
  }

  /** Starts each test with an empty outbox. */
  static final class ResetListener extends AbstractTestExecutionListener {
    /** Before the test's transaction begins, which has the order 4000. */
    @Override
    public int getOrder() {
      return 3_900;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
      if (TestContextAnnotationUtils.hasAnnotation(
          test.getTestClass(), AutoConfigureInorder.class)) {
        test.getApplicationContext().getBean(InorderTester.class).reset();
      }
    }
  }
}
