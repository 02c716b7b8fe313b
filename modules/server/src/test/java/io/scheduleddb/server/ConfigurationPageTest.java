package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.api.Test;

/// Checks `docs/reference/configuration.md` against [Setting] and the values that [Configuration]
/// allows. The name, description, default and allowed values in each row come from the code; the
/// last column is written manually. After a change, `scripts/test -Dgolden.update` regenerates the
/// table.
class ConfigurationPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/configuration.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z][A-Z_]+)` \\|.*\\|(.*)\\|$");

  /// Invalid for every setting except those that accept any text.
  private static final String WRONG = "\0";

  @Test
  void thePageHasTheSettings() throws IOException {
    String page = Files.readString(PAGE);
    String expected = ROW.matcher(page).replaceAll(row -> Matcher.quoteReplacement(row(row)));
    if (System.getProperty("golden.update") != null) {
      Files.writeString(PAGE, expected);
    }
    assertEquals(expected, Files.readString(PAGE), "if intended, see the comment on this class");
  }

  @Test
  void thePageHasEverySettingOnceAndSaysWhenToChangeIt() throws IOException {
    List<MatchResult> rows = ROW.matcher(Files.readString(PAGE)).results().toList();
    assertEquals(
        Arrays.stream(Setting.values()).map(Enum::name).sorted().toList(),
        rows.stream().map(row -> row.group(1)).sorted().toList());
    rows.forEach(row -> assertTrue(!row.group(2).isBlank(), row.group(1)));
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
