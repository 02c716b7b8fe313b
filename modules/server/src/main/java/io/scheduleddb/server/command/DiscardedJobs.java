package io.scheduleddb.server.command;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reports the jobs that a restore with `--until` discards, although the archive has them.
final class DiscardedJobs {
  private static final String TITLE = "discarded jobs: ";
  private static final int PAGE = 100;
  private static final JobFilter NEWEST_FIRST =
      new JobFilter(Set.of(), null, Map.of(), Set.of(), null, Set.of(), true, null, null, null);

  private DiscardedJobs() {}

  /// Counts the jobs that were created after `until`, per namespace.
  ///
  /// @param latest the archive's latest state, which is from `time`
  static String report(JobStore.Reader latest, Instant until, Instant time) {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (List<Job> page = latest.jobs(NEWEST_FIRST, 0, PAGE);
        !page.isEmpty() && page.getFirst().createdAt().isAfter(until);
        page = latest.jobs(NEWEST_FIRST, page.getLast().number(), PAGE)) {
      page.stream()
          .filter(job -> job.createdAt().isAfter(until))
          .forEach(job -> counts.merge(job.id().namespace().toString(), 1L, Long::sum));
    }
    String namespaces =
        counts.entrySet().stream()
            .map(each -> each.getValue() + " in " + each.getKey())
            .collect(Collectors.joining(", "));
    return TITLE
        + "%s (created after --until, and still stored at %s)\n"
            .formatted(counts.isEmpty() ? "none" : namespaces, time);
  }

  static String unknown(Exception cause) {
    return TITLE
        + "not counted, because the latest state can't be read: "
        + cause.getMessage()
        + "\n";
  }
}
