package io.scheduleddb.server;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.zones.ZoneDataChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates the table in `docs/reference/configuration.md` from [Setting] and the values that
/// [Configuration] allows. The last column is written manually.
final class ConfigurationPageGenerator {
  static final Path PAGE = Path.of("../../docs/reference/configuration.md");
  static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z][A-Z_]+)` \\|.*\\|(.*)\\|$");

  /// Invalid for every setting except those that accept any text.
  private static final String WRONG = "\0";

  private ConfigurationPageGenerator() {}

  static void main() throws IOException {
    Files.writeString(PAGE, render());
  }

  static String render() throws IOException {
    return ROW.matcher(Files.readString(PAGE))
        .replaceAll(row -> Matcher.quoteReplacement(row(row)));
  }

  private static String row(MatchResult row) {
    Setting setting = Setting.valueOf(row.group(1));
    return "| `%s` | %s | %s | %s |%s|"
        .formatted(
            setting, meaning(setting), defaultValue(setting), allowed(setting), row.group(2));
  }

  private static String meaning(Setting setting) {
    return Arrays.stream(setting.meaning().split("; "))
        .filter(part -> !part.startsWith("default"))
        .collect(Collectors.joining("; "));
  }

  private static String defaultValue(Setting setting) {
    return Arrays.stream(setting.meaning().split("; "))
        .filter(part -> part.startsWith("default"))
        .map(part -> part.replaceFirst("default:? ", ""))
        .collect(Collectors.joining());
  }

  /// Extracts the allowed values from the error message for an invalid value.
  private static String allowed(Setting setting) {
    // Some tracing settings are read only when these two are set.
    String collector = Setting.OTEL_EXPORTER_OTLP_ENDPOINT.flag() + "=http://localhost:4318";
    String sampler = Setting.OTEL_TRACES_SAMPLER.flag() + "=traceidratio";
    String wrong = setting.flag() + "=" + WRONG;
    try {
      var _ = ZoneDataChoice.of(List.of(wrong), Map.of());
      Configuration.of(new SettingSource(List.of(collector, sampler, wrong), Map.of()));
      return "any text";
    } catch (InvalidSettingException e) {
      return String.valueOf(e.getMessage())
          .replaceFirst("(?s).* must be ", "")
          .replaceFirst("(?s)(?<=tzdb.dat file), but .*", "")
          .replace("; its value isn't shown", "")
          .replace(DurationParser.SHAPE, "a duration")
          .replaceAll("^text that matches (.*)$", "`$1`")
          .replaceAll("^one of \\[(.*)]$", "$1")
          .replace("|", "\\|");
    }
  }
}
