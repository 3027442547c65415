package dev.inorder.system.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.Needed;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The libraries of {@code build/packages}, installed once in a folder outside the checkout. */
public final class Packages extends Needed {
  public static final String NEEDED =
      "the Python and TypeScript packages (build/packages), and their tools (see CONTRIBUTING.md)";

  private static final Path HOME = StackTest.HOME.toAbsolutePath().normalize();
  static final String PYTHON = System.getenv().getOrDefault("INORDER_PYTHON", "python3");

  static final Path ARCHIVES = HOME.resolve("target/packages");
  private static Optional<Path> installed = Optional.empty();

  public Packages() {
    super(NEEDED);
  }

  @Override
  protected boolean isThere() {
    return areBuilt();
  }

  public static boolean areBuilt() {
    return Files.exists(ARCHIVES)
        && succeeds("npm", "--version")
        && succeeds(PYTHON, "-c", "import httpx, opentelemetry, psycopg, pydantic");
  }

  /** The TypeScript package with its tests, and with the ORMs and tools that those pin. */
  static synchronized Path frameworks() {
    var frameworks = folder().resolve("typescript");
    if (!Files.exists(frameworks.resolve("worker.mjs"))) {
      run(
          folder(),
          """
          mkdir -p typescript && cd typescript
          tar -C "$CHECKOUT/libraries/typescript/test" --exclude node_modules --exclude target -cf - . | tar -xf -
          npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error
          npm install --no-save --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error "$CHECKOUT"/target/packages/inorder-[0-9]*.tgz
          npm run build
          cp ../worker.mjs .
          """,
          Map.of());
    }
    return frameworks;
  }

  /** Programs in this folder find both packages. It also has the workers and Python's tests. */
  static synchronized Path folder() {
    if (installed.isEmpty()) {
      try {
        installed = Optional.of(install(Files.createTempDirectory("inorder-packages")));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return installed.get();
  }

  private static Path install(Path folder) {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> run(folder, "rm -rf \"$PWD\"", Map.of())));
    run(
        folder,
        """
        "$PYTHON" -m pip install --quiet --no-index --no-deps --target . "$CHECKOUT"/target/packages/python/inorder-*.whl
        echo '{"private": true}' > package.json
        npm install --no-audit --no-fund --loglevel=error "$CHECKOUT"/target/packages/inorder-[0-9]*.tgz
        cp -R "$CHECKOUT"/{testing/system-tests/src/test/workers/*,libraries/python/tests} .
        """,
        Map.of());
    return folder;
  }

  /**
   * Returns the output of a script that must succeed. It has {@code $CHECKOUT} and {@code $PYTHON}.
   */
  static String run(Path folder, String script, Map<String, String> variables) {
    var builder = new ProcessBuilder("bash", "-ec", script).directory(folder.toFile());
    builder.environment().putAll(variables);
    builder.environment().putAll(Map.of("CHECKOUT", HOME.toString(), "PYTHON", PYTHON));
    try {
      var process = builder.redirectErrorStream(true).start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue()).as("%s%n%s", script, output).isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
