package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the replicated state through the store's ports, as rows of canonical text.
///
/// Recorded logs contain this text, so every string literal in this package is frozen. Values are
/// spelled out here or use a released encoding: that of the log, or the words of the REST API. They
/// never depend on the table layout or on Java names. When a port changes, derive the same rows
/// from the new port.
public final class LogicalState {
  // The ports can't list these, so they are collected from the commands.
  private final Set<String> idempotencyKeys = new HashSet<>();
  private final Set<String> queues = new HashSet<>();
  private final Set<JobId> jobIds = new HashSet<>();

  /// Notes the names in a command that has been applied.
  public void observe(Command command) {
    switch (command) {
      case Envelope envelope -> observe(envelope.command());
      case JobCommand.CreateJob create -> {
        jobIds.add(create.spec().id());
        queues.add(create.spec().placement().name());
        Optional.ofNullable(create.idempotencyKey()).ifPresent(idempotencyKeys::add);
      }
      case JobCommand.CreateJobs batch -> {
        batch.jobs().forEach(this::observe);
        addKey(batch.key());
      }
      case JobCommand.CreateChildren children -> children.jobs().forEach(this::observe);
      case JobCommand.ReplaceJob replace -> {
        observe(replace.job());
        addKey(replace.key());
      }
      case JobCommand.UseKey use -> addKey(use.key());
      case ManualRunCommand.TriggerJob trigger -> addKey(trigger.key());
      case ManualRunCommand.RetryJob retry -> addKey(retry.key());
      case ManualRunCommand.RedeliverExecution redeliver -> addKey(redeliver.key());
      case NotificationCommand.SendNotifications send -> send.jobs().forEach(this::observe);
      case QueueCommand.HoldQueue hold -> queues.add(hold.queue());
      default -> {}
    }
  }

  private void addKey(@Nullable IdempotencyKey key) {
    if (key != null) {
      idempotencyKeys.add(key.value());
    }
  }

  /// Returns the rows of a store whose last applied entry is `last`.
  public Map<String, String> read(JobStore store, LogEntry last) {
    return store.write(writer -> {
      Rows rows = new Rows(store.reader(), writer, new HashMap<>());
      for (Job job : rows.reader().jobs(JobFilter.ALL, 0, Rows.ALL)) {
        JobRows.add(job, rows);
        Set<Instant> dues = ExecutionStateRows.add(job.number(), rows);
        LeaseRows.add(job.number(), dues, rows);
        DependencyRows.add(job.number(), dues, rows);
        RetentionRows.addPastSpecs(job.number(), last, rows);
      }
      JobRows.addIndexes(idempotencyKeys, rows);
      QueueRows.add(queues, rows);
      ClusterRows.add(rows);
      NamespaceRows.add(rows);
      NotificationRows.add(rows);
      LeaseRows.addIndexes(queues, rows);
      DependencyRows.addSignal(rows);
      RetentionRows.add(jobIds, last, rows);
      writer.applied(last.position());
      return rows.byKey();
    });
  }
}
