package io.scheduleddb.server.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The usage of the `DATA_DIR` disk at which new jobs are refused, as a percentage or a size.
///
/// @param percent 1 to 99, or 0 if the limit is a size
/// @param bytes the size, or 0 if the limit is a percentage
public record StorageLimit(int percent, long bytes) {
  static final StorageLimit DEFAULT = new StorageLimit(80, 0);

  /// The allowed values, for error messages.
  static final String SHAPE =
      "a percentage, 1% to 99%, or a size such as 20GB (powers of 1024), at most 8388607TB";

  private static final Pattern PERCENT = Pattern.compile("(\\d{1,2})\\s*%");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,9})\\s*(MB|GB|TB)");

  /// Returns the parsed limit, or null if `text` is invalid.
  static @Nullable StorageLimit parse(String text) {
    Matcher percent = PERCENT.matcher(text);
    if (percent.matches()) {
      int part = Integer.parseInt(percent.group(1));
      return part == 0 ? null : new StorageLimit(part, 0);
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
    return fits ? new StorageLimit(0, number << shift) : null;
  }

  /// Returns the limit as a fraction, 0 to 1, of a disk of `total` bytes. A limit larger than the
  /// disk is never reached.
  public double part(long total) {
    if (percent > 0) {
      return percent / 100.0;
    }
    return total <= 0 ? 0 : Math.min(1, (double) bytes / total);
  }

  /// Returns a message for the client if the limit is reached, otherwise null.
  ///
  /// @param used the used space in bytes
  /// @param total the size of the disk in bytes
  public @Nullable String exceeded(long used, long total) {
    if (percent > 0) {
      long part = total <= 0 ? 0 : used * 100 / total;
      return part < percent
          ? null
          : "limit: %d %% of the disk, current: %d %%".formatted(percent, part);
    }
    return used < bytes
        ? null
        : "limit: %d MB on the disk, current: %d MB".formatted(bytes >> 20, used >> 20);
  }
}
