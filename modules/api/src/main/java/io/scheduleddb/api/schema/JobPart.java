package io.scheduleddb.api.schema;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.schedule.Bounds;
import java.util.function.Predicate;

/// The protobuf messages that make up an encoded job.
enum JobPart {
  /// The top-level message.
  SPEC(0, _ -> true),
  BOUNDS(6, spec -> !spec.bounds().equals(Bounds.NONE)),
  POLICIES(7, _ -> true),
  TARGET(8, _ -> true),
  RETRY(9, _ -> true),
  LINE(17, spec -> !spec.placement().equals(QueuePlacement.NONE));

  /// The number of the `JobSpec` field that holds this message.
  final int number;

  private final Predicate<JobSpec> isPresent;

  JobPart(int number, Predicate<JobSpec> isPresent) {
    this.number = number;
    this.isPresent = isPresent;
  }

  /// Returns whether the encoding of `spec` includes this message.
  boolean isIn(JobSpec spec) {
    return isPresent.test(spec);
  }
}
