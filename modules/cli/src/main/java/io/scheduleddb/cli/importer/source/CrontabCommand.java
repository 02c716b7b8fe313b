package io.scheduleddb.cli.importer.source;

/// The command field of a crontab entry, as Debian's cron interprets it. The first `%` ends the
/// command. The rest is standard input, in which each further `%` is a line break. `\%` is a
/// literal percent sign, and in the command `\\` is one backslash.
///
/// @param hasInput whether a `%` ended the command
record CrontabCommand(String command, String input, boolean hasInput) {
  static CrontabCommand parse(String field) {
    StringBuilder command = new StringBuilder();
    int i = 0;
    while (i < field.length() && field.charAt(i) != '%') {
      boolean escape = field.startsWith("\\%", i) || field.startsWith("\\\\", i);
      command.append(field.charAt(escape ? i + 1 : i));
      i += escape ? 2 : 1;
    }
    boolean hasInput = i < field.length();
    String input =
        hasInput ? field.substring(i + 1).replaceAll("(?<!\\\\)%", "\n").replace("\\%", "%") : "";
    boolean terminated = input.isEmpty() || input.endsWith("\n");
    return new CrontabCommand(
        command.toString().strip(), terminated ? input : input + "\n", hasInput);
  }
}
