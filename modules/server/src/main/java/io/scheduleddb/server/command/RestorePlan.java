package io.scheduleddb.server.command;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.storage.BackupFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/// Determines the time and the log position at which a restored cluster starts.
///
/// ## The log of the new cluster
///
/// Every call carries the log index at its start (`Scheduled-Fence`), and receivers may reject
/// calls with a lower index than one they have already seen. The old cluster's log grew by an
/// unknown amount after the backup, and so may the logs of other clusters that were restored from
/// the same backup. The new log therefore starts at the number of microseconds since 1970. A log
/// grows by less than one entry per microsecond, so every earlier log is below that index. The
/// index stays below 2^53, the limit for JSON numbers, until the year 2255.
public final class RestorePlan {
  /// How far this machine's clock may lag behind the clock of the node that made the backup.
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private final BackupFormat.Contents contents;
  private final Instant now;

  /// @throws InvalidSettingException if the settings or the clock conflict with the backup
  public RestorePlan(Configuration configuration, BackupFormat.Contents contents, Clock clock) {
    this.contents = contents;
    Instant machine = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    validate(configuration, contents.label(), machine);
    now = Collections.max(List.of(machine, contents.label().createdAt()));
  }

  /// @throws InvalidSettingException if the settings or the machine's time conflict with the backup
  static void validate(Configuration configuration, BackupLabel label, Instant machine) {
    Duration gap = label.slotGap();
    if (!gap.equals(configuration.slotGap())) {
      throw new InvalidSettingException(
          "%s (%s): \"%s\", but the backup was made with \"%s\", which can't be changed"
              .formatted(Setting.SLOT_GAP, Setting.SLOT_GAP.flag(), configuration.slotGap(), gap));
    }
    Instant made = label.createdAt();
    if (machine.plus(MAX_CLOCK_SKEW).isBefore(made)) {
      throw new InvalidSettingException(
          "this machine's time is %s, but the backup was made at %s: correct the clock"
              .formatted(machine, made));
    }
  }

  /// Returns the time at which the old cluster is assumed to have stopped. The old cluster can't
  /// have delivered anything that is due later.
  public Instant now() {
    return now;
  }

  /// Returns the first position of the new log.
  public LogPosition first() {
    return first(contents.position(), now);
  }

  /// Returns the first position of a log that is created at `now` to replace a lost log, which may
  /// have extended beyond `last`.
  static LogPosition first(LogPosition last, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return new LogPosition(last.term() + 1, Math.max(last.index() + 1, micros));
  }

  /// Returns the result of the restore, for the operator.
  String report(Peer self, UUID cluster, long unknown) {
    return """
    %s is the only node of the new cluster %s, whose log begins at term %d, index %d.
    %d at-most-once executions are unknown: the old cluster may have delivered them.
    At-most-once jobs that depend on open executions may end as unknown later.
    Start the node as usual and wait until it is ready. Then start the others with empty data
    directories, so that they join. All nodes of the old cluster must stay stopped.
    """
        .formatted(self.node(), cluster, first().term(), first().index(), unknown);
  }
}
