package io.scheduleddb.server.command;

import io.scheduleddb.server.config.InvalidSettingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The validated arguments of `scheduled-db restore`.
///
/// @param source a backup file, an archive's directory, or [#PIPE]
/// @param checks whether the command leaves the data directory alone
/// @param output the backup file that gets the restored state, or null
/// @param until the time up to which an archive is replayed, or null for its end
/// @param ranUntil when the old cluster stopped, or null if the operator hasn't said
/// @param settings the flags that are node settings
record RestoreArguments(
    String source,
    boolean checks,
    boolean paused,
    @Nullable Path output,
    @Nullable Instant until,
    @Nullable Instant ranUntil,
    List<String> settings) {
  static final String PIPE = "-";

  private static final String CHECK = "--check";
  private static final String PAUSED = "--paused";
  private static final String OUTPUT = "--output";
  private static final String UNTIL = "--until";
  private static final String RAN_UNTIL = "--ran-until";

  static RestoreArguments of(List<String> arguments, Instant now) {
    CommandArguments words =
        CommandArguments.of(arguments, Set.of(OUTPUT, UNTIL, RAN_UNTIL), Set.of(CHECK, PAUSED));
    if (words.objects().size() != 1) {
      throw new InvalidSettingException(
          "restore takes one FILE, one DIRECTORY, or - for standard input");
    }
    String source = words.objects().getFirst();
    if (words.has(UNTIL) && !Files.isDirectory(Path.of(source))) {
      throw new InvalidSettingException(
          UNTIL + " needs the directory of an archive, but \"" + source + "\" isn't a directory");
    }
    String output = words.option(OUTPUT);
    if (output != null && (output.equals(PIPE) || Files.isDirectory(Path.of(output)))) {
      throw new InvalidSettingException(OUTPUT + ": \"" + output + "\" must be the name of a file");
    }
    if (output != null && Files.exists(Path.of(output))) {
      throw new InvalidSettingException(
          OUTPUT + ": \"" + output + "\" exists, but must be a new file");
    }
    return new RestoreArguments(
        source,
        words.has(CHECK) || output != null,
        words.has(PAUSED),
        output == null ? null : Path.of(output),
        pastTime(UNTIL, words.option(UNTIL), now),
        pastTime(RAN_UNTIL, words.option(RAN_UNTIL), now),
        words.settings());
  }

  /// A time without an offset is rejected, because a pod's zone is rarely the operator's.
  private static @Nullable Instant pastTime(String option, @Nullable String text, Instant now) {
    if (text == null) {
      return null;
    }
    Instant time;
    try {
      String iso =
          text.strip().replaceFirst("(?<=^.{10}) +", "T").replace(" ", "").replace("UTC", "Z");
      time = text.equals("now") ? now : OffsetDateTime.parse(iso).toInstant();
    } catch (DateTimeParseException e) {
      throw new InvalidSettingException(
          "%s: \"%s\" must be a time with an offset, such as 2030-03-05T14:29Z or 2030-03-05T15:29:30+01:00"
              .formatted(option, text));
    }
    if (time.isAfter(now)) {
      throw new InvalidSettingException(
          "%s: \"%s\" must not be later than this machine's time, %s".formatted(option, text, now));
    }
    return time.truncatedTo(ChronoUnit.MILLIS);
  }
}
