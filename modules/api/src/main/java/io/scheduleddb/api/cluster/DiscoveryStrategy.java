package io.scheduleddb.api.cluster;

/// A service provider for peer discovery, selected by name with `DISCOVERY_STRATEGY`.
public interface DiscoveryStrategy {
  String name();

  /// Starts discovery.
  ///
  /// @throws IllegalArgumentException if a setting is invalid; the message names the setting, its
  ///   value and what is allowed
  Discovery open(Discovery.Setup setup);
}
