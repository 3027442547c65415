package dev.inorder.nodefile;

import dev.inorder.event.SourceId;
import dev.inorder.kit.service.ServiceName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The keys of a mapping of upstreams. Each ends the name of a schema or of a SQLite file. */
public final class UpstreamNames {
  private static final Pattern OF_OTHER_FILES =
      Pattern.compile("lock|moved|restoring|.*-(wal|shm|journal)");

  private UpstreamNames() {}

  /**
   * The keys, in the file's order.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if one is invalid, or two would share
   *     a schema
   */
  public static List<String> read(ConfigValue upstreams) {
    Map<String, String> bySchema = new HashMap<>();
    for (var member : upstreams.members()) {
      var name = member.key();
      if (!ServiceName.isValid(name) && SourceId.parse(name).isEmpty()) {
        throw member.invalid("must be a source ID, or " + ServiceName.RULE);
      }
      requireUnreserved(member, name);
      var other = bySchema.put(name.replace('-', '_'), name);
      if (other != null) {
        throw member.invalid(
            "would share a schema with %s, because their names differ only in - and _"
                .formatted(other));
      }
    }
    return upstreams.members().stream().map(ConfigValue::key).toList();
  }

  static void requireUnreserved(ConfigValue value, String name) {
    if (OF_OTHER_FILES.matcher(name).matches()) {
      throw value.invalid(
          "is reserved for files beside a SQLite database, as are lock, moved, restoring and names that end in -wal, -shm or -journal");
    }
  }
}
