/**
 * Tests for Spring Boot applications that use Inorder: annotate the test class with {@link
 * dev.inorder.test.AutoConfigureInorder}, and inject {@link dev.inorder.test.InorderTester}.
 */
@NullMarked
package dev.inorder.test;

import org.jspecify.annotations.NullMarked;
