package dev.inorder.kit.tls;

import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** What a server proves itself with. */
public final class ServerKey {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
  private static final char[] NO_PASSWORD = {};

  private ServerKey() {}

  /**
   * Reads a certificate, with those behind it that lead to one that clients know, and its key.
   *
   * @param key in PKCS #8, without a password
   * @throws GeneralSecurityException if they are none, or do not belong together
   */
  public static SSLContext read(Path certificates, Path key)
      throws IOException, GeneralSecurityException {
    var chain = Authorities.certificates(certificates).toArray(Certificate[]::new);
    var publicKey = chain[0].getPublicKey();
    var privateKey = privateKey(key, publicKey.getAlgorithm());
    requirePair(privateKey, publicKey);
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    store.setKeyEntry("server", privateKey, NO_PASSWORD, chain);
    var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(store, NO_PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  private static PrivateKey privateKey(Path file, String algorithm)
      throws IOException, GeneralSecurityException {
    var pem = PEM.matcher(TextFile.read(file));
    if (!pem.find()) {
      throw new GeneralSecurityException(
          "no PKCS#8 private key found in "
              + file
              + "; it must be PEM in UTF-8. Convert an older key format with openssl pkcs8 -topk8 -nodes");
    }
    var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1)));
    return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
  }

  /** Otherwise each client would find it out, and nobody else. */
  private static void requirePair(PrivateKey privateKey, PublicKey publicKey)
      throws GeneralSecurityException {
    var signature =
        Signature.getInstance(
            switch (publicKey.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              case String other -> other;
            });
    signature.initSign(privateKey);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    if (!signature.verify(signed)) {
      throw new GeneralSecurityException("the private key does not match the certificate");
    }
  }
}
