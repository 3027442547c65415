package dev.inorder.launcher.flow;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.flowtypes.FlowFile;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.stack.Up;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.types.FlowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder types}. */
public @Command(
    header = "List, show, validate or register flow types.",
    description = {
      "list                the types of both services, and where they differ",
      "show TYPE           a registered definition",
      "validate [PATH...]  check files or folders; needs no running service",
      "register [PATH...]  validate, then register at the producer and its relay's consumer",
      "",
      "Exit code 2 if a file is invalid, 1 if a change is refused or does not take effect."
    },
    footer = {"", "Example: ./inorder types register flows/order.yaml"}) final class TypesCommand
    extends ClientCommand {
  private static final Query TYPES = new Query("/flow-types");

  private enum Action {
    LIST,
    SHOW,
    VALIDATE,
    REGISTER
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "list, show, validate or register. Default: list.")
  private Action action = Action.LIST;

  @Parameters(
      index = "1..*",
      paramLabel = "TYPE|PATH",
      description = "A type, or files and folders. Default: the flows folder.")
  private List<String> arguments = new ArrayList<>();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "With list or show: the definitions that the consumer has for this source.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--rollback",
      description =
          "With register: accept that an earlier definition leaves the stored one in force.")
  private boolean isRollback;

  @Override
  public Integer call() {
    if (isRollback && action != Action.REGISTER) {
      throw wrongUse("--rollback is for register");
    }
    if (source.isPresent() && action != Action.LIST && action != Action.SHOW) {
      throw wrongUse(
          "--source is for list and show: an upstream's definitions travel with its events");
    }
    var exitCode =
        switch (action) {
          case LIST -> list();
          case SHOW -> show();
          case VALIDATE -> report(files());
          case REGISTER -> register(files());
        };
    return exitCode.code();
  }

  private ExitCode list() {
    requireArguments(0, "types list takes no argument");
    if (source.isPresent() || !servers.feed().hasRelay()) {
      var types = get(TYPES);
      output.print(types, () -> TypeTable.lines(types, output.terminal()));
      return ExitCode.DONE;
    }
    var atProducer = servers.producer().get(TYPES);
    output.print(atProducer, () -> TypeTable.lines(atProducer, consumerTypes(), output.terminal()));
    return ExitCode.DONE;
  }

  private JsonNode get(Query query) {
    return source
        .map(text ->
            servers.consumer().get(query.with("source", SourceOption.resolve(text, servers))))
        .orElseGet(() -> servers.producer().get(query));
  }

  private Optional<JsonNode> consumerTypes() {
    try {
      // Without a source, a consumer that has no types of its own shows those of its upstream.
      var own = Source.anyNamed(servers.sources()) ? servers.relayedSource() : Optional.empty();
      return Optional.of(servers.consumer().get(TYPES.with("source", own)));
    } catch (CommandFailed e) {
      output.warn(String.valueOf(e.getMessage()));
      if (servers.isConsumerOutage(e)) {
        output.failLater(e.exitCode());
      }
      return Optional.empty();
    }
  }

  private ExitCode show() {
    requireArguments(1, "types show needs one type, as in: types show order");
    var query = TYPES.item(arguments.getFirst());
    var definition = get(query);
    output.print(definition, () -> ExactJson.indented(definition));
    return ExitCode.DONE;
  }

  private TypeFiles files() {
    return TypeFiles.read(
        arguments.isEmpty() ? List.of(defaultFolder()) : arguments.stream().map(Path::of).toList());
  }

  private Path defaultFolder() {
    return servers
        .nodeFile()
        .map(file ->
            file.variables()
                .only(List.of("PRODUCER_FLOWS"))
                .file("PRODUCER_FLOWS", file.path().resolveSibling("flows").toString()))
        .orElseGet(() -> Up.flowsFolder(Service.home(), Path.of("")));
  }

  private ExitCode report(TypeFiles files) {
    var json = ExactJson.MAPPER.createObjectNode();
    var items = json.putArray("items");
    List<String> lines = new ArrayList<>();
    files
        .types()
        .forEach((file, type) -> {
          items.addObject().put("file", file.toString()).put("type", type.name());
          lines.add("%s: type %s is valid".formatted(file, type.name()));
        });
    files.errors().forEach(json.putArray("errors")::add);
    output.print(json, () -> lines);
    files.errors().forEach(output::warn);
    return files.errors().isEmpty() ? ExitCode.DONE : ExitCode.WRONG_USE;
  }

  /** The producer goes first: it has every event, so it refuses an incompatible change first. */
  private ExitCode register(TypeFiles files) {
    if (!files.errors().isEmpty()) {
      return report(files);
    }
    var json = ExactJson.MAPPER.createObjectNode();
    var items = json.putArray("items");
    for (var type : files.types().values()) {
      var item = items.addObject().put("type", type.name());
      var outcome = register(type.name(), type.jsonToRegister(), "producer", servers.producer());
      if (isSubset(outcome) && !isRollback) {
        throw CommandFailed.refused(
            "%s. It has events, so it allows only additions: put that back, and either stop appending it or give new flows a type with another name. To roll back a deployment, add --rollback"
                .formatted(outcome.path("detail").asText()));
      }
      item.set("producer", outcome);
      if (servers.feed().hasRelay()) {
        var definition = (isSubset(outcome) ? inForce(type) : type).json();
        item.set("consumer", register(type.name(), definition, "consumer", servers.consumer()));
      }
    }
    output.print(json, List::of);
    return ExitCode.DONE;
  }

  private static boolean isSubset(JsonNode outcome) {
    return outcome.path("result").asText().equals("subset");
  }

  /**
   * A consumer takes the timeouts that it is given, so it must get those that the producer kept.
   */
  private FlowType inForce(FlowType subset) {
    var stored =
        FlowType.ofStored(ExactJson.compact(servers.producer().get(TYPES.item(subset.name()))));
    return stored.timeouts().equals(subset.timeouts()) ? subset : stored;
  }

  private JsonNode register(String type, String json, String service, Server server) {
    try {
      server.requireRightService(); // Both services have this route.
      var definition = ExactJson.MAPPER.getNodeFactory().rawValueNode(new RawValue(json));
      var response = server.put(TYPES.item(type), definition);
      var result = response.path("result").asText();
      var detail = isSubset(response) ? " (" + response.path("detail").asText() + ")" : "";
      output.print(List.of("%s: %s at the %s%s".formatted(type, result, service, detail)));
      return response;
    } catch (CommandFailed e) {
      throw e.behind("failed to register %s at the %s".formatted(type, service));
    }
  }

  private void requireArguments(int count, String message) {
    if (arguments.size() != count) {
      throw wrongUse(message);
    }
  }

  /** The flow types in some files and folders, and an error for every file that is faulty. */
  record TypeFiles(Map<Path, FlowType> types, List<String> errors) {
    static TypeFiles read(List<Path> paths) {
      List<String> errors = new ArrayList<>();
      Map<Path, FlowFile> files = new LinkedHashMap<>();
      for (var path : paths) {
        var found = FlowFiles.read(path);
        found.forEach(file -> files.putIfAbsent(file.path().normalize(), file));
        if (found.isEmpty() && Files.isDirectory(path)) {
          errors.add(path + ": has no .yaml, .yml or .json file with a flow type");
        }
      }
      if (files.isEmpty() && errors.isEmpty()) {
        errors.add(paths.getFirst() + ": is a schema; name a flow type's file that refers to it");
      }
      Map<Path, FlowType> types = new LinkedHashMap<>();
      for (var file : FlowFiles.withUniqueNames(List.copyOf(files.values()))) {
        file.type().ifPresent(type -> types.put(file.path().normalize(), type));
        file.fault().ifPresent(errors::add);
      }
      return new TypeFiles(types, errors.stream().distinct().toList());
    }
  }

  /** The flow types of both services, one row each. */
  static final class TypeTable {
    private static final Column STATES =
        Column.text("states")
            .of(type -> type.has("states") ? "" + type.path("states").size() : "stream");
    private static final String NONE = "No flow type is registered; see ./inorder types --help.";

    private TypeTable() {}

    /** The types of one producer or one source. */
    static List<String> lines(JsonNode response, Terminal terminal) {
      return new Table(Column.id("type"), STATES, Column.text("projection"))
          .add(byName(response).values())
          .linesOr(Hint.of(NONE), terminal);
    }

    /** Takes both responses to {@code GET /flow-types}; the consumer may have given none. */
    static List<String> lines(JsonNode producer, Optional<JsonNode> consumer, Terminal terminal) {
      var atProducer = byName(producer);
      var atConsumer = consumer.map(TypeTable::byName);
      var all = new TreeMap<>(atConsumer.orElse(Map.of()));
      all.putAll(atProducer);
      return new Table(
              Column.id("type"),
              STATES,
              Column.text("projection"),
              Column.word("producer").of(type -> status(type, atProducer)),
              Column.word("consumer")
                  .of(type -> atConsumer.map(types -> status(type, types)).orElse("unknown")))
          .add(all.values())
          .linesOr(Hint.of(NONE), terminal);
    }

    private static String status(JsonNode definition, Map<String, JsonNode> registered) {
      return Optional.ofNullable(registered.get(definition.path("type").asText()))
          .map(found -> found.equals(definition) ? "yes" : "differs")
          .orElse("missing");
    }

    private static Map<String, JsonNode> byName(JsonNode response) {
      Map<String, JsonNode> types = new TreeMap<>();
      response.path("items").forEach(item -> types.put(item.path("type").asText(), item));
      return types;
    }
  }
}
