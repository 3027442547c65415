package dev.inorder.system;

import dev.inorder.launcher.client.Service;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the only services of a {@link StackTest} that need a process of their own; see {@link
 * MixedStack}. A method's annotation replaces that of its class. Without one, all three get a
 * process.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Processes {
  Service[] value();
}
