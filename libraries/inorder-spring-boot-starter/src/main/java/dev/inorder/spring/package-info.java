/**
 * Inorder for Spring Boot 3.5 and 4: inject {@link dev.inorder.spring.InorderOutbox} to append
 * events, and annotate methods with {@link dev.inorder.spring.InorderHandler} to handle them.
 */
@NullMarked
package dev.inorder.spring;

import org.jspecify.annotations.NullMarked;
