package io.scheduleddb.server.zones;

import java.io.IOException;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesException;
import java.time.zone.ZoneRulesProvider;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Gives `java.time` the operator's time zone data instead of the built-in data. The JDK creates
/// this provider when a time zone is first used; see [ZoneDataChoice#install].
public final class ExternalZoneProvider extends ZoneRulesProvider {
  private final ZoneDatabase database = ZoneDataChoice.installed();
  private final Map<String, ZoneRules> decoded = new ConcurrentHashMap<>();

  /// Called by the JDK through reflection.
  public ExternalZoneProvider() {}

  @Override
  protected Set<String> provideZoneIds() {
    return database.names();
  }

  @Override
  protected ZoneRules provideRules(String name, boolean forCaching) {
    return decoded.computeIfAbsent(name, this::decode);
  }

  @Override
  protected NavigableMap<String, ZoneRules> provideVersions(String name) {
    return new TreeMap<>(Map.of(database.version(), provideRules(name, false)));
  }

  private ZoneRules decode(String name) {
    try {
      return database.rules(name);
    } catch (IOException e) {
      throw new ZoneRulesException("invalid time zone data for " + name, e);
    }
  }
}
