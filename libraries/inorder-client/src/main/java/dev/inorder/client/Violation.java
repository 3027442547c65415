package dev.inorder.client;

import java.io.Serializable;

/**
 * One reason why an event is invalid.
 *
 * @param pointer a JSON pointer from the event's root, such as {@code /payload/total}
 * @param detail what is wrong there
 */
public record Violation(String pointer, String detail) implements Serializable {
  @Override
  public String toString() {
    return (pointer + " " + detail).strip();
  }
}
