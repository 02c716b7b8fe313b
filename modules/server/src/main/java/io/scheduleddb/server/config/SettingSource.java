package io.scheduleddb.server.config;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.CommandLineClient;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads raw settings from flags and environment variables, with flags taking precedence.
/// [Configuration] applies the defaults. An unknown name that looks like a setting of this server
/// aborts startup, because a misspelled limit would otherwise be silently ignored.
public final class SettingSource {
  /// Unsupported settings that would be unsafe to ignore.
  private static final Set<String> UNSUPPORTED = Set.of("API_KEYS_FILE");

  private static final String PREFIX = "SCHEDULED_DB_";

  /// The variables that Kubernetes sets for a service named `scheduled-db`, which aren't settings.
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          PREFIX + "(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_\\d+_(TCP|UDP|SCTP)(_.*)?)");

  private static final Pattern SIZE = Pattern.compile("(\\d{1,9})\\s*(B|KB|MB)?");

  private static final Pattern COMMENT = Pattern.compile("\\s#");

  private final Map<Setting, String> values = new EnumMap<>(Setting.class);
  private final Set<Setting> flags = EnumSet.noneOf(Setting.class);
  private final Map<String, String> environment;

  /// @throws InvalidSettingException if a name is unknown
  public SettingSource(List<String> arguments, Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
    readEnvironment(environment);
    readFlags(arguments);
    PortableDefaults.addTo(values);
  }

  /// Returns all environment variables, including those that aren't settings.
  Map<String, String> environment() {
    return environment;
  }

  private void readEnvironment(Map<String, String> environment) {
    environment.forEach((name, value) -> {
      if (UNSUPPORTED.contains(name)) {
        throw new InvalidSettingException(name + " is not supported by this version");
      }
      if (name.startsWith(PREFIX)
          && !isServiceLink(name, value)
          && !CommandLineClient.VARIABLES.contains(name)) {
        throw new InvalidSettingException(
            name + " is not a setting; settings have no prefix: " + names());
      }
    });
    for (Setting setting : Setting.values()) {
      String value = environment.get(setting.name());
      if (value != null && !value.isBlank()) {
        values.put(setting, value.strip());
      }
    }
  }

  /// Returns a warning for each variable that seems to end with a comment. The environment files of
  /// systemd and Docker have no such comments, so it is part of the value.
  List<String> warnings() {
    return values.entrySet().stream()
        .filter(each -> !isFlag(each.getKey()) && COMMENT.matcher(each.getValue()).find())
        .map(each ->
            each.getKey()
                + ": the text from # onward is part of the value; put a comment on its own line")
        .toList();
  }

  private static boolean isServiceLink(String name, String value) {
    return SERVICE_LINK.matcher(name).matches()
        || (name.endsWith("_PORT") && value.startsWith("tcp://"));
  }

  private void readFlags(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      int equals = argument.indexOf('=');
      String flag = equals < 0 ? argument : argument.substring(0, equals);
      Setting setting = Setting.ofFlag(flag);
      if (setting == null) {
        // Omit the value, which may be a secret.
        throw new InvalidSettingException("\"" + flag + "\" is not a flag; " + advice(flag));
      }
      if (equals < 0 && ++i == arguments.size()) {
        throw new InvalidSettingException(argument + " has no value");
      }
      values.put(setting, equals < 0 ? arguments.get(i) : argument.substring(equals + 1));
      flags.add(setting);
    }
  }

  /// Suggests flags with the same suffix, such as `--http-port` for `--port`, or points to `help
  /// settings`.
  private static String advice(String flag) {
    String end = flag.replaceFirst("^-+", "-");
    List<String> near =
        Stream.of(Setting.values()).map(Setting::flag).filter(each -> each.endsWith(end)).toList();
    return near.isEmpty() || end.length() < 3
        ? "scheduled-db help settings lists them"
        : "did you mean " + String.join(" or ", near) + "?";
  }

  private static String names() {
    return String.join(", ", List.of(Setting.values()).stream().map(Enum::name).toList());
  }

  /// Rejects unsupported variables that would be misleading to ignore.
  void requireUnset(List<String> names, String why) {
    for (String name : names) {
      if (!environment.getOrDefault(name, "").isBlank()) {
        throw new InvalidSettingException(name + " is not supported by this version: " + why);
      }
    }
  }

  @Nullable String get(Setting setting) {
    return values.get(setting);
  }

  /// Returns whether the setting was given as a flag. Unlike an environment variable, a flag is
  /// always meant for this process.
  boolean isFlag(@Nullable Setting setting) {
    return setting != null && flags.contains(setting);
  }

  String text(Setting setting, String defaultValue, Pattern allowed) {
    String value = values.getOrDefault(setting, defaultValue);
    if (!allowed.matcher(value).matches()) {
      throw InvalidSettingException.of(setting, value, "text that matches " + allowed);
    }
    return value;
  }

  /// Returns the path, or null if the setting is not set.
  @Nullable Path file(Setting setting) {
    String value = values.get(setting);
    return value == null ? null : path(setting, value);
  }

  Path path(Setting setting, String value) {
    try {
      return Path.of(value).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw InvalidSettingException.of(setting, value, "a path");
    }
  }

  /// Returns a value that is never included in error messages.
  @Nullable String secret(Setting setting, Pattern allowed, String otherwise) {
    String value = values.get(setting);
    if (value != null && !allowed.matcher(value).matches()) {
      throw InvalidSettingException.ofSecret(setting, otherwise);
    }
    return value;
  }

  long number(Setting setting, long defaultValue, long min, long max) {
    String value = values.get(setting);
    if (value == null) {
      return defaultValue;
    }
    long number = value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
    if (number < min || number > max) {
      throw InvalidSettingException.of(
          setting, value, "a whole number, %d to %d".formatted(min, max));
    }
    return number;
  }

  Duration duration(Setting setting, Duration defaultValue, Duration min, Duration max) {
    String value = values.get(setting);
    Duration duration = value == null ? defaultValue : DurationParser.parse(value);
    if (duration == null || duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      throw InvalidSettingException.of(
          setting, String.valueOf(value), "%s, %s to %s".formatted(DurationParser.SHAPE, min, max));
    }
    return duration;
  }

  int bytes(Setting setting, int defaultValue, int min, int max) {
    String value = values.get(setting);
    if (value == null) {
      return defaultValue;
    }
    var size = SIZE.matcher(value);
    long bytes = -1;
    if (size.matches()) {
      String unit = size.group(2) == null ? "B" : size.group(2);
      int shift = unit.equals("KB") ? 10 : unit.equals("MB") ? 20 : 0;
      bytes = Long.parseLong(size.group(1)) << shift;
    }
    if (bytes < min || bytes > max) {
      throw InvalidSettingException.of(
          setting,
          value,
          "a size in bytes, KB or MB (powers of 1024), %d to %d bytes".formatted(min, max));
    }
    return (int) bytes;
  }

  <E extends Enum<E>> E choice(Setting setting, E defaultValue, Class<E> choices) {
    String value = values.get(setting);
    if (value == null) {
      return defaultValue;
    }
    for (E choice : choices.getEnumConstants()) {
      if (choice.name().equalsIgnoreCase(value)) {
        return choice;
      }
    }
    throw InvalidSettingException.of(
        setting,
        value,
        "one of " + List.of(choices.getEnumConstants()).toString().toLowerCase(Locale.ROOT));
  }
}
