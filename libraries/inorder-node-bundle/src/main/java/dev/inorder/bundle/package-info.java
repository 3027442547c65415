/** Loads the bundled node for {@code inorder-spring-boot-embedded}. It is no public API. */
@NullMarked
package dev.inorder.bundle;

import org.jspecify.annotations.NullMarked;
