package dev.inorder.flowtypes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.Data;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.types.FlowFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlowFilesTest {
  @TempDir Path home;

  @Test
  void folderInMemoryHasTheSameLimitOfFiles() throws IOException {
    var root = Path.of("flows").toAbsolutePath();
    Map<Path, byte[]> files = new HashMap<>();
    IntStream.range(0, 5_000).forEach(i -> files.put(root.resolve(i + ".yaml"), new byte[0]));
    assertThat(FlowFolder.inMemory(root, files).list(root)).hasSize(5_000);

    files.put(root.resolve("more.yaml"), new byte[0]);
    assertThatThrownBy(() -> FlowFolder.inMemory(root, files).list(root))
        .hasMessageContaining("more than 5000");
  }

  @Test
  void everyVisibleFileInAndBelowTheFolderIsRead() throws IOException {
    write("a.yml", "type: a");
    write("billing/deep/b.JSON", "{\"type\":\"b\"}");
    write("._a.yml", "junk");
    write("..data/a.yml", "type: a");
    write("README.md", "junk");
    write("samples/paid.json", "{\"total\":1}");
    write("schemas/unused.json", "{\"type\":\"object\",\"required\":[\"a\"]}");
    Files.createSymbolicLink(home.resolve("flows/billing/loop"), home.resolve("flows"));
    assertThat(read())
        .extracting(file -> file.type().orElseThrow().name())
        .containsExactly("a", "b");

    var third = write("billing/c.yaml", "typ: c");
    assertThat(fault()).startsWith(third + ":1: unknown key");
    write("billing/c.yaml", "type: a");
    assertThat(fault()).contains("c.yaml", "a.yml");
  }

  @Test
  void shippedDefinitionsLoad() {
    assertThat(FlowFiles.read(Path.of("../../flows")))
        .extracting(file -> file.type().orElseThrow().name())
        .contains("agent_run", "order");
  }

  @Test
  void referencedFilesAreBundledEachInItsOwnDraft() throws IOException {
    var file =
        write("billing/t.yaml", "type: t\nevents: { e: { 1: { $ref: ../schemas/parcel.json } } }");
    write(
        "schemas/parcel.json",
        """
        {"$schema": "http://json-schema.org/draft-07/schema#", "$id": "https://shop.example/parcel.json",
         "properties": {"size": {"items": [{"$ref": "https://shop.example/length.json"}]}, "inner": {"$ref": "#"},
           "name": {"$ref": "my%20name.yaml"}, "to": {"$ref": "api.yaml#/components/schemas/Address"}}}
        """);
    write("schemas/length.json", "{\"$id\": \"https://shop.example/length.json\", \"minimum\": 0}");
    write("schemas/my name.yaml", "type: string");
    write(
        "schemas/api.yaml",
        """
        openapi: 3.0.3
        info: { description: %s }
        components:
          schemas:
            Address: { nullable: true, allOf: [$ref: '#/components/schemas/Text'] }
            Text: { type: string }
        """
            .formatted("x".repeat(70_000)));

    assertThat(read()).hasSize(1);
    var bundled = FlowFiles.read(file).getFirst().type().orElseThrow();
    var stored = DefinitionTest.parse(bundled.json());
    assertThat(stored.json()).isEqualTo(bundled.json());
    assertThat(
            stored
                .validate(
                    new Kind("t.e"),
                    1,
                    Data.of(
                        "{\"size\":[1,-1],\"to\":null,\"inner\":{\"size\":[-1],\"to\":1,\"name\":1}}"))
                .faults())
        .extracting(Fault::pointer)
        .containsExactlyInAnyOrder(
            "/payload/inner/size/0", "/payload/inner/to", "/payload/inner/name");
  }

  @Test
  void descriptionsMakeWayForRules() throws IOException {
    write("t.yaml", "type: t\nevents: { e: { 1: { $ref: a.yaml } } }");
    write(
        "a.yaml",
        "properties: { description: { minLength: 1, description: %s } }"
            .formatted("x".repeat(70_000)));
    assertThat(read().getFirst().type().orElseThrow().json())
        .contains("\"description\":{\"minLength\":1}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
minLenght: 1 | /properties/a/minLenght: unknown keyword
pattern: (?<=a)b | /properties/a/pattern: the pattern's (?<=
type: strng | /properties/a/type
nullable: true, allOf: [{ minimum: a }] | /properties/a/allOf/0/minimum
items: [{ typ: 1 }] | /properties/a/items/0/typ
$ref: none.json | there is no file
$ref: '#/none' | does not exist
$ref: ../outside.json | is outside the folder
$ref: 'http://127.0.0.1:9/a.json' | never fetched
$ref: '#/properties/a' | cycle
$schema: 'http://json-schema.org/draft-03/schema#' | is not supported
$schema: 'http://json-schema.org/draft-07/schema#', prefixItems: [] | no effect in draft-07
""")
  void faultInAReferencedFileNamesThatFile(String keywords, String cause) throws IOException {
    write("../outside.json", "{}");
    write("t.yaml", "type: t\nevents: { e: { 1: { $ref: a.yaml } } }");
    var schema = write("a.yaml", "properties:\n  a: { %s }".formatted(keywords));
    assertThat(fault()).startsWith(schema + ":2: ").contains(cause);
  }

  private List<FlowFile> read() {
    return FlowFiles.withUniqueNames(FlowFiles.read(home.resolve("flows")));
  }

  private String fault() {
    return read().stream().flatMap(file -> file.fault().stream()).collect(joining("\n"));
  }

  private Path write(String name, String text) throws IOException {
    var file = home.resolve("flows").resolve(name).normalize();
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
