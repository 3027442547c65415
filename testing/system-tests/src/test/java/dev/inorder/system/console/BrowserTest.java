package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.MixedStack;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Services;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Looks at the console of the three programs. They and the browser are started once for all. */
abstract class BrowserTest extends PageTest implements Services {
  Stack stack = new Stack(Surroundings.closed(StackTest.HOME, Path.of("")), (service, line) -> {});

  @BeforeAll
  void start(@TempDir Path folder) {
    var surroundings = Surroundings.closed(StackTest.HOME, folder).with(settings());
    stack = new MixedStack(surroundings.forAShortLife(), (service, line) -> {}, Service.RELAY);
    stack.startAll();
  }

  @AfterAll
  void stop() {
    stack.close();
  }

  /** What the programs are told beside what all tests tell them. */
  Map<String, String> settings() {
    return Map.of();
  }

  @Override
  public Stack stack() {
    return stack;
  }

  void open(String address) {
    browser.open(stack.client(Service.RELAY).url() + "/console/" + address);
  }

  void advance(String flow) {
    commit(Step.of(flow, 3).getFirst());
  }

  void commit(Step step) {
    assertThat(producer().post(step.advancePath(), step.advance()).status()).isEqualTo(201);
  }

  /** Registers a flow type at both services. */
  void register(String type, String definition) {
    for (var service : List.of(producer(), consumer())) {
      assertThat(service.put("/flow-types/" + type, definition).status()).isIn(200, 201);
    }
  }

  /** Appends a typed event. */
  void append(String flow, String kind, String payload) {
    var path = "/flows/" + new FlowId(flow).encoded() + "/advance?event_id=new";
    var reply = producer().post(path, "{\"kind\":\"%s\",\"payload\":%s}".formatted(kind, payload));
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(201);
  }

  /** A flow whose first step the consumer cannot read. */
  void block(String flow) {
    var advance =
        """
        {"event_id":"%s1","expected_seq":0,"kind":"reserved","schema":2,"payload":{"units":3}}\
        """
            .formatted(flow);
    assertThat(producer().post("/flows/" + flow + "/advance", advance).status()).isEqualTo(201);
  }

  /** A flow whose first event is another one at the consumer. */
  void quarantine(String flow) {
    consumer().post("/inbox", Step.of(flow, 99).getFirst().event());
    advance(flow);
  }
}
