package io.scheduleddb.scheduler;

import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesException;
import java.time.zone.ZoneRulesProvider;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A time zone whose rules a test can change or remove, to simulate different time zone data. It
/// can't be unregistered from the JDK, so each test sets the rules that it needs.
final class MovingZone extends ZoneRulesProvider {
  static final String ID = "Test/Moving";

  private static volatile @Nullable ZoneRules rules;

  static {
    registerProvider(new MovingZone());
  }

  private MovingZone() {}

  /// Sets the zone to a fixed offset of `hours` from UTC.
  static void set(int hours) {
    rules = ZoneOffset.ofHours(hours).getRules();
  }

  /// Makes the zone unknown.
  static void forget() {
    rules = null;
  }

  @Override
  protected Set<String> provideZoneIds() {
    return Set.of(ID);
  }

  @Override
  protected @Nullable ZoneRules provideRules(String zone, boolean forCaching) {
    ZoneRules now = rules;
    if (now == null) {
      throw new ZoneRulesException("Unknown time-zone ID: " + zone);
    }
    return forCaching ? null : now;
  }

  @Override
  protected NavigableMap<String, ZoneRules> provideVersions(String zone) {
    NavigableMap<String, ZoneRules> versions = new TreeMap<>();
    ZoneRules now = rules;
    if (now != null) {
      versions.put("test", now);
    }
    return versions;
  }
}
