package dev.inorder.system.random;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;

/** A producer, by the ID that the consumer knows it by, and the application that appends to it. */
record Source(String id, Site site, Application application) {
  Client producer() {
    return site.client(Service.PRODUCER);
  }

  Database database() {
    return site.database();
  }

  @Override
  public String toString() {
    return site.toString();
  }
}
