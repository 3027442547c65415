/** Dispatch state in memory, for the one process that owns a SQLite file. */
@NullMarked
package dev.inorder.producer.relay.sqlite;

import org.jspecify.annotations.NullMarked;
