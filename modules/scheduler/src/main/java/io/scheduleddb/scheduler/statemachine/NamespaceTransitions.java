package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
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

/// Namespaces: what is set for them, who may have more jobs, and how they go.
///
/// One that is removed loses what it has in steps, as old history does: the leader asks for the
/// next one as long as something is left ([Command.PurgeHistory]).
public final class NamespaceTransitions {
  /// More than that are labels.
  static final int MOST = 10_000;

  /// How many things one command removes.
  private static final int STEP = 500;

  private static final long MICROS = 1_000;

  /// When to ask again for room, which comes when jobs are deleted or purged.
  private static final Duration LATER = Duration.ofSeconds(30);

  private NamespaceTransitions() {}

  static Reply put(Command.PutNamespace put, ApplyContext context) {
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace before = namespaces.namespace(put.name());
    if (before != null && before.deleting()) {
      return JobTransitions.refused(
          Problem.Kind.CONFLICT, "namespace \"" + put.name() + "\" is being deleted");
    }
    if (before == null && namespaces.count() >= MOST) {
      return JobTransitions.refused(Problem.Kind.CAPACITY, "there are " + MOST + " namespaces");
    }
    Namespace after =
        before == null
            ? new Namespace(put.name(), put.quota(), false, context.now(), context.now())
            : before.with(put.quota(), context.now());
    namespaces.put(after);
    if (before != null
        && !Objects.equals(before.quota().createRate(), after.quota().createRate())) {
      namespaces.nextCreate(put.name(), 0);
    }
    context.effects().add(new Inbox.Message.NamespacesChanged());
    return new Reply.NamespaceStored(after, before == null);
  }

  /// `Done` with 1 when something is left.
  static Reply delete(Command.DeleteNamespace delete, ApplyContext context) {
    if (delete.name().isDefault()) {
      return JobTransitions.refused(
          Problem.Kind.CONFLICT, "the default namespace stays: delete what is in it");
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
    context.effects().add(new Inbox.Message.NamespacesChanged());
    boolean more = purge(STEP, context) == STEP;
    if (more) {
      context.effects().add(new Inbox.Message.Purged(0, true));
    }
    return new Reply.Done(more ? 1 : 0);
  }

  /// Removes so much of a namespace that is to go; returns how much that was: less than `limit`
  /// when nothing is left.
  static int purge(int limit, ApplyContext context) {
    NamespaceStore.Writer namespaces = context.writer().namespaces();
    Namespace namespace = namespaces.deleting();
    if (namespace == null) {
      return 0;
    }
    List<Long> jobs = namespaces.jobs(namespace.name(), limit);
    for (long number : jobs) {
      Job job = Objects.requireNonNull(context.writer().job(number));
      JobTransitions.delete(new Command.DeleteJob(job.id()), context);
    }
    List<Content> others = namespaces.contents(namespace.name(), limit - jobs.size());
    others.forEach(each -> remove(each, context));
    int removed = jobs.size() + others.size();
    if (removed < limit) {
      namespaces.remove(namespace.name());
      context.effects().add(new Inbox.Message.NamespacesChanged());
    }
    return removed;
  }

  private static void remove(Content content, ApplyContext context) {
    String name = content.name();
    switch (content.kind()) {
      case QUEUE -> QueueTransitions.delete(new Command.DeleteQueue(name), context);
      case CALENDAR -> CalendarTransitions.delete(new Command.DeleteCalendar(name), context);
      case SECRET -> SecretTransitions.delete(new Command.DeleteSecret(name), context);
      case API_KEY -> ApiKeyTransitions.delete(new Command.DeleteKey(name), context);
    }
  }

  /// Whether there is a namespace, and it stays.
  static boolean isThere(NamespaceName name, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    return namespace == null ? name.isDefault() : !namespace.deleting();
  }

  /// The refusal of a command that would leave something behind in a namespace that is gone:
  /// whoever takes its name later would find it. Otherwise as [StorageQuotas#objection].
  static Reply.@Nullable Refused objection(Command command, ApplyContext context) {
    NamespaceName name =
        switch (command) {
          case Command.PutQueue put -> NamespaceName.of(put.queue().name());
          case Command.PauseQueue pause -> NamespaceName.of(pause.name());
          case Command.PutCalendar put -> NamespaceName.of(put.name());
          case Command.PutSecret put -> NamespaceName.of(put.name());
          case Command.CreateKey create -> create.key().binding().owner();
          default -> NamespaceName.DEFAULT;
        };
    return isThere(name, context)
        ? StorageQuotas.objection(command, context)
        : refused(Problem.of(Problem.Kind.NOT_FOUND, missing(name)));
  }

  /// Why a namespace can't have so many jobs more, at a user's request; null when it can.
  static Reply.@Nullable Refused objection(NamespaceName name, int more, ApplyContext context) {
    Namespace namespace = context.writer().namespaces().namespace(name);
    if (!isThere(name, context)) {
      return refused(Problem.of(Problem.Kind.NOT_FOUND, missing(name)));
    }
    if (namespace == null) {
      return null;
    }
    Quota quota = namespace.quota();
    long jobs = quota.maxJobs() == 0 ? 0 : context.writer().namespaces().jobs(name);
    if (quota.maxJobs() > 0
        && jobs + more > quota.maxJobs()
        && NoticeOverflow.hasJob(name, context)) {
      jobs--; // The overflow job is in addition to the quota.
    }
    if (quota.maxJobs() > 0 && jobs + more > quota.maxJobs()) {
      return refused(
          Problem.limited(
              "max_jobs of namespace \"%s\" is %d, and it has %d"
                  .formatted(name, quota.maxJobs(), jobs),
              LATER));
    }
    return quota.createRate() == null ? null : pace(name, quota.createRate(), more, context);
  }

  /// Holds the rate of new jobs: as many as it names may come at once, and a batch may come when
  /// one job could. Whatever is more is waited for afterwards.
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
