package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobSimulation;

/// Simulates jobs for users. It is injected, because a simulation runs a scheduler of its own.
@FunctionalInterface
public interface Simulator {
  /// Simulates a job.
  ///
  /// @throws ProblemException if the job is invalid, or no simulation can run now
  JobSimulation play(JobDraft draft, JobSimulation.Script script);
}
