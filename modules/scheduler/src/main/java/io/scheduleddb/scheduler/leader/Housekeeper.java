package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Once a minute, purges expired data and replicates this node's settings.
public final class Housekeeper implements LeaderTask {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int PURGE_LIMIT = 1_000;

  /// How often a purge returns to the expired executions that earlier ones have kept, because newer
  /// ones may have taken their place.
  private static final Duration RECHECK_INTERVAL = Duration.ofDays(1);

  /// The fraction of the storage limit above which the audit log summarizes creates.
  private static final double AUDIT_SHARE = 0.1;

  private final LeaderContext context;
  private final Capacity capacity;
  private Instant purgeAt = Instant.MIN;
  private long purgedRows;

  /// Where the next purge continues, so that it doesn't examine the kept executions again.
  private HistoryCommand.@Nullable Recorded lastKept;

  private Instant recheckAt = Instant.MIN;

  /// Whether the last purge has kept something, and so may have ended before its limit of rows.
  private boolean hasKept;

  public Housekeeper(LeaderContext context, Capacity capacity) {
    this.capacity = capacity;
    this.context = context;
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    purgeAt = now.plus(INTERVAL);
    recheckAt = Instant.MIN;
  }

  @Override
  public void begin(Instant now) {
    replicateSettings();
  }

  /// Replicates the version of the time zone data and the default notification settings. They are
  /// sent periodically, because a command can be lost.
  private void replicateSettings() {
    context.commandSender().sendOnce(new CalendarCommand.NoteZoneData(ZoneData.VERSION));
    JobNotifications defaults = context.options().defaults().notifications().defaults();
    JobNotifications stored = context.reader().notifications().defaults();
    if (!stored.equals(defaults)) {
      context.commandSender().sendOnce(new NotificationCommand.SetDefaultNotifications(defaults));
    }
    replicateAuditMode();
  }

  private void replicateAuditMode() {
    AuditStore.Reader audit = context.reader().audit();
    AuditStore.Settings settings = audit.settings();
    long bytes = audit.count() * RecordUsageStore.Kind.AUDIT_RECORD.typicalBytes();
    boolean isLarge = bytes > capacity.limitBytes() * AUDIT_SHARE;
    AuditMode mode = context.options().auditSummaries().mode(isLarge);
    // The first command of a new cluster sets the default mode, so that needs no command.
    boolean mayBeNew =
        !context.fence().log().knowsFormat() && settings.equals(AuditStore.Settings.UPGRADED);
    if (mode != settings.mode() && !(mayBeNew && mode == AuditStore.Settings.NEW.mode())) {
      context.commandSender().sendOnce(new HistoryCommand.SetAuditMode(mode));
      if (isLarge && mode != AuditMode.DETAILED) {
        Event.of("audit-summarized")
            .with("bytes", bytes)
            .warn("the audit log exceeds its share of the volume; summarizing creates");
      }
    }
  }

  @Override
  public Instant step(Instant now) {
    if (!now.isBefore(purgeAt)) {
      purgeAt = now.plus(INTERVAL);
      replicateSettings();
      if (!now.isBefore(recheckAt)) {
        recheckAt = now.plus(RECHECK_INTERVAL);
        lastKept = null;
      }
      hasKept = false;
      SchedulerOptions options = context.options();
      Command purge =
          new HistoryCommand.PurgeHistory(
              now.minus(options.retention()),
              now.minus(IdempotencyKey.RETENTION),
              PURGE_LIMIT,
              now.minus(options.auditRetention()),
              lastKept);
      context.commandSender().send(purge);
    }
    return purgeAt;
  }

  /// A purge can take several commands, and writes one log message when it is complete.
  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.Kept(var last)) {
      lastKept = last;
      hasKept = true;
    } else if (message instanceof Inbox.Message.Purged(int rows, boolean all)) {
      boolean continues = all || hasKept;
      purgeAt = continues ? now : now.plus(INTERVAL);
      purgedRows += rows;
      if (!continues && purgedRows > 0) {
        Event.of("purged").with("rows", purgedRows).info("purged expired data");
        purgedRows = 0;
      }
    }
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  @Override
  public boolean isPeriodic() {
    return true;
  }
}
