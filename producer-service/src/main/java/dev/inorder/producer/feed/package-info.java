/** Numbers the committed events, and serves them to readers by cursor. */
@NullMarked
package dev.inorder.producer.feed;

import org.jspecify.annotations.NullMarked;
