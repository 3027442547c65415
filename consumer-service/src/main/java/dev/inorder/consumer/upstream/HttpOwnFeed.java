package dev.inorder.consumer.upstream;

import dev.inorder.kit.http.Response;

/** {@code POST /readers/{name}/fetch} of a producer in the same process. */
@FunctionalInterface
public interface HttpOwnFeed {
  Response fetch(String reader, byte[] body) throws InterruptedException;
}
