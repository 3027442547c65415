package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SealTest {
  private static final Instant SEALED = Instant.ofEpochSecond(1_614_265_330);
  private static final String QUERY = "mark=1.2.A2";
  private static final String TEXT = "{\"test\": 2432232314}";
  private static final byte[] BODY = TEXT.getBytes(UTF_8);
  private static final SealingSecret SECRET = secret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
  private static final SealingSecret OTHER = secret("whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA");
  private static final Seal SEAL = Seal.of(QUERY, TEXT, SEALED, SECRET);

  /** The example that Standard Webhooks gives. */
  @Test
  void aSignatureIsThatOfTheSpecification() {
    assertThat(SECRET.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", SEALED.getEpochSecond(), BODY))
        .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
  }

  @Test
  void anyOfSeveralSecretsAndOfSeveralSignaturesWillDo() {
    assertThat(SEAL.holds(SEALED, QUERY, BODY, List.of(OTHER, SECRET))).isTrue();
    var two = OTHER.sign(SEAL.id(), SEALED.getEpochSecond(), BODY) + " " + SEAL.signature();
    assertThat(holds(new Seal(SEAL.id(), SEAL.second(), two))).isTrue();
  }

  @Test
  void aSealOfAnythingElseDoesNotHold() {
    assertThat(SEAL.holds(SEALED, QUERY, BODY, List.of(OTHER))).isFalse();
    assertThat(SEAL.holds(SEALED, QUERY, "{}".getBytes(UTF_8), List.of(SECRET))).isFalse();
    assertThat(SEAL.holds(SEALED, "mark=1.3.A3", BODY, List.of(SECRET))).isFalse();
    assertThat(holds(new Seal("msg", SEAL.second(), SEAL.signature()))).isFalse();
    assertThat(holds(new Seal(SEAL.id(), "1614265331", SEAL.signature()))).isFalse();
    var otherVersion = SEAL.signature().replace("v1,", "v2,");
    assertThat(holds(new Seal(SEAL.id(), SEAL.second(), otherVersion))).isFalse();
  }

  /** Whoever knows no secret can only choose an id for which a signature exists. */
  @Test
  void anotherQueryNeedsAnotherId() {
    assertThat(Seal.of("mark=1.3.A3", TEXT, SEALED, SECRET).id()).isNotEqualTo(SEAL.id());
    assertThat(Seal.of(QUERY, TEXT, SEALED.plusSeconds(1), OTHER).id()).isEqualTo(SEAL.id());
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1})
  void itHoldsForFiveMinutesInBothDirections(long sign) {
    var edge = SEALED.plus(Duration.ofMinutes(5 * sign));
    assertThat(SEAL.holds(edge, QUERY, BODY, List.of(SECRET))).isTrue();
    assertThat(SEAL.holds(edge.plusSeconds(sign), QUERY, BODY, List.of(SECRET))).isFalse();
  }

  @Test
  void itIsReadOnlyWhereAllOfItIsThere() {
    var headers = SEAL.headers();
    assertThat(Seal.read(name -> Optional.ofNullable(headers.get(name)))).hasValue(SEAL);
    for (var missing : headers.keySet()) {
      assertThat(
              Seal.read(name ->
                  Optional.ofNullable(headers.get(name)).filter(ignored -> !name.equals(missing))))
          .isEmpty();
    }
    assertThat(Seal.read(ignored -> Optional.of("99999999999999999999"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "whsec_",
        "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLa",
        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaS!"
      })
  void anythingElseIsNoSecret(String text) {
    assertThat(SealingSecret.parse(text)).isEmpty();
    assertThat(SealingSecret.parseAll("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw," + text)).isEmpty();
    assertThat(SealingSecret.parseAll(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"23, false", "24, true", "64, true", "65, false"})
  void aSecretHasSoManyBytes(int bytes, boolean isOne) {
    var text = "whsec_" + Base64.getEncoder().encodeToString(new byte[bytes]);
    assertThat(SealingSecret.parse(text).isPresent()).isEqualTo(isOne);
  }

  @Test
  void severalSecretsAreSeparatedByCommasOrLines() {
    var one = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    assertThat(SealingSecret.parseAll(one + "," + one + "\n" + one + "\n").orElseThrow())
        .hasSize(3);
  }

  private static boolean holds(Seal seal) {
    return seal.holds(SEALED, QUERY, BODY, List.of(SECRET));
  }

  private static SealingSecret secret(String text) {
    return SealingSecret.parse(text).orElseThrow();
  }
}
