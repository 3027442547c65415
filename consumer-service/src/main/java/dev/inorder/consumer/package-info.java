/**
 * The wiring of the consumer. ConsumerService builds what the process has once, and SourcePipeline
 * what each source has.
 */
@NullMarked
package dev.inorder.consumer;

import org.jspecify.annotations.NullMarked;
