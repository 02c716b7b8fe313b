package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import java.time.Instant;

/// One version of a job, which lasts until the job is replaced, and the due times of that version.
///
/// @param from due times up to this instant belong to the previous version
public record SpecPhase(Job job, Instant from, NaiveDues dues) {
  static SpecPhase of(Job job, Instant from, Instant horizon) {
    JobSpec spec = job.spec();
    return new SpecPhase(job, from, NaiveDues.of(spec.schedule(), spec.bounds(), horizon));
  }
}
