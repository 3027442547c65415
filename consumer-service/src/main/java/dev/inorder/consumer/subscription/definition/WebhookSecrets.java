package dev.inorder.consumer.subscription.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/** Decides which parts of a webhook are secret. */
public final class WebhookSecrets {
  /** Shorter words of a header, such as {@code Bearer}, are too common to hide in an error. */
  private static final int HEADER_WORD_LENGTH = 7;

  /** In an error, a path segment of this length is hidden unless it is made of words. */
  private static final int SHORT_KEY_LENGTH = 6;

  /**
   * In an error, any segment of this length is hidden. In the URL, one that is made of words stays.
   */
  private static final int KEY_LENGTH = 16;

  /** Such as {@code order-events}, {@code orderEvents_v2} or {@code hook.php}. */
  private static final Pattern WORDS =
      Pattern.compile(
          "[A-Z]?[a-z]{1,15}+(?:[-_.][A-Za-z][a-z]{0,14}+|[A-Z][a-z]{2,14}+|[-_.]?V?\\d{1,2}(?!\\p{Alnum}))*+");

  private WebhookSecrets() {}

  /** What to hide in an error, because receivers quote their requests. */
  public static List<String> of(Webhook webhook) {
    List<String> secrets = new ArrayList<>(webhook.secrets());
    webhook.headers().values().forEach(value -> secrets.addAll(ofHeader(value)));
    webhook.url().pathSegments().stream()
        .filter(segment -> segment.length() >= (isWords(segment) ? KEY_LENGTH : SHORT_KEY_LENGTH))
        .forEach(secrets::add);
    Optional.ofNullable(webhook.url().encodedQuery()).stream()
        .flatMap(query -> Stream.of(query.split("[&;]")))
        .flatMap(pair -> Stream.of(pair, pair.substring(pair.indexOf('=') + 1)))
        .forEach(secrets::add);
    return secrets;
  }

  /** The URL without its query, and with {@code ***} for each segment that looks like a key. */
  static String shown(HttpUrl url) {
    var shown = url.newBuilder().query(null).fragment(null);
    var segments = url.pathSegments();
    for (int i = 0; i < segments.size(); i++) {
      if (segments.get(i).length() >= KEY_LENGTH && !isWords(segments.get(i))) {
        shown.setPathSegment(i, "***");
      }
    }
    return shown.toString();
  }

  /** The URL with the stored path, if it has the same origin and that path as it is shown. */
  static HttpUrl restored(HttpUrl given, HttpUrl stored) {
    var withoutQuery = given.newBuilder().query(null).fragment(null).toString();
    return withoutQuery.equals(shown(stored))
        ? given.newBuilder().encodedPath(stored.encodedPath()).build()
        : given;
  }

  private static boolean isWords(String segment) {
    return WORDS.matcher(segment).matches();
  }

  private static List<String> ofHeader(String value) {
    var words =
        Stream.of("[ ;,\"]", "[ ;,\"=:]")
            .flatMap(separator -> Stream.of(value.split(separator)))
            .filter(word -> word.length() >= HEADER_WORD_LENGTH);
    var credentials = value.replaceFirst("(?i)^(bearer|basic|token) +", "");
    return Stream.of(Stream.of(credentials), words, login(value)).flatMap(each -> each).toList();
  }

  /** The user and the password of Basic authentication, either of which may be the key. */
  private static Stream<String> login(String value) {
    try {
      var encoded =
          value.matches("(?i)basic .+") ? value.substring(value.indexOf(' ')).strip() : "";
      return Stream.of(new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }
}
