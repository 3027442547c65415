package dev.inorder.kit.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  private static final Secrets SECRETS = new Secrets(List.of("k3/y&é Q=Zx81Lm0Pw", "p%2Fin", "ab"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "k3/y&é Q=Zx81Lm0Pw",
        "K3/Y&É Q=ZX81LM0PW",
        "k3%2Fy%26%C3%A9+Q%3dZx81Lm0Pw",
        "k3%252Fy%2526%25C3%25A9%2520Q%253DZx81Lm0Pw",
        "k3&#x2F;y&amp;&#233; Q&equals;Zx81Lm0Pw",
        "k3\\/y\\u0026\\u00e9 Q\\u003dZx81Lm0Pw",
        "k3\\\\\\/y\\u0026amp;%C3%A9 Q=Zx81Lm0Pw",
        "k3/y&é Q=Zx8",
        "Q=Zx81Lm0Pw",
        "p%2Fin",
        "p/in"
      })
  void secretIsHiddenHoweverItIsQuoted(String quoted) {
    assertThat(SECRETS.hide("no <" + quoted + "> here")).isEqualTo("no <***> here");
  }

  @Test
  void beginningOfASecretIsHiddenWhereTheTextWasCut() {
    assertThat(SECRETS.hide("no k3/y&é")).isEqualTo("no ***");
    assertThat(SECRETS.hide("no k3%2Fy%2")).isEqualTo("no ***%2");
    assertThat(SECRETS.hide("no k3/y... here")).isEqualTo("no ***... here");
    assertThat(SECRETS.hide("no k3/y&é Q=Zx81Lm0Pw", 5)).isEqualTo("no ***");
  }

  @Test
  void otherTextStaysAsItIs() {
    var text = "about 100% &amp; %ff%80 \\uZZZZ &#xfffff; &#999999; 订单 İ \\";

    assertThat(SECRETS.hide(text)).isEqualTo(text);
  }
}
