package dev.inorder.nodefile;

import dev.inorder.kit.http.Tokens;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The keys {@code tokens} and {@code tokens_file}. */
record NodeTokens(ConfigValue inline, ConfigValue file) {
  /** The strongest first. */
  private static final List<String> ROLES = List.of("operate", "write", "read");

  /** Checks what needs no variable. */
  void checkKeys() {
    if (inline.isPresent() && file.isPresent()) {
      throw file.invalid("and tokens are both given; keep only one of them");
    }
    if (!inline.isMapping()) {
      return;
    }
    inline.allowKeys(List.of("operate", "write", "read", "metrics", "feed"));
    for (var reader : inline.get("feed").members()) {
      if (!ServiceName.isValid(reader.key())) {
        throw reader.invalid("must be a reader's name: " + ServiceName.RULE);
      }
      if (reader.isMapping()) {
        reader.allowKeys(List.of("token", "types"));
      }
    }
  }

  /** The value of a {@code _TOKENS} variable. */
  String variable() {
    var entries =
        inline.isMapping()
            ? inline.members().stream().flatMap(NodeTokens::entries).toList()
            : inline.words();
    var text = String.join(",", entries);
    if (Tokens.parse(text).isEmpty()) {
      throw inline.invalid("must map roles to at least one token, or be " + Tokens.RULE);
    }
    return text;
  }

  /** The tokens whose variables are set, the strongest first. The other variables need not be. */
  List<String> forCommands() {
    if (!inline.isMapping()) {
      var entries = List.of(listed().split(","));
      return ROLES.stream()
          .flatMap(role ->
              entries.stream()
                  .filter(entry -> entry.regionMatches(true, 0, role + ":", 0, role.length() + 1)))
          .map(entry -> entry.substring(entry.indexOf(':') + 1))
          .toList();
    }
    List<String> tokens = new ArrayList<>();
    List<SettingsInvalid> faults = new ArrayList<>();
    var given = ROLES.stream().map(inline::get).filter(ConfigValue::isPresent);
    for (var value : given.flatMap(role -> role.elements().stream()).toList()) {
      try {
        tokens.add(Credentials.token(value));
      } catch (SettingsInvalid e) {
        faults.add(e);
      }
    }
    if (tokens.isEmpty() && !faults.isEmpty()) {
      throw new SettingsInvalid(faults.getFirst().getMessage() + "; or set INORDER_TOKEN");
    }
    return List.copyOf(tokens);
  }

  private String listed() {
    if (!file.isPresent()) {
      return inline.isPresent() ? variable() : "";
    }
    return Credentials.entries(file);
  }

  private static Stream<String> entries(ConfigValue role) {
    return role.key().equals("feed")
        ? role.members().stream().flatMap(NodeTokens::feedEntries)
        : role.elements().stream().map(each -> role.key() + ":" + Credentials.token(each));
  }

  private static Stream<String> feedEntries(ConfigValue reader) {
    var types =
        reader.get("types").optional().map(list -> String.join("+", TypeNames.read(list)) + ":");
    var tokens = reader.isMapping() ? reader.get("token") : reader;
    return tokens.elements().stream()
        .map(each -> "feed:" + reader.key() + ":" + types.orElse("") + Credentials.token(each));
  }
}
