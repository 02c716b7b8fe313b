package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.storage.search.JobSearch;
import io.scheduleddb.storage.table.JobTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A search never holds a reader for long, and one namespace's searches never hold all readers.
class SearchStepsTest {
  private static final int JOBS = 7_000;

  @TempDir Path directory;

  private static Job job(long number) {
    JobSpec sample = StoreSamples.once(number).spec();
    String name = number % 2_001 == 0 || number == 1 || number == JOBS ? "needle" : "hay";
    TreeMap<String, String> labels = new TreeMap<>(Map.of(number % 2 == 0 ? "even" : "odd", "yes"));
    if (number % 3_000 == 0) {
      labels.put("odd", "yes");
    }
    JobSpec spec =
        sample.copy(it -> {
          it.metadata = new JobMetadata(name, null, labels);
          it.jitter = null;
          it.exclude = JobExclusions.NOTHING;
          it.placement = QueuePlacement.NONE;
          it.notifications = JobNotifications.NONE;
        });
    return new Job(
        number, spec, JobStatus.PENDING, at(0), 1, at(0), at(0), 1, null, null, null, Streak.NONE);
  }

  @Test
  @Tag("extended")
  void unselectiveFiltersTakeSeveralStepsAndMissNothing() {
    List<Job> all = IntStream.rangeClosed(1, JOBS).mapToObj(SearchStepsTest::job).toList();
    try (SqliteJobStore store = StoreSamples.open(directory.resolve("a.db"))) {
      store.write(writer -> {
        all.forEach(job -> writer.insert(job, null));
        return true;
      });
      for (boolean down : new boolean[] {false, true}) {
        for (JobFilter filter :
            List.of(
                filter(Map.of(), "needle", down),
                filter(Map.of("odd", "yes"), "needle", down),
                filter(Map.of("odd", "yes", "even", "yes"), null, down))) {
          List<Job> expected =
              (down ? all.reversed() : all).stream().filter(filter::shows).toList();
          assertEquals(expected, store.reader().jobs(filter, 0, 100));
          assertEquals(expected.size(), store.reader().count(filter, 100));
          assertTrue(steps(store, filter) >= 3, filter::toString);
        }
      }
    }
  }

  private static JobFilter filter(Map<String, String> labels, @Nullable String text, boolean down) {
    return new JobFilter(
        Set.of(), null, labels, Set.of(), text, Set.of(), down, NamespaceName.DEFAULT, null, null);
  }

  private static int steps(SqliteJobStore store, JobFilter filter) {
    JobSearch.Progress progress = JobSearch.Progress.ofCount(100);
    int steps = 1;
    while (!store.search(
        null, session -> new JobSearch(session, new JobTable(session)).step(filter, progress))) {
      steps++;
    }
    return steps;
  }

  @Test
  void aNamespaceWithManySearchesLeavesReadersToOthers() throws InterruptedException {
    try (SqliteJobStore store = StoreSamples.open(directory.resolve("a.db"))) {
      Semaphore running = new Semaphore(0);
      Semaphore finish = new Semaphore(0);
      List<Thread> searches = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        searches.add(
            Thread.ofVirtual()
                .start(() ->
                    store.search(
                        new NamespaceName("busy"),
                        _ -> {
                          running.release();
                          finish.acquireUninterruptibly();
                          return true;
                        })));
      }
      try {
        running.acquire();
        assertEquals(0, store.reader().count(JobFilter.ALL, 1));
        assertNull(store.reader().job(1));
        assertEquals(0, running.availablePermits());
      } finally {
        finish.release(searches.size());
      }
      for (Thread search : searches) {
        search.join();
      }
    }
  }
}
