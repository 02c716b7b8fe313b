package io.scheduleddb.server.config;

import java.util.Map;

/// The defaults of a single node that runs from the portable jar. Such a node is on a developer's
/// machine, which joins untrusted networks and may change its name with them.
final class PortableDefaults {
  /// The system property that the jar's main class sets.
  private static final String PROPERTY = "scheduled-db.portable";

  private static final String LOOPBACK = "127.0.0.1";

  private PortableDefaults() {}

  /// Adds the defaults for the settings that have no value. Does nothing in the runtime image.
  static void addTo(Map<Setting, String> values) {
    if (!Boolean.getBoolean(PROPERTY)) {
      return;
    }
    values.putIfAbsent(Setting.NODE_ID, "local");
    values.putIfAbsent(Setting.RAFT_HOST, LOOPBACK);
    values.putIfAbsent(Setting.RAFT_ADVERTISE_HOST, LOOPBACK);
    // On macOS, AirPlay listens on port 7000.
    values.putIfAbsent(Setting.RAFT_PORT, "0");
    if (values.putIfAbsent(Setting.HTTP_HOST, LOOPBACK) == null) {
      values.putIfAbsent(Setting.HTTP_ALLOWED_HOSTS, "localhost");
    }
    String discovery = values.getOrDefault(Setting.DISCOVERY_STRATEGY, "none");
    if (!discovery.equalsIgnoreCase("none")) {
      throw InvalidSettingException.of(
          Setting.DISCOVERY_STRATEGY,
          discovery,
          "none, because the portable jar runs a single node; use the Linux packages for a cluster");
    }
  }
}
