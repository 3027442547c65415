package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.text.TextFile;
import dev.inorder.storage.postgres.TlsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Completes the TLS parameters of a URL, and refuses those that would have no effect.
 *
 * @param parameters in the driver's spelling; they are changed in place
 */
record UrlTls(Setting setting, Map<String, String> parameters) {
  private static final String ROOT = "sslrootcert";
  private static final String MODE = "sslmode";

  /** Applies what libpq assumes and the driver does not. */
  void addLibpqDefaults(Map<String, String> environment) {
    var driverHome = System.getProperty("user.home");
    var home = Path.of(environment.getOrDefault("HOME", driverHome));
    // Where the driver verifies the server by itself, its own file comes first.
    if (!has(ROOT) && !hasOtherFactory() && mode().startsWith("verify")) {
      addIfExists(ROOT, Path.of(driverHome, ".postgresql/root.crt"));
    }
    // That file may be for another server, and libpq then still connects unless TLS is required.
    if (!has(ROOT) && !hasOtherFactory() && (isEncrypted() || isSslTrue())) {
      addIfExists(ROOT, home.resolve(".postgresql/root.crt"));
    }
    if (has(ROOT) && !has("sslcrl") && !has("sslcrldir") && !hasOtherFactory()) {
      addIfExists("sslcrl", home.resolve(".postgresql/root.crl"));
    }
    // To libpq, ssl=true means require. The driver's verify-full is kept wherever it can succeed.
    if (isSslTrue() && (has(MODE) ? !isEncrypted() : !has(ROOT) && !hasOtherFactory())) {
      parameters.put(MODE, "require");
    }
  }

  /** Whether the parameters say or imply how the connection is protected. */
  boolean namesMode() {
    return has(MODE) || isSslTrue() || is(ROOT, TlsSockets.SYSTEM);
  }

  private void addIfExists(String name, Path file) {
    if (Files.exists(file)) {
      parameters.put(name, file.toString());
    }
  }

  void check() {
    parameters.remove(ROOT, "");
    if ("disable".equals(parameters.remove("sslcertmode"))) {
      parameters.put("sslcert", "");
      parameters.put("sslkey", "");
    }
    if (is(ROOT, TlsSockets.SYSTEM)) {
      parameters.putIfAbsent(MODE, "verify-full");
      require(
          is(MODE, "verify-full"),
          "has sslrootcert=system, which needs sslmode=verify-full: anyone can get a certificate from a public authority");
    }
    require(
        !is("sslNegotiation", "direct") || isEncrypted(),
        "has sslnegotiation=direct, which needs sslmode=require, verify-ca or verify-full");
    require(
        !is("ssl_min_protocol_version", "TLSv1.3") || !is("ssl_max_protocol_version", "TLSv1.2"),
        "has an ssl_min_protocol_version above its ssl_max_protocol_version");
    if (hasOtherFactory()) {
      checkFactory(parameters.getOrDefault("sslfactory", ""));
    } else if (!is(MODE, "disable")) {
      checkFiles();
    }
  }

  private void checkFactory(String factory) {
    boolean ignoresRoot =
        is(ROOT, TlsSockets.SYSTEM)
            ? !factory.endsWith(".DefaultJavaSSLFactory")
            : factory.endsWith(".NonValidatingFactory");
    for (var name : Stream.concat(Stream.of(ROOT), TlsSockets.OWN_PARAMETERS.stream()).toList()) {
      require(
          !has(name) || (name.equals(ROOT) && !ignoresRoot),
          "has an sslfactory that would ignore %s; remove one of them".formatted(name));
    }
  }

  private void checkFiles() {
    require(
        (!has("sslcrl") && !has("sslcrldir")) || has(ROOT) || mode().startsWith("verify"),
        "has a revocation list, which needs sslrootcert");
    for (var name : List.of(ROOT, "sslcrl", "sslcrldir", "sslcert", "sslkey")) {
      if (has(name) && !(name.equals(ROOT) && is(ROOT, TlsSockets.SYSTEM))) {
        require(
            Setting.existing(parameters.getOrDefault(name, ""))
                .filter(Files::isReadable)
                .isPresent(),
            "has an %s that does not exist or cannot be read; a relative path starts at the working directory, and ~ is not expanded"
                .formatted(name));
      }
    }
    require(
        !has("sslkey") || !isOtherPem(Path.of(parameters.getOrDefault("sslkey", ""))),
        "has an sslkey in a PEM format that the driver cannot read; convert it with openssl pkcs8 -topk8 -nocrypt");
  }

  private static boolean isOtherPem(Path key) {
    try {
      return TextFile.read(key).matches("(?s).*BEGIN (RSA|EC|ENCRYPTED) PRIVATE KEY.*");
    } catch (IOException e) {
      return false;
    }
  }

  private String mode() {
    return parameters.getOrDefault(MODE, isSslTrue() ? "verify-full" : "prefer");
  }

  private boolean isEncrypted() {
    return mode().matches("require|verify.*");
  }

  private boolean isSslTrue() {
    return is("ssl", "true") || is("ssl", "");
  }

  private boolean hasOtherFactory() {
    return has("sslfactory")
        && !parameters.getOrDefault("sslfactory", "").endsWith(".LibPQFactory");
  }

  private boolean has(String name) {
    return !parameters.getOrDefault(name, "").isEmpty();
  }

  private boolean is(String name, String value) {
    return value.equals(parameters.get(name));
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw setting.fault(problem);
    }
  }
}
