package io.scheduleddb.identity;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// How identity providers are reached.
public interface ProviderNetwork {
  /// Returns the TLS context for a provider, or null for the platform's.
  ///
  /// @param authorities the provider's own CA file, or null if it has none
  /// @throws IllegalArgumentException if the file can't be used
  @Nullable SSLContext tls(@Nullable Path authorities);

  /// Returns the proxy for `url`, or null for a direct connection.
  ///
  /// @throws IllegalArgumentException if the configured proxy is not an HTTP proxy
  @Nullable HttpProxy proxy(URI url);

  /// Returns how long to wait for a provider's complete response.
  default Duration timeout() {
    return Duration.ofSeconds(5);
  }

  /// An HTTP proxy.
  ///
  /// @param authorization the value of `Proxy-Authorization`, or null
  record HttpProxy(String host, int port, @Nullable String authorization) {
    /// Omits the credentials.
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }
}
