package dev.inorder.bundle;

import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.DriverManager;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A running node in a class loader that shares only the JDK with the application, so that their
 * versions of Jetty, Jackson and Logback never meet. It calls {@code dev.inorder.node.GuestNode}.
 */
public final class IsolatedNode implements AutoCloseable {
  private static final int JAVA_VERSION = 21;
  private static final String CLASS = "dev.inorder.node.GuestNode";

  private final Object node;

  private IsolatedNode(Object node) {
    this.node = node;
  }

  /** All contexts of a JVM share the classes, so that only the first start loads them. */
  private static final class Bundle {
    static final ClassLoader LOADER = open();

    private static ClassLoader open() {
      var file = CLASS.replace('.', '/') + ".class";
      var url =
          Objects.requireNonNull(
              IsolatedNode.class.getResource("/META-INF/inorder/node/" + file),
              "inorder-node-bundle lacks the node; build it with mvn package");
      // It looks for drivers only once, and must do that in the application's class loader.
      DriverManager.getDrivers();
      try {
        var folder = new URL(url, "../../../");
        return new URLClassLoader(
            "inorder", new URL[] {folder}, ClassLoader.getPlatformClassLoader());
      } catch (MalformedURLException e) {
        throw new IllegalStateException("Cannot load the Inorder node from " + url, e);
      }
    }
  }

  private interface Call {
    Object run() throws ReflectiveOperationException;
  }

  /** Throws if this Java is too old for the node. */
  public static void requireRuntime() {
    int version = Runtime.version().feature();
    if (version < JAVA_VERSION) {
      throw new IllegalStateException(
          "The embedded Inorder node needs Java %d, but this is Java %d. Use a newer runtime, or set inorder.embedded.enabled=false and run `inorder node` beside the application"
              .formatted(JAVA_VERSION, version));
    }
  }

  /**
   * Starts a node.
   *
   * @param file the keys of a node's file, as maps, lists and single values
   * @throws IllegalArgumentException if a property, a flow type, a port or the database prevents it
   */
  public static IsolatedNode start(Map<String, Object> file) {
    return new IsolatedNode(
        isolated(
            () -> Bundle.LOADER.loadClass(CLASS).getMethod("start", Map.class).invoke(null, file)));
  }

  /** The address of the {@code producer}, the {@code consumer} or the {@code console}. */
  public URI url(String port) {
    return URI.create((String) call(port + "Url"));
  }

  /**
   * Exchanges wake-ups with the application. Both return at once.
   *
   * @param workers wakes a subscription's worker, and says whether there is one
   * @return what to run after a commit with new events
   */
  public Runnable connect(Predicate<String> workers) {
    return (Runnable)
        isolated(() -> node.getClass().getMethod("connect", Predicate.class).invoke(node, workers));
  }

  /** Why it is not ready, if it is not. */
  public Optional<String> fault() {
    return ((Optional<?>) call("fault")).map(String.class::cast);
  }

  /** Why fetching fails, by the name of each upstream where it does. */
  @SuppressWarnings("unchecked")
  public Map<String, String> failingUpstreams() {
    return (Map<String, String>) call("failingUpstreams");
  }

  /** Whether a kind names one of the node's own flow types, but none of its events. */
  public boolean isUnknown(String kind) {
    return (Boolean)
        isolated(() -> node.getClass().getMethod("isUnknown", String.class).invoke(node, kind));
  }

  @Override
  public void close() {
    call("close");
  }

  private Object call(String method) {
    return isolated(() -> node.getClass().getMethod(method).invoke(node));
  }

  /** Libraries find their parts through the thread's class loader, which new threads inherit. */
  private static Object isolated(Call call) {
    var loader = Bundle.LOADER;
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return call.run();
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
