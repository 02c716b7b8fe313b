package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Records the creates of one caller and minute in a single audit record.
///
/// Records are never rewritten. A summary is therefore counted outside the audit log, in the
/// transaction of each create, and appended by the first purge after its minute. Until then, each
/// webhook host has its own count, whose action is [#ACTION] followed by the host.
final class SummarizedCreates {
  private static final String ACTION = "POST /jobs (summary)";
  private static final int MAX_HOSTS = 5;

  /// Sorts after all hosts.
  private static final String OTHER_HOSTS = ACTION + "~";

  private record Summary(Instant minute, AuditedRequest request) {}

  private SummarizedCreates() {}

  static boolean covers(JobCommand.CreateJob create, ApplyContext context) {
    JobSpec spec = create.spec();
    boolean isGenerated = create.idOrigin() != IdOrigin.CALLER;
    boolean isEligible =
        mode(context).coversAllJobs()
            ? isGenerated || IdempotencyKey.isOfOutbox(create.idempotencyKey())
            : isGenerated && spec.target() instanceof Target.Worker && !spec.schedule().recurring();
    return isEligible && isActive(spec.id().namespace(), context);
  }

  static boolean covers(JobCommand.CreateChildren create, ApplyContext context) {
    return mode(context).coversAllJobs() && isActive(create.parent().namespace(), context);
  }

  private static AuditMode mode(ApplyContext context) {
    return context.writer().audit().settings().mode();
  }

  private static boolean isActive(NamespaceName namespace, ApplyContext context) {
    return switch (mode(context)) {
      case DETAILED -> false;
      case SUMMARIES_NEAR_QUOTA, ALL_SUMMARIES_NEAR_QUOTA ->
          RequestRecords.usedFraction(namespace, context) >= 0.5;
      case SUMMARIES, ALL_SUMMARIES -> true;
    };
  }

  static void count(AuditedRequest by, JobSpec spec, ApplyContext context) {
    String action = spec.target() instanceof Target.Http http ? action(by, http, context) : ACTION;
    if (context.writer().audit().countCreate(minute(context), with(by, action))) {
      RequestRecords.charge(
          spec.id().namespace(), RecordUsageStore.Kind.AUDIT_RECORD, null, context.now(), context);
    }
  }

  private static String action(AuditedRequest by, Target.Http target, ApplyContext context) {
    String own;
    try {
      own = ACTION + HttpUrl.of(target.url()).host();
    } catch (IllegalArgumentException e) {
      return OTHER_HOSTS;
    }
    List<String> pending = context.writer().audit().pendingActions(minute(context), by);
    long hosts =
        pending.stream().filter(each -> !each.equals(ACTION) && !each.equals(OTHER_HOSTS)).count();
    return hosts < MAX_HOSTS || pending.contains(own) ? own : OTHER_HOSTS;
  }

  /// Appends the summaries of up to `limit` counts whose minute has ended, and returns the number
  /// of counts.
  static int write(int limit, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    List<AuditStore.Pending> ended = audit.takePending(minute(context), limit);
    Map<Summary, List<AuditStore.Pending>> summaries = new LinkedHashMap<>();
    for (AuditStore.Pending each : ended) {
      summaries
          .computeIfAbsent(
              new Summary(each.minute(), with(each.request(), ACTION)), _ -> new ArrayList<>())
          .add(each);
    }
    summaries.forEach((summary, counts) -> audit.add(context.now(), entry(summary, counts)));
    return ended.size();
  }

  private static AuditEntry entry(Summary summary, List<AuditStore.Pending> counts) {
    String hosts =
        counts.stream()
            .filter(each -> !each.request().action().equals(ACTION))
            .map(each -> host(each.request().action()) + " (" + each.count() + ")")
            .collect(Collectors.joining(", "));
    return new AuditEntry(
        summary.request,
        hosts.isEmpty() ? null : hosts,
        AuditEntry.Result.DONE,
        counts.stream().mapToInt(AuditStore.Pending::count).sum());
  }

  private static String host(String action) {
    return action.equals(OTHER_HOSTS) ? "other hosts" : action.substring(ACTION.length());
  }

  private static AuditedRequest with(AuditedRequest by, String action) {
    return new AuditedRequest(by.actor(), by.key(), by.address(), action);
  }

  private static Instant minute(ApplyContext context) {
    return context.now().truncatedTo(ChronoUnit.MINUTES);
  }
}
