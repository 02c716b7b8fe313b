package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.log.StoringCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Enforces what one namespace may store: its `max_bytes`, and the number of its calendars,
/// secrets, queues and API keys. Each limit is per namespace, so no team can use up another team's
/// allowance.
final class StorageQuotas {
  /// The maximum number of calendars, of secrets and of queues in a namespace. It also limits the
  /// API keys of the default namespace.
  static final int MAX_ITEMS = 10_000;

  /// The limit for the API keys of any other namespace.
  static final int MAX_TEAM_KEYS = 1_000;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  private StorageQuotas() {}

  /// Returns a refusal if a command exceeds a limit or its namespace is deleted, and otherwise
  /// null. Doesn't change the store.
  static Reply.@Nullable Refused rejectionReason(StoringCommand command, ApplyContext context) {
    JobStore.Writer writer = context.writer();
    return switch (command) {
      case JobCommand.CreateJob create -> newJobs(List.of(create), context);
      case JobCommand.CreateJobs create -> {
        Reply.Refused tooLarge = UniqueJobs.tooLargeHolders(create, context);
        yield tooLarge == null ? newJobs(create.jobs(), context) : tooLarge;
      }
      case JobCommand.CreateChildren _ -> null; // Only its transition knows which are new.
      case ManualRunCommand.SendEvent _ -> null; // Likewise.
      case JobCommand.ReplaceJob replace ->
          IdempotencyTransitions.isUsed(replace.key(), context)
              ? null
              : growth(replace.id().namespace(), command, context);
      case ManualRunCommand.BackfillJob backfill ->
          growth(backfill.id().namespace(), command, context);
      case ManualRunCommand.TriggerJob trigger ->
          trigger.payload() == null ? null : growth(trigger.id().namespace(), command, context);
      case CalendarCommand.PutCalendar put ->
          item(
              NamespaceName.of(put.name()),
              writer.calendars().has(put.name()) ? null : Usage.Kind.CALENDARS,
              command,
              context);
      case CredentialCommand.PutSecret put ->
          item(
              NamespaceName.of(put.name()),
              writer.secrets().secret(put.name()) != null ? null : Usage.Kind.SECRETS,
              command,
              context);
      case QueueCommand.PutQueue put -> queue(put.queue().name(), command, context);
      case QueueCommand.PauseQueue pause -> queue(pause.name(), command, context);
      case CredentialCommand.CreateKey create ->
          item(create.key().binding().owner(), Usage.Kind.KEYS, command, context);
    };
  }

  /// Returns a refusal if the namespace of a client's command has too many [RequestRecords], or
  /// null.
  static Reply.@Nullable Refused tooManyRecords(Command command, ApplyContext context) {
    NamespaceName name = RequestRecords.owner(command.unwrapped(), context);
    double used = name == null ? 0 : RequestRecords.usedFraction(name, context);
    if (name == null || used < 1 || isRepeatedCreate(command.unwrapped(), context)) {
      return null;
    }
    StorageDemand demand = StorageGrowth.in(context.writer()).demand(command);
    if (demand == StorageDemand.NONE || (demand == StorageDemand.RECORD && used < 2)) {
      return null;
    }
    String detail =
        ("max_bytes of namespace \"%s\" allows %d bytes of idempotency keys, audit records and"
                + " purge markers, and it has %d; raise max_bytes above that, or wait until"
                + " they expire")
            .formatted(
                name,
                RequestRecords.allowance(name, context),
                context.writer().recordUsage().bytes(name));
    return new Reply.Refused(Problem.limited(Problem.Code.MAX_BYTES_REACHED, detail, RETRY_AFTER));
  }

  /// Returns whether a command is a create that stores nothing.
  private static boolean isRepeatedCreate(Command command, ApplyContext context) {
    return switch (command) {
      case JobCommand.CreateJob create -> {
        Reply reply = NewJobs.repeatedRequestReply(create, context);
        yield reply != null && !NewJobs.storesKey(create, reply, context);
      }
      case JobCommand.CreateJobs all -> IdempotencyTransitions.isUsed(all.key(), context);
      default -> false;
    };
  }

  private static Reply.@Nullable Refused queue(
      String name, StoringCommand command, ApplyContext context) {
    boolean exists = context.writer().queues().settings().queue(name) != null;
    return item(NamespaceName.of(name), exists ? null : Usage.Kind.QUEUES, command, context);
  }

