package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The payload of any event: a JSON object in canonical form, with exact numbers. */
public final class Data {
  /** The object without members. */
  public static final Data EMPTY = new Data("{}");

  private final String text;
  private final @Nullable Payload flat;

  Data(String canonical) {
    this(canonical, null);
  }

  Data(String canonical, @Nullable Payload flat) {
    this.text = canonical;
    this.flat = flat;
  }

  /**
   * Parses a JSON object.
   *
   * @throws IllegalArgumentException if it is none, or exceeds a limit
   */
  public static Data of(String json) {
    return DataReader.read(json);
  }

  /** Why {@link #of(String)} refuses a text; empty if it does not. */
  public static Optional<Fault> fault(String json) {
    try {
      var _ = DataReader.read(json);
      return Optional.empty();
    } catch (DataReader.Invalid e) {
      return Optional.of(e.fault);
    }
  }

  /** Converts a payload of the built-in flow. */
  public static Data of(Payload payload) {
    return new Data(CanonicalForm.of(payload), payload);
  }

  /** The canonical form. */
  public String text() {
    return text;
  }

  /** The same as a flat payload, if it is within the bounds of one. */
  public Optional<Payload> flat() {
    if (flat != null) {
      return Optional.of(flat);
    }
    return StrictJson.read(text.getBytes(UTF_8)) instanceof StrictJson.Reading.Read read
        ? Fields.ofAnswer(read.value()).payloadOf("payload", read.value())
        : Optional.empty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Data data && text.equals(data.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
