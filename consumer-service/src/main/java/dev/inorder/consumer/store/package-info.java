/**
 * The schema and the tables that several features share. The migrations and SQL functions are this
 * package's resources.
 */
@NullMarked
package dev.inorder.consumer.store;

import org.jspecify.annotations.NullMarked;
