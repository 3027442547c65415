package dev.inorder.storage.postgres;

import dev.inorder.kit.tls.Authorities;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CRL;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.PasswordCallback;
import org.postgresql.ssl.LazyKeyManager;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.ssl.PEMKeyManager;
import org.postgresql.ssl.PKCS12KeyManager;
import org.postgresql.ssl.Pk8OrPemKeyManager;
import org.postgresql.ssl.WrappedFactory;
import org.postgresql.util.ObjectFactory;
import org.postgresql.util.PSQLException;

/**
 * Honours the TLS parameters of libpq that the driver ignores. The driver creates one for each
 * connection, so renewed files are used at once, and it checks the host name itself.
 */
public final class TlsSockets extends WrappedFactory {
  /** The value of {@code sslrootcert} that stands for the JVM's certificate authorities. */
  public static final String SYSTEM = "system";

  /** The parameters that no other factory reads. */
  public static final List<String> OWN_PARAMETERS =
      List.of(
          "sslcrl", "sslcrldir", "sslsni", "ssl_min_protocol_version", "ssl_max_protocol_version");

  private final Properties settings;

  public TlsSockets(Properties settings) {
    this.settings = settings;
  }

  /** Chooses this factory where the driver's own would ignore a parameter. */
  static void install(Properties settings) {
    var tls = new TlsSockets(settings);
    var root = tls.get("sslrootcert");
    if (tls.get("sslfactory").filter(name -> !name.endsWith(".LibPQFactory")).isEmpty()
        && (root.filter(name -> name.equals(SYSTEM) || !tls.modeVerifies()).isPresent()
            || OWN_PARAMETERS.stream().anyMatch(settings::containsKey))) {
      settings.setProperty("sslfactory", TlsSockets.class.getName());
    }
    // The driver takes every PEM key for an RSA key.
    tls.get("sslcert")
        .flatMap(TlsSockets::keyAlgorithm)
        .ifPresent(algorithm -> settings.putIfAbsent("pemKeyAlgorithm", algorithm));
  }

  /** Empty if the certificate is unreadable, which the driver then reports. */
  private static Optional<String> keyAlgorithm(String certificate) {
    try (var in = Files.newInputStream(Path.of(certificate))) {
      var first = CertificateFactory.getInstance("X.509").generateCertificate(in);
      return Optional.of(first.getPublicKey().getAlgorithm());
    } catch (IOException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** Reads the files here, because the driver hides the reason why a constructor failed. */
  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys()}, trust(), null);
      var socket = context.getSocketFactory().createSocket(plain, host, port, autoClose);
      return restrict((SSLSocket) socket);
    } catch (GeneralSecurityException | ReflectiveOperationException | PSQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private SSLSocket restrict(SSLSocket socket) {
    var min = get("ssl_min_protocol_version").orElse("TLSv1.2");
    var max = get("ssl_max_protocol_version").orElse("TLSv9");
    var parameters = socket.getSSLParameters();
    parameters.setProtocols(
        Stream.of(parameters.getProtocols())
            .filter(
                name -> name.compareToIgnoreCase(min) >= 0 && name.compareToIgnoreCase(max) <= 0)
            .toArray(String[]::new));
    if (get("sslsni").equals(Optional.of("0"))) {
      parameters.setServerNames(List.of());
    }
    socket.setSSLParameters(parameters);
    return socket;
  }

  private TrustManager[] trust() throws IOException, GeneralSecurityException {
    if (get("sslrootcert").isEmpty() && !modeVerifies()) {
      return new TrustManager[] {new NonValidatingFactory.NonValidatingTM()};
    }
    var root = get("sslrootcert").orElseGet(() -> driverDefault("root.crt"));
    var authorities = root.equals(SYSTEM) ? ofJvm() : Authorities.read(Path.of(root)).trust();
    var anchors =
        Stream.of(authorities.getAcceptedIssuers())
            .map(certificate -> new TrustAnchor(certificate, null))
            .collect(Collectors.toSet());
    var rules = new PKIXBuilderParameters(anchors, null);
    rules.setRevocationEnabled(
        get("sslcrl").or(() -> get("sslcrldir")).isPresent()
            || Boolean.getBoolean("com.sun.net.ssl.checkRevocation"));
    rules.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(revocationLists())));
    var managers = TrustManagerFactory.getInstance("PKIX");
    managers.init(new CertPathTrustManagerParameters(rules));
    return managers.getTrustManagers();
  }

  private static X509TrustManager ofJvm() throws GeneralSecurityException {
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init((KeyStore) null);
    return (X509TrustManager) managers.getTrustManagers()[0];
  }

  private List<CRL> revocationLists() throws IOException, GeneralSecurityException {
    var files = new ArrayList<>(get("sslcrl").map(Path::of).stream().toList());
    var folder = get("sslcrldir");
    if (folder.isPresent()) {
      // These are the names that openssl rehash gives to revocation lists.
      try (var hashed = Files.newDirectoryStream(Path.of(folder.get()), "*.r[0-9]*")) {
        hashed.forEach(files::add);
      }
    }
    List<CRL> lists = new ArrayList<>();
    for (var file : files) {
      try (var in = Files.newInputStream(file)) {
        lists.addAll(CertificateFactory.getInstance("X.509").generateCRLs(in));
      }
    }
    return lists;
  }

  /** The driver's own readers, so that a key has the same forms with either factory. */
  private KeyManager keys() throws ReflectiveOperationException, PSQLException {
    var key = settings.getProperty("sslkey", driverDefault("postgresql.pk8"));
    var certificate = settings.getProperty("sslcert", driverDefault("postgresql.crt"));
    if (key.matches("(?i).*\\.(p12|pfx)")) {
      var store = new PKCS12KeyManager(key, password());
      store.getPrivateKey("user");
      store.throwKeyManagerException();
      return store;
    }
    var keys =
        new Pk8OrPemKeyManager(
            key,
            new PEMKeyManager(key, certificate, get("pemKeyAlgorithm").orElse("RSA")),
            new LazyKeyManager(certificate, key, password(), true));
    if (get("sslkey").isPresent()) {
      keys.getPrivateKey("user");
      keys.throwKeyManagerException();
    }
    return keys;
  }

  private CallbackHandler password() throws ReflectiveOperationException, PSQLException {
    var custom = get("sslpasswordcallback");
    if (custom.isPresent()) {
      return ObjectFactory.instantiate(CallbackHandler.class, custom.get(), settings, false, null);
    }
    return callbacks ->
        ((PasswordCallback) callbacks[0]).setPassword(get("sslpassword").orElse("").toCharArray());
  }

  private boolean modeVerifies() {
    return get("sslmode")
        .map(mode -> mode.matches("(?i)verify-.*"))
        .orElseGet(() -> settings.getProperty("ssl", "false").matches("(?i)true|"));
  }

  private static String driverDefault(String name) {
    return Path.of(System.getProperty("user.home"), ".postgresql", name).toString();
  }

  private Optional<String> get(String name) {
    return Optional.ofNullable(settings.getProperty(name)).filter(value -> !value.isEmpty());
  }
}