  /// Checks a resource other than a job. It must not be stored in a deleted namespace, where the
  /// next user of that name would find it.
  ///
  /// @param added the kind of the resource if it is new; null if it replaces an existing one
  private static Reply.@Nullable Refused item(
      NamespaceName name,
      Usage.@Nullable Kind added,
      StoringCommand command,
      ApplyContext context) {
    if (!NamespaceLimits.exists(name, context)) {
      return new Reply.Refused(Problem.namespaceNotFound(name));
    }
    if (!context.has(LogFeature.STORAGE_QUOTAS)) {
      return null;
    }
    Reply.Refused tooMany = added == null ? null : oneMore(name, added, context);
    return tooMany != null ? tooMany : growth(name, command, context);
  }

  private static Reply.@Nullable Refused oneMore(
      NamespaceName name, Usage.Kind kind, ApplyContext context) {
    int limit = kind == Usage.Kind.KEYS && !name.isDefault() ? MAX_TEAM_KEYS : MAX_ITEMS;
    long items = context.writer().namespaces().items(name, kind);
    if (items < limit) {
      return null;
    }
    String detail =
        "namespace \"%s\" has %d %s, and the limit is %d: delete unused ones"
            .formatted(name, items, kind.text(), limit);
    return new Reply.Refused(Problem.of(Problem.Kind.CAPACITY, detail));
  }

  /// Checks the combined size of these jobs against `max_bytes`. A repeated request stores nothing,
  /// and so needs no room.
  static Reply.@Nullable Refused newJobs(List<JobCommand.CreateJob> jobs, ApplyContext context) {
    Map<NamespaceName, Long> bytes = new LinkedHashMap<>();
    Set<JobId> seen = new HashSet<>();
    Set<String> seenKeys = new HashSet<>();
    for (JobCommand.CreateJob job : jobs) {
      NamespaceName name = job.spec().id().namespace();
      if (maxBytes(name, context) > 0
          && seen.add(job.spec().id())
          && NewJobs.repeatedRequestReply(job, context) == null
          && UniqueJobs.isFirstInBatch(job.spec(), seenKeys)) {
        bytes.merge(name, StoredSize.of(job.spec()), Long::sum);
      }
    }
    for (Map.Entry<NamespaceName, Long> each : bytes.entrySet()) {
      Reply.Refused rejectionReason = moreBytes(each.getKey(), each.getValue(), context);
      if (rejectionReason != null) {
        return rejectionReason;
      }
    }
    return null;
  }

  private static Reply.@Nullable Refused growth(
      NamespaceName name, StoringCommand command, ApplyContext context) {
    if (maxBytes(name, context) == 0) {
      return null;
    }
    long copies =
        command instanceof JobCommand.ReplaceJob replace
            ? KeptPayloads.addedBytes(replace.job().spec(), context)
            : 0;
    return moreBytes(name, StorageGrowth.in(context.writer()).of(command) + copies, context);
  }

  static Reply.@Nullable Refused moreBytes(NamespaceName name, long bytes, ApplyContext context) {
    long limit = maxBytes(name, context);
    Usage usage = context.writer().namespaces().usage(name);
    long used = usage.total();
    if (bytes <= 0 || used + bytes <= limit) {
      return null;
    }
    String detail =
        "max_bytes of namespace \"%s\" is %d; it uses %d bytes, and this request needs %d more. %s"
            .formatted(name, limit, used, bytes, advice(usage, bytes, limit));
    return new Reply.Refused(Problem.limited(Problem.Code.MAX_BYTES_REACHED, detail, RETRY_AFTER));
  }

  private static String advice(Usage usage, long bytes, long limit) {
    if (bytes > limit) {
      return "Send less at once, or raise max_bytes";
    }
    return "Jobs take %d bytes, and their history and steps %d; let unfinished jobs finish, delete jobs, or raise max_bytes"
        .formatted(usage.bytes(Usage.Kind.JOBS), usage.bytes(Usage.Kind.HISTORY));
  }

  private static long maxBytes(NamespaceName name, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    return namespace == null || namespace.deleting() ? 0 : namespace.quota().maxBytes();
  }
}
