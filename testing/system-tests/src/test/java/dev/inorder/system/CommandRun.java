package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Stack;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** The result of running a command of {@code ./inorder} in this JVM. */
public record CommandRun(int exitCode, String output, String errors) {
  public static CommandRun against(Stack stack, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.add(1, "--producer=" + stack.client(Service.PRODUCER).url());
    all.add(1, "--consumer=" + stack.client(Service.CONSUMER).url());
    return execute(all);
  }

  public static CommandRun execute(List<String> arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    int exitCode =
        InorderCommand.execute(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            arguments.toArray(String[]::new));
    return new CommandRun(exitCode, out.toString(), err.toString());
  }

  /** The output of a command that must have succeeded. */
  public String ok() {
    assertThat(exitCode).as(errors).isZero();
    return output;
  }

  public JsonNode json() throws JsonProcessingException {
    return new ObjectMapper().readTree(output);
  }
}
