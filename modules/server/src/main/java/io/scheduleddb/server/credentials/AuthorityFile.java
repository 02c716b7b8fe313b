package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Loads CA files and reloads them when they change.
final class AuthorityFile {
  private AuthorityFile() {}

  /// Returns a supplier of the CAs in `file`, which is reloaded every few seconds. If `file` is
  /// null, the supplied list is empty.
  ///
  /// @throws IllegalArgumentException if the file can't be used; the message names the setting
  static Supplier<List<X509Certificate>> load(String setting, @Nullable Path file) {
    if (file == null) {
      return List::of;
    }
    try {
      return ReloadedFile.of(setting, () -> CertificateFile.read(file));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(setting + " can't be used: " + e.getMessage(), e);
    }
  }

  /// Returns a trust manager for the current CAs of all `files`.
  static X509ExtendedTrustManager trusting(List<Supplier<List<X509Certificate>>> files) {
    return new TrustedAuthorities(() ->
        TrustedAuthorities.of(files.stream().map(Supplier::get).flatMap(List::stream).toList()));
  }
}
