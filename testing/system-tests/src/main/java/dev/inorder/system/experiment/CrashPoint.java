package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Service;
import java.nio.file.Path;
import java.util.Map;

/**
 * A place at which a program ends at once, as if it were killed there, while it handles event A1 of
 * flow A. It is the end of a method of the packaged jar and is reached from outside, by an agent:
 * the programs have no switch for it.
 */
public enum CrashPoint {
  /** The flow has moved; its event is not yet in the outbox. */
  FLOW_MOVED(Operation.ADVANCE, "producer.store.FlowTable.move"),
  /** The event is in the outbox; nothing is committed. */
  OUTBOX_WRITTEN(Operation.ADVANCE, "producer.store.OutboxTable.append"),
  /** The step is committed; nobody is told. */
  ADVANCE_COMMITTED(Operation.ADVANCE),
  /** The event is in the inbox; nothing is committed. */
  INBOX_WRITTEN(Operation.RECEIVE, "consumer.store.InboxTable.keep"),
  /** The receipt is committed; nobody is told. */
  RECEIPT_COMMITTED(Operation.RECEIVE),
  /** The outbox row is marked as accepted; nothing is committed. */
  ACCEPTED_WRITTEN(Operation.ACCEPT, "producer.store.OutboxTable.accept"),
  /** The mark is committed; the relay is not told. */
  ACCEPTED_COMMITTED(Operation.ACCEPT),
  /** The projection has moved; the effect is not written. */
  PROJECTION_MOVED(Operation.APPLY, "consumer.store.ProjectionTable.move"),
  /** Effect and applied mark are written; nothing is committed. */
  EFFECT_WRITTEN(Operation.APPLY, "consumer.store.EffectTable.add"),
  /** The step is applied and committed; nobody is told. */
  APPLY_COMMITTED(Operation.APPLY),
  /** The relay has a claim; nothing is delivered. */
  CLAIMED(Operation.CLAIM),
  /** The event is delivered; the producer is not told. */
  DELIVERED(Operation.DELIVER),
  /** The producer is told. */
  REPORTED(Operation.REPORT);

  /** The exit code of a program that ended at such a place. */
  public static final int CODE = 73;

  private static final String HAS_EVENT = "$1.toString().contains(\"A1\")";

  private final Operation operation;
  private final String method;

  /** A call that is the same on both engines, and the condition that it is for event A1. */
  enum Operation {
    ADVANCE(Service.PRODUCER, "producer.append.Flows.advance(java.util.List,int)", HAS_EVENT),
    RECEIVE(Service.CONSUMER, "consumer.inbox.SqlInbox.receive", HAS_EVENT),
    ACCEPT(
        Service.PRODUCER,
        "producer.relay.Dispatch.report(dev.inorder.producer.relay.Dispatch$Report)",
        HAS_EVENT),
    APPLY(
        Service.CONSUMER,
        "consumer.apply.SqlApplier.apply(dev.inorder.event.FlowId,int)",
        "$1.value().equals(\"A\")"),
    CLAIM(Service.RELAY, "relay.transport.http.HttpOutbox.claim", "$!.toString().contains(\"A1\")"),
    DELIVER(Service.RELAY, "relay.transport.http.HttpInbox.deliver", HAS_EVENT),
    REPORT(Service.RELAY, "relay.transport.http.HttpOutbox.report", HAS_EVENT);

    private final Service service;
    private final String method;
    private final String condition;

    Operation(Service service, String method, String condition) {
      this.service = service;
      this.method = method;
      this.condition = condition;
    }
  }

  /** Halts when the operation returns. */
  CrashPoint(Operation operation) {
    this(operation, operation.method);
  }

  /** Halts when the method returns during the operation, on any thread and with any parameters. */
  CrashPoint(Operation operation, String method) {
    this.operation = operation;
    this.method = method;
  }

  /** Which program ends. */
  public Service victim() {
    return operation.service;
  }

  /**
   * The method at whose end it is, below {@code dev.inorder}; with parameters where it needs them.
   */
  public String method() {
    return method;
  }

  Operation operation() {
    return operation;
  }

  /** The settings with which a program ends here; of the others, none. */
  Map<String, String> settings(Service service, Path folder) {
    return service == victim() ? new OutsideRule(rules()).settings(folder) : Map.of();
  }

  private String rules() {
    var halt = "killJVM(%d)".formatted(CODE);
    return method.equals(operation.method)
        ? rule(method, "EXIT", operation.condition, halt)
        : rule(operation.method, "ENTRY", operation.condition, "flag(\"armed\")")
            + rule(method, "EXIT", "flagged(\"armed\")", halt);
  }

  private static String rule(String method, String location, String condition, String action) {
    int parameters = method.indexOf('(') < 0 ? method.length() : method.indexOf('(');
    int name = method.lastIndexOf('.', parameters);
    var type = "dev.inorder." + method.substring(0, name);
    var kind =
        Class.forName(CrashPoint.class.getModule(), type).isInterface() ? "INTERFACE" : "CLASS";
    return """
    RULE %s
    %s %s
    METHOD %s
    AT %s
    IF %s
    DO %s
    ENDRULE
    """
        .formatted(method, kind, type, method.substring(name + 1), location, condition, action);
  }
}
