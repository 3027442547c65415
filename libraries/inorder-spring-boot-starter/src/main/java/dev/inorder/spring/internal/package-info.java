/** What the starter shares with the embedded node and the test kit. It is no public API. */
@NullMarked
package dev.inorder.spring.internal;

import org.jspecify.annotations.NullMarked;
