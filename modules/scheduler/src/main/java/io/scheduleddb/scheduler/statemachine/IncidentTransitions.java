package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.scheduler.notification.IncidentRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores what [IncidentRules] decides, and follows each incident's notification to its delivery.
final class IncidentTransitions {
  /// The incidents of a digest that its outcome updates. The leader finds the others.
  private static final int MAX_PER_OUTCOME = 1_000;

  /// The one-time jobs of a digest that are reported again if it is lost.
  private static final int MAX_ONE_TIME_JOBS = 1_000;

  /// The limit for the incidents of a namespace's deleted jobs, which no quota covers.
  private static final int MAX_ENDED_PER_NAMESPACE = 10_000;

  /// The incidents of a digest that are in memory together. Each has an address of up to 15 KB.
  private static final int PAGE = 100;

  private IncidentTransitions() {}

  static Reply reconcile(IncidentCommand.ReconcileIncidents command, ApplyContext context) {
    command.jobs().forEach(id -> reconcile(id, context));
    return new Reply.Done();
  }

  static void reconcile(JobId id, ApplyContext context) {
    store(rules(id, context.writer().job(id), context), stored(id, context), context);
  }

  /// Reports a failure or a pause of a recurring job.
  static void raise(
      Job job,
      Notification.Kind kind,
      Instant due,
      @Nullable Outcome outcome,
      ApplyContext context) {
    IncidentRules rules = rules(job.id(), job, context);
    Notification event = rules.event(kind, due, outcome);
    // A cancellation has resolved the alert permanently, even if a call in flight fails afterward.
    // It also ends the incident, so only the streak shows whether it has been reported.
    if (event != null
        && !(job.status() == JobStatus.CANCELLED
            && (event.place().isRecurringAlert() || job.streak().notified()))) {
      store(rules, rules.raised(stored(job.id(), context), event), context);
    }
  }

  /// Reports the end of a job's trouble to every destination that may know of it.
  static void resolve(
      Job job,
      Notification.Kind kind,
      Instant due,
      @Nullable Outcome outcome,
      int failures,
      ApplyContext context) {
    IncidentRules rules = rules(job.id(), job, context);
    Notification end =
        new Notification(
            new Notification.Place("", false, rules.index(), job.number(), due),
            kind,
            outcome,
            failures,
            context.now());
    store(
        rules,
        withUntracked(rules, context).stream()
            .map(each -> each.isOver() ? each : each.with(end.to(each.latest().place())))
            .toList(),
        context);
  }

  /// Resolves the alerts of a job that has been deleted or cancelled.
  static void jobEnded(Job job, ApplyContext context) {
    if (!job.streak().notified() || !context.tracksHealth()) {
      return;
    }
    Job remaining = context.writer().job(job.number());
    boolean hasRoom =
        remaining != null
            || context.writer().health().countOver(job.id().namespace(), MAX_ENDED_PER_NAMESPACE)
                < MAX_ENDED_PER_NAMESPACE;
    List<Incident> incidents =
        job.status() == JobStatus.CANCELLED
            ? stored(job.id(), context)
            : withUntracked(rules(job.id(), job, context), context);
    store(rules(job.id(), remaining, context), hasRoom ? incidents : List.of(), context);
  }

  /// Returns the incidents of a job whose trouble was reported, including one for its current
  /// destination. Release 1.3 kept none, and a change of options ends one.
  private static List<Incident> withUntracked(IncidentRules rules, ApplyContext context) {
    List<Incident> all = new ArrayList<>(stored(rules.id(), context));
    Notification assumed = rules.event(Notification.Kind.FAILED, context.now(), Outcome.FAILED);
    if (assumed != null && rules.current(all) == null) {
      Notification earlier = assumed.logged(0, context.now());
      all.add(
          new Incident(
              rules.id(), earlier, earlier, Incident.Phase.DELIVERED, 0, 0, context.now()));
    }
    return all;
  }

