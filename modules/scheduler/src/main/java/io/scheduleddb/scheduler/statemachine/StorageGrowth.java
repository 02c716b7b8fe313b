package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.log.StoringCommand;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes how many bytes a client's command adds to the store. Byte quotas refuse only commands
/// that add bytes, so deleting and shrinking always work.
///
/// Operations that may be needed in an emergency count as no growth: pausing a queue or setting its
/// `keep_completed`, rotating a key or a secret, and creating keys outside of team namespaces.
record StorageGrowth(
    Function<JobId, @Nullable Job> jobs,
    Function<String, @Nullable Calendar> calendars,
    Function<String, @Nullable Secret> secrets,
    Function<String, @Nullable Queue> queues,
    Function<String, JobStore.@Nullable KeyUse> keys,
    BiFunction<Long, Instant, @Nullable StoredLease> leases) {

  /// A secret can always be rotated to a value of up to this many characters, measured after
  /// encryption.
  private static final int ORDINARY_SECRET_LENGTH = 512;

  static StorageGrowth in(JobStore.Writer writer) {
    return new StorageGrowth(
        writer::job,
        writer.calendars()::calendar,
        writer.secrets()::secret,
        writer.queues().settings()::queue,
        writer::idempotencyKey,
        writer.leases()::lease);
  }

  static StorageGrowth in(JobStore.Reader reader) {
    return new StorageGrowth(
        reader::job,
        reader.calendars()::calendar,
        reader.secrets()::secret,
        reader.queues()::queue,
        reader::idempotencyKey,
        reader.leases()::lease);
  }

  /// Returns the growth in the logical bytes of [StoredSize]; negative if the command shrinks data.
  long of(StoringCommand command) {
    return switch (command) {
      case JobCommand.CreateJob create -> StoredSize.of(create.spec());
      case JobCommand.CreateChildren create -> create.jobs().stream().mapToLong(this::of).sum();
      case JobCommand.CreateJobs create -> create.jobs().stream().mapToLong(this::of).sum();
      case JobCommand.ReplaceJob replace -> {
        Job before = jobs.apply(replace.id());
        yield of(replace.job()) - (before == null ? 0 : StoredSize.of(before.spec()));
      }
      case ManualRunCommand.BackfillJob backfill ->
          backfill.dues().size() * (StoredSize.ofOutcome(backfill.reason()) + StoredSize.ATTEMPT);
      case ManualRunCommand.TriggerJob trigger ->
          trigger.payload() == null ? 0 : StoredSize.ofInput("", trigger.payload());
      case ManualRunCommand.SendEvent send -> StoredSize.ofInput(send.name(), send.value());
      case CalendarCommand.PutCalendar put -> {
        Calendar before = calendars.apply(put.name());
        yield StoredSize.ofCalendar(put.name(), put.exclusions(), put.description())
            - (before == null ? 0 : StoredSize.of(before));
      }
      case QueueCommand.PutQueue put -> {
        Queue before = queues.apply(put.queue().name());
        if (before == null && put.queue().keepCompleted() != null) {
          before = Queue.unlimited(put.queue().name());
        }
        yield StoredSize.of(put.queue()) - (before == null ? 0 : StoredSize.of(before));
      }
      case CredentialCommand.PutSecret put -> ofSecret(put);
      case CredentialCommand.CreateKey create ->
          create.key().binding().owner().isDefault() ? 0 : StoredSize.of(create.key());
      case QueueCommand.PauseQueue _ -> 0;
    };
  }

  /// Returns how a command uses storage. It has no record to store unless it is audited or has a
  /// key, so the scheduler's own commands are never refused.
  StorageDemand demand(Command sent) {
    StorageDemand demand = demandIfRecorded(sent.unwrapped());
    return demand != StorageDemand.RECORD || leavesRecord(sent) ? demand : StorageDemand.NONE;
  }

  /// Returns how a command uses a disk that is beyond its limit. Pausing and cancelling always
  /// work; on a full disk, a [repetition][#repeatsStop] leaves no record. Only a new end for a
  /// pause counts like resuming. The write budget limits children and events.
  StorageDemand diskDemand(Command sent) {
    return switch (sent.unwrapped()) {
      case JobCommand.CreateChildren _,
          JobCommand.CancelJob _,
          ManualRunCommand.CancelExecution _ ->
          StorageDemand.NONE;
      case PauseCommand.PauseJob pause when !isPaused(pause.id()) || repeatsStop(pause) ->
          StorageDemand.NONE;
      case QueueCommand.PauseQueue pause when pause.paused() -> StorageDemand.NONE;
      case PauseCommand.EndPause _, ManualRunCommand.SendEvent _ -> recordIf(leavesRecord(sent));
      default -> demand(sent);
    };
  }

  private static boolean isSamePause(@Nullable Pause stored, @Nullable Pause requested) {
    return stored != null && stored.followsJob()
        ? new Pause(stored.until(), null)
            .equals(Objects.requireNonNullElse(requested, new Pause(Pause.OPEN, null)))
        : Objects.equals(stored, requested);
  }

  /// Returns whether a command pauses or cancels something that already is.
  boolean repeatsStop(Command command) {
    return switch (command) {
      case PauseCommand.PauseJob pause -> {
        Job job = jobs.apply(pause.id());
        yield job != null && isPaused(job.id()) && isSamePause(job.pause(), pause.pause());
      }
      case QueueCommand.PauseQueue pause -> pause.paused() && isPaused(queues.apply(pause.name()));
      case JobCommand.CancelJob _, ManualRunCommand.CancelExecution _ ->
          demandIfRecorded(command) == StorageDemand.RECORD;
      default -> false;
    };
  }

  private boolean isPaused(JobId id) {
    Job job = jobs.apply(id);
    return job != null && job.status() == JobStatus.PAUSED;
  }

  private static boolean isPaused(@Nullable Queue queue) {
    return queue != null && queue.paused();
  }

  private static boolean leavesRecord(Command sent) {
    return switch (sent.unwrapped()) {
      case JobCommand.ReplaceJob replace when replace.key() != null -> true;
      case ManualRunCommand.RetryJob retry when retry.key() != null -> true;
      // The record of an operator's action, such as a backup, must not be dropped.
      case HistoryCommand.NoteAudit(var entries) ->
          entries.stream().noneMatch(entry -> entry.result() == AuditEntry.Result.DONE);
      default ->
          sent instanceof Envelope envelope && envelope.request() != null && sent.isAudited();
    };
  }

  /// A command that can be repeated at will has at least [StorageDemand#RECORD].
  private StorageDemand demandIfRecorded(Command command) {
    return switch (command) {
      case JobCommand.DeleteJob _,
          QueueCommand.DeleteQueue _,
          CalendarCommand.DeleteCalendar _,
          NamespaceCommand.DeleteNamespace _,
          CredentialCommand.DeleteKey _,
          CredentialCommand.DeleteSecret _,
          CredentialCommand.NoteKeyUse _,
          PauseCommand.PassPause _,
          PauseCommand.EndPause _,
          PauseCommand.PauseDeliveries _,
          PauseCommand.ResumeDeliveries _,
          HistoryCommand.CheckContent _,
          HistoryCommand.ConfirmCreates _,
          HistoryCommand.RequestRoom _,
          HistoryCommand.MakeRoom _,
          LeaseCommand _ ->
          StorageDemand.NONE;
      case JobCommand.CancelJob cancel -> {
        Job job = jobs.apply(cancel.id());
        yield recordIf(job != null && job.status() == JobStatus.CANCELLED);
      }
      case ManualRunCommand.CancelExecution cancel -> {
        Job job = jobs.apply(cancel.id());
        StoredLease lease = job == null ? null : leases.apply(job.number(), cancel.due());
        yield recordIf(lease != null && lease.phase() == StoredLease.Phase.CANCELLING);
      }
      case JobCommand.ReplaceJob replace -> dataIf(isNew(replace.key()) && addsData(replace));
      case ManualRunCommand.TriggerJob trigger -> dataIf(isNew(trigger.key()));
      case ManualRunCommand.RedeliverExecution redeliver -> dataIf(isNew(redeliver.key()));
      case ManualRunCommand.RedeliverExecutions _ -> StorageDemand.DATA;
      // Like a small step, a small event lets existing work finish.
      case ManualRunCommand.SendEvent send ->
          dataIf(send.value().length() > LeaseReport.MAX_EXCERPT_BYTES);
      case JobCommand.UseKey use -> dataIf(isNew(use.key()));
      case StoringCommand storing -> dataIf(of(storing) > 0);
      default -> StorageDemand.RECORD;
    };
  }

  private static StorageDemand recordIf(boolean isRepeated) {
    return isRepeated ? StorageDemand.RECORD : StorageDemand.NONE;
  }

  private static StorageDemand dataIf(boolean addsData) {
    return addsData ? StorageDemand.DATA : StorageDemand.RECORD;
  }

  private boolean isNew(@Nullable IdempotencyKey key) {
    return key == null || keys.apply(key.value()) == null;
  }

  /// Returns whether a replacement enlarges a job, or reschedules a one-time job without shrinking
  /// it.
  private boolean addsData(JobCommand.ReplaceJob replace) {
    long bytes = of(replace);
    Job before = jobs.apply(replace.id());
    JobSpec spec = replace.job().spec();
    return bytes > 0
        || (bytes == 0
            && !spec.schedule().recurring()
            && before != null
            && !spec.isDueAs(before.spec()));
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
