package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.StoringCommand;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes how many bytes a client's command adds to the store. Byte quotas and the storage limit
/// refuse only commands that add bytes, so deleting and shrinking always work.
///
/// Operations that may be needed in an emergency count as no growth: pausing a queue, rotating a
/// key or a secret, and creating keys outside of team namespaces.
record StorageGrowth(
    Function<JobId, @Nullable Job> jobs,
    Function<String, @Nullable Calendar> calendars,
    Function<String, @Nullable Secret> secrets,
    Function<String, @Nullable Queue> queues) {

  /// A secret can always be rotated to a value of up to this many characters, measured after
  /// encryption.
  private static final int ORDINARY_SECRET_LENGTH = 512;

  static StorageGrowth in(JobStore.Writer writer) {
    return new StorageGrowth(
        writer::job,
        writer.calendars()::calendar,
        writer.secrets()::secret,
        writer.queues()::queue);
  }

  static StorageGrowth in(JobStore.Reader reader) {
    return new StorageGrowth(
        reader::job,
        reader.calendars()::calendar,
        reader.secrets()::secret,
        reader.queues()::queue);
  }

  /// Returns the growth in the logical bytes of [StoredSize]; negative if the command shrinks data.
  long of(StoringCommand command) {
    return switch (command) {
      case JobCommand.CreateJob create -> StoredSize.of(create.spec());
      case JobCommand.CreateJobs create -> create.jobs().stream().mapToLong(this::of).sum();
      case JobCommand.ReplaceJob replace -> {
        Job before = jobs.apply(replace.id());
        yield of(replace.job()) - (before == null ? 0 : StoredSize.of(before.spec()));
      }
      case ManualRunCommand.BackfillJob backfill ->
          backfill.dues().size() * (StoredSize.ofOutcome(backfill.reason()) + StoredSize.ATTEMPT);
      case ManualRunCommand.TriggerJob trigger ->
          trigger.payload() == null ? 0 : StoredSize.ofInput("", trigger.payload());
      case CalendarCommand.PutCalendar put -> {
        Calendar before = calendars.apply(put.name());
        yield StoredSize.ofCalendar(put.name(), put.exclusions(), put.description())
            - (before == null ? 0 : StoredSize.of(before));
      }
      case QueueCommand.PutQueue put -> {
        Queue before = queues.apply(put.queue().name());
        yield StoredSize.of(put.queue()) - (before == null ? 0 : StoredSize.of(before));
      }
      case CredentialCommand.PutSecret put -> ofSecret(put);
      case CredentialCommand.CreateKey create ->
          create.key().binding().owner().isDefault() ? 0 : StoredSize.of(create.key());
      case QueueCommand.PauseQueue _ -> 0;
    };
  }

  private long ofSecret(CredentialCommand.PutSecret put) {
    Secret before = secrets.apply(put.name());
    if (before == null) {
      List<Secret.Sealed> values = List.of(new Secret.Sealed(put.sealed(), null));
      return StoredSize.of(new Secret(put.name(), values, put.until(), put.until()));
    }
    int free = Math.max(ORDINARY_SECRET_LENGTH, before.values().getFirst().text().length());
    return put.sealed().length() <= free ? 0 : put.sealed().length();
  }
}
