package dev.inorder.kit.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates that a client believes, in place of those that come with its JVM.
 *
 * @param sockets those that believe them
 */
public record Authorities(X509TrustManager trust, SSLSocketFactory sockets) {

  /**
   * Reads them from a file, one behind the other.
   *
   * @throws GeneralSecurityException if there is none in it
   */
  public static Authorities read(Path file) throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (var certificate : certificates(file)) {
      store.setCertificateEntry("authority " + store.size(), certificate);
    }
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(store);
    var trust = (X509TrustManager) managers.getTrustManagers()[0];
    var context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trust}, null);
    return new Authorities(trust, context.getSocketFactory());
  }

  static Collection<? extends Certificate> certificates(Path file)
      throws IOException, CertificateException {
    var text = TextFile.read(file);
    // Anything but PEM may be DER, which is binary.
    try (var in =
        text.contains("-----BEGIN")
            ? new ByteArrayInputStream(text.getBytes(UTF_8))
            : Files.newInputStream(file)) {
      var certificates = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (certificates.isEmpty()) {
        throw new CertificateException("no certificate found in " + file);
      }
      return certificates;
    } catch (CertificateException e) {
      throw new CertificateException(e.getMessage() + "; it must be PEM in UTF-8, or DER", e);
    }
  }
}
