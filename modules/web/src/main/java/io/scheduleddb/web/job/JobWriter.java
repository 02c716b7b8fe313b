package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.JobService.Outlook;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.json.LocalTimeWriter;
import io.scheduleddb.web.json.Scalars;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a job's API representation: the applicable fields, with defaults filled in.
public final class JobWriter {
  private static final Outlook NO_OUTLOOK = new Outlook(null, null, List.of(), null);

  private JobWriter() {}

  /// Writes the job that a request has stored or found.
  public static void write(
      Reply.Stored stored,
      Outlook outlook,
      @Nullable JobHealth health,
      @Nullable PendingRetry retry,
      JsonBuffer out) {
    writeFields(stored.job(), outlook, health, retry, out.open('{'));
    writeDuplicate(stored, out);
    out.close('}');
  }

  /// Writes a job in a list.
  public static void writeListed(
      Job job,
      @Nullable JobHealth health,
      @Nullable PendingRetry retry,
      @Nullable String childKey,
      ExecutionProgress.@Nullable Suspended sleep,
      JsonBuffer out) {
    write(job, NO_OUTLOOK, health, retry, childKey, sleep, out);
  }

  /// Writes a job with the key that it has as a child, and its sleep.
  public static void write(
      Job job,
      Outlook outlook,
      @Nullable JobHealth health,
      @Nullable PendingRetry retry,
      @Nullable String childKey,
      ExecutionProgress.@Nullable Suspended sleep,
      JsonBuffer out) {
    writeFields(job, outlook, health, retry, out.open('{'));
    out.maybeText("child_key", childKey);
    ExecutionWriter.writeSleep(sleep, out);
    out.close('}');
  }

  private static void writeDuplicate(Reply.Stored stored, JsonBuffer out) {
    if (stored.isDuplicate()) {
      out.name("duplicate").bool(true);
    }
  }

  /// Writes the members of a job, without the enclosing braces.
  public static void writeFields(
      Job job,
      Outlook outlook,
      @Nullable JobHealth health,
      @Nullable PendingRetry retry,
      JsonBuffer out) {
    writeSpec(job.spec(), out);
    writeOutlook(job.spec(), outlook, out);
    out.name("status").text(job.status().text());
    out.maybeInstant("next_due", job.nextDue());
    if (job.lastOutcome() != null) {
      out.name("last_outcome").text(job.lastOutcome().text());
    }
    if (job.streak().failures() > 0) {
      out.name("consecutive_failures").number(job.streak().failures());
    }
    writeHealth(health, out);
    writeRetry(retry, out);
    writeState(job, out);
  }

  /// Writes `health`, unless it is null.
  public static void writeHealth(@Nullable JobHealth health, JsonBuffer out) {
    if (health != null) {
      JobHealth.Reason reason = health.reason();
      out.name("health").open('{');
      out.name("status").text(health.isHealthy() ? "healthy" : "unhealthy");
      out.maybeText("reason", reason == null ? null : reason.text());
      out.maybeInstant("since", health.since());
      out.maybeText("detail", health.detail());
      out.maybeInstant("last_success_at", health.lastSuccess());
      out.close('}');
    }
  }

  /// Writes the fields that acknowledge a create without repeating the job.
  public static void writeReceipt(Reply.Stored stored, JsonBuffer out) {
    Job job = stored.job();
    out.name("id").text(job.id().name());
    out.maybeInstant("next_due", job.nextDue());
    out.name("revision").number(job.revision());
    writeDuplicate(stored, out);
  }

  /// Adds the holder's queue and handler to a duplicate's receipt, for comparison with a task.
  public static void writeHolder(Reply.Stored stored, JsonBuffer out) {
    if (stored.isDuplicate()) {
      JobSpec spec = LocalNames.local(stored.job().spec());
      out.maybeText("queue", JobSchema.QUEUE.of(spec));
      out.maybeText("handler", JobSchema.HANDLER.of(spec));
    }
  }

  /// Writes the next attempt of a job that is retrying. Other jobs get no `retrying` field.
  public static void writeRetry(@Nullable PendingRetry retry, JsonBuffer out) {
    if (retry != null) {
      out.name("retrying").bool(true);
      out.name("next_attempt_at").instant(retry.nextAttemptAt());
      out.name("attempts_made").number(retry.attemptsMade());
      out.name("attempts_limit").number(retry.attemptsLimit());
      if (retry.isHeld()) {
        out.name("waiting_for").text(Obstacle.Kind.JOB_PAUSED.text());
      }
    }
  }

  /// Writes the fields that all views of a job's state share.
  public static void writeState(Job job, JsonBuffer out) {
    out.name("created_at").instant(job.createdAt());
    out.name("updated_at").instant(job.updatedAt());
    out.name("revision").number(job.revision());
    out.name("paused").bool(job.status() == JobStatus.PAUSED);
    Pause pause = job.status() == JobStatus.PAUSED ? job.pause() : null;
    if (pause != null && pause.ends()) {
      out.name("paused_until").instant(pause.until());
    }
    if (pause != null && pause.misfire() != null) {
      out.name("resume_policy").text(Scalars.word(pause.misfire()));
    }
    out.maybeText("reason", job.reason());
  }

  /// Writes a spec's fields, without the enclosing braces.
  public static void writeSpec(JobSpec stored, JsonBuffer out) {
    JobSpec spec = LocalNames.local(stored);
    String group = "";
    for (JobField<?> field : JobSchema.fields()) {
      if (!field.group().equals(group)) {
        if (!group.isEmpty()) {
          out.close('}');
        }
        group = field.group();
        if (!group.isEmpty()) {
          out.name(group).open('{');
        }
      }
      write(field, spec, out);
    }
  }

  private static <T> void write(JobField<T> field, JobSpec spec, JsonBuffer out) {
    T value = field.shown(spec);
    if (field == JobSchema.ID) {
      LocalNames.write(field.name(), spec.id().value(), out);
    } else if (value != null) {
      JobValueWriter.write(field.name(), field.type(), value, out);
    }
    if (field == JobSchema.JITTER && value != null) {
      out.name("jitter_offset").text(spec.offset().toString());
    }
  }

  /// Writes the read-only fields that are derived from a spec.
  public static void writeOutlook(JobSpec spec, Outlook outlook, JsonBuffer out) {
    out.maybeText("cron_normalized", outlook.normalized());
    DstRules explicit =
        switch (spec.schedule()) {
          case Schedule.Cron cron -> cron.dst();
          case Schedule.EveryPeriod every -> every.dst();
          default -> DstRules.UNSPECIFIED;
        };
    DstRules dst = outlook.dst();
    if (dst != null && explicit.gap() == DstRules.UNSPECIFIED.gap()) {
      out.name("dst_gap").text(Scalars.word(dst.gap()));
    }
    if (dst != null && explicit.overlap() == DstRules.UNSPECIFIED.overlap()) {
      out.name("dst_overlap").text(Scalars.word(dst.overlap()));
    }
    if (spec.schedule().recurring() && !outlook.next().isEmpty()) {
      LocalTimeWriter.of(spec.schedule()).write(outlook.next(), outlook.reason(), out);
    }
  }
}
