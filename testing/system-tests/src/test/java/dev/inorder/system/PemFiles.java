package dev.inorder.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/** A certificate for this machine that vouches for itself, and its key. */
public record PemFiles(Path certificate, Path key) {
  private static final String PASSWORD = "changeit";

  /** Makes a new pair; keys are of an algorithm that keytool knows. */
  public static PemFiles make(Path folder, String name, String algorithm) throws Exception {
    var store = folder.resolve(name + ".p12");
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var made =
        new ProcessBuilder(
                List.of(
                    keytool,
                    "-J-XX:TieredStopAtLevel=1",
                    "-J-XX:+UseSerialGC",
                    "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                    "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                    "-J-Dkeystore.pkcs12.macIterationCount=1",
                    "-J-Djdk.security.defaultKeySize=RSA:2048",
                    "-genkeypair",
                    "-alias",
                    name,
                    "-keyalg",
                    algorithm,
                    "-validity",
                    "2",
                    "-dname",
                    "CN=" + name,
                    "-ext",
                    "san=ip:127.0.0.1,dns:localhost",
                    "-storetype",
                    "PKCS12",
                    "-storepass",
                    PASSWORD,
                    "-keystore",
                    store.toString()))
            .redirectErrorStream(true)
            .start();
    var output = new String(made.getInputStream().readAllBytes(), UTF_8);
    assertThat(made.waitFor()).as(output).isZero();
    return write(folder, name, KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()));
  }

  private static PemFiles write(Path folder, String name, KeyStore store)
      throws IOException, GeneralSecurityException {
    var key = store.getKey(name, PASSWORD.toCharArray());
    return new PemFiles(
        pem(folder, name + ".crt", "CERTIFICATE", store.getCertificate(name).getEncoded()),
        pem(folder, name + ".key", "PRIVATE KEY", key.getEncoded()));
  }

  private static Path pem(Path folder, String file, String label, byte[] content)
      throws IOException {
    return Files.writeString(
        folder.resolve(file),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content)));
  }
}
