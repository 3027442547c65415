package dev.inorder.launcher.init;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A language for which there is a first program. */
enum Language {
  PYTHON(
      "first_event.py",
      "python",
      "inorder[node] from pip",
      "pyproject[.]toml|requirements.*[.]txt|Pipfile|.*[.]py"),
  TYPESCRIPT(
      "first-event.mts", "node", "inorder and inorder-node from npm", "(package|tsconfig)[.]json");

  final String program;
  final String interpreter;
  final String packages;
  private final String projectFiles;

  Language(String program, String interpreter, String packages, String projectFiles) {
    this.program = program;
    this.interpreter = interpreter;
    this.packages = packages;
    this.projectFiles = projectFiles;
  }

  /** The language whose package has installed the command, if one has. */
  static Optional<Language> ofPackage(Path home) throws IOException {
    var file = home.resolve("LANGUAGE");
    return Files.exists(file)
        ? Optional.of(valueOf(Files.readString(file).strip().toUpperCase(Locale.ROOT)))
        : Optional.empty();
  }

  /** The language of the project in a folder, if its files show one. */
  static Optional<Language> ofProject(Path folder) {
    var files = Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).toList();
    var found =
        Stream.of(values()).filter(each -> files.stream().anyMatch(each::isProjectFile)).toList();
    if (found.size() > 1) {
      throw wrongUse(
          "this folder has files of both Python and TypeScript; choose one with --language");
    }
    return found.stream().findFirst();
  }

  private boolean isProjectFile(String name) {
    return name.matches(projectFiles);
  }
}
