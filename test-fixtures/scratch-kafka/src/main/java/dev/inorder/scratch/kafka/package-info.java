/** The broker that tests run on. */
@NullMarked
package dev.inorder.scratch.kafka;

import org.jspecify.annotations.NullMarked;
