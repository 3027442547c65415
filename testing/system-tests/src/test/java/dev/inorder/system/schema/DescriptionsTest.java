package dev.inorder.system.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import dev.inorder.system.schema.Catalog.Column;
import dev.inorder.system.schema.Catalog.Kind;
import dev.inorder.system.schema.Catalog.Relation;
import java.util.List;
import org.junit.jupiter.api.Test;

class DescriptionsTest {
  private static final Relation NOTE =
      new Relation(Kind.TABLE, "note", List.of(new Column("id", "TEXT")), List.of(), "", List.of());

  @Test
  void tableWithoutDescriptionIsReported() {
    assertThat(mismatches("note@postgres: A note.")).containsExactly("note has no description");
  }

  @Test
  void descriptionWithoutTableOrColumnIsReported() {
    assertThat(
            mismatches("note: A note.\n  id, age: Old.\n  size@postgres: Big.\nmemo@sqlit: Gone."))
        .containsExactly(
            "note.age is described, but does not exist",
            "memo@sqlit is described, but does not exist");
  }

  @Test
  void secondDescriptionIsRejected() {
    assertThatThrownBy(() -> mismatches("note: One.\nnote@sqlite: Two."))
        .hasMessageContaining("a second description of note");
  }

  private static List<String> mismatches(String source) {
    return Descriptions.parse(source, Engine.SQLITE)
        .mismatches(new Catalog(List.of(NOTE), List.of()));
  }
}
