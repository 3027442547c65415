package dev.inorder.spring;

import dev.inorder.client.Worker;

/** What the starter measures. The defaults are for applications without Micrometer. */
interface Metrics {
  Metrics NONE = new Metrics() {};

  default void appended(String result) {}

  default Worker.Listener listener(String subscription) {
    return new Worker.Listener() {};
  }
}
