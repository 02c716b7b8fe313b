package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NamespaceStore.Content;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Creates, updates and deletes namespaces, and enforces their job quotas.
///
/// A deleted namespace is emptied in steps, like expired history: the leader proposes
/// `PurgeHistory` until nothing is left.
public final class NamespaceTransitions {
  /// The maximum number of namespaces. For finer grouping, use labels.
  static final int MAX_NAMESPACES = 10_000;

  /// The number of resources that one command removes.
  private static final int PURGE_BATCH = 500;

  private static final long MICROS = 1_000;

  /// The suggested retry delay for a namespace that has reached `max_jobs`. Jobs can be created
  /// again once others are deleted or purged.
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  private NamespaceTransitions() {}

  static Reply put(NamespaceCommand.PutNamespace put, ApplyContext context) {
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace before = namespaces.namespace(put.name());
    if (before != null && before.deleting()) {
      return JobTransitions.refused(
          Problem.Kind.CONFLICT, "namespace \"" + put.name() + "\" is being deleted");
    }
    if (before == null && namespaces.count() >= MAX_NAMESPACES) {
      return JobTransitions.refused(
          Problem.Kind.CAPACITY, "the limit of " + MAX_NAMESPACES + " namespaces is reached");
    }
    Namespace after =
        before == null
            ? new Namespace(
                put.name(), put.quota(), false, context.now(), context.now(), put.notifications())
            : before.with(put.quota(), put.notifications(), context.now());
    namespaces.put(after);
    WorkerTransitions.quotaChanged(
        put.name(), before == null ? Quota.NONE : before.quota(), put.quota(), context);
    if (before != null
        && !Objects.equals(before.quota().createRate(), after.quota().createRate())) {
      namespaces.nextCreate(put.name(), 0);
    }
    context.effects().add(new Inbox.Message.NamespacesChanged());
    return new Reply.NamespaceStored(after, before == null);
  }

  /// Starts deleting a namespace.
  static Reply delete(NamespaceCommand.DeleteNamespace delete, ApplyContext context) {
    if (delete.name().isDefault()) {
      return JobTransitions.refused(
          Problem.Kind.CONFLICT,
          "the default namespace can't be deleted: delete its contents instead");
    }
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace before = namespaces.namespace(delete.name());
    if (before == null) {
      return JobTransitions.refused(Problem.Kind.NOT_FOUND, missing(delete.name()));
    }
    long jobs = namespaces.jobs(delete.name());
    if (jobs > 0 && !delete.whole()) {
      return JobTransitions.refused(
          Problem.Kind.CONFLICT,
          "namespace \"%s\" has %d job%s: force=true deletes %s, too"
              .formatted(delete.name(), jobs, jobs == 1 ? "" : "s", jobs == 1 ? "it" : "them"));
    }
    namespaces.put(before.deleted(context.now()));
    if (context.has(LogFeature.KEYS_LEAVE_NAMESPACE)) {
      ApiKeyTransitions.withdraw(delete.name(), context);
    }
    context.effects().add(new Inbox.Message.NamespacesChanged());
    boolean more = purge(PURGE_BATCH, context) == PURGE_BATCH;
    if (more) {
      context.effects().add(new Inbox.Message.Purged(0, true));
    }
    return new Reply.NamespaceDeleted(!more);
  }

  /// Removes up to `limit` resources of a namespace that is being deleted. Returns the number
  /// removed, which is less than `limit` if nothing is left.
  static int purge(int limit, ApplyContext context) {
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace namespace = namespaces.deleting();
    if (namespace == null) {
      return 0;
    }
    List<Long> jobs = namespaces.jobs(namespace.name(), limit);
    for (long number : jobs) {
      Job job = Objects.requireNonNull(context.writer().job(number));
      JobTransitions.delete(new JobCommand.DeleteJob(job.id()), context);
    }
    List<Content> others = namespaces.contents(namespace.name(), limit - jobs.size());
    others.forEach(each -> remove(each, context));
    int removed = jobs.size() + others.size();
    if (removed < limit) {
      WorkerTransitions.quotaChanged(namespace.name(), namespace.quota(), Quota.NONE, context);
      namespaces.remove(namespace.name());
      context.effects().add(new Inbox.Message.NamespacesChanged());
    }
    return removed;
  }

  private static void remove(Content content, ApplyContext context) {
    String name = content.name();
    switch (content.kind()) {
      case QUEUE -> QueueTransitions.delete(new QueueCommand.DeleteQueue(name), context);
      case CALENDAR ->
          CalendarTransitions.delete(new CalendarCommand.DeleteCalendar(name), context);
      case SECRET -> SecretTransitions.delete(new CredentialCommand.DeleteSecret(name), context);
      case API_KEY -> ApiKeyTransitions.delete(new CredentialCommand.DeleteKey(name), context);
    }
  }

  /// Returns whether a namespace exists and isn't being deleted.
  static boolean exists(NamespaceName name, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    return namespace == null ? name.isDefault() : !namespace.deleting();
  }

  /// Returns a refusal if a namespace can't accept `more` new jobs, or null.
  static Reply.@Nullable Refused rejectionReason(
      NamespaceName name, int more, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    if (!exists(name, context)) {
      return refused(Problem.of(Problem.Kind.NOT_FOUND, missing(name)));
    }
    if (namespace == null) {
      return null;
    }
    Quota quota = namespace.quota();
    long jobs = quota.maxJobs() == 0 ? 0 : context.writer().namespaces().jobs(name);
    if (quota.maxJobs() > 0
        && jobs + more > quota.maxJobs()
        && NotificationOverflow.hasJob(name, context)) {
      jobs--; // The overflow job is in addition to the quota.
    }
    if (quota.maxJobs() > 0 && jobs + more > quota.maxJobs()) {
      return refused(
          Problem.limited(
              "max_jobs of namespace \"%s\" is %d, and it has %d"
                  .formatted(name, quota.maxJobs(), jobs),
              RETRY_AFTER));
    }
    return quota.createRate() == null ? null : pace(name, quota.createRate(), more, context);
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

  public static String missing(NamespaceName name) {
    return "there is no namespace \"" + name + "\"";
  }
}
