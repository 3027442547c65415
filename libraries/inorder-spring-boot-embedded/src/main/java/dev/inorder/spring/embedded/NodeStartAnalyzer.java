package dev.inorder.spring.embedded;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Makes Spring Boot print the reason in place of a stack trace. */
final class NodeStartAnalyzer extends AbstractFailureAnalyzer<NodeStartException> {
  @Override
  protected FailureAnalysis analyze(Throwable root, NodeStartException cause) {
    return new FailureAnalysis(cause.getMessage(), null, cause);
  }
}
