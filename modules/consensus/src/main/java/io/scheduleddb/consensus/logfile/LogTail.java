package io.scheduleddb.consensus.logfile;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Uses the sizes of the closed segments to determine how much of the log fits a size limit.
public final class LogTail {
  private static final Pattern CLOSED_SEGMENT = Pattern.compile("log_\\d+-(\\d+)");

  private LogTail() {}

  /// Returns the index up to which the log must be dropped so that the remaining closed segments
  /// take at most `maxBytes`; -1 if they already do.
  public static long excessThrough(Path segments, long maxBytes) {
    NavigableMap<Long, Long> bytesByLastIndex = new TreeMap<>(Comparator.reverseOrder());
    for (File file : Objects.requireNonNullElse(segments.toFile().listFiles(), new File[0])) {
      Matcher name = CLOSED_SEGMENT.matcher(file.getName());
      if (name.matches()) {
        bytesByLastIndex.put(Long.parseLong(name.group(1)), file.length());
      }
    }
    long bytes = 0;
    for (var segment : bytesByLastIndex.entrySet()) {
      bytes += segment.getValue();
      if (bytes > maxBytes) {
        return segment.getKey();
      }
    }
    return -1;
  }
}
