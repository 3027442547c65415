package dev.inorder.kit.text;

import java.util.regex.Pattern;

/** Hides credentials in a rejected value, which may be malformed or in the wrong variable. */
public final class Redaction {
  private static final Pattern USER_INFO = Pattern.compile("(?s)^[^:]*+:/*+(.+)@");
  private static final Pattern BEFORE_SECRET =
      Pattern.compile(
          "(?i)(password|pwd|secret|token)\\s*=|:/[^?]*\\?[^=]*=|whsec_"
              + "|\\b(metrics|read|write|relay|feed|operate)\\s*:(?=\\s*\\S{16})"
              // PEM, plain and in Base64
              + "|-----BEGIN|LS0tLS1CRUdJTi");

  /** Longer values are useless in a message, and slow to search. */
  private static final int LONGEST = 4_096;

  private Redaction() {}

  /** The value without a URL's user info, and cut off where any other secret starts. */
  public static String of(String value) {
    if (value.length() > LONGEST) {
      return "(%d characters)".formatted(value.length());
    }
    var secret = BEFORE_SECRET.matcher(value);
    int end = secret.find() ? secret.end() : value.length();
    var shown = new StringBuilder(end < value.length() ? value.substring(0, end) + "***" : value);
    var user = USER_INFO.matcher(value);
    if (user.find() && user.start(1) < end) {
      shown.replace(user.start(1), user.end(1) < end ? user.end(1) : shown.length(), "***");
    }
    return shown.toString();
  }
}
