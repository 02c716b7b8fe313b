package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;

/// Builds the ID that all attempts of an execution share: `<job id>@<due instant, epoch ms>`.
/// Periods in the job ID are encoded as `%2E`, because Standard Webhooks forbids them in a
/// `webhook-id`. The slash after a namespace is encoded as `%2F`, so that the ID can be used in a
/// path.
public final class ExecutionIdFactory {
  private ExecutionIdFactory() {}

  public static String of(JobId job, Instant due) {
    return job.value().replace(".", "%2E").replace("/", "%2F") + "@" + due.toEpochMilli();
  }
}
