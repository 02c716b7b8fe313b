package io.scheduleddb.server.config;

import io.scheduleddb.server.credentials.HostNames;
import io.scheduleddb.web.WebOptions;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the host names that the API serves and the origins whose pages may make changes.
final class BrowserSettings {
  private static final Pattern ORIGIN =
      Pattern.compile("[a-z][a-z0-9+.-]*://([a-z0-9_.-]+|\\[[0-9a-f:.]+])(:\\d{1,5})?/?");

  private BrowserSettings() {}

  /// @param ownHosts the names at which the other nodes may reach this one
  /// @throws InvalidSettingException if an entry is invalid
  static WebOptions.Browsers read(
      SettingSource settings, @Nullable String publicUrl, List<String> ownHosts) {
    Set<String> origins = new HashSet<>();
    for (String origin : HostList.entries(settings, Setting.HTTP_ALLOWED_ORIGINS)) {
      if (!ORIGIN.matcher(origin).matches()) {
        throw InvalidSettingException.of(
            Setting.HTTP_ALLOWED_ORIGINS,
            origin,
            "origins without a path, such as https://app.example.com, separated by commas");
      }
      origins.add(origin(origin));
    }
    List<String> listed = HostList.read(settings, Setting.HTTP_ALLOWED_HOSTS);
    Set<String> hosts = new HashSet<>(listed);
    ownHosts.forEach(address -> hosts.add(HostNames.of(address)));
    if (publicUrl != null) {
      origins.add(origin(publicUrl));
      hosts.add(HostNames.of(URI.create(publicUrl).getRawAuthority()));
    }
    return new WebOptions.Browsers(
        listed.isEmpty() || listed.contains(HostList.ANY) ? null : hosts, origins);
  }

  /// Returns a URL's origin as browsers write it: in lowercase and without a default port.
  private static String origin(String url) {
    return url.toLowerCase(Locale.ROOT)
        .replaceFirst("^([^/]*//[^/]*).*", "$1")
        .replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2");
  }
}
