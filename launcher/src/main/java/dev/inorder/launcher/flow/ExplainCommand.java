package dev.inorder.launcher.flow;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.subscription.SubscriptionText;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder explain}. */
public @Command(
    header = "Explain what a flow is waiting for.",
    description =
        "Show who a flow is waiting on, for how long and why, the action that advances it, and what"
            + " happens next. Then show what each subscription has handled.",
    footer = {"", "Example: ./inorder explain A"}) final class ExplainCommand
    extends ClientCommand {
  private static final Set<String> NOT_HANDLED =
      Set.of("failing", "waiting", "missed", "skipped", "acknowledged", "unknown");

  @Parameters(paramLabel = "FLOW", description = "The flow id.")
  private String flow = "";

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "Show the flow as it was received from this upstream. Default: the producer's own flow, or else that of the only upstream that has it.")
  private Optional<String> source = Optional.empty();

  @Override
  public Integer call() {
    var given = source.map(text -> SourceOption.resolve(text, servers));
    if (given.isPresent()) {
      return print(ReceivedFlow.of(servers, given.get(), flow));
    }
    JsonNode answer;
    try {
      answer = ask(servers.producer(), flow);
    } catch (CommandFailed e) {
      return print(ReceivedFlow.instead(e, servers, flow));
    }
    output.print(notHandled(answer).orElse(lines(answer, servers, output.terminal())));
    var readers =
        servers.producer().find(Query.of("/flows/", flow)).map(found -> found.get("readers"));
    if (readers.isPresent()) {
      ((ObjectNode) answer).set("readers", readers.get());
      output.print(new NetworkText(output.terminal()).ofFlow(readers.get()));
    }
    // A consumer that is down is often what needs explaining, so it does not fail this command.
    addConsumersView(answer, flow, servers, output);
    output.print(answer, List::of);
    return ExitCode.DONE.code();
  }

  /**
   * The producer knows of no miss or skip, and of only some failures, so its flow may only seem
   * done.
   */
  private Optional<List<String>> notHandled(JsonNode explanation) {
    if (!Set.of("nobody", "caller").contains(explanation.path("holder").asText())) {
      return Optional.empty();
    }
    try {
      var names =
          ownProjection(flow, servers).stream()
              .flatMap(projection -> projection.path("subscriptions").valueStream())
              .filter(each ->
                  each.path("states").findValuesAsText("state").stream()
                      .anyMatch(NOT_HANDLED::contains))
              .map(each -> each.path("name").asText())
              .collect(joining(", "));
      return names.isEmpty()
          ? Optional.empty()
          : Optional.of(
              List.of(
                  "Every event is applied, but not every one is handled by %s.".formatted(names)));
    } catch (CommandFailed e) {
      return Optional.empty(); // The consumer's view warns of it.
    }
  }

  /** Naming the source makes another producer's consumer refuse, and not show its own flow. */
  private static Optional<JsonNode> ownProjection(String flow, Servers servers) {
    return servers.ownSource().isEmpty() && servers.independentSources().isPresent()
        ? Optional.empty()
        : servers
            .consumer()
            .find(Query.of("/projection/", flow).with("source", servers.producerSource()));
  }

  private int print(ReceivedFlow received) {
    output.print(received.json(), () -> received.explain(output.terminal()));
    return ExitCode.DONE.code();
  }

  /**
   * Prints what only the consumer knows of a flow, and adds its subscriptions to the response.
   *
   * @return why the consumer could not be asked
   */
  static Optional<CommandFailed> addConsumersView(
      JsonNode response, String flow, Servers servers, Output output) {
    try {
      addOtherSources(flow, servers, output);
      ownProjection(flow, servers)
          .ifPresent(projection -> addProjection(response, projection, servers, output));
      return Optional.empty();
    } catch (CommandFailed e) {
      output.warn("subscriptions are not shown: " + e.getMessage());
      return Optional.of(e);
    }
  }

  /** The services of a saga often share a flow ID, and a handler may be failing on another's. */
  private static void addOtherSources(String flow, Servers servers, Output output) {
    var received = ReceivedFlow.inUpstreams(servers, flow);
    var own =
        received.isEmpty() ? Optional.<String>empty() : servers.ownSource().flatMap(Source::key);
    var others =
        received.stream()
            .map(ReceivedFlow::source)
            .filter(each -> !own.equals(Optional.of(each)))
            .toList();
    if (!others.isEmpty()) {
      output.print(
          List.of(
              "Upstreams have a flow with this ID too; see them with --source "
                  + String.join(" or --source ", others)
                  + "."));
    }
  }

  private static void addProjection(
      JsonNode response, JsonNode projection, Servers servers, Output output) {
    if (projection.path("blocked").has("detail")) {
      var detail = projection.at("/blocked/detail").asText();
      output.print(
          Text.wrapped("The consumer reports: " + detail, output.terminal().columns(), "  "));
    }
    var subscriptions = projection.get("subscriptions");
    if (subscriptions != null && response instanceof ObjectNode members) {
      members.set("subscriptions", subscriptions);
      var source = servers.ownSource().flatMap(Source::name).or(servers::source);
      var text = SubscriptionText.of(output.terminal(), source, servers);
      subscriptions.forEach(progress -> output.print(text.ofFlow(progress)));
    }
  }

  public static JsonNode ask(Server producer, String flow) {
    return producer.get(Query.of("/flows/", flow).below("/explain"));
  }

  /** Whose move it is in a flow, and the sentences that say why. */
  public static List<String> lines(JsonNode explanation, Servers servers, Terminal terminal) {
    List<String> lines = new ArrayList<>();
    lines.add(move(explanation));
    lines.addAll(sentence("Why: ", explanation.path("why").asText(), terminal));
    if (explanation.has("reader") && explanation.path("moved_by").asText().contains("--source")) {
      var remedy =
          NetworkText.remedyAt(
              explanation.path("reader").asText(),
              explanation.path("flow_id").asText(),
              servers.producerSource());
      lines.addAll(List.of("  Next action: " + remedy.getFirst(), remedy.getLast()));
    } else {
      lines.addAll(sentence("Next action: ", action(explanation, servers), terminal));
    }
    lines.addAll(sentence("Then: ", explanation.path("then").asText(), terminal));
    return lines;
  }

  /** Without --producer, a pasted command would act on the default producer's source. */
  private static String action(JsonNode explanation, Servers servers) {
    var action = explanation.path("moved_by").asText();
    return servers
        .producerOption()
        .filter(ignored -> action.endsWith("--reason TEXT") && mayHaveSeveralSources(servers))
        .map(url -> action + " --producer " + Printable.shellQuoted(url.toString()))
        .orElse(action);
  }

  private static boolean mayHaveSeveralSources(Servers servers) {
    try {
      return !servers.knowsConsumer() || servers.sources().size() > 1;
    } catch (CommandFailed e) {
      return true;
    }
  }

  private static String move(JsonNode explanation) {
    var holder = explanation.path("holder").asText();
    long seq = explanation.path("seq").asLong();
    var elapsed = Text.age(explanation.path("since"));
    return holder.equals("nobody")
        ? "Finished at seq %d%s.".formatted(seq, elapsed.isEmpty() ? "" : ", " + elapsed + " ago")
        : "Waiting on %s at seq %d%s."
            .formatted(
                holder.equals("consumer") && explanation.has("reader")
                    ? "reader " + explanation.path("reader").asText()
                    : "the " + holder,
                seq,
                elapsed.isEmpty() ? "" : " for " + elapsed);
  }

  private static List<String> sentence(String head, String text, Terminal terminal) {
    return Text.wrapped(head + Hint.of(text), terminal.columns(), "  ");
  }
}
