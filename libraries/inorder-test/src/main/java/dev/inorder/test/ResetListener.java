package dev.inorder.test;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Starts each test with an empty outbox. */
final class ResetListener extends AbstractTestExecutionListener {
  /** Before the test's transaction begins, which has the order 4000. */
  @Override
  public int getOrder() {
    return 3_900;
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    if (TestContextAnnotationUtils.hasAnnotation(test.getTestClass(), AutoConfigureInorder.class)) {
      test.getApplicationContext().getBean(InorderTester.class).reset();
    }
  }
}
