package dev.inorder.event;

/** The one rule for the spelling of identifiers, and the one for kinds (protocol.md, Events). */
final class Identifier {
  static final String RULE =
      "must be 1 to 255 characters without control characters, and not . or ..";
  static final String BUILT_IN_RULE =
      "must be 1 to 128 characters of A-Z a-z 0-9 . _ : -, the first a letter or digit,"
          + " unless the kind names a flow type, like order.placed";
  static final String KIND_RULE =
      "must be a flow type, a dot and an event name, like order.placed (at most 128 characters of"
          + " A-Z a-z 0-9 _ . -), or a built-in kind (1 to 64 characters of a-z 0-9 _)";

  private Identifier() {}

  static boolean isIdentifier(String value) {
    if (value.isEmpty()
        || value.equals(".")
        || value.equals("..")
        || value.codePointCount(0, value.length()) > Limits.TYPED_IDENTIFIER_CHARACTERS) {
      return false;
    }
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c < ' ' || c > '~') {
        return value.chars().noneMatch(Character::isISOControl)
            && !PayloadRule.hasLoneSurrogate(value);
      }
    }
    return true;
  }

  static boolean isBuiltInIdentifier(String value) {
    if (value.isEmpty() || value.length() > Limits.IDENTIFIER_CHARACTERS) {
      return false;
    }
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      boolean isMark = c == '.' || c == ':' || c == '_' || c == '-';
      if (!isLetterOrDigit(c) && !(isMark && i > 0)) {
        return false;
      }
    }
    return true;
  }

  static boolean isKind(String value) {
    if (value.equals(Kind.BASE)) {
      return true;
    }
    if (value.endsWith("." + Kind.BASE) || value.endsWith("." + Kind.ERASED)) {
      var type = value.substring(0, value.lastIndexOf('.'));
      return !type.contains(".") && isKind(type + ".erased");
    }

    if (value.contains(".")) {
      return value.length() <= Limits.TYPED_KIND_CHARACTERS && isTypedKind(value);
    }
    if (value.isEmpty() || value.length() > Limits.NAME_CHARACTERS) {
      return false;
    }
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (!isLowerCase(c) && !((isDigit(c) || c == '_') && i > 0)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isTypedKind(String value) {
    return isBuiltInIdentifier(value)
        && !value.contains(":")
        && value.indexOf('.') < value.length() - 1;
  }

  static void require(boolean holds, String name, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(name + " " + rule);
    }
  }

  private static boolean isLetterOrDigit(int c) {
    return isLowerCase(c) || isDigit(c) || ('A' <= c && c <= 'Z');
  }

  private static boolean isLowerCase(int c) {
    return 'a' <= c && c <= 'z';
  }

  private static boolean isDigit(int c) {
    return '0' <= c && c <= '9';
  }
}
