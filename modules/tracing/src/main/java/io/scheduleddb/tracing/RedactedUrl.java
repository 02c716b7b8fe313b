package io.scheduleddb.tracing;

import io.scheduleddb.api.HttpUrl;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A call's URL with the user information and the query values removed, because they may contain
/// secrets.
///
/// @param url the URL with each query value replaced by `REDACTED`
record RedactedUrl(String url, String host, int port) {
  /// Matches a parameter's value, or a parameter that has no `=`.
  private static final Pattern VALUE = Pattern.compile("(?<==)[^&]+|(?<=^|&)[^=&]+(?=&|$)");

  /// Returns null if the URL is invalid.
  static @Nullable RedactedUrl of(String url) {
    try {
      return of(HttpUrl.of(url), new URI(url));
    } catch (URISyntaxException | IllegalArgumentException e) {
      return null;
    }
  }

  private static RedactedUrl of(HttpUrl called, URI uri) {
    StringBuilder redacted =
        new StringBuilder(called.tls() ? "https://" : "http://").append(called.authority());
    redacted.append(uri.getRawPath());
    if (uri.getRawQuery() != null) {
      redacted.append('?').append(VALUE.matcher(uri.getRawQuery()).replaceAll("REDACTED"));
    }
    boolean bare = called.host().indexOf(':') < 0;
    String host = bare ? called.host() : "[" + called.host() + "]";
    return new RedactedUrl(redacted.toString(), host, called.port());
  }
}
