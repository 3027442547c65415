/**
 * Lets one consumer serve several sources: finds the pipeline for a request, and isolates a source
 * whose database fails.
 */
@NullMarked
package dev.inorder.consumer.registry;

import org.jspecify.annotations.NullMarked;
