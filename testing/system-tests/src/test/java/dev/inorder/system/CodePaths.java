package dev.inorder.system;

import dev.inorder.launcher.stack.NodeProcess;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from a node's metrics which paths have had a page since it started. */
public final class CodePaths {
  private static final Pattern USED =
      Pattern.compile("inorder_(feed|upstream)_pages_total.*path=\"(\\w+)\".* [1-9]");

  private CodePaths() {}

  /** Each is a stage and a path, such as {@code feed fast}. */
  public static List<String> takenBy(NodeProcess node) {
    return Stream.of(node.producer(), node.consumer())
        .flatMap(client -> USED.matcher(client.get("/metrics").body().asText()).results())
        .map(found -> found.group(1) + " " + found.group(2))
        .toList();
  }
}
