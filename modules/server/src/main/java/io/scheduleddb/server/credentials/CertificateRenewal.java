package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Event;
import io.scheduleddb.server.credentials.CertificateRules.Defect;
import io.scheduleddb.server.credentials.NodeCertificate.Pair;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a certificate and its key, and refuses a replacement that is worse than the certificate in
/// use. The first certificate is accepted as it is, because commands such as `restore` load the
/// settings too. Thread-safe.
final class CertificateRenewal implements ReloadedFile.Reader<Pair> {
  private final Path certificate;
  private final Path key;
  private final Check check;
  private final InstantSource clock;
  private @Nullable Pair current;

  /// Finds the defects of a certificate.
  @FunctionalInterface
  interface Check {
    Map<Defect, String> defects(List<X509Certificate> chain, Instant now) throws IOException;
  }

  CertificateRenewal(Path certificate, Path key, Check check, InstantSource clock) {
    this.certificate = certificate;
    this.key = key;
    this.check = check;
    this.clock = clock;
  }

  @Override
  public synchronized Pair read() throws IOException {
    Pair pair = Pair.read(certificate, key);
    if (current != null && !pair.equals(current)) {
      requireNoWorse(pair, current);
      Event.of("certificate-renewed")
          .with("file", certificate.toString())
          .with("expires_at", CertificateRules.expiry(pair.chain().getFirst()).toString())
          .info("loaded a new certificate");
    }
    current = pair;
    return pair;
  }

  /// Rejects a candidate that has a fatal defect. Any other defect is tolerated only if the
  /// certificate in use has the same defect, or has a fatal one.
  private void requireNoWorse(Pair candidate, Pair inUse) throws IOException {
    Instant now = clock.instant();
    Map<Defect, String> known = check.defects(inUse.chain(), now);
    boolean unusable = known.keySet().stream().anyMatch(Defect::isFatal);
    check
        .defects(candidate.chain(), now)
        .forEach((defect, phrase) -> {
          if (defect.isFatal() || !(unusable || known.containsKey(defect))) {
            throw new InvalidCertificateException(
                "the certificate in " + certificate + " " + phrase);
          }
        });
  }
}
