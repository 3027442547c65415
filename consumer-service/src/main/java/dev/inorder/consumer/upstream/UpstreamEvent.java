package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.Parked;

/** What happens to the reading of an upstream. */
public sealed interface UpstreamEvent {
  /** The first fetch has succeeded, or the first after a failure. */
  record Reading() implements UpstreamEvent {}

  /** Fetching has begun to fail, or fails for another reason. */
  record Failing(String message) implements UpstreamEvent {}

  /** The filter was widened or the producer restored, so events are read again. */
  record Rewound() implements UpstreamEvent {}

  /** The filter names a type that the producer does not have. */
  record TypeUnknown(String type) implements UpstreamEvent {}

  record FlowParked(Parked flow) implements UpstreamEvent {}

  record DefinitionRefused(String type, String detail) implements UpstreamEvent {}
}
