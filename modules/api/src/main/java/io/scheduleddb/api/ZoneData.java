package io.scheduleddb.api;

import java.time.zone.ZoneRulesProvider;

/// The time zone database of this JVM.
public final class ZoneData {
  /// The database version, such as `2026a`.
  public static final String VERSION =
      ZoneRulesProvider.getVersions("Etc/UTC").lastEntry().getKey();

  private ZoneData() {}
}
