package io.scheduleddb.server.zones;

import java.io.IOException;
import java.time.zone.ZoneRules;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One release of the IANA time zone database. The rules are kept encoded, because decoding all
/// zones would take several megabytes. Not thread-safe while zones are being added.
public final class ZoneDatabase {
  /// Matches the name of a release, without any suffix that a distributor adds, as in
  /// `2026f-dirty`. After the letter `z`, releases continue with `za`.
  private static final Pattern RELEASE = Pattern.compile("\\d{4}z*[a-z]");

  /// The IANA names that Java's own data omits. They are omitted here too, so that all nodes accept
  /// the same zone names, regardless of where their data comes from.
  private static final Set<String> OMITTED =
      Set.of("EST", "HST", "MST", "ROC", "GMT+0", "GMT-0", "Factory");

  private final String version;
  private final SortedMap<String, byte[]> zones = new TreeMap<>();

  /// @throws IOException if `version` doesn't start with the name of an IANA release
  public ZoneDatabase(String version) throws IOException {
    Matcher release = RELEASE.matcher(version);
    if (!release.lookingAt()) {
      throw new IOException("its version \"" + version + "\" is not an IANA release such as 2026f");
    }
    this.version = release.group();
  }

  /// Returns the name of the release, such as `2026f`.
  public String version() {
    return version;
  }

  public boolean isOlderThan(String otherVersion) {
    return version.compareTo(otherVersion) < 0;
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(zones.keySet());
  }

  /// @throws IOException if the zone is unknown or its rules are damaged
  public ZoneRules rules(String name) throws IOException {
    byte[] encoded = zones.get(name);
    if (encoded == null) {
      throw new IOException("it has no zone " + name);
    }
    return ZoneRulesCodec.decode(encoded);
  }

  public void put(String name, ZoneRules rules) throws IOException {
    putEncoded(name, ZoneRulesCodec.encode(rules));
  }

  /// Adds the zones that only `other` has, such as Java's `SystemV/EST5`, so that jobs in those
  /// zones keep running.
  public void addMissingFrom(ZoneDatabase other) {
    other.zones.forEach(zones::putIfAbsent);
  }

  void putEncoded(String name, byte[] rules) {
    if (!OMITTED.contains(name)) {
      zones.put(name, rules);
    }
  }

  Map<String, byte[]> encoded() {
    return Collections.unmodifiableMap(zones);
  }
}
