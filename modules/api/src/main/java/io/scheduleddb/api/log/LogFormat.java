package io.scheduleddb.api.log;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.SecretText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Determines the log format that a command requires.
///
/// Each version reads all formats up to its own [#NEWEST]. A cluster writes the newest format that
/// all of its members can read. That format rises automatically when the last member is upgraded,
/// and never falls. Commands that need a higher format than the cluster's are rejected, because an
/// older node would stop on an unknown command, or would ignore an unknown field and diverge from
/// the other replicas.
///
/// Each release has one format. Every addition to `log.proto` has a `since` marker, which tests
/// compare with [#of], and every change to the effect of an existing command is a [LogFeature]. All
/// changes between two releases share the newest format, which is frozen by the next release.
public final class LogFormat {
  /// The format of a node that reports none.
  public static final int FIRST = 2;

  /// The format of release 0.1.
  public static final int VERSION_0_1 = 9;

  /// The format of release 1.0.
  public static final int VERSION_1_0 = 17;

  /// The format of release 1.1.
  public static final int VERSION_1_1 = 18;

  /// The format of release 1.2.
  public static final int VERSION_1_2 = 19;

  /// The format of release 1.3.
  public static final int VERSION_1_3 = 20;

  /// The format of release 1.4.
  public static final int VERSION_1_4 = 21;

  /// The format of release 1.5.
  public static final int VERSION_1_5 = 22;

  /// The lowest format that a leader writes, and that every member must be able to read. Older
  /// formats are only read, from stored logs and archives.
  public static final int OLDEST_WRITTEN = VERSION_1_5;

  /// The newest format that this version can read.
  public static final int NEWEST = VERSION_1_5;

  private LogFormat() {}

  /// Returns the first released format that includes `format`. The numbers between releases occur
  /// only in `since` markers: a cluster writes the format of its oldest member, so it skips them.
  public static int ofVersion(int format) {
    if (format <= FIRST || format > VERSION_1_0) {
      return format;
    }
    return format <= VERSION_0_1 ? VERSION_0_1 : VERSION_1_0;
  }

  /// Returns the lowest format in which `command` can be logged.
  public static int of(Command command) {
    int format =
        Math.max(
            CommandTypes.of(command).format().applyAsInt(command.unwrapped()),
            namesJobWithColon(command) ? VERSION_1_2 : FIRST);
    return command instanceof Envelope envelope ? Math.max(format, envelope.format()) : format;
  }

  /// Older nodes can't decode such an ID, even if the job doesn't exist. The commands without an
  /// audit subject name only stored jobs, or have specs.
  private static boolean namesJobWithColon(Command command) {
    if (command instanceof Envelope it
        && it.condition() != null
        && hasColon(it.condition().id().value())) {
      return true;
    }
    Command inner = command.unwrapped();
    return (inner instanceof JobCommand
            || inner instanceof ManualRunCommand
            || inner instanceof PauseCommand)
        && hasColon(CommandTypes.of(command).auditSubject().apply(inner));
  }

  private static boolean hasColon(@Nullable String name) {
    return name != null && name.contains(":");
  }

  static int of(JobNotifications notifications) {
    if (notifications.repeatInterval() != null) {
      return VERSION_1_5;
    }
    return notifications.destinations().stream()
        .mapToInt(LogFormat::of)
        .reduce(notifications.overdueAfter() == null ? VERSION_1_0 : VERSION_1_4, Math::max);
  }

  static int of(NotificationDestination destination) {
    if (destination.includeOutput()) {
      return VERSION_1_2;
    }
    return destination.isPlain() ? VERSION_1_0 : VERSION_1_1;
  }

  static int of(JobSpec spec) {
    List<String> after = JobSchema.AFTER.of(spec);
    int names =
        hasColon(JobSchema.HANDLER.of(spec))
                || (after != null && after.stream().anyMatch(LogFormat::hasColon))
            ? VERSION_1_2
            : FIRST;

    boolean plain =
        spec.id().namespace().isDefault()
            && spec.target() instanceof Target.Http http
            && !hasSecrets(http);
    int target =
        !spec.notifications().isPlain()
                || spec.notifications().overdueAfter() != null
                || spec.notifications().repeatInterval() != null
                || spec.retry().on().namesLeaseError()
            ? Math.max(VERSION_1_1, of(spec.notifications()))
            : plain ? FIRST : VERSION_1_0;
    int overlap =
        switch (spec.policies().overlap()) {
          case SKIP, ALLOW -> FIRST;
          case QUEUE, REPLACE -> VERSION_0_1;
        };
    if (spec.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY) {
      return VERSION_1_5;
    }
    return Math.max(
        Math.max(ofVersion(JobSchema.since(spec)), target),
        Math.max(Math.max(names, overlap), of(spec.schedule())));
  }

  /// Nodes that don't support secrets would send the placeholders literally.
  private static boolean hasSecrets(Target.Http target) {
    return SecretText.hasSecret(target.url())
        || target.headers().stream().anyMatch(header -> SecretText.hasSecret(header.value()));
  }

  private static int of(Schedule schedule) {
    return switch (schedule) {
      case Schedule.Once once -> once.debounce() == null ? FIRST : VERSION_1_1;
      case Schedule.Every _ -> FIRST;
      case Schedule.FixedDelay _, Schedule.Manual _ -> VERSION_1_1;
      case Schedule.After after ->
          after.outcome() == AfterOutcome.UPSTREAM_FAILED ? VERSION_1_2 : VERSION_1_1;
      case Schedule.Cron cron ->
          cron.dialect() == Schedule.Dialect.UNIX ? of(cron.dst()) : VERSION_0_1;
      case Schedule.EveryPeriod every -> of(every.dst());
      case Schedule.Recurrence _ -> VERSION_0_1;
    };
  }

  private static int of(DstRules rules) {
    return rules.equals(DstRules.UNSPECIFIED) ? FIRST : VERSION_0_1;
  }

  static int of(SlotEntry entry) {
    return entry.cause().equals(SlotEntry.Cause.SCHEDULE) ? FIRST : VERSION_0_1;
  }

  static int of(ExecutionCommand.Verdict verdict) {
    return switch (verdict) {
      case ExecutionCommand.Verdict.Final end -> end.reason() == null ? FIRST : VERSION_0_1;
      case ExecutionCommand.Verdict.Retry _ -> FIRST;
      case ExecutionCommand.Verdict.Leased _ -> VERSION_1_1;
    };
  }
}
