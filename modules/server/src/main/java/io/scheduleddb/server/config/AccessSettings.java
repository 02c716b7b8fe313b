package io.scheduleddb.server.config;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.identity.IdentityOptions;
import io.scheduleddb.server.credentials.AdminKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The settings for API authentication.
///
/// @param mode whether clients need an API key
/// @param guardsMetrics whether `/metrics` needs an API key
/// @param adminKeys the administrator's keys; empty without a key file
/// @param identity the issuers whose tokens are accepted, or null if there are none
public record AccessSettings(
    AccessMode mode,
    boolean guardsMetrics,
    Supplier<List<String>> adminKeys,
    @Nullable IdentityOptions identity) {

  /// @param token the cluster token, or null
  /// @param alone whether discovery is off
  static AccessSettings of(SettingSource settings, @Nullable String token, boolean alone) {
    Path file = settings.file(Setting.ADMIN_KEY_FILE);
    IdentityOptions identity = IdentitySettings.of(settings);
    boolean open = file == null && identity == null;
    AccessMode standard = open ? AccessMode.OFF : AccessMode.REQUIRED;
    AccessMode mode = settings.choice(Setting.AUTH, standard, AccessMode.class);
    boolean guardsMetrics =
        settings.choice(Setting.METRICS_AUTH, MetricsAuth.OFF, MetricsAuth.class)
            == MetricsAuth.REQUIRED;
    if (open && (mode != AccessMode.OFF || guardsMetrics)) {
      throw new InvalidSettingException(
          "API keys need ADMIN_KEY_FILE: its key is used to create the other keys");
    }
    if (mode == AccessMode.REQUIRED && token == null && !alone) {
      throw new InvalidSettingException(
          "AUTH=required needs CLUSTER_TOKEN: without it, anyone who can reach the nodes can join"
              + " and copy all jobs");
    }
    return new AccessSettings(mode, guardsMetrics, file == null ? List::of : keys(file), identity);
  }

  private static Supplier<List<String>> keys(Path file) {
    try {
      return AdminKeys.in(file);
    } catch (IOException | IllegalArgumentException e) {
      throw InvalidSettingException.of(Setting.ADMIN_KEY_FILE, file.toString(), AdminKeys.SHAPE);
    }
  }

  private enum MetricsAuth {
    OFF,
    REQUIRED
  }
}
