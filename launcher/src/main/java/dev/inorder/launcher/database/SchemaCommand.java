package dev.inorder.launcher.database;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.SourceId;
import dev.inorder.launcher.client.NodeOption;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.postgres.schema.SchemaScript;
import dev.inorder.storage.postgres.schema.SchemaScript.Callers;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./inorder schema}. */
@Command(
    header = "Print the PostgreSQL DDL for Flyway, Liquibase or psql.",
    description =
        "Print a script that creates or upgrades the tables of a node or a service, so that it needs no"
            + " right to run DDL. Connects to nothing. Names are case-sensitive; do not quote them"
            + " for SQL.",
    footer = {"", "Example: ./inorder schema producer --grant inorder > V2__inorder_outbox.sql"})
public final class SchemaCommand implements Callable<Integer> {
  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(
      paramLabel = "SERVICE",
      arity = "0..1",
      description = "producer or consumer. Default: the whole node of inorder.yaml.")
  private Optional<String> word = Optional.empty();

  @Option(
      names = "--schema",
      paramLabel = "NAME",
      description = "The schema. Default: outbox for the producer, inbox for the consumer.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "VERSION",
      description = "Upgrade from this schema version, which the previous script's header names.")
  private Optional<Integer> from = Optional.empty();

  @Option(
      names = "--grant",
      paramLabel = "ROLE",
      description = "Grant this role what the service needs. Repeatable; also pass it to upgrades.")
  private List<String> grantees = new ArrayList<>();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Print the script for an additional source of the consumer.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--app",
      paramLabel = "ROLE",
      description =
          "For a node: let this role append, read flows, subscribe and take events in SQL. Repeatable.")
  private List<String> applications = new ArrayList<>();

  @Option(
      names = "--eraser",
      paramLabel = "ROLE",
      description =
          "For a node: let this role erase flows with outbox.erase, which --app does not allow. Repeatable.")
  private List<String> erasers = new ArrayList<>();

  @Option(
      names = "--test",
      description =
          "For a node: prepare a database for tests without a node, with the file's flow types. No service can start on it afterwards.")
  private boolean isForTests;

  @Mixin private NodeOption node = new NodeOption();

  @Override
  public Integer call() {
    grantees.forEach(role -> requireRole("--grant", role));
    applications.forEach(role -> requireRole("--app", role));
    erasers.forEach(role -> requireRole("--eraser", role));
    var out = command.commandLine().getOut();
    out.print(
        isForTests ? testScript() : word.map(this::serviceScript).orElseGet(this::nodeScript));
    return ExitCode.DONE.code();
  }

  private String testScript() {
    var file =
        node.file()
            .filter(ignored -> word.isEmpty())
            .orElseThrow(() ->
                wrongUse(
                    "--test takes no SERVICE, and needs a node's file; run it beside inorder.yaml, or name that in INORDER_NODE"));
    return new TestScript(file, nodeScript()).text();
  }

  private String nodeScript() {
    var file =
        node.file()
            .orElseThrow(() ->
                wrongUse(
                    "name a SERVICE, producer or consumer, or run this beside a node's inorder.yaml"));
    if (name.isPresent() || from.isPresent() || source.isPresent()) {
      throw wrongUse(
          "--schema, --from and --source need a SERVICE; a node's script takes its schemas from the file and upgrades any version");
    }
    var inbox = file.inboxSchema();
    // An upstream with an ID for its key continues an inbox that exists.
    var upstreams =
        file.upstreamNames().stream()
            .filter(key -> SourceId.parse(key).isEmpty())
            .map(key -> PostgresUrl.schemaOfSource(inbox, key))
            .toList();
    // The server of the tests need not have the subscriptions' roles.
    var roles = isForTests ? List.<String>of() : file.workerRoles();
    var workers = Stream.concat(applications.stream(), roles.stream()).distinct();
    return withScript(
        Service.PRODUCER,
        file.outboxSchema(),
        producer ->
            withScript(
                Service.CONSUMER,
                inbox,
                consumer ->
                    SchemaScript.ofNode(
                        producer.createOrUpgrade(
                            List.of(),
                            new Callers(
                                applications,
                                List.of("append", "append_validated", "read_flow", "read_events")),
                            new Callers(erasers, List.of("erase"))),
                        consumer.createOrUpgrade(
                            upstreams,
                            new Callers(workers.toList(), List.of("take", "fail")),
                            new Callers(applications, List.of("subscribe"))))));
  }

  private String serviceScript(String given) {
    var service =
        switch (given) {
          case "producer" -> Service.PRODUCER;
          case "consumer" -> Service.CONSUMER;
          default ->
              throw wrongUse("SERVICE is '%s', but must be producer or consumer".formatted(given));
        };
    if (!applications.isEmpty()) {
      throw wrongUse("--app applies only to a node's script, which takes no SERVICE");
    }
    if (!erasers.isEmpty()) {
      throw wrongUse(
          "--eraser applies only to a node's script; for a producer, GRANT EXECUTE ON FUNCTION outbox.erase to the role");
    }
    var first = name.orElseGet(() -> node.schema(service));
    requireName("--schema", first);
    var target = source.map(key -> schemaOfSource(service, first, key)).orElse(first);
    return withScript(
        service,
        target,
        script -> {
          int current = script.schema().version();
          if (from.filter(version -> version < 1 || version > current).isPresent()) {
            throw wrongUse("--from is %d, but must be from 1 to %d".formatted(from.get(), current));
          }
          return from.map(script::upgrade)
              .orElseGet(() -> source.isPresent() ? script.createBeside(first) : script.create());
        });
  }

  /**
   * The launcher does not link the services, but reads their jars, only while {@code print} runs.
   */
  private String withScript(Service service, String target, Function<SchemaScript, String> print) {
    var jar = service.jar(Service.home());
    var schemaClass =
        service == Service.PRODUCER
            ? "dev.inorder.producer.store.ProducerSchema"
            : "dev.inorder.consumer.store.ConsumerSchema";
    try (var loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, Schema.class.getClassLoader())) {
      var schema = (Schema) loader.loadClass(schemaClass).getField("POSTGRES").get(null);
      return print.apply(new SchemaScript(schema, service.word(), target, grantees));
    } catch (IOException | ReflectiveOperationException e) {
      throw new CommandFailed(ExitCode.BROKEN, "failed to read " + jar + ": " + e);
    }
  }

  private static String schemaOfSource(Service service, String first, String key) {
    if (service != Service.CONSUMER) {
      throw wrongUse("--source applies only to the consumer");
    }
    return PostgresUrl.schemaOfSource(first, SourceOption.key(key));
  }

  private static void requireRole(String option, String role) {
    requireName(option, role);
    if (role.equals("public")) {
      throw wrongUse(option + " public would let every role change the tables; name a role");
    }
  }

  /** PostgreSQL would truncate a longer name. */
  private static void requireName(String option, String value) {
    int bytes = value.getBytes(UTF_8).length;
    if (bytes == 0 || bytes > PostgresUrl.LONGEST_SCHEMA) {
      throw wrongUse(
          "%s has %d bytes, but must have from 1 to %d"
              .formatted(option, bytes, PostgresUrl.LONGEST_SCHEMA));
    }
  }
}
