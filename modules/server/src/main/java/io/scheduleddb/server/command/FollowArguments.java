package io.scheduleddb.server.command;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.SizeParser;
import io.scheduleddb.server.archive.ArchiveOptions;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.data.ToolSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The options of `scheduled-db backup --follow`.
final class FollowArguments {
  static final String FOLLOW = "--follow";
  static final String KEEP = "--keep";
  static final String MAX_SIZE = "--max-size";

  private static final long MIN_BYTES = 16 << 20;

  /// The default size on a file system that reports none.
  private static final long FALLBACK_BYTES = 100L << 30;

  private FollowArguments() {}

  static boolean follows(CommandArguments words) {
    for (String option : List.of(KEEP, MAX_SIZE)) {
      if (words.has(option) && !words.has(FOLLOW)) {
        throw new InvalidSettingException(option + " needs " + FOLLOW);
      }
    }
    return words.has(FOLLOW);
  }

  /// Validates the options, and creates the archive's directory if its parent exists.
  static ArchiveOptions options(
      CommandArguments words, @Nullable String output, Configuration configuration)
      throws IOException {
    if (output == null
        || output.isEmpty()
        || output.equals("-")
        || Files.isRegularFile(Path.of(output))) {
      throw new InvalidSettingException(
          "--follow needs --output with a directory"
              + (output == null ? "" : ", not \"" + output + "\""));
    }
    Duration keep = keep(words.options().getOrDefault(KEEP, "7d"));
    Path folder = Path.of(output).toAbsolutePath();
    if (!Files.isDirectory(folder)) {
      PlatformFiles.createPrivateDirectory(folder);
    }
    return new ArchiveOptions(
        folder,
        keep,
        maxBytes(words.option(MAX_SIZE), folder.toFile().getTotalSpace()),
        ToolSpace.of(folder, configuration, "Give the archive a larger disk of its own"));
  }

  private static Duration keep(String text) {
    Duration keep = text.matches("\\d+") ? null : DurationParser.parse(text);
    if (keep == null || keep.toHours() < 1 || keep.compareTo(Duration.ofDays(366)) > 0) {
      throw new InvalidSettingException(
          KEEP + ": \"" + text + "\" must be a duration from 1h to 366d");
    }
    return keep;
  }

  private static long maxBytes(@Nullable String text, long diskBytes) {
    if (text == null) {
      return diskBytes > 0 ? diskBytes / 2 : FALLBACK_BYTES;
    }
    Long bytes = SizeParser.parse(text);
    if (bytes == null || bytes < MIN_BYTES) {
      throw new InvalidSettingException(
          MAX_SIZE + ": \"" + text + "\" must be " + SizeParser.SHAPE + ", at least 16MiB");
    }
    return bytes;
  }
}
