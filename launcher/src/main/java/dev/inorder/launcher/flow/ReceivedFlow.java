package dev.inorder.launcher.flow;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.subscription.SubscriptionText;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Terminal;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A flow as the consumer has received it from one source.
 *
 * @param json its projection, with the members {@code source}, {@code parked} and {@code upstream}
 */
public record ReceivedFlow(Servers servers, String source, String flow, ObjectNode json) {
  /**
   * The flow of the only upstream that has one with the ID that the producer failed to show.
   *
   * @throws CommandFailed that failure if none has it, or the producer may have one too
   */
  public static ReceivedFlow instead(CommandFailed failure, Servers servers, String flow) {
    // A service may run a consumer alone.
    boolean hasNoProducer =
        failure.getCause() instanceof ConnectException
            && !servers.namesProducer()
            && servers.nodeFile().isEmpty();
    return only(failure.isNotFound() || hasNoProducer ? inUpstreams(servers, flow) : List.of())
        .orElseThrow(() -> failure);
  }

  /** The flows with this ID in the sources of a consumer that reads feeds. */
  public static List<ReceivedFlow> inUpstreams(Servers servers, String flow) {
    List<String> sources;
    try {
      sources =
          servers.knowsConsumer() ? servers.independentSources().orElse(List.of()) : List.of();
    } catch (CommandFailed e) {
      // A producer can be used without a consumer.
      return List.of();
    }
    return sources.stream().flatMap(source -> find(servers, source, flow).stream()).toList();
  }

  /**
   * The only one, if there is any.
   *
   * @throws CommandFailed if there are several
   */
  public static Optional<ReceivedFlow> only(List<ReceivedFlow> flows) {
    if (flows.size() > 1) {
      throw wrongUse(
          "several sources have a flow %s; choose one with --source %s"
              .formatted(
                  flows.getFirst().flow,
                  flows.stream().map(ReceivedFlow::source).collect(joining(" or --source "))));
    }
    return flows.stream().findFirst();
  }

  public static ReceivedFlow of(Servers servers, String source, String flow) {
    return find(servers, source, flow)
        .orElseThrow(() ->
            refused(
                "source %s has no flow %s".formatted(source, flow)
                    + servers
                        .upstream(source)
                        .map(NetworkText::failure)
                        .filter(text -> !text.isEmpty())
                        .map(". "::concat)
                        .orElse("")));
  }

  /** A flow that is parked at its first event has no projection. */
  public static Optional<ReceivedFlow> find(Servers servers, String source, String flow) {
    var projection = servers.consumer().find(Query.of("/projection/", flow).with("source", source));
    var parked = servers.consumer().find(Query.of("/parked/", flow).with("source", source));
    if (projection.isEmpty() && parked.isEmpty()) {
      return Optional.empty();
    }
    var json = ExactJson.MAPPER.createObjectNode().put("source", source).put("flow_id", flow);
    projection.ifPresent(found -> json.setAll((ObjectNode) found));
    parked.ifPresent(found -> json.set("parked", found));
    servers.upstream(source).ifPresent(found -> json.set("upstream", found));
    return Optional.of(new ReceivedFlow(servers, source, flow, json));
  }

  public boolean isParked() {
    return json.has("parked");
  }

  /** Whether it waits for an operator or for its upstream, as opposed to a handler. */
  public boolean isStalled() {
    return isParked() || Set.of("blocked", "gap").contains(json.path("progress").asText());
  }

  public long applied() {
    return json.path("last_seq").asLong();
  }

  List<JsonNode> events(long afterSeq, int limit) {
    return servers
        .consumer()
        .list(
            new Query("/inbox")
                .with("flow_id", flow)
                .with("after_seq", afterSeq)
                .with("source", source),
            limit);
  }

  String heading() {
    return json.has("state")
        ? "%s from %s is %s%s"
            .formatted(
                flow,
                source,
                DeletionText.state(json),
                json.has("type") ? ", of type " + json.path("type").asText() : "")
        : "%s from %s has no accepted events".formatted(flow, source);
  }

  /** What it waits for, what helps, and what each subscription has handled. */
  public List<String> explain(Terminal terminal) {
    var lines = new ArrayList<>(new ReceivedExplanation(this, terminal).lines());
    var subscriptions = SubscriptionText.of(terminal, Optional.of(source), servers);
    json.path("subscriptions").forEach(progress -> lines.addAll(subscriptions.ofFlow(progress)));
    return lines;
  }
}
