/**
 * Numbers the committed events, serves them to readers by cursor, and records how far each reader
 * has come.
 */
@NullMarked
package dev.inorder.producer.feed;

import org.jspecify.annotations.NullMarked;
