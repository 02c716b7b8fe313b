package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobId;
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
import java.util.stream.Stream;

/// Records the requests of one kind, caller and minute in a single audit record.
///
/// Records are never rewritten. A summary is therefore counted outside the audit log, in the
/// transaction of each request, and appended by the first purge after its minute. Until then, each
/// subject, which is a webhook host or a job, has its own count, whose action ends with the
/// subject.
final class SummarizedRequests {
  private static final int MAX_SUBJECTS = 5;

  /// Stands for the remaining subjects, and sorts after the named ones.
  private static final String OTHERS = "~";

  private enum Kind {
    CREATES("POST /jobs (summary)", "other hosts"),
    EVENTS("POST /jobs/{id}/events (summary)", "other jobs"),
    REPLACEMENTS("PUT /jobs/{id} (summary)", "other jobs");

    final String action;
    final String others;

    Kind(String action, String others) {
      this.action = action;
      this.others = others;
    }

    static Kind of(AuditStore.Pending count) {
      return Stream.of(values())
          .filter(kind -> count.request().action().startsWith(kind.action))
          .findFirst()
          .orElseThrow();
    }
  }

  private record Summary(Instant minute, AuditedRequest request) {}

  private SummarizedRequests() {}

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

  /// Returns whether the events and replacements of a job are summarized.
  static boolean coversChanges(JobId job, ApplyContext context) {
    return mode(context).isExtended() && isActive(job.namespace(), context);
  }

  private static AuditMode mode(ApplyContext context) {
    return context.writer().audit().settings().mode();
  }

  private static boolean isActive(NamespaceName namespace, ApplyContext context) {
    return switch (mode(context)) {
      case DETAILED -> false;
      case SUMMARIES_NEAR_QUOTA, ALL_SUMMARIES_NEAR_QUOTA, EXTENDED_SUMMARIES_NEAR_QUOTA ->
          RequestRecords.usedFraction(namespace, context) >= 0.5;
      case SUMMARIES, ALL_SUMMARIES, EXTENDED_SUMMARIES -> true;
    };
  }

  static void countCreate(AuditedRequest by, JobSpec spec, ApplyContext context) {
    String host = spec.target() instanceof Target.Http http ? host(http) : "";
    count(by, Kind.CREATES, host, spec.id(), context);
  }

  static void countEvent(AuditedRequest by, JobId job, ApplyContext context) {
    count(by, Kind.EVENTS, subject(job), job, context);
  }

  static void countReplacement(AuditedRequest by, JobId job, ApplyContext context) {
    count(by, Kind.REPLACEMENTS, subject(job), job, context);
  }

  /// The space sets an ID apart from [#OTHERS], which is a valid one.
  private static String subject(JobId job) {
    return " " + job.value();
  }

  private static String host(Target.Http target) {
    try {
      return HttpUrl.of(target.url()).host();
    } catch (IllegalArgumentException e) {
      return OTHERS;
    }
  }

  private static void count(
      AuditedRequest by, Kind kind, String subject, JobId job, ApplyContext context) {
    boolean isNamed = subject.isEmpty() || hasRoomFor(subject, by, kind, context);
    AuditedRequest counted = with(by, kind.action + (isNamed ? subject : OTHERS));
    if (context.writer().audit().countRequest(minute(context), counted)) {
      RequestRecords.charge(
          job.namespace(), RecordUsageStore.Kind.AUDIT_RECORD, null, context.now(), context);
    }
  }

  private static boolean hasRoomFor(
      String subject, AuditedRequest by, Kind kind, ApplyContext context) {
    List<String> named =
        context.writer().audit().pendingActions(minute(context), by).stream()
            .filter(action -> action.startsWith(kind.action))
            .map(action -> action.substring(kind.action.length()))
            .filter(each -> !each.isEmpty() && !each.equals(OTHERS))
            .toList();
    return named.size() < MAX_SUBJECTS || named.contains(subject);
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
              new Summary(each.minute(), with(each.request(), Kind.of(each).action)),
              _ -> new ArrayList<>())
          .add(each);
    }
    summaries.forEach((summary, counts) -> audit.add(context.now(), entry(summary, counts)));
    return ended.size();
  }

  private static AuditEntry entry(Summary summary, List<AuditStore.Pending> counts) {
    String subjects =
        counts.stream()
            .filter(each -> !each.request().action().equals(summary.request.action()))
            .map(each -> subjectOf(each) + " (" + each.count() + ")")
            .collect(Collectors.joining(", "));
    return new AuditEntry(
        summary.request,
        subjects.isEmpty() ? null : subjects,
        AuditEntry.Result.DONE,
        counts.stream().mapToInt(AuditStore.Pending::count).sum());
  }

  private static String subjectOf(AuditStore.Pending count) {
    Kind kind = Kind.of(count);
    String subject = count.request().action().substring(kind.action.length());
    return subject.equals(OTHERS) ? kind.others : subject.strip();
  }

  private static AuditedRequest with(AuditedRequest by, String action) {
    return new AuditedRequest(by.actor(), by.key(), by.address(), action);
  }

  private static Instant minute(ApplyContext context) {
    return context.now().truncatedTo(ChronoUnit.MINUTES);
  }
}
