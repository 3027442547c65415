package dev.inorder.bundle;

import static java.util.Objects.requireNonNull;

import dev.inorder.nodeapi.NodeHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.sql.DriverManager;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes in the bundle's folder. It reads them straight from the jar, because a URL
 * connection and a failed search of the JDK for each class would slow the application's start.
 */
final class BundleLoader extends URLClassLoader {
  static final String ENTRY = "dev.inorder.node.GuestSetup";

  private static final String FOLDER = "META-INF/inorder/node/";

  static {
    registerAsParallelCapable();
  }

  /** All contexts of a JVM share the classes, so that only the first start loads them. */
  static final BundleLoader SHARED = open();

  /** It stays open as long as the classes exist. It is null if the bundle is unpacked. */
  private final @Nullable JarFile jar;

  private final CodeSource origin;

  private BundleLoader(URL folder, @Nullable JarFile jar) {
    super("inorder", new URL[] {folder}, getPlatformClassLoader());
    this.jar = jar;
    this.origin = new CodeSource(folder, new CodeSigner[0]);
  }

  @SuppressWarnings("deprecation") // A URI cannot resolve a path against a jar: URL.
  private static BundleLoader open() {
    // DriverManager looks for drivers only once, and must do that in the application's class
    // loader.
    DriverManager.getDrivers();
    var url =
        requireNonNull(
            BundleLoader.class.getResource("/" + file(ENTRY)),
            "inorder-node-bundle lacks the node; build it with mvn package");
    try {
      var connection = url.openConnection();
      connection.setUseCaches(false);
      return new BundleLoader(
          new URL(url, "../../../"),
          connection instanceof JarURLConnection inJar ? inJar.getJarFile() : null);
    } catch (IOException e) {
      throw new IllegalStateException("Cannot load the Inorder node from " + url, e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith("dev.inorder.nodeapi.")) {
      return NodeHost.class.getClassLoader().loadClass(name);
    }
    synchronized (getClassLoadingLock(name)) {
      var entry =
          jar == null || name.startsWith("java") || findLoadedClass(name) != null
              ? null
              : jar.getEntry(file(name));
      if (jar == null || entry == null) {
        return super.loadClass(name, resolve);
      }
      try (var in = jar.getInputStream(entry)) {
        var bytes = read(in);
        return defineClass(name, bytes, 0, bytes.length, origin);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  /** {@code readAllBytes} would allocate several times the size of a typical class. */
  private static byte[] read(InputStream in) throws IOException {
    var bytes = in.readNBytes(in.available());
    int next = in.read();
    if (next < 0) {
      return bytes;
    }
    var all = new ByteArrayOutputStream();
    all.write(bytes);
    all.write(next);
    in.transferTo(all);
    return all.toByteArray();
  }

  private static String file(String className) {
    return FOLDER + className.replace('.', '/') + ".class";
  }
}
