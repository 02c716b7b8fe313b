package io.scheduleddb.server.zones;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Chooses between the built-in time zone data and the external data that `TIME_ZONE_DATA` names.
///
/// External data that is older than the built-in data is ignored with a warning. This isn't an
/// error, because an upgrade can make the built-in data the newer of the two, and the node must
/// still start.
public final class ZoneDataChoice {
  private static final Setting SETTING = Setting.TIME_ZONE_DATA;
  private static final String PROVIDER_PROPERTY = "java.time.zone.DefaultZoneRulesProvider";

  /// The zone that [ZoneData] reads the version from.
  private static final String REQUIRED_ZONE = "Etc/UTC";

  private static volatile @Nullable ZoneDatabase installed;

  private final @Nullable String path;
  private final @Nullable ZoneDatabase external;
  private final boolean outdated;

  private ZoneDataChoice(@Nullable String path, @Nullable ZoneDatabase external, boolean outdated) {
    this.path = path;
    this.external = external;
    this.outdated = outdated;
  }

  /// Reads the data that `TIME_ZONE_DATA` names, if that is set. This setting is read before all
  /// others, because parsing some of the others makes the JVM load its time zone data.
  ///
  /// @throws InvalidSettingException if the data can't be read
  public static ZoneDataChoice of(List<String> arguments, Map<String, String> environment) {
    String path = environment.getOrDefault(SETTING.name(), "").strip();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.startsWith(SETTING.flag() + "=")) {
        path = argument.substring(SETTING.flag().length() + 1);
      } else if (argument.equals(SETTING.flag()) && i + 1 < arguments.size()) {
        path = arguments.get(i + 1);
      }
    }
    if (path.isEmpty()) {
      return new ZoneDataChoice(null, null, false);
    }
    ZoneDatabase external = read(path);
    try {
      ZoneDatabase bundled = TzdbFile.read(TzdbFile.ofRuntime());
      external.addMissingFrom(bundled);
      return new ZoneDataChoice(path, external, external.isOlderThan(bundled.version()));
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + TzdbFile.ofRuntime(), e);
    }
  }

  private static ZoneDatabase read(String path) {
    try {
      Path location = Path.of(path);
      ZoneDatabase database =
          Files.isDirectory(location) ? ZoneinfoDirectory.read(location) : readTzdb(location);
      var _ = database.rules(REQUIRED_ZONE);
      return database;
    } catch (IOException | InvalidPathException e) {
      String reason =
          switch (e) {
            case NoSuchFileException _ -> "it does not exist";
            case AccessDeniedException denied -> "this user may not read " + denied.getFile();
            default -> e.getMessage();
          };
      throw new InvalidSettingException(
          "%s (%s): \"%s\" must be a zoneinfo directory or a JDK's tzdb.dat file, but %s"
              .formatted(SETTING, SETTING.flag(), path, reason));
    }
  }

  /// Decodes every zone once, so that damage is found at startup and not when a job is due.
  private static ZoneDatabase readTzdb(Path file) throws IOException {
    ZoneDatabase database = TzdbFile.read(file);
    for (String name : database.names()) {
      var _ = database.rules(name);
    }
    return database;
  }

  /// Returns the external data, or null if the built-in data is to be used.
  @Nullable ZoneDatabase replacement() {
    return outdated ? null : external;
  }

  /// Makes this JVM use the chosen data. Must be called before any time zone is used.
  public void install() {
    ZoneDatabase replacement = replacement();
    if (replacement == null) {
      return;
    }
    installed = replacement;
    Class<?> provider = ExternalZoneProvider.class;
    provider.getModule().addExports(provider.getPackageName(), Object.class.getModule());
    System.setProperty(PROVIDER_PROPERTY, provider.getName());
    if (!ZoneData.VERSION.equals(replacement.version())) {
      throw new IllegalStateException("a time zone was used before " + SETTING + " was read");
    }
  }

  static ZoneDatabase installed() {
    return Objects.requireNonNull(installed);
  }

  /// Warns if the external data is older than the built-in data.
  public void warnIfIgnored() {
    if (outdated && external != null) {
      Event.of("time-zone-data-ignored")
          .with("path", path)
          .with("version", external.version())
          .warn(SETTING + " is older than the built-in time zone data, which is used instead");
    }
  }

  /// Logs which data is in use, and warns if the external data was ignored.
  public void log() {
    warnIfIgnored();
    Event.of("time-zone-data")
        .with("version", ZoneData.VERSION)
        .with("source", replacement() == null ? "built-in" : path)
        .info("loaded the time zone data");
  }
}
