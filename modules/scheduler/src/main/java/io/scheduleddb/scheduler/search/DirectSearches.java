package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.schedule.DueSearch;
import io.scheduleddb.schedule.ExcludedTimes;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Searches on the calling thread, and charges the work to that thread's `WorkMeter`. Thread-safe.
public record DirectSearches(CalendarCache calendars) implements DueSource {
  @Override
  public Search search(JobSpec spec, @Nullable Instant until) {
    return new Search() {
      // Created on first use, because callers handle an unknown time zone in `next`, not in
      // `search`.
      private @Nullable DueSearch search;

      @Override
      public @Nullable Instant next(Instant after) {
        if (search == null) {
          search = new DueSearch(spec, calendars.times(spec.exclude(), spec.zone()));
        }
        return search.next(after);
      }
    };
  }

  @Override
  public @Nullable String exclusion(JobSpec spec, Instant at) {
    for (String name : spec.exclude().calendars()) {
      if (calendars.excludes(name, spec.zone(), at)) {
        return "calendar \"" + name + "\"";
      }
    }
    Exclusions own = spec.exclude().own();
    return own != null && ExcludedTimes.of(own).end(at) != null ? "the job's own exclude" : null;
  }
}
