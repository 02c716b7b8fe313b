package io.scheduleddb.api.schema;

import java.time.Duration;
import java.time.Period;

/// An interval: either an exact duration or a calendar period.
public sealed interface JobInterval {
  record Exact(Duration duration) implements JobInterval {
    @Override
    public String toString() {
      return duration.toString();
    }
  }

  record Civil(Period period) implements JobInterval {
    @Override
    public String toString() {
      return period.toString();
    }
  }
}
