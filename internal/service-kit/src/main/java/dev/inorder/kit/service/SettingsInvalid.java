package dev.inorder.kit.service;

import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Redaction;

/** A setting that has no meaning; the message is one line that names it and what is allowed. */
public final class SettingsInvalid extends RuntimeException {
  public SettingsInvalid(String message) {
    super(message);
  }

  public SettingsInvalid(String name, String value, String rule) {
    this(
        "%s is \"%s\"; it must be %s".formatted(name, Printable.escape(Redaction.of(value)), rule));
  }
}
