package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Imports a crontab, interpreting it as cronie and Debian's cron do.
final class CrontabImporter {
  private static final Pattern VARIABLE =
      Pattern.compile("\\s*(?:\"([^\"]+)\"|'([^']+)'|([A-Za-z_]\\w*))\\s*=\\s*(.*?)\\s*");

  /// A macro or five fields. A leading minus sign only suppresses cron's log line.
  private static final String TIMES = "-?(@\\w+|(?:\\S+\\s+){4}\\S+)";

  private static final Pattern ENTRY = Pattern.compile("\\s*" + TIMES + "\\s+(\\S.*)");
  private static final Pattern SYSTEM_ENTRY =
      Pattern.compile("\\s*" + TIMES + "\\s+(\\S+)\\s+(\\S.*)");

  private final boolean system;
  private final String zone;
  private final CommandTarget target;
  private final ImportResult result = new ImportResult();
  private final Map<String, String> variables = new LinkedHashMap<>();

  /// @param system whether entries have a user column
  /// @param zone the time zone of the machine that runs cron
  CrontabImporter(boolean system, String zone, CommandTarget target) {
    this.system = system;
    this.zone = zone;
    this.target = target;
  }

  ImportResult read(String text) {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isBlank() && !line.stripLeading().startsWith("#")) {
        read(line, "line " + (i + 1));
      }
    }
    if (!text.isEmpty() && !text.endsWith("\n")) {
      result
          .notes()
          .add("line " + lines.size() + ": cron ignores a last line that has no line break");
    }
    return result;
  }

  private void read(String line, String origin) {
    Matcher variable = VARIABLE.matcher(line);
    if (variable.matches()) {
      String name = variable.group(1) != null ? variable.group(1) : variable.group(2);
      set(name != null ? name : variable.group(3), unquoted(variable.group(4)), origin);
      return;
    }
    Matcher entry = (system ? SYSTEM_ENTRY : ENTRY).matcher(line);
    if (!entry.matches()) {
      result.skip(origin, "it is not a valid crontab entry");
      return;
    }
    String user = system ? entry.group(2) : "";
    try {
      add(entry.group(1), user, entry.group(system ? 3 : 2), origin);
    } catch (CliException e) {
      result.skip(origin, e.text());
    }
  }

  private static String unquoted(String value) {
    boolean quoted =
        value.length() > 1
            && (value.startsWith("\"") || value.startsWith("'"))
            && value.charAt(0) == value.charAt(value.length() - 1);
    return quoted ? value.substring(1, value.length() - 1) : value;
  }

  private void set(String name, String value, String origin) {
    if (name.equals("MAILTO") && !value.isEmpty()) {
      result
          .notes()
          .add(
              origin
                  + ": no mail is sent to "
                  + value
                  + "; scheduled-db failures list shows failures with their output");
    }
    variables.put(name, value);
  }

  private void add(String times, String user, String command, String origin) {
    if (times.startsWith("@") && CrontabClock.expanded(times).equals(times)) {
      result.skip(
          origin,
          times.toLowerCase(Locale.ROOT).equals("@reboot")
              ? "@reboot is not a schedule; use a system service instead"
              : "unknown macro " + times);
      return;
    }
    String timeZone = variables.getOrDefault("CRON_TZ", zone);
    List<String> notes = new ArrayList<>();
    StringBuilder input = new StringBuilder();
    String shellCommand = split(command, input);
    List<String> words = input.isEmpty() ? ShellWords.of(shellCommand) : null;
    HttpCommand call = words == null ? null : HttpCommand.of(words);
    if (call == null && target.url() == null) {
      result.skip(origin, CommandTarget.MISSING);
      return;
    }
    String id = result.id(call == null ? name(shellCommand) : call.name());
    if (call == null) {
      result.run(id, shellCommand, input.toString(), environment());
      if (!user.isEmpty()) {
        notes.add("it ran as " + user + ", but will run as the user who starts run-commands");
      }
    } else {
      notes.addAll(call.notes());
    }
    JsonObject job = job(id, times, timeZone, call == null ? target.fields(id) : call.fields());
    result.add(new ImportedJob(origin, job, times, timeZone, notes));
  }

  private JsonObject job(String id, String times, String timeZone, JsonObject call) {
    JsonObjectBuilder job =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add("id", id)
            .add("cron_expression", times.replaceAll("\\s+", " "))
            .add("time_zone", timeZone)
            // Cron doesn't wait for the previous run to finish.
            .add("overlap_policy", "allow");
    String delay = variables.get("RANDOM_DELAY");
    if (delay != null && delay.matches("[1-9]\\d{0,3}")) {
      job.add("jitter", delay + "m");
    }
    call.forEach(job::add);
    return job.build();
  }

  /// Splits a command at its first percent sign. The rest is standard input, in which further
  /// percent signs are line breaks. `\%` is a literal percent sign.
  private static String split(String command, StringBuilder input) {
    StringBuilder shellCommand = new StringBuilder();
    StringBuilder current = shellCommand;
    for (int i = 0; i < command.length(); i++) {
      char each = command.charAt(i);
      boolean escaped = each == '\\' && i + 1 < command.length() && command.charAt(i + 1) == '%';
      if (escaped) {
        current.append('%');
        i++;
      } else if (each != '%') {
        current.append(each);
      } else if (current == shellCommand) {
        current = input;
      } else {
        current.append('\n');
      }
    }
    if (current == input) {
      input.append('\n');
    }
    return shellCommand.toString().strip();
  }

  /// Returns the variables for the command's environment, without those that configure cron.
  private Map<String, String> environment() {
    Map<String, String> environment = new LinkedHashMap<>(variables);
    List.of("MAILTO", "MAILFROM", "CRON_TZ", "RANDOM_DELAY", "CONTENT_TYPE")
        .forEach(environment::remove);
    return environment;
  }

  /// Returns the name of the program that a command runs, without directory or extension.
  private static String name(String command) {
    @Nullable String program = null;
    for (String word : command.split("[\\s;|&()]+")) {
      boolean skipped =
          word.isEmpty()
              || word.contains("=")
              || word.startsWith("-")
              || word.matches("cd|sh|bash|env|nice|ionice|flock|exec|test|\\[|sudo|timeout|\\d+");
      if (!skipped && program == null) {
        program = word;
      } else if (!skipped && command.startsWith("cd ")) {
        program = word;
        break;
      }
    }
    String file = program == null ? "job" : program.replaceFirst(".*/", "");
    return file.replaceFirst("[.](sh|py|pl|rb|php|js)$", "");
  }
}
