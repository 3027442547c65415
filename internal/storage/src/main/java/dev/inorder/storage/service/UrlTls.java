package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the driver's parameters with which it honours those for TLS, or refuses the URL.
 *
 * @param parameters in the driver's spelling; they are changed in place
 */
record UrlTls(Setting setting, Map<String, String> parameters) {
  private static final String ROOT = "sslrootcert";
  private static final String MODE = "sslmode";
  private static final String FACTORY = "sslfactory";
  private static final String OF_FILES = "org.postgresql.ssl.LibPQFactory";
  private static final String OF_JVM = "org.postgresql.ssl.DefaultJavaSSLFactory";

  /** Applies what libpq assumes and the driver does not. */
  void addLibpqDefaults(Map<String, String> environment) {
    if (!has(ROOT) && readsFiles() && (isEncrypted() || isSslTrue())) {
      inHome("root.crt", environment).ifPresent(file -> parameters.put(ROOT, file.toString()));
    }
    require(
        !has(ROOT) || mode().equals("disable") || inHome("root.crl", environment).isEmpty(),
        "cannot use ~/.postgresql/root.crl, because the JDBC driver reads no revocation list; write a jdbc:postgresql:// URL to connect without it");
    // To libpq, ssl=true means require. The driver's verify-full is kept wherever it can succeed.
    if (isSslTrue() && (has(MODE) ? !isEncrypted() : !has(ROOT) && readsFiles())) {
      parameters.put(MODE, "require");
    }
  }

  /** The driver looks in the JVM's home folder, and libpq in that of the environment. */
  private static Optional<Path> inHome(String name, Map<String, String> environment) {
    return Stream.of(System.getProperty("user.home"), environment.getOrDefault("HOME", ""))
        .filter(home -> !home.isEmpty())
        .map(home -> Path.of(home, ".postgresql", name))
        .filter(Files::exists)
        .findFirst();
  }

  void complete() {
    parameters.remove(ROOT, "");
    if ("system".equals(parameters.get(ROOT))) {
      useAuthoritiesOfJvm();
    } else if (has(ROOT) && !mode().equals("disable")) {
      requireFactory(ROOT);
      requireFile(ROOT);
      // In a weaker mode, the driver would ignore the file.
      if (!mode().startsWith("verify")) {
        parameters.put(MODE, "verify-ca");
      }
    }
    for (var name : List.of("sslcert", "sslkey")) {
      if (has(name) && !mode().equals("disable")) {
        requireFactory(name);
        requireFile(name);
      }
    }
    // The driver takes every PEM key for an RSA key.
    keyAlgorithm().ifPresent(algorithm -> parameters.putIfAbsent("pemKeyAlgorithm", algorithm));
    require(
        !"direct".equals(parameters.get("sslNegotiation")) || isEncrypted(),
        "has sslNegotiation=direct, which needs sslmode=require, verify-ca or verify-full");
  }

  /** Empty without a readable client certificate, which the driver then reports. */
  private Optional<String> keyAlgorithm() {
    if (!has("sslcert") || mode().equals("disable")) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(Path.of(parameters.getOrDefault("sslcert", "")))) {
      var first = CertificateFactory.getInstance("X.509").generateCertificate(in);
      return Optional.of(first.getPublicKey().getAlgorithm());
    } catch (IOException | CertificateException e) {
      return Optional.empty();
    }
  }

  private void useAuthoritiesOfJvm() {
    parameters.putIfAbsent(MODE, "verify-full");
    parameters.putIfAbsent(FACTORY, OF_JVM);
    require(
        mode().equals("verify-full"),
        "has sslrootcert=system, which needs sslmode=verify-full: anyone can get a certificate from a public authority");
    require(
        OF_JVM.equals(parameters.get(FACTORY)),
        "has an sslfactory that would ignore sslrootcert; remove one of them");
    require(
        !has("sslcert") && !has("sslkey"),
        "has a client certificate, which needs a file as sslrootcert instead of system");
  }

  /** Of the driver's factories, only one reads files. Another vendor's may. */
  private void requireFactory(String name) {
    require(
        readsFiles() || !parameters.getOrDefault(FACTORY, "").startsWith("org.postgresql."),
        "has an sslfactory that would ignore %s; remove one of them".formatted(name));
  }

  private void requireFile(String name) {
    require(
        Setting.existing(parameters.getOrDefault(name, "")).filter(Files::isReadable).isPresent(),
        "has an %s that does not exist or cannot be read; a relative path starts at the working directory, and ~ is not expanded"
            .formatted(name));
  }

  private String mode() {
    return parameters.getOrDefault(MODE, isSslTrue() ? "verify-full" : "prefer");
  }

  private boolean isEncrypted() {
    return mode().matches("require|verify.*");
  }

  boolean isSslTrue() {
    return parameters.getOrDefault("ssl", "false").matches("true|");
  }

  private boolean readsFiles() {
    return !has(FACTORY) || OF_FILES.equals(parameters.get(FACTORY));
  }

  private boolean has(String name) {
    return !parameters.getOrDefault(name, "").isEmpty();
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw setting.fault(problem);
    }
  }
}
