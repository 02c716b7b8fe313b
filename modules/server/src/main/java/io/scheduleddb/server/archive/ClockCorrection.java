package io.scheduleddb.server.archive;

import io.scheduleddb.server.data.PartialFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The cluster's clock was set back.
///
/// The times of entries never decrease, so until the clock has caught up, all entries have the same
/// time. The names of log files keep the order of their indexes, and advance by a millisecond each.
/// Neither tells when a write was made, so no time in that period selects a state. The archiver
/// records the correction in a file beside the bases.
///
/// @param from the time of the newest log file at the correction
/// @param to the clock's new time; the log files up to `from` have every write before it
record ClockCorrection(Instant from, Instant to) {
  private static final Pattern NAME =
      Pattern.compile("clock-" + ArchiveFile.STAMP + "-" + ArchiveFile.STAMP + "\\.log");

  /// The archiver writes a file at least once a minute, so a longer step is an outage or a jump.
  private static final Duration LONG_STEP = Duration.ofMinutes(2);

  /// Clocks that merely differ between nodes hold back fewer names in a row.
  private static final int HELD_NAMES = 3;

  /// The times that can't be restored because of a correction, without both bounds.
  ///
  /// @param end [Instant#MAX] if the clock hadn't caught up when the archive ended
  record Period(Instant start, Instant end) {
    boolean contains(Instant time) {
      return time.isAfter(start) && time.isBefore(end);
    }
  }

  /// Returns whether a log file is named after its predecessor instead of the clock.
  static boolean isHeld(Instant previous, Instant time) {
    return time.equals(previous.plusMillis(1));
  }

  /// Returns the corrections that the archiver has recorded, in the order of `from`.
  static List<ClockCorrection> recorded(ClusterArchive archive) {
    return ArchiveFile.children(archive.path()).stream()
        .map(path -> NAME.matcher(path.toFile().getName()))
        .filter(Matcher::matches)
        .map(it ->
            new ClockCorrection(
                ArchiveFile.parseTime(it.group(1)), ArchiveFile.parseTime(it.group(2))))
        .toList();
  }

  /// Returns the recorded corrections, after those that only the names of log files show.
  static List<ClockCorrection> in(ClusterArchive archive) {
    return Stream.concat(unrecorded(archive).stream(), recorded(archive).stream()).toList();
  }

  /// Release 1.4 recorded no correction. There, held names soon after a long step show that the
  /// step was a jump of the clock.
  private static List<ClockCorrection> unrecorded(ClusterArchive archive) {
    List<ClockCorrection> found = new ArrayList<>();
    Iterator<Instant> times = times(archive);
    Instant previous = times.hasNext() ? times.next() : Instant.EPOCH;
    Period step = new Period(previous, previous);
    for (int held = 0; times.hasNext(); ) {
      Instant time = times.next();
      held = isHeld(previous, time) ? held + 1 : 0;
      if (time.isAfter(previous.plus(LONG_STEP))) {
        step = new Period(previous, time);
      } else if (held == HELD_NAMES
          && time.isBefore(step.end().plus(Duration.between(step.start(), step.end())))) {
        found.add(new ClockCorrection(time, step.start()));
      }
      previous = time;
    }
    return found;
  }

  private static Iterator<Instant> times(ClusterArchive archive) {
    return archive.logs(Instant.EPOCH).map(ArchiveFile::time).iterator();
  }

  void record(ClusterArchive archive, Path folder) throws IOException {
    String text = "The cluster's clock was set back from %s to %s.\n".formatted(from, to);
    try (PartialFile file = PartialFile.in(folder)) {
      Channels.newOutputStream(file.channel()).write(text.getBytes(StandardCharsets.UTF_8));
      file.finish();
      archive.add(
          file, "clock-%s-%s.log".formatted(ArchiveFile.stamp(from), ArchiveFile.stamp(to)));
    }
  }

  /// Returns the period from the last log file before `to`, which includes a jump forward, to the
  /// first one that is named after the clock again.
  Period period(ClusterArchive archive) {
    Instant start = to;
    Instant held = null;
    for (Iterator<Instant> times = times(archive); times.hasNext(); ) {
      Instant time = times.next();
      if (!time.isAfter(to)) {
        start = time;
      } else if (time.equals(from) || (held != null && isHeld(held, time))) {
        held = time;
      } else if (time.isAfter(from)) {
        return new Period(start, held == null ? from : time);
      }
    }
    return new Period(start, held == null ? from : Instant.MAX);
  }
}
