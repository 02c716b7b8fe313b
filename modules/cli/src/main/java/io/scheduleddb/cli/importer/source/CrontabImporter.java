package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedIds;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.ReceiverCommand;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.importer.shell.CommandNames;
import io.scheduleddb.cli.importer.shell.HttpCommand;
import io.scheduleddb.cli.importer.shell.ShellWords;
import io.scheduleddb.cli.terminal.CliException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Imports a crontab, interpreting it as Debian's cron does, with the extensions of cronie. Cron
/// never retries, has no time limit, and doesn't catch up after an outage.
public final class CrontabImporter {
  /// A macro or five fields, and the rest. A leading minus sign only suppresses cron's log line.
  private static final Pattern ENTRY =
      Pattern.compile("-?(@\\w+|[\\d*?~H]\\S*(?:\\s+\\S+){4})\\s+(\\S.*)", Pattern.DOTALL);

  /// The start of a command that is really a further field of the schedule.
  private static final Pattern EXTRA_FIELD =
      Pattern.compile(
          "(?is)([*?][^\\s]*|\\d[\\d,/#L-]*|(MON|TUE|WED|THU|FRI|SAT|SUN)([,#-]\\S+)?)(\\s.*)?");

  private static final Pattern FLAG = Pattern.compile("-([nqs]+)\\s+(.*)", Pattern.DOTALL);

  private static final Pattern USER_NAME = Pattern.compile("[A-Za-z_][\\w.-]*(:[\\w.-]+)?");

  /// Common users that aren't also the name of a program.
  private static final Pattern ONLY_USER =
      Pattern.compile("root|www-data|www|nobody|ubuntu|debian|ec2-user|centos");

  private static final Pattern COMMON_USER =
      Pattern.compile(
          "daemon|apache|nginx|http|postgres|admin|deploy|deployer|app|web|pi|git|jenkins|munin"
              + "|nagios|vagrant|user");

  /// The first word of a command, where it is unlikely to be an argument of another command.
  private static final Pattern PROGRAM =
      Pattern.compile(
          "cd|test|set|source|export|umask|sleep|echo|logger|find|rm|curl|wget|systemctl|if|[\\[.({]"
              + "|\\(\\S+|.*/s?bin/.+|[/.~$].*\\.(sh|py|pl|rb|php)|[A-Z_]+=.*");

  private static final Pattern SYSTEM_PATH = Pattern.compile("/etc/(crontab|cron\\.d)\\b");

  /// Cron refuses commands of more than 1,000 characters, but other implementations allow more.
  private static final int MAX_LINE_LENGTH = 8_192;

  private final boolean system;
  private final ImportResult result;
  private final CrontabVariables variables;

  /// Whether some entry clearly has a user column, which makes it likely for the others.
  private boolean namesUser;

  /// @param system whether entries have a user column
  public CrontabImporter(boolean system, ImportResult result) {
    this.system = system;
    this.result = result;
    this.variables = new CrontabVariables(result);
  }

