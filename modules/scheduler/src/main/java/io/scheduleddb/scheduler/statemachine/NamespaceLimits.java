package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides whether a namespace accepts new jobs.
public final class NamespaceLimits {
  private static final long MICROS = 1_000;

  /// The suggested retry delay for a namespace that has reached `max_jobs`. Jobs can be created
  /// again once others are deleted or purged.
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  private NamespaceLimits() {}

  /// Returns whether a namespace exists and isn't being deleted.
  static boolean exists(NamespaceName name, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    return namespace == null ? name.isDefault() : !namespace.deleting();
  }

  /// Returns a refusal if a namespace can't accept `more` new jobs, or null.
  static Reply.@Nullable Refused rejectionReason(
      NamespaceName name, int more, ApplyContext context) {
    return rejectionReason(name, more, Overdraft.NONE, context);
  }

  static Reply.@Nullable Refused rejectionReason(
      NamespaceName name, int more, Overdraft overdraft, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    if (!exists(name, context)) {
      return refused(Problem.namespaceNotFound(name));
    }
    if (namespace == null) {
      return null;
    }
    Quota quota = namespace.quota();
    long jobs = countedJobs(name, quota, more, context);
    if (quota.maxJobs() > 0 && needsLeader(jobs + more, quota, overdraft, context)) {
      boolean fits = jobs + more <= context.granted(overdraft).jobs(quota.maxJobs());
      context
          .effects()
          .add(new Inbox.Message.RoomWanted(name, fits ? 0 : more, overdraft != Overdraft.NONE));
    }
    if (quota.maxJobs() > 0 && jobs + more > context.granted(overdraft).jobs(quota.maxJobs())) {
      return refused(
          Problem.limited(
              Problem.Code.MAX_JOBS_REACHED,
              "max_jobs of namespace \"%s\" is %d, and it has %d; delete jobs or raise max_jobs. Failed jobs, including undelivered notifications, count until they expire, and so do other finished jobs unless early purging is on"
                  .formatted(name, quota.maxJobs(), jobs),
              RETRY_AFTER));
    }
    return quota.createRate() == null ? null : pace(name, quota.createRate(), more, context);
  }

  /// Returns a refusal if a namespace can't accept a new marker, or null.
  static Reply.@Nullable Refused markerRejectionReason(NamespaceName name, ApplyContext context) {
    if (!exists(name, context)) {
      return refused(Problem.namespaceNotFound(name));
    }
    Queue.Rate rate = context.quota(name).createRate();
    return rate == null ? null : pace(name, rate, 1, context);
  }

  /// Returns by how many jobs `more` new ones would exceed `max_jobs`, or 0.
  static long excessJobs(NamespaceName name, int more, ApplyContext context) {
    Quota quota = context.quota(name);
    return quota.maxJobs() == 0
        ? 0
        : Math.max(0, countedJobs(name, quota, more, context) + more - quota.maxJobs());
  }

  /// Overflow jobs are in addition to the quota, but are looked up only if that matters.
  private static long countedJobs(NamespaceName name, Quota quota, int more, ApplyContext context) {
    if (quota.maxJobs() == 0) {
      return 0;
    }
    long jobs = context.writer().namespaces().jobs(name);
    return jobs + more > quota.maxJobs() ? jobs - overflowJobs(name, context) : jobs;
  }

  /// Returns whether the leader must make room for a request that leads to this many jobs. Children
  /// use their overdraft meanwhile. Other creates make their own room, except during an upgrade.
  private static boolean needsLeader(
      long jobs, Quota quota, Overdraft overdraft, ApplyContext context) {
    return context.has(LogFeature.ROOM_ON_DEMAND)
        ? overdraft != Overdraft.NONE && jobs > quota.maxJobs()
        : jobs > quota.maxJobs() - Math.ceilDiv(quota.maxJobs(), 10);
  }

  /// Enforces `create_rate`. A burst may use a full period's allowance. The whole batch is accepted
  /// if the rate allows at least one more job. Every job in it counts against the rate, which
  /// delays later requests.
  private static Reply.@Nullable Refused pace(
      NamespaceName name, Queue.Rate rate, int more, ApplyContext context) {
    long now = Duration.between(Instant.EPOCH, context.now()).toNanos() / MICROS;
    long gap = Math.max(1, rate.gap().toNanos() / MICROS);
    long next = Math.max(now, context.writer().namespaces().nextCreate(name));
    long wait = next + gap - now - rate.period().toNanos() / MICROS;
    if (wait > 0) {
      return refused(
          Problem.limited(
              Problem.Code.CREATE_RATE_REACHED,
              "create_rate of namespace \"%s\" is %d in %s"
                  .formatted(name, rate.starts(), rate.period()),
              Duration.ofNanos(wait * MICROS)));
    }
    context.writer().namespaces().nextCreate(name, next + more * gap);
    return null;
  }

  private static Reply.Refused refused(Problem problem) {
    return new Reply.Refused(problem);
  }

  private static long overflowJobs(NamespaceName name, ApplyContext context) {
    return context.has(LogFeature.STORAGE_QUOTAS)
        ? context.overflowJobs(name).stream().filter(id -> context.writer().job(id) != null).count()
        : 0;
  }
}
