package io.scheduleddb.server.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The usage of the `DATA_DIR` disk at which new jobs are refused, as a percentage or a size.
///
/// A configured limit applies to the whole disk. The default also requires a shortage of free
/// space, because a fifth of a large shared disk is far more than a small store needs.
///
/// @param percent 1 to 99, or 0 if the limit is a size
/// @param bytes the size, or 0 if the limit is a percentage
/// @param isDefault whether the limit is reached only if free space is short too
public record StorageLimit(int percent, long bytes, boolean isDefault) {
  public static final StorageLimit DEFAULT = new StorageLimit(80, 0, true);

  /// The free space that the default limit requires in addition to a copy of the store. It holds
  /// the logs and the writes that are always accepted.
  private static final long HEADROOM_BYTES = 1L << 30;

  private static final String SETTING =
      " (QUEUE_STORAGE_LIMIT, which also counts the files of other programs)";

  /// The allowed values, for error messages.
  static final String SHAPE =
      "a percentage, 1% to 99%, or a size such as 20GB (powers of 1024), at most 8388607TB";

  private static final Pattern PERCENT = Pattern.compile("(\\d{1,2})\\s*%");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,9})\\s*(MB|GB|TB)");

  /// Returns the parsed limit, or null if `text` is invalid.
  public static @Nullable StorageLimit parse(String text) {
    Matcher percent = PERCENT.matcher(text);
    if (percent.matches()) {
      int part = Integer.parseInt(percent.group(1));
      return part == 0 ? null : new StorageLimit(part, 0, false);
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      return null;
    }
    int shift =
        switch (size.group(2)) {
          case "MB" -> 20;
          case "GB" -> 30;
          default -> 40;
        };
    long number = Long.parseLong(size.group(1));
    boolean fits = number > 0 && number <= Long.MAX_VALUE >> shift;
    return fits ? new StorageLimit(0, number << shift, false) : null;
  }

  /// Applies the limit to a disk. All arguments are in bytes.
  ///
  /// @param total the size of the disk, which must be positive
  /// @param used the space that the node and other programs use
  /// @param copy the space that a copy of the store would take
  public Usage usage(long total, long used, long copy) {
    if (percent == 0) {
      long limit = Math.min(bytes, total);
      String excess =
          used < bytes
              ? null
              : "limit: %d MB on the disk, current: %d MB".formatted(bytes >> 20, used >> 20)
                  + SETTING;
      return new Usage(limit, limit, used, excess);
    }
    long free = total - used;
    long needed = copy + HEADROOM_BYTES;
    // The smallest disk on which the percentage leaves the needed space free. Other programs' files
    // count only as far as they would fit on such a disk.
    long sufficient = isDefault ? Math.min(total, needed * 100 / (100 - percent)) : total;
    long counted = Math.clamp(free + copy, sufficient, total);
    String excess = null;
    if ((counted - free) * 100 / counted >= percent) {
      excess =
          sufficient < total
              ? "limit: at least %d MB free on the disk, current: %d MB free"
                  .formatted(needed >> 20, free >> 20)
              : "limit: %d %% of the disk, current: %d %%".formatted(percent, used * 100 / total)
                  + SETTING;
    }
    double part = percent / 100.0;
    return new Usage(
        total - sufficient + sufficient * part, counted * part, counted - free, excess);
  }

  /// How much of the limit a disk has used.
  ///
  /// @param limitBytes the usage of the whole disk at which new jobs are refused
  /// @param countedLimitBytes the same without the files of other programs that don't count
  /// @param countedBytes the current usage without those files
  /// @param excess a message for the client if the limit is reached
  public record Usage(
      double limitBytes, double countedLimitBytes, long countedBytes, @Nullable String excess) {
    /// Returns the used fraction of the limit, which is 1 or more if the limit is reached.
    public double fraction() {
      return countedBytes / countedLimitBytes;
    }
  }
}
