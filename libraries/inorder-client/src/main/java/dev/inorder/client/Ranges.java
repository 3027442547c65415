package dev.inorder.client;

/** Checks the settings of the builders. */
final class Ranges {
  private Ranges() {}

  static <T extends Comparable<T>> T require(String name, T value, T least, T greatest) {
    if (value.compareTo(least) < 0 || value.compareTo(greatest) > 0) {
      throw new IllegalArgumentException(
          "The %s is %s, but must be from %s to %s".formatted(name, value, least, greatest));
    }
    return value;
  }
}
