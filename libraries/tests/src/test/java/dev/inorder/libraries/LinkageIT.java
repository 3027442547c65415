package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.Outbox;
import dev.inorder.event.Event;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.spring.embedded.EmbeddedNode;
import dev.inorder.test.InorderTester;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The libraries are compiled against the latest Spring Boot, so the compiler may silently choose an
 * overload that an application's older Spring, Micrometer or Jackson lacks.
 */
@Tag("proof")
class LinkageIT {
  /** These are loaded only on the other Spring Boot. */
  private static final String UNUSED =
      System.getProperty("expected.boot", "").startsWith("3.")
          ? ".*/(Boot4Health|Jackson3Mapper).*"
          : ".*/Boot3Health.*";

  @ParameterizedTest
  @ValueSource(
      classes = {
        Event.class,
        FlowType.class,
        Outbox.class,
        InorderOutbox.class,
        EmbeddedNode.class,
        InorderTester.class
      })
  void everyMemberThatALibraryUsesExists(Class<?> library) throws Exception {
    var jar = Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<MemberRefEntry> used = new ArrayList<>();
    try (var zip = FileSystems.newFileSystem(jar);
        var files = Files.walk(zip.getPath("/"))) {
      for (var file : files.toList()) {
        if (file.toString().endsWith(".class") && !file.toString().matches(UNUSED)) {
          for (var entry : ClassFile.of().parse(file).constantPool()) {
            if (entry instanceof MemberRefEntry member
                && !member.owner().asInternalName().matches("java/.*|\\[.*")) {
              used.add(member);
            }
          }
        }
      }
    }

    assertThat(used).isNotEmpty();
    assertThat(used).filteredOn(member -> !has(member.owner(), member)).isEmpty();
  }

  private static boolean has(ClassEntry owner, MemberRefEntry member) {
    try (var file = ClassLoader.getSystemResourceAsStream(owner.asInternalName() + ".class")) {
      return file != null && has(ClassFile.of().parse(file.readAllBytes()), member);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean has(ClassModel type, MemberRefEntry member) {
    return Stream.concat(
                type.methods().stream()
                    .map(method -> "" + method.methodName() + method.methodType()),
                type.fields().stream().map(field -> "" + field.fieldName() + field.fieldType()))
            .anyMatch(("" + member.name() + member.type())::equals)
        || Stream.concat(type.superclass().stream(), type.interfaces().stream())
            .anyMatch(parent -> has(parent, member));
  }
}
