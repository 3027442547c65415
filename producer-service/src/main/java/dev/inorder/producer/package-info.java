/**
 * The wiring of the producer: its entry point, settings and telemetry. No other package uses it.
 */
@NullMarked
package dev.inorder.producer;

import org.jspecify.annotations.NullMarked;
