package dev.inorder.flowtypes;

import dev.inorder.types.FlowFolder;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a file defines: a type, or else a fault that names the file.
 *
 * @param unmerged the type as it was stored before {@code <<} was read as a merge key
 */
public record FlowFile(
    Path path, Optional<FlowType> type, Optional<String> fault, Optional<FlowType> unmerged) {
  static FlowFile read(Path path, FlowFolder folder) {
    var unmerged = folder.readWithoutMergeKeys(path);
    try {
      return new FlowFile(path, Optional.of(folder.read(path)), Optional.empty(), unmerged);
    } catch (InvalidFlowType e) {
      return new FlowFile(path, Optional.empty(), Optional.ofNullable(e.getMessage()), unmerged);
    }
  }

  static FlowFile faulty(Path path, String reason) {
    var fault = new InvalidFlowType(path, reason).getMessage();
    return new FlowFile(path, Optional.empty(), Optional.ofNullable(fault), Optional.empty());
  }
}
