package io.scheduleddb.api.store;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.job.Job;
import org.jspecify.annotations.Nullable;

/// The result of a search for jobs that is limited in time.
///
/// @param stoppedAfter the last job number that was examined; null unless the time ran out
public record JobScan(PartialPage<Job, Long> found, @Nullable Long stoppedAfter) {}
