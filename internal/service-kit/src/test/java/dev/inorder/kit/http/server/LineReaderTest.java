package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.http.RequestRejected;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
  @Test
  void linesThatArrivedTogetherComeTogetherAndTheLastNeedNotBeEnded() throws IOException {
    assertThat(groups(arriving("a\nb", "c\nd\n", "e"))).isEqualTo(List.of("a", "bc d", "e"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "\n\n\n", "\n\r\n"})
  void emptyLinesAreNothing(String text) throws IOException {
    assertThat(groups(arriving(text))).isEmpty();
    assertThat(groups(arriving("a" + text + "\nb\n" + text))).isEqualTo(List.of("a b"));
  }

  @Test
  void blankLinesAreIgnoredWhateverTheirLength() throws IOException {
    assertThat(groups(arriving("\uFEFF\r\n \t\r\r\na\n  "))).containsExactly("a");
    assertThat(groups(arriving(" ".repeat(100_000) + "\na\nb"))).containsExactly("a", "b");
    assertThat(groups(arriving(" \n".repeat(100_000) + "a"))).containsExactly("a");
  }

  @Test
  void aGroupIsBounded() throws IOException {
    var reader = new LineReader(arriving("x\n".repeat(2_500)), BodyMemory.ofHeap());
    assertThat(reader.next()).hasSize(1_000);
    assertThat(reader.next()).hasSize(1_000);
    assertThat(reader.next()).hasSize(500);
    assertThat(reader.next()).isEmpty();
  }

  @Test
  void aLineMayBeAsLongAsItMayBe() throws IOException {
    var longest = "x".repeat(LineReader.LONGEST);
    assertThat(groups(arriving("a\n" + longest + "\nb\n" + longest)))
        .isEqualTo(List.of("a", longest, "b", longest));
  }

  @Test
  void aLineThatIsTooLongIsRefusedOnceThoseBeforeItAreRead() throws IOException {
    var reader =
        new LineReader(
            arriving("a\n" + "x".repeat(LineReader.LONGEST + 1) + "\nb\n"), BodyMemory.ofHeap());
    assertThat(reader.next()).hasSize(1);
    assertThatThrownBy(reader::next)
        .isInstanceOfSatisfying(
            RequestRejected.class,
            e -> assertThat(e.problem().code()).isEqualTo("payload_too_large"));
  }

  @ParameterizedTest
  @ValueSource(ints = {100_000, LineReader.LONGEST})
  void longLinesShareTheWorkingMemory(int bytes) throws IOException {
    var memory = new BodyMemory(bytes * 3 / 2, Duration.ZERO, Duration.ZERO);
    var line = "x".repeat(bytes);
    var one = new LineReader(arriving(line), memory);
    var other = new LineReader(arriving(line), memory);
    var first = one.next();
    var second = other.next();

    assertThatThrownBy(() -> one.process(first, ignored -> other.process(second, List::size)))
        .isInstanceOf(RequestRejected.class);
    int processed = other.process(second, List::size);
    assertThat(processed).isEqualTo(1);
  }

  /** The lines of each group, put together with spaces. */
  private static List<String> groups(InputStream in) throws IOException {
    var reader = new LineReader(in, BodyMemory.ofHeap());
    List<String> groups = new ArrayList<>();
    for (var group = reader.next(); !group.isEmpty(); group = reader.next()) {
      groups.add(String.join(" ", group.stream().map(line -> new String(line, UTF_8)).toList()));
    }
    return groups;
  }

  /** A body that arrives in parts. */
  private static InputStream arriving(String... parts) {
    InputStream all = InputStream.nullInputStream();
    for (var part : parts) {
      all = new SequenceInputStream(all, new ByteArrayInputStream(part.getBytes(UTF_8)));
    }
    return all;
  }
}
