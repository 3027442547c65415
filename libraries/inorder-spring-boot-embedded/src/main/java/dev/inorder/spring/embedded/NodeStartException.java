package dev.inorder.spring.embedded;

/** The node cannot start, for a reason that its message gives in full. */
final class NodeStartException extends IllegalStateException {
  NodeStartException(String message) {
    super(message);
  }
}
