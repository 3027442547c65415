package dev.inorder.spring.embedded;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The node cannot start, for a reason that its message gives in full. */
final class NodeStartException extends IllegalStateException {
  NodeStartException(String message) {
    super(message);
  }

  /** Makes Spring Boot print the reason in place of a stack trace. */
  static final class NodeStartAnalyzer extends AbstractFailureAnalyzer<NodeStartException> {
    @Override
    protected FailureAnalysis analyze(Throwable root, NodeStartException cause) {
      return new FailureAnalysis(cause.getMessage(), null, cause);
    }
  }
}
