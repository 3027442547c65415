package dev.inorder.consumer.subscription.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;

import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.event.Digest;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Failing flows whose errors have the same first line, apart from IDs and numbers.
 *
 * @param firstAt when the first of them began to fail
 * @param checksum of their sources, flows and seqs, in any order
 * @param latest the most recent failures, the last one first
 */
public record ErrorGroup(
    String pattern, long flows, Instant firstAt, long checksum, List<Failure> latest) {
  private static final int EXAMPLES = 5;
  private static final int ID_DIGITS = 12;
  private static final String ANY = "*";

  /** A word, or something like a UUID, a time or an address. */
  private static final Pattern WORD =
      Pattern.compile("[\\p{L}\\p{N}_]++(?:[-.@+][\\p{L}\\p{N}_]++){0,20}+");

  /** An HTTP status or an SQLSTATE, which tell causes apart. The words around it identify it. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?i:(?<=(?:status|code|http|state)\\W{0,3}))(?:[1-5]\\d\\d|\\d[0-9A-Z]{4})"
              + "|(?i)(?<=error |error '|returned |responded |responded with |response )[45]\\d\\d\\b"
              + "|[45]\\d\\d(?= (?:client error|server error|bad|unauthorized|forbidden|too many|internal|service|gateway)\\b)");

  private static final Pattern VARIES = Pattern.compile("[0-9@]");

  static ErrorGroup of(Failure failure) {
    var checksum = new CRC32();
    checksum.update(
        (failure.source().orElse("") + " " + failure.seq() + " " + failure.flow().value())
            .getBytes(UTF_8));
    return new ErrorGroup(
        patternOf(failure), 1, failure.firstAt(), checksum.getValue(), List.of(failure));
  }

  public static boolean isId(String text) {
    return text.matches("[0-9a-f]{" + ID_DIGITS + "}");
  }

  /** The same at every replica, and for as long as the error occurs. */
  public String id() {
    return idOf(pattern);
  }

  /** Names exactly these events, and begins with their number. */
  String events() {
    return "%d-%08x".formatted(flows, (int) checksum);
  }

  public Instant lastAt() {
    return latest.getFirst().at();
  }

  static String idOf(String pattern) {
    var digest = Digest.of(pattern).value();
    return digest.substring(digest.length() - ID_DIGITS);
  }

  ErrorGroup plus(ErrorGroup other) {
    return new ErrorGroup(
        pattern,
        flows + other.flows,
        Collections.min(List.of(firstAt, other.firstAt)),
        checksum + other.checksum,
        Stream.concat(latest.stream(), other.latest.stream())
            .sorted(comparing(Failure::at).reversed())
            .limit(EXAMPLES)
            .toList());
  }

  static String patternOf(Failure failure) {
    var line = withoutFlow(failure.summary(), failure.flow().value());
    return WORD.matcher(line)
        .replaceAll(word ->
            varies(line, word.group(), word.start())
                ? ANY
                : Matcher.quoteReplacement(word.group()));
  }

  /**
   * The name of a class stays, such as {@code psycopg2.OperationalError} or {@code S3Exception}.
   */
  private static boolean varies(String line, String word, int start) {
    return VARIES.matcher(word).find()
        && !word.endsWith("Error")
        && !word.endsWith("Exception")
        && !CODE.matcher(line)
            .region(start, start + word.length())
            .useTransparentBounds(true)
            .matches();
  }

  /** A short ID can also be part of a word, and stays there. */
  private static String withoutFlow(String line, String flow) {
    var rest = new StringBuilder();
    int from = 0;
    for (int at = line.indexOf(flow); at >= 0; at = line.indexOf(flow, at + flow.length())) {
      int end = at + flow.length();
      if (!isInWord(line, at - 1)
          && !isInWord(line, end)
          && !flow.chars().allMatch(Character::isDigit)) {
        rest.append(line, from, at).append(ANY);
        from = end;
      }
    }
    return rest.append(line, from, line.length()).toString();
  }

  private static boolean isInWord(String line, int index) {
    return index >= 0 && index < line.length() && Character.isLetterOrDigit(line.charAt(index));
  }
}
