package dev.inorder.kafka;

/** Settings that cannot work. Unlike those of Kafka's client, its message holds no secret. */
final class Unusable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message continues the words "the file, which". */
  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are no dependency.
  Unusable(String format, Object... values) {
    super(format.formatted(values));
  }
}
