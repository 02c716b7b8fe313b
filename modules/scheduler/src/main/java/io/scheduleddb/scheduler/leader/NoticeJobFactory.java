package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoticeStore.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates the jobs that deliver notifications. A notification is a CloudEvents 1.0 event in HTTP
/// binary mode, so the body is plain JSON with a human-readable `text` field.
///
/// @param publicUrl the public base URL of the dashboard, or null if it isn't configured
/// @param overflow whether it makes overflow jobs, which have one id per namespace
record NoticeJobFactory(JobStore.Reader reader, @Nullable String publicUrl, boolean overflow) {
  /// The label that links a notification job to the job that it reports on.
  static final String LABEL = "notice_of";

  private static final String TYPE = "io.scheduleddb.job.";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// Retries end after two hours, because a failure notification is useless days later.
  private static final RetryPolicy RETRIES =
      new RetryPolicy(
          20, Duration.ofSeconds(1), 2, Duration.ofMinutes(10), true, Duration.ofHours(2));

  private static final int MAX_JOBS_IN_DIGEST = 10;

  /// Returns the job for one notification, or null if the job that it reports on no longer exists.
  Command.@Nullable CreateJob create(Notice notice, Instant now) {
    Job job = reader.job(notice.place().job());
    if (job == null) {
      return null;
    }
    Execution execution = reader.execution(job.number(), notice.place().due());
    NoticeText text = NoticeText.of(notice, job, execution);
    NamespaceName inside = job.id().namespace();
    JsonText body =
        new JsonText()
            .with("text", text.text())
            .with("event", notice.kind().text())
            .with("job_id", job.id().name())
            .with("namespace", inside.isDefault() ? null : inside.value())
            .with("name", job.spec().name())
            .with("scheduled_at", notice.place().due())
            .with("outcome", notice.outcome().text())
            .with("consecutive_failures", notice.failures() == 0 ? null : notice.failures());
    if (execution != null) {
      body.with("reason", execution.reason());
      if (!execution.attempts().isEmpty()) {
        Attempt last = execution.attempts().getLast();
        int status = last.result().httpStatus();
        body.with("attempts", last.number())
            .with("http_status", status == 0 ? null : status)
            .with("error", last.result().errorMessage());
      }
    }
    body.with("next_due", job.status() == JobStatus.PAUSED ? null : job.nextDue())
        .with("queue", queue(job.spec().placement()));
    if (!job.spec().labels().isEmpty()) {
      body.with("labels", JsonText.of(job.spec().labels()));
    }
    body.with("link", link(inside, "jobs/" + job.id().name()));
    boolean isOwn = owner(notice).equals(inside);
    Target.Proof proof = isOwn ? job.spec().target().proof() : Target.Proof.NONE;
    return job(notice, notice.kind().text(), job.id(), proof, text, body, now);
  }

  /// Returns one job that summarizes all pending notifications of a recipient.
  ///
  /// @param first the oldest of the pending notifications
  Command.CreateJob digest(List<Notice> first, Waiting all, Instant now) {
    Set<String> ids = new LinkedHashSet<>();
    for (Notice notice : first) {
      Job job = ids.size() < MAX_JOBS_IN_DIGEST ? reader.job(notice.place().job()) : null;
      if (job != null) {
        ids.add(job.id().name());
      }
    }
    NoticeText text = NoticeText.digest(all.count(), first.getFirst().at(), ids);
    JsonText body =
        new JsonText()
            .with("text", text.text())
            .with("event", "digest")
            .with("count", all.count())
            .with("from", first.getFirst().at())
            .with("link", link(all.last().namespace(), all.last().alarm() ? "failures" : "jobs"));
    return job(first.getFirst(), "digest", null, Target.Proof.NONE, text, body, now);
  }

  private NamespaceName owner(Notice notice) {
    return notice.place().owner(reader.notices().defaults());
  }

  private @Nullable String link(NamespaceName in, String page) {
    String query = in.isDefault() ? "" : "?namespace=" + in;
    return publicUrl == null ? null : publicUrl + "/ui" + query + "#/" + page;
  }

  private static @Nullable String queue(QueuePlacement placement) {
    return placement.isNamed() ? NamespaceName.local(placement.name()) : null;
  }

  private Command.CreateJob job(
      Notice notice,
      String event,
      @Nullable JobId subject,
      Target.Proof proof,
      NoticeText text,
      JsonText body,
      Instant now) {
    String id = id(notice);
    List<Target.Header> headers =
        new ArrayList<>(
            List.of(
                new Target.Header("Content-Type", "application/json"),
                new Target.Header("ce-specversion", "1.0"),
                new Target.Header("ce-id", id),
                new Target.Header("ce-source", Objects.requireNonNullElse(publicUrl, "/jobs")),
                new Target.Header("ce-type", TYPE + event),
                new Target.Header("ce-time", JsonText.MILLIS.format(notice.at()))));
    SortedMap<String, String> labels = new TreeMap<>();
    if (subject != null) {
      headers.add(new Target.Header("ce-subject", subject.value()));
      labels.put(LABEL, subject.name());
    }
    JobSpec spec =
        new JobSpec(
            overflow ? Notice.overflowJob(owner(notice)) : new JobId(owner(notice).qualify(id)),
            new Schedule.Once(now),
            Bounds.NONE,
            new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            new Target(
                notice.place().address(),
                "POST",
                headers,
                body.toString(),
                Target.Body.RAW,
                TIMEOUT,
                new Target.Proof(proof.secret(), null)),
            RETRIES,
            new JobMetadata(text.title(), null, labels),
            null,
            JobExclusions.NOTHING,
            QueuePlacement.NONE,
            JobNotices.SILENT);
    return new Command.CreateJob(spec, now, null, null);
  }

  /// Returns the ID of a notification, which is the same on every leader.
  private static String id(Notice notice) {
    Notice.Place place = notice.place();
    String id = "notice-" + place.index() + "-" + place.job() + "-" + place.due().toEpochMilli();
    return place.alarm() ? id : id + "-ok";
  }
}
