/**
 * The records and pure rules that several features share. They use no other package of the
 * consumer.
 */
@NullMarked
package dev.inorder.consumer.model;

import org.jspecify.annotations.NullMarked;
