/** The readers of the feed, and how far each has come. */
@NullMarked
package dev.inorder.producer.reader;

import org.jspecify.annotations.NullMarked;
