package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A certificate authority (CA) for tests. It uses `openssl`, so that keys have the format that
/// operators use.
public final class TestAuthority {
  private final Path folder;

  /// Creates a CA whose certificate and key are stored in `folder`.
  public TestAuthority(Path folder) throws IOException, InterruptedException {
    this.folder = Files.createDirectories(folder);
    request(List.of("-keyout", key().toString(), "-out", certificate().toString()), "tests");
  }

  public Path certificate() {
    return folder.resolve("ca.crt");
  }

  private Path key() {
    return folder.resolve("ca.key");
  }

  /// Issues or replaces a node's certificate for `127.0.0.1`, and returns the node's TLS settings.
  public Map<String, String> certify(String node) throws IOException, InterruptedException {
    return certify(node, "subjectAltName=IP:127.0.0.1,DNS:localhost");
  }

  /// Like [#certify(String)], with the given extensions in the syntax of `openssl -addext`.
  public Map<String, String> certify(String node, String... extensions)
      throws IOException, InterruptedException {
    Path certificate = folder.resolve(node + ".crt");
    Path key = folder.resolve(node + ".key");
    List<String> options =
        new ArrayList<>(List.of("-CA", certificate().toString(), "-CAkey", key().toString()));
    options.addAll(List.of("-keyout", key + ".new", "-out", certificate + ".new"));
    for (String extension : extensions) {
      options.addAll(List.of("-addext", extension));
    }
    request(options, node);
    Files.move(Path.of(key + ".new"), key, StandardCopyOption.REPLACE_EXISTING);
    Files.move(Path.of(certificate + ".new"), certificate, StandardCopyOption.REPLACE_EXISTING);
    return Map.of(
        "TLS_CERT_FILE",
        certificate.toString(),
        "TLS_KEY_FILE",
        key.toString(),
        "TLS_CA_FILE",
        certificate().toString());
  }

  private static void request(List<String> rest, String name)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:prime256v1",
                "-nodes",
                "-days",
                "2",
                "-subj",
                "/CN=" + name));
    command.addAll(rest);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("openssl failed: " + output);
    }
  }

  /// Returns a client context that trusts the CA certificate in `file`.
  static SSLContext trusting(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("no CA certificate in " + file, e);
    }
  }
}
