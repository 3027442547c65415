package dev.inorder.kit.service;

import java.util.Optional;
import java.util.regex.Pattern;

/** The name by which other services know one. It also ends the names of schemas and files. */
public final class ServiceName {
  public static final String RULE =
      "a name of at most 40 characters (a-z 0-9 - _) that begins with a letter";

  private static final Pattern TEXT = Pattern.compile("[a-z][a-z0-9_-]{0,39}");

  private ServiceName() {}

  public static boolean isValid(String text) {
    return TEXT.matcher(text).matches();
  }

  /** Whether a producer may have given this name to a second copy of a reader's database. */
  public static boolean isOfCopy(String text) {
    return text.matches(TEXT.pattern() + "~[0-9a-f]{8}");
  }

  /** The name that a variable gives, if it is set. */
  public static Optional<String> read(Settings settings, String variable) {
    return settings.find(variable).map(ignored -> settings.text(variable, "", RULE, TEXT));
  }
}
