package dev.inorder.nodefile;

import dev.inorder.types.FlowType;
import java.util.List;

/** A list of flow types in a file. */
public final class TypeNames {
  private TypeNames() {}

  /**
   * At least one name, without repetitions.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid otherwise
   */
  public static List<String> read(ConfigValue list) {
    var names = list.words().stream().distinct().toList();
    if (names.isEmpty()) {
      throw list.invalid("is empty; name a flow type, or remove the key for all of them");
    }
    if (!names.stream().allMatch(FlowType::isName)) {
      throw list.invalid(
          "must list flow types such as order, not kinds such as order.paid; a type "
              + FlowType.NAME_RULE);
    }
    return names;
  }
}
