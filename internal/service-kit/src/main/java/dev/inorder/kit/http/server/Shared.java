package dev.inorder.kit.http.server;

import java.util.function.Consumer;

/** What all requests of a server share. */
record Shared(
    Consumer<HttpEvent> events,
    BodyReader.Limits limits,
    ResponseMemory memory,
    LineStreams lines) {
  /** The heap is the process's, so all servers in it share these. */
  private static final BodyMemory BODIES = BodyMemory.ofHeap();

  private static final ResponseMemory RESPONSES = ResponseMemory.ofHeap();

  static Shared standard(Consumer<HttpEvent> events) {
    var limits = new BodyReader.Limits(BodyReader.DEADLINE, BODIES);
    return new Shared(events, limits, RESPONSES, new LineStreams(LineStreams.SILENCE));
  }
}
