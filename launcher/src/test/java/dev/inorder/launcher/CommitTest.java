package dev.inorder.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code build/commit}, which finds the commit that {@code --version} prints. */
class CommitTest {
  /** Commits the script to a new repository, and prints that commit. */
  private static final String REPOSITORY =
      """
      unset "${!GIT_@}" REVISION
      export GIT_CONFIG_GLOBAL=/dev/null
      mkdir build copy
      cp "$0/build/commit" build
      cp "$0/.gitattributes" .
      git init -q
      git add -A
      git -c user.name=test -c user.email=test@example.com commit -qm First
      git rev-parse --short=12 HEAD
      """;

  @TempDir Path folder;

  @Test
  void aCheckoutAWorktreeAndAnExportedArchiveHaveTheirCommit() throws Exception {
    var lines =
        run(
            """
            build/commit
            git worktree add -q tree
            tree/build/commit
            git archive HEAD | tar -x -C copy
            copy/build/commit
            """);
    assertThat(lines).hasSize(4).containsOnly(lines.getFirst());
  }

  @Test
  void changedSourcesAreDirty() throws Exception {
    var lines = run("echo >>.gitattributes; build/commit");
    assertThat(lines.getLast()).isEqualTo(lines.getFirst() + "-dirty");
  }

  @Test
  void aCopyInsideAnotherRepositoryHasOnlyTheGivenRevision() throws Exception {
    assertThat(run("cp -r build copy; copy/build/commit; REVISION=abc123 copy/build/commit"))
        .endsWith("unknown", "abc123");
  }

  private List<String> run(String commands) throws Exception {
    var home = Path.of("..").toAbsolutePath().toString();
    var shell =
        new ProcessBuilder("bash", "-ec", REPOSITORY + commands, home)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    try (var output = shell.inputReader()) {
      var lines = output.lines().toList();
      assertThat(shell.waitFor()).as("%s", lines).isZero();
      return lines;
    }
  }
}
