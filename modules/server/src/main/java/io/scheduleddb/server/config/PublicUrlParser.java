package io.scheduleddb.server.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Parses `PUBLIC_URL`, the URL at which clients reach the API through any proxies.
final class PublicUrlParser {
  private PublicUrlParser() {}

  /// Returns the URL without a trailing slash, or null if it is not set.
  static @Nullable String of(SettingSource settings) {
    String value = settings.get(Setting.PUBLIC_URL);
    if (value == null) {
      return null;
    }
    String bare = value.replaceFirst("/+$", "");
    if (!isAddress(bare)) {
      throw InvalidSettingException.of(
          Setting.PUBLIC_URL, value, "an http or https URL without user, query or fragment");
    }
    return bare;
  }

  /// Returns whether `text` is an HTTP or HTTPS URL without user info, query or fragment.
  static boolean isAddress(String text) {
    try {
      URI url = new URI(text);
      String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
      return List.of("http", "https").contains(scheme)
          && url.getHost() != null
          && url.getRawUserInfo() == null
          && url.getRawQuery() == null
          && url.getRawFragment() == null
          && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
