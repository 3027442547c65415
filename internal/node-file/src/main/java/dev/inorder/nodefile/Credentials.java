package dev.inorder.nodefile;

import dev.inorder.kit.http.Tokens;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.tls.Authorities;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Values that are tokens, or name files of tokens or certificates. Faults are {@link
 * SettingsInvalid}.
 */
public final class Credentials {
  private static final String VARIABLE = "TOKEN";
  private static final String FILE_VARIABLE = VARIABLE + "_FILE";

  private Credentials() {}

  public static String token(ConfigValue value) {
    return Tokens.token(value.text())
        .orElseThrow(() -> value.invalid("must be " + Tokens.ONE + ", without its role"));
  }

  /** The token in a file, which is read again when it changes. */
  public static Supplier<String> tokenFile(ConfigValue file) {
    return read(file, settings -> settings.secret(VARIABLE, Tokens.ONE, Tokens::token));
  }

  public static Authorities authorities(ConfigValue file) {
    return read(file, settings -> settings.authorities(FILE_VARIABLE));
  }

  /** The entries of a file of tokens, separated by commas. */
  static String entries(ConfigValue file) {
    return read(file, settings -> settings.secrets(VARIABLE, Tokens.RULE, Optional::of, "")).get();
  }

  /** Reads a file as if a variable named it. */
  private static <T> T read(ConfigValue file, Function<Settings, Optional<T>> read) {
    var settings =
        new Settings(Map.of(FILE_VARIABLE, file.existingPath().toString()), ignored -> {});
    try {
      return read.apply(settings).orElseThrow();
    } catch (SettingsInvalid e) {
      throw file.explain(String.valueOf(e.getMessage()).replace(FILE_VARIABLE, file.name()));
    }
  }
}
