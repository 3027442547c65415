package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.ParkedFlow;

/** What happens to the reading of an upstream. */
public sealed interface UpstreamEvent {
  /** The first fetch has succeeded, or the first after a failure. */
  record Connected() implements UpstreamEvent {}

  /** Fetching has begun to fail, or fails for another reason. */
  record Failing(String message) implements UpstreamEvent {}

  /** The filter was widened or the producer restored, so events are read again. */
  record Rereading() implements UpstreamEvent {}

  /** The filter names a type that the producer does not have. */
  record TypeUnknown(String type) implements UpstreamEvent {}

  record FlowParked(ParkedFlow flow) implements UpstreamEvent {}

  record DefinitionRefused(String type, String detail) implements UpstreamEvent {}
}
