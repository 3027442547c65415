package dev.inorder.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
  private static final String OLD = "0123456789abcdef";
  private static final String NEW = "fedcba9876543210";

  @Test
  void aRoleMayHaveSeveralTokensAndATokenSeveralRoles() {
    var tokens = Tokens.parse("relay:%s,\nrelay:%s\nOperate:%s\n".formatted(OLD, NEW, NEW));
    assertThat(tokens.orElseThrow().grants(OLD))
        .map(Tokens.Grant::role)
        .containsExactly(Role.RELAY);
    assertThat(tokens.orElseThrow().grants(NEW))
        .map(Tokens.Grant::role)
        .containsExactly(Role.RELAY, Role.OPERATE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0123456789abcde", "0123456789abcdef ", "0123456789ABCDEF"})
  void anotherTokenHasNoRole(String other) {
    assertThat(Tokens.parse("write:" + OLD).orElseThrow().grants(other))
        .map(Tokens.Grant::role)
        .isEmpty();
  }

  /** An empty list above all: it would let in everybody. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "0123456789abcdef",
        "anybody:0123456789abcdef",
        "read:short",
        "relay:orders:0123456789abcdef",
        "relay::0123456789abcdef",
        "read:9ba75bdb-67d0-40af-965d-4caadd4c52d1:0123456789abcdef",
        "read: 0123456789abcdef",
        "read:0123456789abcdef;",
        "read:0123456789abcdef,,write:0123456789abcdef,"
      })
  void anythingElseIsNoList(String text) {
    assertThat(Tokens.parse(text)).isEmpty();
  }
}
