package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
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
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.statemachine.queue.KeyRates;
import io.scheduleddb.scheduler.statemachine.queue.QueueTransitions;
import java.util.List;
import java.util.Objects;

/// Creates, updates and deletes namespaces.
///
/// A deleted namespace is emptied in steps, like expired history: the leader proposes
/// `PurgeHistory` until nothing is left.
public final class NamespaceTransitions {
  /// The maximum number of namespaces. For finer grouping, use labels.
  static final int MAX_NAMESPACES = 10_000;

  /// The number of resources that one command removes.
  private static final int PURGE_BATCH = 500;

  private NamespaceTransitions() {}

  static Reply put(NamespaceCommand.PutNamespace put, ApplyContext context) {
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace before = namespaces.namespace(put.name());
    if (before != null && before.deleting()) {
      return Refusals.refused(
          Problem.Kind.CONFLICT, "namespace \"" + put.name() + "\" is being deleted");
    }
    if (before == null && namespaces.count() >= MAX_NAMESPACES) {
      return Refusals.refused(
          Problem.Kind.CAPACITY, "the limit of " + MAX_NAMESPACES + " namespaces is reached");
    }
    Namespace after =
        before == null
            ? new Namespace(
                put.name(), put.quota(), false, context.now(), context.now(), put.notifications())
            : before.with(put.quota(), put.notifications(), context.now());
    namespaces.put(after);
    RequestRecords.quotaChanged(
        put.name(), before == null ? Quota.NONE : before.quota(), put.quota(), context);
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
      return Refusals.refused(
          Problem.Kind.CONFLICT,
          "the default namespace can't be deleted: delete its contents instead");
    }
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace before = namespaces.namespace(delete.name());
    if (before == null) {
      return new Reply.Refused(Problem.namespaceNotFound(delete.name()));
    }
    long jobs = namespaces.jobs(delete.name());
    if (jobs > 0 && !delete.whole()) {
      return Refusals.refused(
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
    removed += KeyRates.purge(namespace.name(), limit - removed, context);
    if (removed < limit) {
      WorkerTransitions.quotaChanged(namespace.name(), namespace.quota(), Quota.NONE, context);
      context.writer().recordUsage().stop(namespace.name());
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
}
