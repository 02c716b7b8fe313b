package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NotificationStore.Waiting;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates the jobs that deliver notifications.
///
/// @param overflow the ID of the overflow job to create, or null for ordinary jobs
public record NotificationJobFactory(
    JobStore.Reader reader,
    JobLocks jobLocks,
    WorkerPolls polls,
    NotificationOrigin origin,
    @Nullable JobId overflow) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// Retries end after two hours. An `Incident` then continues with the current state.
  private static final RetryPolicy RETRIES =
      new RetryPolicy(
          20, Duration.ofSeconds(1), 2, Duration.ofMinutes(10), true, Duration.ofHours(2));

  private static final int MAX_JOBS_IN_DIGEST = 10;
  private static final int MAX_OUTPUT_LINES = 10;
  private static final int MAX_OUTPUT_LINE_BYTES = 300;

  /// Returns a factory for an overflow job.
  public NotificationJobFactory forOverflow(JobId id) {
    return new NotificationJobFactory(reader, jobLocks, polls, origin, id);
  }

  /// Returns the job for one notification, or null if the job that the notification is about no
  /// longer exists.
  public JobCommand.@Nullable CreateJob create(Notification notification, Instant now) {
    if (notification.kind() == Notification.Kind.CLOSED) {
      return closed(notification, now);
    }
    Job job = reader.job(notification.place().job());
    if (job == null) {
      return null;
    }
    Execution execution = reader.execution(job.number(), notification.place().due());
    ProgressRules progress = new ProgressRules(now, false, true, jobLocks, reader);
    StallText stalls = new StallText(progress, new WorkerPresence(polls, reader));
    OpenState open =
        notification.outcome() == null
            ? OpenState.at(job, stalls.successorOrSelf(job, notification.place().due()), progress)
            : null;
    int missed = missedTimes(notification);
    ParentLink parent = StepRecords.parentOf(reader.notes(), job);
    NotificationText news =
        NotificationText.of(notification, job, parent, execution, stalls, missed);
    NotificationText text =
        isReminder(notification, job)
            ? news.asReminder(notification.kind(), stalls.current(job))
            : news;
    NotificationMessage message =
        new NotificationMessageFactory(origin)
            .of(
                notification,
                job,
                execution,
                open,
                text.text(),
                output(notification, execution),
                now);
    if (missed > 0) {
      message.details().with("count", missed);
    }
    boolean isOwn = owner(notification).equals(job.id().namespace());
    String signingSecret = isOwn ? job.spec().target().proof().secret() : null;
    return job(notification, message, text.title(), signingSecret, now);
  }

  /// Returns how many scheduled times the event `missed` stands for, or 0 for other events.
  private int missedTimes(Notification notification) {
    Notification.Place place = notification.place();
    return switch (notification.kind()) {
      case DROPPED -> notification.failures();
      case MISSED ->
          Objects.requireNonNullElse(
              reader.notes().note(place.job(), place.due(), ExecutionNote.MISSED_TIMES), 1);
      default -> 0;
    };
  }

  /// Returns whether a notification repeats one that has arrived. Alerts keep their text, because a
  /// repetition updates them.
  private boolean isReminder(Notification notification, Job job) {
    Instant latestOriginal = notification.at().minus(NotificationRule.MIN_REPEAT_INTERVAL);
    return job.spec().schedule().recurring()
        && notification.place().summarizable()
        && !notification.kind().endsTrouble()
        && reader.health().incidents(job.id()).stream()
            .anyMatch(each ->
                notification.equals(each.sent())
                    && each.rounds() == 0
                    && !each.latest().at().isAfter(latestOriginal));
  }

  private JobCommand.@Nullable CreateJob closed(Notification notification, Instant now) {
    List<Incident> incidents =
        reader.health().queuedIncidents(notification.place(), notification.place(), 1);
    if (incidents.isEmpty() || isOfEarlierNamespace(incidents.getFirst().latest())) {
      return null;
    }
    JobId id = incidents.getFirst().job();
    NotificationText text = NotificationText.closed(id);
    return job(
        notification,
        new NotificationMessageFactory(origin).closed(notification, id, text.text()),
        text.title(),
        null,
        now);
  }

  /// An incident can outlast its namespace. A later one with that name must neither see the
  /// destination's credentials nor send its own secrets there.
  private boolean isOfEarlierNamespace(Notification event) {
    NamespaceName owner = owner(event);
    Namespace current = owner.isDefault() ? null : reader.namespaces().namespace(owner);
    return current != null && current.createdAt().isAfter(event.at());
  }

  /// Returns the last lines that a failed attempt logged, if the destination asks for them.
  private List<String> output(Notification notification, @Nullable Execution execution) {
    Notification.Place place = notification.place();
    if (execution == null
        || execution.attempts().isEmpty()
        || notification.outcome() == Outcome.COMPLETED
        || notification.kind().endsTrouble()
        || !place.destination().includeOutput()) {
      return List.of();
    }
    ExecutionNote<String> note = ExecutionNote.log(execution.attempts().getLast().number());
    String log = reader.notes().note(place.job(), place.due(), note);
    List<String> lines =
        log == null ? List.of() : log.lines().filter(line -> !line.isBlank()).toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - MAX_OUTPUT_LINES))
        .map(line -> BoundedText.of(line, MAX_OUTPUT_LINE_BYTES))
        .toList();
  }

  /// Returns one job that summarizes the pending notifications of a recipient up to `all.last()`.
  ///
  /// @param first the oldest of the pending notifications
  public JobCommand.CreateJob digest(List<Notification> first, Waiting all, Instant now) {
    Set<String> ids = new LinkedHashSet<>();
    for (Notification notification : first) {
      Job job = ids.size() < MAX_JOBS_IN_DIGEST ? reader.job(notification.place().job()) : null;
      if (job != null && !notification.place().isBehind(all.last())) {
        ids.add(job.id().name());
      }
    }
    NotificationText text = NotificationText.digest(all.count(), first.getFirst().at(), ids);
    NotificationMessage message =
        new NotificationMessageFactory(origin).digest(first.getFirst(), all, text.text(), now);
    return job(first.getFirst(), message, text.title(), null, now);
  }

  private NamespaceName owner(Notification notification) {
    return notification.place().owner(reader.notifications().defaults());
  }

  private JobCommand.CreateJob job(
      Notification notification,
      NotificationMessage message,
      String title,
      @Nullable String signingSecret,
      Instant now) {
    NamespaceName owner = owner(notification);
    NotificationDestination destination = notification.place().destination();
    SortedMap<String, String> labels = new TreeMap<>();
    labels.put(Notification.LABEL, "true");
    labels.put(Notification.NAMESPACE_LABEL, message.namespace().value());
    if (message.job() != null) {
      labels.put(Notification.JOB_LABEL, message.job().name());
    }
    // With a key, a former destination that is down would delay the current one.
    boolean ordered =
        message.job() != null
            && destination.format().opensAlerts()
            && reader.health().incidents(message.job()).size() <= 1;
    // The key goes to the earliest due time, and unlike the clock, the log's time never decreases.
    Instant due =
        ordered && overflow == null && !notification.place().summarizable()
            ? notification.at()
            : now;
    JobSpec spec =
        new JobSpec(
            overflow != null ? overflow : new JobId(owner.qualify(message.id())),
            new Schedule.Once(due),
            Bounds.NONE,
            new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            new NotificationRequests(origin, TIMEOUT).of(message, destination, signingSecret),
            RETRIES,
            new JobMetadata(title, null, labels),
            null,
            JobExclusions.NOTHING,
            ordered ? inOrder(notification, owner) : QueuePlacement.NONE,
            JobNotifications.SILENT);
    return new JobCommand.CreateJob(spec, due, null, null);
  }

  /// Gives the notifications about one job the same concurrency key, so that one that is being
  /// retried can't arrive after a later one. An incident does that too, but not for one-time jobs
  /// or for the notifications of release 1.3.
  private static QueuePlacement inOrder(Notification notification, NamespaceName owner) {
    return new QueuePlacement(
        owner.isDefault() ? null : owner.qualify(""),
        QueuePlacement.USUAL_PRIORITY,
        "notice-of-" + notification.place().job());
  }
}
