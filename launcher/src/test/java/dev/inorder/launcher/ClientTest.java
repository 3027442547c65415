package dev.inorder.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;

class ClientTest {
  @Test
  void whoIsInterruptedStaysSo() {
    var client = new Client(URI.create("http://127.0.0.1:1"));
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> client.get("/"))
        .hasMessage("interrupted while waiting for the response");
    assertThat(Thread.interrupted()).isTrue();
  }
}
