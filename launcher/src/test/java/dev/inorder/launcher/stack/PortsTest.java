package dev.inorder.launcher.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.stack.Stack.Ports;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortsTest {
  @Test
  void portsAreBelowTheEphemeralRangeAndNotRepeated() {
    assertThat(Stream.generate(Ports::next).limit(100))
        .doesNotHaveDuplicates()
        .allMatch(port -> port > 1_023 && port < 32_768);
  }
}
