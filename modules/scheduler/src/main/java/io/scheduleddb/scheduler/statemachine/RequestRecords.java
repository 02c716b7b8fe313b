package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.api.store.RecordUsageStore.Kind;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// Meters the idempotency keys, audit records and purge marks of the namespaces with `max_bytes`.
///
/// They have their own allowance, so they never take the room of jobs. Metering starts when
/// `max_bytes` is set or changed, because a quota that was sized under release 1.1 didn't allow for
/// them.
final class RequestRecords {
  /// The smallest allowance, which is enough for about 20,000 audited requests.
  private static final long MIN_ALLOWANCE_BYTES = 4 << 20;

  /// The length of a key or an ID that [Kind#typicalBytes] includes. Both a row and an index
  /// contain it.
  private static final int TYPICAL_NAME_LENGTH = 36;

  private RequestRecords() {}

  static boolean areBounded(ApplyContext context) {
    return context.has(LogFeature.BOUNDED_RECORDS);
  }

  static void quotaChanged(NamespaceName name, Quota before, Quota after, ApplyContext context) {
    if (after.maxBytes() == 0) {
      context.writer().recordUsage().stop(name);
    } else if (after.maxBytes() != before.maxBytes() && areBounded(context)) {
      context.writer().recordUsage().start(name);
    }
  }

  /// Counts a record that expires like one written at `at`.
  ///
  /// @param name the key or subject in the record, if any
  static void charge(
      @Nullable NamespaceName namespace,
      Kind kind,
      @Nullable String name,
      Instant at,
      ApplyContext context) {
    if (namespace != null && allowance(namespace, context) > 0) {
      long extra = name == null ? 0 : 2L * Math.max(0, name.length() - TYPICAL_NAME_LENGTH);
      context
          .writer()
          .recordUsage()
          .add(namespace, kind, at.truncatedTo(ChronoUnit.MINUTES), kind.typicalBytes() + extra);
    }
  }

  /// Returns the allowance in bytes, or 0 if there is no limit.
  static long allowance(NamespaceName name, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    return namespace == null || namespace.quota().maxBytes() == 0
        ? 0
        : Math.max(MIN_ALLOWANCE_BYTES, namespace.quota().maxBytes());
  }

  /// Returns the fraction of its allowance that a namespace uses, or 0 if it isn't metered.
  static double usedFraction(NamespaceName name, ApplyContext context) {
    long allowance = allowance(name, context);
    Long bytes = allowance == 0 ? null : context.writer().recordUsage().bytes(name);
    return bytes == null ? 0 : (double) bytes / allowance;
  }

  /// Stops counting the records that a purge removes; returns the number of rows that this took.
  static int expire(HistoryCommand.PurgeHistory purge, int limit, ApplyContext context) {
    RecordUsageStore.Writer usage = context.writer().recordUsage();
    int rows = usage.expire(Kind.IDEMPOTENCY_KEY, purge.keysBefore(), limit);
    rows += usage.expire(Kind.PURGE_MARK, purge.before(), limit - rows);
    return purge.auditBefore() == null
        ? rows
        : rows + usage.expire(Kind.AUDIT_RECORD, purge.auditBefore(), limit - rows);
  }

  /// Returns the namespace that a client's command belongs to, or null if it concerns the cluster.
  static @Nullable NamespaceName owner(Command command, ApplyContext context) {
    return switch (command) {
      case JobCommand.CreateJobs(var jobs, _) ->
          jobs.isEmpty() ? null : owner(jobs.getFirst(), context);
      case JobCommand.UseKey(var key) -> IdempotencyKey.namespace(key.value());
      case ManualRunCommand.RedeliverExecutions all -> {
        Job job =
            all.executions().isEmpty()
                ? null
                : context.writer().job(all.executions().getFirst().job());
        yield job == null ? null : job.id().namespace();
      }
      case CredentialCommand.CreateKey(var key) -> team(key);
      case CredentialCommand.RotateKey rotate -> team(context.writer().apiKeys().key(rotate.id()));
      case JobCommand _,
          PauseCommand _,
          ManualRunCommand _,
          QueueCommand _,
          CalendarCommand _,
          CredentialCommand.PutSecret _,
          CredentialCommand.DeleteSecret _ ->
          namespaceOf(command.auditSubject());
      default -> null;
    };
  }

  /// Returns null for a malformed name, which the command itself then reports as unknown.
  private static @Nullable NamespaceName namespaceOf(@Nullable String name) {
    if (name == null) {
      return null;
    }
    int end = name.indexOf('/');
    return end < 0 || NamespaceName.isValid(name.substring(0, end)) ? NamespaceName.of(name) : null;
  }

  private static @Nullable NamespaceName team(@Nullable ApiKey key) {
    return key == null || key.binding().owner().isDefault() ? null : key.binding().owner();
  }
}