  /// Links incidents to the jobs that deliver their notifications, which must still be pending.
  static void sending(
      NotificationCommand.SendNotifications send, List<Job> carriers, ApplyContext context) {
    HealthStore.Writer store = context.writer().health();
    Notification.Place last = send.last();
    if (last.summarizable()) {
      trackOneTimeJobs(last, context);
    }
    Notification.Place first =
        new Notification.Place(last.address(), last.summarizable(), 0, 0, Instant.EPOCH);
    List<Incident> page;
    do {
      // A linked incident is no longer queued, so the next page has others.
      page = store.queuedIncidents(first, last, PAGE);
      for (Incident incident : page) {
        String name = Objects.requireNonNull(incident.sent()).jobName();
        store.put(
            carriers.stream()
                .filter(job -> send.overflow() || isDigest(job) || job.id().name().equals(name))
                .findFirst()
                .map(job -> incident.sending(job.number(), context.now()))
                .orElseGet(() -> incident.ended(false, context.now())));
      }
    } while (page.size() == PAGE);
  }

  /// One-time jobs get their incidents only now, so that a million failures don't have one each.
  private static void trackOneTimeJobs(Notification.Place last, ApplyContext context) {
    for (Notification each :
        context
            .writer()
            .notifications()
            .notifications(NotificationStore.Recipient.of(last), MAX_ONE_TIME_JOBS)) {
      Job job =
          each.place().isBehind(last) || each.kind() == Notification.Kind.MERGED
              ? null
              : context.writer().job(each.place().job());
      if (job != null
          && !job.spec().schedule().recurring()
          && stored(job.id(), context).stream().noneMatch(known -> each.equals(known.sent()))) {
        context
            .writer()
            .health()
            .put(Incident.of(job.id(), each, context.now()).queued(each, context.now()));
      }
    }
  }

  /// Records the result of a notification job, and queues any newer state.
  static void carrierEnded(Job carrier, ApplyContext context) {
    context
        .writer()
        .health()
        .carriedBy(carrier.number(), MAX_PER_OUTCOME)
        .forEach(each -> reconcile(each.job(), context));
  }

  private static void store(IncidentRules rules, List<Incident> changed, ApplyContext context) {
    HealthStore.Writer store = context.writer().health();
    List<Incident> before = stored(rules.id(), context);
    List<Incident> after = new ArrayList<>(rules.reconciled(changed));
    for (int i = 0; i < after.size(); i++) {
      if (isSentNow(after.get(i), after, rules)) {
        after.set(i, queue(after.get(i), context));
      }
    }
    before.stream().filter(each -> !after.contains(each)).forEach(store::remove);
    after.stream().filter(each -> !before.contains(each)).forEach(store::put);
    Job job = rules.job();
    if (job != null
        && job.spec().schedule().recurring()
        && !job.streak().notified()
        && !after.stream().allMatch(Incident::isOver)) {
      context.writer().update(job, job.withStreak(job.streak().asNotified()));
    }
  }

  /// A notification is named after its log entry and job, so an entry queues one per job. A pause
  /// takes the place of the failure that caused it.
  private static boolean isSentNow(Incident incident, List<Incident> all, IncidentRules rules) {
    Notification.Place taken =
        all.stream()
            .flatMap(each -> Stream.ofNullable(each.sent()))
            .map(Notification::place)
            .filter(place -> place.index() == rules.index())
            .findFirst()
            .orElse(null);
    return taken == null
        ? !rules.sendAt(incident).isAfter(rules.now())
        : incident.latest().kind() == Notification.Kind.PAUSED
            && taken.equals(incident.latest().place());
  }

  /// Queues the latest state. A repetition replaces its job, so that months of them leave one.
  private static Incident queue(Incident incident, ApplyContext context) {
    boolean isNew = IncidentRules.hasNews(incident);
    Job previous = isNew ? null : context.writer().job(incident.carrier());
    if (previous != null
        && previous.id().isNotification()
        && !isDigest(previous)
        && !context.hasOpen(previous.number())) {
      context.writer().delete(previous);
    }
    Notification latest = incident.latest();
    Notification next =
        latest.logged(
            context.position().index(),
            isNew && incident.sent() != null ? latest.at() : context.now());
    PendingNotifications.add(next, context);
    return incident.queued(next, context.now());
  }

  private static boolean isDigest(Job carrier) {
    return !carrier.spec().labels().containsKey(Notification.JOB_LABEL);
  }

  private static List<Incident> stored(JobId id, ApplyContext context) {
    return context.writer().health().incidents(id);
  }

  private static IncidentRules rules(JobId id, @Nullable Job job, ApplyContext context) {
    return new IncidentRules(
        id,
        job,
        job == null ? null : new PendingNotifications(job, context).rules(),
        context.writer()::job,
        context.position().index(),
        context.now());
  }
}
