/** Runs an Inorder node inside a Spring Boot application. */
@NullMarked
package dev.inorder.spring.embedded;

import org.jspecify.annotations.NullMarked;
