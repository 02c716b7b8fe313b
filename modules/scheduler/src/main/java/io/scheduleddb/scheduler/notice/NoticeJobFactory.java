package io.scheduleddb.scheduler.notice;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoticeStore.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates the jobs that deliver notifications.
///
/// @param overflow whether to create overflow jobs. All overflow jobs of a namespace use the same
///   ID
public record NoticeJobFactory(JobStore.Reader reader, NoticeOrigin origin, boolean overflow) {
  /// The label that links a notification job to the job that it reports on.
  public static final String LABEL = "notice_of";

  /// The label that holds the namespace of the job that the notification is about.
  private static final String NAMESPACE_LABEL = "notice_namespace";

  /// The label that selects all notification jobs, including digests.
  private static final String MARKER_LABEL = "notice";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// Retries end after two hours, because a failure notification is useless days later.
  private static final RetryPolicy RETRIES =
      new RetryPolicy(
          20, Duration.ofSeconds(1), 2, Duration.ofMinutes(10), true, Duration.ofHours(2));

  private static final int MAX_JOBS_IN_DIGEST = 10;

  /// Returns the job for one notification, or null if the job that the notification is about no
  /// longer exists.
  public JobCommand.@Nullable CreateJob create(Notice notice, Instant now) {
    Job job = reader.job(notice.place().job());
    if (job == null) {
      return null;
    }
    Execution execution = reader.execution(job.number(), notice.place().due());
    NoticeText text = NoticeText.of(notice, job, execution);
    NoticeMessage message =
        new NoticeMessageFactory(origin).of(notice, job, execution, text.text(), now);
    boolean isOwn = owner(notice).equals(job.id().namespace());
    String signingSecret = isOwn ? job.spec().target().proof().secret() : null;
    return job(notice, message, text.title(), signingSecret, now);
  }

  /// Returns one job that summarizes all pending notifications of a recipient.
  ///
  /// @param first the oldest of the pending notifications
  public JobCommand.CreateJob digest(List<Notice> first, Waiting all, Instant now) {
    Set<String> ids = new LinkedHashSet<>();
    for (Notice notice : first) {
      Job job = ids.size() < MAX_JOBS_IN_DIGEST ? reader.job(notice.place().job()) : null;
      if (job != null) {
        ids.add(job.id().name());
      }
    }
    NoticeText text = NoticeText.digest(all.count(), first.getFirst().at(), ids);
    NoticeMessage message =
        new NoticeMessageFactory(origin).digest(first.getFirst(), all, text.text(), now);
    return job(first.getFirst(), message, text.title(), null, now);
  }

  private NamespaceName owner(Notice notice) {
    return notice.place().owner(reader.notices().defaults());
  }

  private JobCommand.CreateJob job(
      Notice notice,
      NoticeMessage message,
      String title,
      @Nullable String signingSecret,
      Instant now) {
    NamespaceName owner = owner(notice);
    NoticeDestination destination = notice.place().destination();
    SortedMap<String, String> labels = new TreeMap<>();
    labels.put(MARKER_LABEL, "true");
    labels.put(NAMESPACE_LABEL, message.namespace().value());
    if (message.job() != null) {
      labels.put(LABEL, message.job().name());
    }
    boolean ordered = message.job() != null && destination.format().opensAlerts();
    // The key goes to the earliest due time, and unlike the clock, the log's time never decreases.
    Instant due = ordered && !overflow && !notice.place().alarm() ? notice.at() : now;
    JobSpec spec =
        new JobSpec(
            overflow ? Notice.overflowJob(owner) : new JobId(owner.qualify(message.id())),
            new Schedule.Once(due),
            Bounds.NONE,
            new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            new NoticeRequests(origin, TIMEOUT).of(message, destination, signingSecret),
            RETRIES,
            new JobMetadata(title, null, labels),
            null,
            JobExclusions.NOTHING,
            ordered ? inOrder(notice, owner) : QueuePlacement.NONE,
            JobNotices.SILENT);
    return new JobCommand.CreateJob(spec, due, null, null);
  }

  /// Gives the notifications about one job the same concurrency key. Otherwise a failure
  /// notification that is being retried could arrive after the recovery notification and reopen the
  /// alert.
  private static QueuePlacement inOrder(Notice notice, NamespaceName owner) {
    return new QueuePlacement(
        owner.isDefault() ? null : owner.qualify(""),
        QueuePlacement.USUAL_PRIORITY,
        "notice-of-" + notice.place().job());
  }
}
