/** Numbers PostgreSQL's events, whose positions are not in commit order. */
@NullMarked
package dev.inorder.producer.feed.postgres;

import org.jspecify.annotations.NullMarked;
