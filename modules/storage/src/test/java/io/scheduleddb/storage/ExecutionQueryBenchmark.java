package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Measures the queries for executions in a large store, and the cost of the rollups. Each job has
/// a finished execution and a slot entry. Arguments: a new database file and the number of jobs.
public final class ExecutionQueryBenchmark {
  private static final int NOW_SECONDS = 1_000;
  private static final SlotEntry START = new SlotEntry(0, Instant.EPOCH, 0, Instant.EPOCH, 0);

  private ExecutionQueryBenchmark() {}

  public static void main(String[] arguments) {
    int jobs = Integer.parseInt(arguments[1]);
    try (SqliteJobStore store = StoreSamples.open(Path.of(arguments[0]))) {
      fill(store, jobs);
      query(store.reader());
      for (int batch : List.of(1, 8, 64)) {
        measureRollups(store, jobs, batch);
      }
    }
  }

  /// A tenth of the entries are due, a tenth are retries, and the rest are in the future.
  private static void fill(JobStore store, int jobs) {
    for (int first = 1; first <= jobs; first += 1_000) {
      int from = first;
      var _ =
          store.write(writer -> {
            for (int job = from; job < from + 1_000 && job <= jobs; job++) {
              writer.insert(StoreSamples.once(job), null);
              writer.record(job, StoreSamples.at(60), StoreSamples.attempt(1));
              writer.record(
                  job,
                  StoreSamples.at(60),
                  job % 10 == 0 ? Outcome.FAILED : Outcome.COMPLETED,
                  StoreSamples.at(61).plusMillis(job),
                  null);
              long second = job % 10 == 0 ? 100 : 2 * NOW_SECONDS + job / 10;
              writer.put(StoreSamples.entry(second / 10, second, job, 100, job % 10 == 1 ? 2 : 1));
              writer
                  .statistics()
                  .count(job, StoreSamples.at(60L * (job % 1_440)), StoreSamples.attempt(1));
            }
            return from;
          });
    }
  }

  private static void query(JobStore.Reader reader) {
    Set<Outcome> all = EnumSet.allOf(Outcome.class);
    HistoryEntry.Filter any = new HistoryEntry.Filter(all, null, Map.of(), null, null);
    Map<String, HistoryEntry.Filter> filters = new LinkedHashMap<>();
    filters.put("no filter", any);
    filters.put("one job", new HistoryEntry.Filter(all, new JobId("job-11"), Map.of(), null, null));
    filters.put("unused label", any.in(Map.of("a", "b"), Set.of()));
    filters.put("unused queue", any.in(Map.of(), Set.of("q")));
    filters.put(
        "unknown error",
        new HistoryEntry.Filter(
            all, Set.of(), Map.of(), Set.of(), null, null, null, new ErrorFilter(Set.of(), "x")));
    filters.forEach((name, filter) -> {
      OpenExecutionStore.Search search = new OpenExecutionStore.Search(filter, _ -> true, 100);
      time("finished, " + name, () -> reader.settled(filter, null, 100, Long.MAX_VALUE));
      time(
          "due, " + name,
          () -> reader.openExecutions().byStart(search, START, StoreSamples.at(NOW_SECONDS)));
      time("retries, " + name, () -> reader.openExecutions().retries(search, START));
    });
    time(
        "statistics of a day",
        () ->
            reader
                .statistics()
                .addNamespace(
                    null,
                    ExecutionSeries.endingAt(StoreSamples.at(86_399), Duration.ofMinutes(15), 96)));
    time(
        "slots of a namespace",
        () -> reader.openExecutions().slots(NamespaceName.DEFAULT, 0, 8_640, 100_000));
  }

  private static void time(String name, Runnable query) {
    long[] nanos = LongStream.range(0, 9).map(_ -> elapsedNanos(query)).sorted().toArray();
    System.out.printf(
        "%-26s %6.1f ms (median), %6.1f ms (maximum)%n", name, nanos[4] / 1e6, nanos[8] / 1e6);
  }

  /// Alternates transactions of `batch` deliveries with and without rollups.
  private static void measureRollups(JobStore store, int jobs, int batch) {
    Random random = new Random(batch);
    long[] nanos = new long[2];
    int rounds = 2_000;
    for (int round = 0; round < rounds; round++) {
      boolean counts = round % 2 == 1;
      long second = 1_000_000L * batch + round;
      int first = 1 + random.nextInt(jobs - batch);
      nanos[round % 2] +=
          elapsedNanos(() ->
              store.write(writer -> {
                IntStream.range(first, first + batch)
                    .forEach(job -> deliver(writer, job, second, counts));
                return first;
              }));
    }
    System.out.printf(
        "%2d deliveries per transaction: %.0f µs without rollups, %.0f µs with%n",
        batch, nanos[0] / 500.0 / rounds, nanos[1] / 500.0 / rounds);
  }

  private static void deliver(JobStore.Writer writer, long job, long second, boolean counts) {
    SlotEntry entry = StoreSamples.entry(second / 10, second, job, second, 1);
    writer.put(entry);
    writer.remove(entry);
    Job before = Objects.requireNonNull(writer.job(job));
    writer.update(before, before.moved(before.status(), entry.due(), entry.due()));
    writer.record(job, entry.due(), StoreSamples.attempt(1));
    writer.record(entry, Outcome.COMPLETED, entry.due(), null);
    if (counts) {
      writer.statistics().count(job, entry.due(), StoreSamples.attempt(1));
      writer.statistics().count(job, entry.due(), Outcome.COMPLETED);
    }
  }

  private static long elapsedNanos(Runnable work) {
    long start = System.nanoTime();
    work.run();
    return System.nanoTime() - start;
  }
}
