package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.JobRoom;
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
    if (quota.maxJobs() > 0) {
      JobRoom room = room(name, quota, more, context);
      boolean fits = room.withLimit(context.granted(overdraft).jobs(room.limit())).fits(more);
      if (needsLeader(room, more, overdraft, context)) {
        context
            .effects()
            .add(new Inbox.Message.RoomWanted(name, fits ? 0 : more, overdraft != Overdraft.NONE));
      }
      if (!fits) {
        return refused(
            Problem.limited(
                Problem.Code.MAX_JOBS_REACHED,
                "max_jobs of namespace \"%s\" is %d, and it has %d; delete jobs or raise max_jobs. Failed jobs, including undelivered notifications, count until they expire, and so do other finished jobs unless early purging is on"
                    .formatted(name, room.limit(), room.jobs()),
                RETRY_AFTER));
      }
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
    return quota.maxJobs() == 0 ? 0 : room(name, quota, more, context).excess(more);
  }

  /// Overflow jobs don't count toward `max_jobs`. Finding them takes several reads, so they are
  /// subtracted only if `more` new jobs wouldn't fit otherwise.
  private static JobRoom room(NamespaceName name, Quota quota, int more, ApplyContext context) {
    JobRoom room = new JobRoom(quota.maxJobs(), context.writer().namespaces().jobs(name), 0);
    return room.fits(more)
        ? room
        : new JobRoom(room.limit(), room.jobs() - overflowJobs(name, context), 0);
  }

  /// Returns whether the leader must make room in the background. It does so for children, which
  /// use their overdraft meanwhile. Other creates make their own room. Older log formats don't
  /// allow that, so the leader then keeps a tenth of the quota free.
  private static boolean needsLeader(
      JobRoom room, int more, Overdraft overdraft, ApplyContext context) {
    return context.has(LogFeature.ROOM_ON_DEMAND)
        ? overdraft != Overdraft.NONE && !room.fits(more)
        : !room.fits(more + Math.ceilDiv(room.limit(), 10));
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
