package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.InorderCommand;
import java.io.PrintWriter;
import java.io.StringWriter;

/** The result of a command that ran in this process with a node's file. */
record CommandRun(int code, String out, String err) {
  /** The line is split at spaces. */
  static CommandRun at(TestNode node, String line) {
    return of(line + " --node=" + node.folder.resolve("inorder.yaml"));
  }

  static CommandRun of(String line) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        InorderCommand.execute(
            new PrintWriter(out, true), new PrintWriter(err, true), line.split(" +", -1));
    return new CommandRun(code, out.toString(), err.toString());
  }

  /** The output of a success without warnings. */
  String ok() {
    assertThat(err).as(out).isEmpty();
    return exit(0);
  }

  String exit(int expected) {
    assertThat(code).as(out + err).isEqualTo(expected);
    return out + err;
  }

  /** Runs the suggested command that begins with these words. */
  CommandRun paste(String words) {
    return paste(words, "");
  }

  CommandRun paste(String words, String options) {
    var line =
        out.lines()
            .map(String::strip)
            .filter(each -> each.startsWith("./inorder " + words))
            .findFirst();
    assertThat(line).as(out).isPresent();
    return of(line.orElseThrow().substring("./inorder ".length()).replace("'", "") + options);
  }
}
