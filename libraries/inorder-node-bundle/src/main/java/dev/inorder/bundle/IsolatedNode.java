package dev.inorder.bundle;

import dev.inorder.nodeapi.NodeHost;
import dev.inorder.nodeapi.PreparedNode;
import java.lang.reflect.InvocationTargetException;

/**
 * Loads the node in a class loader that shares only the JDK and {@code dev.inorder.nodeapi} with
 * the application, so that their versions of Jetty, Jackson and Logback never meet.
 */
public final class IsolatedNode {
  private static boolean isLoaded;

  private IsolatedNode() {}

  /**
   * Reads a node's settings.
   *
   * @throws PreparedNode.CannotStart if a property or a flow type is faulty
   */
  public static synchronized PreparedNode prepare(NodeHost host) {
    return (PreparedNode) create(BundleLoader.ENTRY, host);
  }

  /**
   * Loads the classes that a node with such settings needs. It connects to nothing. It never runs
   * beside a start, because two threads that initialise the same classes can deadlock.
   */
  public static synchronized void warmUp(NodeHost host) {
    if (!isLoaded) {
      create("dev.inorder.node.GuestWarmUp", host);
    }
  }

  /** Libraries find their parts through the thread's class loader. */
  private static Object create(String className, NodeHost host) {
    isLoaded = true;
    var loader = BundleLoader.SHARED;
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return loader.loadClass(className).getConstructor(NodeHost.class).newInstance(host);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException("The embedded Inorder node failed", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot load the Inorder node from inorder-node-bundle", e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
