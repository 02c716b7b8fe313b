package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The inputs of an execution, as the history shows them to one caller.
///
/// Only the latest result of each predecessor is stored. A predecessor that ends after an attempt
/// of its dependent, for example because it was redelivered, changes the rebuilt request.
final class ShownInputs {
  private final JobStore.Reader reader;
  private final KeyBinding caller;
  private final Instant due;
  private final Map<String, Long> predecessors;
  private final ExecutionInputs inputs;

  /// No result has changed after this time.
  private Instant lastChange = Instant.MIN;

  /// Reads the inputs that `spec` gives to an execution of the job.
  ShownInputs(JobStore.Reader reader, long job, JobSpec spec, Instant due, KeyBinding caller) {
    this.reader = reader;
    this.caller = caller;
    this.due = due;
    this.predecessors =
        reader.dependencies().predecessors(job).stream()
            .collect(Collectors.toMap(Dependency::name, Dependency::predecessor));
    this.inputs = ExecutionInputs.of(reader, job, spec, due, true, this::inspect);
  }

  ExecutionInputs inputs() {
    return inputs;
  }

  /// Returns whether an attempt that started at `start` certainly had these results.
  boolean isUnchangedSince(Instant start) {
    return !lastChange.isAfter(start);
  }

  /// Notes when a predecessor ended, and returns whether the caller may see its result.
  private boolean inspect(String name) {
    Long number = predecessors.get(name);
    Job job = number == null ? null : reader.job(number);
    Instant ended = job == null ? null : endOf(job);
    if (ended == null || ended.isAfter(lastChange)) {
      lastChange = ended == null ? Instant.MAX : ended;
    }
    return job == null ? !caller.isBound() : caller.covers(job.spec());
  }

  /// Returns the latest time at which a predecessor can have ended, or null if that is unknown.
  private @Nullable Instant endOf(Job job) {
    if (!job.spec().schedule().recurring()) {
      return job.updatedAt();
    }
    Execution execution = reader.execution(job.number(), due);
    return execution == null ? null : execution.recordedAt();
  }
}
