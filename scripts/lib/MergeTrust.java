import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// Writes a trust store with the CA certificates of this JDK and of a PEM bundle. Run it in
/// source-file mode: `java MergeTrust.java <bundle> <store>`.
final class MergeTrust {
  private MergeTrust() {}

  static void main(String[] arguments) throws IOException, GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init((KeyStore) null);
    var jdk = (X509TrustManager) factory.getTrustManagers()[0];
    List<Certificate> certificates = new ArrayList<>(List.of(jdk.getAcceptedIssuers()));
    try (InputStream bundle = Files.newInputStream(Path.of(arguments[0]))) {
      certificates.addAll(CertificateFactory.getInstance("X.509").generateCertificates(bundle));
    }
    // Unlike PKCS #12, this format can be read without its password.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (Certificate certificate : certificates) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    try (OutputStream file = Files.newOutputStream(Path.of(arguments[1]))) {
      store.store(file, new char[0]);
    }
  }
}
