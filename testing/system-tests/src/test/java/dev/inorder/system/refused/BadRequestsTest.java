package dev.inorder.system.refused;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever is wrong with a request, it gets the answer that is written beside it and no other,
 * nothing of it is in any table, and the next request is answered.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class BadRequestsTest {
  @TempDir static Path folder;
  private ThreePrograms programs;

  @BeforeAll
  void start() throws IOException {
    programs = ThreePrograms.start(folder);
  }

  @AfterAll
  void stop() {
    programs.close();
  }

  @TestFactory
  Stream<DynamicTest> theProducer() {
    return refusals(Program.PRODUCER);
  }

  @TestFactory
  Stream<DynamicTest> theConsumer() {
    return refusals(Program.CONSUMER);
  }

  @TestFactory
  Stream<DynamicTest> theRelay() {
    return refusals(Program.RELAY);
  }

  private Stream<DynamicTest> refusals(Program program) {
    return BadRequest.of(program)
        .map(request -> DynamicTest.dynamicTest(request.name(), () -> refuse(program, request)));
  }

  private void refuse(Program program, BadRequest request) throws IOException {
    var answer = programs.ask(program, request.bytes());
    assertThat(programs.changes()).as(request.name()).isEmpty();
    assertThat(answer.toString())
        .as(request.name() + "\n" + answer.bytes())
        .isIn(request.answers());
    programs.assertServes(program);
  }
}
