package io.scheduleddb.identity;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The location of an issuer's public keys. If `url` and `file` are both null, the keys are found
/// through OpenID Connect Discovery.
///
/// @param url the URL of the JSON Web Key Set
/// @param file a file with the JSON Web Key Set
/// @param authorities a file with the CAs that sign the issuer's TLS certificate
/// @param tokenFile a file with a bearer token for `url`, which a Kubernetes API server requires
/// @param proxied false to bypass the proxy
public record KeyLocation(
    String issuer,
    @Nullable URI url,
    @Nullable Path file,
    @Nullable Path authorities,
    @Nullable Path tokenFile,
    boolean proxied) {

  static KeyLocation discovered(String issuer) {
    return new KeyLocation(issuer, null, null, null, null, true);
  }
}
