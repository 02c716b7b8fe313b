package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The variables that a crontab has set so far. Each applies to the entries that follow it.
final class CrontabVariables {
  private static final Pattern ASSIGNMENT =
      Pattern.compile("([\"']?)([A-Za-z_][\\w.-]*)\\1\\s*=(.*)", Pattern.DOTALL);

  /// The variables that configure cron itself.
  private static final List<String> SETTINGS =
      List.of(
          "MAILTO",
          "MAILFROM",
          "CRON_TZ",
          "RANDOM_DELAY",
          "CONTENT_TYPE",
          "CONTENT_TRANSFER_ENCODING");

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{?([A-Z][A-Z0-9_]*)\\b");

  /// The variables that cron or the shell sets.
  private static final List<String> PREDEFINED =
      List.of("HOME", "PATH", "SHELL", "LOGNAME", "USER", "PWD", "RANDOM", "HOSTNAME", "UID");

  private static final int MAX_VARIABLES = 1_000;

  private final ImportResult result;
  private final Map<String, String> values = new LinkedHashMap<>();

  CrontabVariables(ImportResult result) {
    this.result = result;
  }

  /// Applies a line if it is an assignment, and returns whether it is one.
  boolean assign(String line, String origin) {
    Matcher assignment = ASSIGNMENT.matcher(line);
    if (!assignment.matches()) {
      return false;
    }
    String name = assignment.group(2);
    String value = unquoted(assignment.group(3).strip());
    if (values.size() == MAX_VARIABLES && !values.containsKey(name)) {
      result.skip(origin, "the crontab sets more than " + MAX_VARIABLES + " variables");
      return true;
    }
    values.put(name, value);
    String note = note(name, value);
    if (!note.isEmpty()) {
      result.note(origin + ": " + note);
    }
    return true;
  }

  private static String unquoted(String value) {
    return value.matches("(?s)\".*\"|'.*'") ? value.substring(1, value.length() - 1) : value;
  }

  private static String note(String name, String value) {
    return switch (value.isEmpty() ? "" : name) {
      case "MAILTO" ->
          "no mail is sent to "
              + value
              + "; scheduled-db failures list shows failures with their output";
      case "CRON_TZ" ->
          "CRON_TZ is applied, as cronie does. Debian's cron ignores it; if that ran this file,"
              + " remove the line";
      case "TZ" ->
          "TZ affects the commands but not their schedules, as in Debian's cron and cronie; to"
              + " schedule in that zone, pass --zone";
      case "RANDOM_DELAY" ->
          "RANDOM_DELAY is applied if it is a number, as cronie does. Debian's cron ignores it";
      default -> "";
    };
  }

  /// Returns a variable's value, or an empty string.
  String get(String name) {
    return values.getOrDefault(name, "");
  }

  /// Returns the variables that a command uses but that neither it, the crontab nor cron sets.
  List<String> undefinedIn(String command) {
    return REFERENCE
        .matcher(command.replaceAll("'[^']*'", ""))
        .results()
        .map(reference -> reference.group(1))
        .distinct()
        .filter(name ->
            !values.containsKey(name)
                && !PREDEFINED.contains(name)
                && !command.contains(name + "="))
        .toList();
  }

  /// Returns the variables for a command's environment.
  Map<String, String> environment() {
    Map<String, String> environment = new LinkedHashMap<>(values);
    SETTINGS.forEach(environment::remove);
    return environment;
  }
}