  /// @throws CliException if the text is not a crontab
  public void read(String text) {
    List<String> lines = text.lines().map(String::strip).toList();
    namesUser =
        lines.stream()
            .filter(line -> line.length() <= MAX_LINE_LENGTH)
            .map(ENTRY::matcher)
            .anyMatch(entry -> entry.matches() && isUser(entry.group(2).split("\\s+", 2)));
    boolean hasEntry = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      String origin = "line " + (i + 1);
      if (line.isEmpty() || line.startsWith("#") || variables.assign(line, origin)) {
        continue;
      }
      hasEntry |= ENTRY.matcher(line).matches();
      result.add(origin, job -> convert(line, job));
      if (i == lines.size() - 1 && !text.endsWith("\n")) {
        result.note(origin + " has no line break; Debian's cron ignores such a file");
      }
    }
    if (!hasEntry && !result.skipped().isEmpty()) {
      throw CliException.badData(
          "the input is not a crontab; expected lines such as \"0 7 * * 1-5 command\"");
    }
    if (!system
        && lines.stream()
            .anyMatch(line -> line.startsWith("#") && SYSTEM_PATH.matcher(line).find())) {
      result.note(
          "A comment mentions /etc/crontab or /etc/cron.d. If the entries have a user column, import"
              + " with --system.");
    }
    if (text.contains("\r\n")) {
      result.note(
          "The file has Windows line endings. Cron passes them to the commands; jobs don't.");
    }
  }

  private void convert(String line, ImportedJob job) {
    if (line.length() > MAX_LINE_LENGTH) {
      throw CliException.badData("it is longer than " + MAX_LINE_LENGTH + " characters");
    }
    Matcher entry = ENTRY.matcher(line);
    if (!entry.matches()) {
      throw CliException.badData(
          "expected five time fields or a macro, and then a command; or NAME=value");
    }
    String times = entry.group(1).replaceAll("\\s+", " ");
    if (times.equalsIgnoreCase("@reboot")) {
      throw CliException.badData("@reboot is not a schedule; use a system service instead");
    }
    if (!times.startsWith("@") && EXTRA_FIELD.matcher(entry.group(2)).matches()) {
      throw CliException.badData(
          "it has more than five time fields, so cron can't run it; for a schedule with seconds,"
              + " create a job with cron_dialect quartz or spring");
    }
    String[] words = entry.group(2).split("\\s+", 2);
    if (system && (words.length < 2 || !USER_NAME.matcher(words[0]).matches())) {
      throw CliException.badData("expected a user and a command after the schedule");
    }
    if (!system && (isUser(words) || (namesUser && looksLikeUser(words)))) {
      throw CliException.badData(
          "\"%s\" looks like a user column; import with --system, or write the path if it is a program"
              .formatted(words[0]));
    }
    if (!system && looksLikeUser(words)) {
      result.note(
          "%s: the command starts with \"%s\". If that is a user column, import with --system"
              .formatted(job.origin(), words[0]));
    }
    target(
        times, system ? words[0] : "", withoutFlags(system ? words[1] : entry.group(2), job), job);
    job.schedule().cron(times, SourceCron.ofMinutes(times, CronSyntax.VIXIE), zone());
    job.set("misfire_policy", "skip");
    if (variables.get("RANDOM_DELAY").matches("\\d{1,4}")) {
      job.jitter(Duration.ofMinutes(Long.parseLong(variables.get("RANDOM_DELAY"))));
    }
  }

  /// Returns whether the first word is almost certainly a user, so that the command would fail.
  private static boolean isUser(String[] words) {
    return words.length == 2
        && (ONLY_USER.matcher(words[0]).matches()
            || (COMMON_USER.matcher(words[0]).matches() && words[1].matches("(?s)(/|cd\\s).*")));
  }

  private static boolean looksLikeUser(String[] words) {
    if (words.length < 2
        || !words[0].matches("[a-z_][\\w-]*")
        || CommandNames.isLauncher(words[0])) {
      return false;
    }
    String next = words[1].split("\\s+", 2)[0];
    boolean program = PROGRAM.matcher(next).matches();
    return COMMON_USER.matcher(words[0]).matches()
        || ((program || CommandNames.isLauncher(next))
            && !words[0].matches("cd|echo|source|export|find|if|test"));
  }

  private ZoneId zone() {
    // For cron, UTC+8 is west of Greenwich, which is rarely what its author meant.
    if (variables.get("CRON_TZ").matches("[A-Z]*[+-]\\d.*")) {
      throw CliException.badData(
          "CRON_TZ="
              + variables.get("CRON_TZ")
              + " is ambiguous; expected an IANA name such as Asia/Shanghai");
    }
    return variables.get("CRON_TZ").isEmpty()
        ? result.defaultZone(result.options().localZone(), "the machine that runs cron")
        : SourceTimes.zone(variables.get("CRON_TZ"));
  }

  /// Removes the flags of cronie and the BSDs. `-n` and `-q` affect only mail and logging.
  private static String withoutFlags(String command, ImportedJob job) {
    String rest = command;
    for (Matcher flag = FLAG.matcher(rest); flag.matches(); flag = FLAG.matcher(rest)) {
      if (flag.group(1).contains("s")) {
        job.set("overlap_policy", "skip");
      }
      rest = flag.group(2);
    }
    return rest;
  }

  private void target(String times, String user, String field, ImportedJob job) {
    CrontabCommand command = CrontabCommand.parse(field);
    if (command.hasInput()) {
      job.note(
          "cron ends the command at its first % and passes the rest as input. BusyBox and"
              + " supercronic don't; if one of them ran this line, write \\% for each %");
    }
    if (field.contains("\\\\")) {
      job.note("\\\\ is read as one backslash, as in Debian's cron; cronie keeps both");
    }
    HttpCommand http;
    try {
      http = httpCommand(command);
    } catch (CliException e) {
      List<String> names = CommandNames.of(command.command());
      if (names.equals(List.of(CommandNames.UNNAMED))) {
        // An unescaped % may have ended the command before its program.
        names = CommandNames.of(field);
      }
      String longer = String.join("-", names.subList(0, Math.min(names.size(), 2)));
      String longest = String.join("-", names.subList(0, Math.min(names.size(), 4)));
      name(job, times, field, names.getFirst(), longer, longest);
      run(command, user, e.text(), job);
      return;
    }
    CallUrl url = http.call().url();
    name(
        job,
        times,
        field,
        url.name(),
        url.path().isEmpty() ? url.host() : url.path(),
        url.host() + url.path());
    job.call(http.call());
    job.timeout(http.timeout());
    job.retry(http.retries());
    http.notes().forEach(job::note);
  }

  private HttpCommand httpCommand(CrontabCommand command) {
    if (command.hasInput()) {
      throw CliException.badData("an unescaped % ends its command and starts its input");
    }
    Map<String, String> environment = variables.environment();
    return HttpCommand.of(ShellWords.split(command.command(), environment), environment, false);
  }

  private static void name(ImportedJob job, String times, String command, String... names) {
    job.name(names);
    job.name(
        ImportedIds.withHash(names[0], command), ImportedIds.withHash(names[0], times + command));
  }

  private void run(CrontabCommand command, String user, String reason, ImportedJob job) {
    String home = variables.get("HOME");
    job.run(
        new ReceiverCommand(command.command())
            .directory(home.isEmpty() ? "~" : home)
            .input(command.input())
            .environment(variables.environment()),
        reason);
    for (String name : variables.undefinedIn(command.command())) {
      job.note(
          "$"
              + name
              + " is not set in the crontab; "
              + job.runner()
              + " must have it in its environment");
    }
    if (!user.isEmpty()) {
      job.note("it ran as " + user + ", but will run as the user who starts " + job.runner());
    }
  }
}
