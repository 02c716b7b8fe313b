package io.scheduleddb.api.log;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Exclusions;

/// Estimates the memory that a waiting command uses, in bytes. Counts only fields that can be
/// large.
final class CommandWeight {
  /// Covers object overhead and all short fields.
  static final int BASE = 512;

  /// The size of one date, range or rule of a calendar.
  private static final int EXCLUSION = 100;

  private CommandWeight() {}

  static int of(Exclusions exclusions) {
    return EXCLUSION * exclusions.size();
  }

  static int of(JobSpec spec) {
    Target target = spec.target();
    String url = target.url();
    int weight = url == null ? 0 : url.length();
    String payload = target.payload();
    weight += payload == null ? 0 : payload.length();
    String description = spec.description();
    weight += description == null ? 0 : description.length();
    Exclusions own = spec.exclude().own();
    weight += own == null ? 0 : of(own);
    for (Target.Header header : target.headers()) {
      weight += header.name().length() + header.value().length();
    }
    for (var label : spec.labels().entrySet()) {
      weight += label.getKey().length() + label.getValue().length();
    }
    return weight;
  }
}
