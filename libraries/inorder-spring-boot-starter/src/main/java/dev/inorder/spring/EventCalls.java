package dev.inorder.spring;

import dev.inorder.client.ReceivedEvent;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/** Finds the methods of {@link ReceivedEvent} that a class's code calls. */
final class EventCalls extends ClassVisitor {
  private static final String EVENT = Type.getInternalName(ReceivedEvent.class);

  private final Set<String> names = new HashSet<>();

  private EventCalls() {
    super(SpringAsmInfo.ASM_VERSION);
  }

  /** Their names; none if the class file cannot be read. */
  static Set<String> in(Class<?> type) {
    var calls = new EventCalls();
    try (var file =
        new ClassPathResource(ClassUtils.getClassFileName(type), type).getInputStream()) {
      new ClassReader(file).accept(calls, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return calls.names;
    } catch (IOException | IllegalArgumentException e) {
      return Set.of();
    }
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String type,
      @Nullable String signature,
      String @Nullable [] thrown) {
    return new MethodVisitor(api) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String descriptor, boolean isInterface) {
        if (owner.equals(EVENT)) {
          names.add(called);
        }
      }
    };
  }
}
