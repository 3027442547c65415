package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.inorder.event.Document.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every document of the corpus, with the answer that is written beside it. */
class DocumentsTest {
  /** What a fault adds to its rule: the position, and the causes that JsonTypeTest covers. */
  private static final String ADDITIONS =
      " at line \\d+, column \\d+.*|^must be a string, but is [a-z ]+; it |, but is [a-z ]+$";

  static List<Document> documents() throws IOException {
    return Document.all();
  }

  static List<Document> json() throws IOException {
    return documents().stream()
        .filter(document -> !document.answer().equals(new Answer.NotJson()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("documents")
  void aDocumentGetsTheAnswerBesideIt(Document document) {
    var isJson = StrictJson.read(document.utf8()) instanceof StrictJson.Reading.Read;
    var answer = Document.answer(EventReader.read(document.utf8()));

    assertThat(isJson ? answer : new Answer.NotJson()).isEqualTo(document.answer());
    if (!isJson) {
      assertThat(answer).isEqualTo(new Answer.NotAnEvent(List.of("")));
    }
  }

  @ParameterizedTest
  @MethodSource("json")
  void aDocumentGetsTheSameAnswerAsAnElementOfABatch(Document document) {
    var batch =
        "{\"events\":[1," + StrictJson.withoutBom(new String(document.utf8(), UTF_8)) + ",null]}";
    var fields = Fields.of(Texts.json(batch), Set.of("events"));
    var element = fields.elements("events", 3, 3).orElseThrow().get(1);

    assertThat(Document.answer(EventReader.read(element))).isEqualTo(document.answer());
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyFaultIsSaidInWords(Document document) {
    assertThat(faults(document.utf8()))
        .map(fault -> new Fault(fault.pointer(), fault.detail().replaceFirst(ADDITIONS, "")))
        .containsExactlyInAnyOrderElementsOf(document.faults());
  }

  @Test
  void syntaxErrorReportsItsLineAndColumn() {
    assertThat(faults("{\n  \"seq\": 1;\n}".getBytes(UTF_8)))
        .containsExactly(new Fault("", "is not valid JSON at line 2, column 11"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\ud800", "\\udfff", "\\ud800a", "\\ud800\\n", "\\ud800\\ud800"})
  void loneSurrogateInANameIsNamedAsTheCause(String name) {
    assertThat(faults(("{\"" + name + "\":1}").getBytes(UTF_8)))
        .extracting(Fault::detail)
        .singleElement(STRING)
        .endsWith(": a name must not contain a lone surrogate");
  }

  @Test
  void theCorpusHasDocumentsOfEveryAnswerAndNoneTwice() throws IOException {
    assertThat(documents()).hasSizeGreaterThan(300);
    assertThat(documents()).map(Document::toString).doesNotHaveDuplicates();
    assertThat(documents())
        .map(document -> document.answer().getClass().getSimpleName())
        .contains("AnEvent", "NotJson", "NotAnEvent");
  }

  private static List<Fault> faults(byte[] utf8) {
    return EventReader.read(utf8) instanceof EventReader.Reading.NotAnEvent(var faults)
        ? faults
        : List.of();
  }
}
