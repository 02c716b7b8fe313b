package io.scheduleddb.server.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finding the machine's CA certificates.
class CaBundleTest {
  @TempDir private Path folder;
  private Certificate first;
  private Certificate second;
  private Path system;

  @BeforeEach
  void takeCertificatesFromTheJdk() throws Exception {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init((KeyStore) null);
    Certificate[] all = ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers();
    first = all[0];
    second = all[1];
    system = write("system.crt", pem(first));
  }

  private static String pem(Certificate certificate) throws GeneralSecurityException {
    return "-----BEGIN CERTIFICATE-----\r\n%s\r\n-----END CERTIFICATE-----\r\n"
        .formatted(Base64.getMimeEncoder().encodeToString(certificate.getEncoded()));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private CaBundle load(String variable, Object value) {
    return CaBundle.load(Map.of(variable, value.toString()), List.of(system));
  }

  @Test
  void usesTheFirstSystemFileThatHasCertificates() throws Exception {
    List<Path> files =
        List.of(folder.resolve("missing"), write("empty", ""), system, write("other", pem(second)));
    assertEquals(
        new CaBundle(List.of(first), List.of(system), 0),
        CaBundle.load(Map.of("SSL_CERT_FILE", ""), files));
  }

  @Test
  void aMachineWithoutABundleTrustsNothing() {
    assertEquals(
        List.of(), CaBundle.load(Map.of(), List.of(folder.resolve("missing"))).certificates());
  }

  @Test
  void theFileReplacesTheSystemBundle() throws Exception {
    assertEquals(List.of(second), load("SSL_CERT_FILE", write("own", pem(second))).certificates());
  }

  @Test
  void directoriesAddToTheBundle() throws Exception {
    write("certs/README", "not a certificate");
    write("certs/again.pem", pem(first));
    write("certs/1a2b3c4d.0", pem(second));
    assertEquals(
        List.of(first, second),
        load("SSL_CERT_DIR", folder.resolve("missing") + "::" + folder.resolve("certs"))
            .certificates());
  }

  @Test
  void commentsAndDamagedCertificatesDoNotHideTheOthers() throws Exception {
    String truncated = pem(first).substring(0, 200);
    Path file = write("mixed", "# Főtanúsítvány\n" + truncated + "\n" + pem(second) + "the end");
    assertEquals(new CaBundle(List.of(second), List.of(file), 1), load("SSL_CERT_FILE", file));
  }

  @Test
  void aVariableThatNamesNothingUsableIsRejected() throws IOException {
    for (Path file : List.of(folder.resolve("missing"), write("empty", ""), folder)) {
      String message =
          assertThrows(InvalidSettingException.class, () -> load("SSL_CERT_FILE", file))
              .getMessage();
      assertTrue(message.startsWith("SSL_CERT_FILE: \"" + file + "\" must be"), message);
      Map<String, String> environment = Map.of("SSL_CERT_FILE", file.toString());
      assertEquals(
          message,
          assertThrows(InvalidSettingException.class, () -> CaBundle.validate(environment))
              .getMessage());
    }
    assertThrows(InvalidSettingException.class, () -> load("SSL_CERT_DIR", system));
    assertThrows(
        InvalidSettingException.class,
        () -> CaBundle.validate(Map.of("SSL_CERT_DIR", system.toString())));
  }
}
