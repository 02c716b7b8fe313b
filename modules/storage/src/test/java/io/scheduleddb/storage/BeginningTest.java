package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests partial pages: when items are large, only the first ones are read in full.
class BeginningTest {
  private static final JobFilter LABELLED = new JobFilter(Set.of(), null, Map.of("a", "b"));

  @TempDir private Path directory;
  private JobStore store;

  @BeforeEach
  void fill() {
    store = StoreSamples.open(directory.resolve("s.db"));
    store.write(writer -> {
      for (int i = 1; i <= 9; i++) {
        writer.insert(StoreSamples.labelled(i, Map.of("a", "b")), null);
        Instant due = at(i);
        for (int n = 1; n <= 2; n++) {
          writer.record(1, due, attempt(n));
        }
        writer.record(1, due, Outcome.FAILED, due, null);
        writer.calendars().put(new Calendar("c" + i, StoreSamples.EXCLUSIONS, null, i, T0, T0));
      }
      return true;
    });
  }

  private static Attempt attempt(int number) {
    Attempt.Result result =
        new Attempt.Result(at(60), at(61), 200, "x".repeat(500), null, null, null);
    return new Attempt(number, "n", 17, Duration.ZERO, result);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aJobPageListsTheNumbersOfUnreadJobs() {
    int length = store.reader().jobs(JobFilter.ALL, 0, 1).getFirst().spec().length();
    for (JobFilter filter : List.of(JobFilter.ALL, LABELLED)) {
      PartialPage<Job, Long> some = store.reader().jobs(filter, 1, 6, 2L * length);
      assertEquals(List.of(2L, 3L), some.items().stream().map(Job::number).toList());
      assertEquals(List.of(4L, 5L, 6L, 7L), some.left());
      assertEquals(1, store.reader().jobs(filter, 0, 6, 1).items().size());
      assertEquals(List.of(), store.reader().jobs(filter, 0, 2, 2L * length).left());
      assertEquals(9, store.reader().jobs(filter, 0, 99, Long.MAX_VALUE).items().size());
    }
  }

  @Test
  void continuesWithTheRemainingNumbers() {
    int length = store.reader().jobs(JobFilter.ALL, 0, 1).getFirst().spec().length();
    store.write(writer -> {
      writer.delete(Objects.requireNonNull(writer.job(4)));
      return true;
    });
    PartialPage<Job, Long> some = store.reader().jobs(List.of(3L, 4L, 5L, 6L), 2L * length);
    assertEquals(List.of(3L, 5L), some.items().stream().map(Job::number).toList());
    assertEquals(List.of(6L), some.left());
  }

  @Test
  void anExecutionPageHasOnlyCompleteExecutions() {
    PartialPage<Execution, Instant> some = store.reader().executions(1, at(9), 5, 1_500);
    assertEquals(List.of(at(8), at(7)), some.items().stream().map(Execution::due).toList());
    assertEquals(List.of(at(6), at(5), at(4)), some.left());
    for (Execution each : some.items()) {
      assertEquals(List.of(1, 2), each.attempts().stream().map(Attempt::number).toList());
      assertEquals(each, store.reader().execution(1, each.due()));
    }
  }

  @Test
  void aHistoryPageListsRemainingEntriesWithoutAttempts() {
    HistoryEntry.Filter failed =
        new HistoryEntry.Filter(Set.of(Outcome.FAILED), null, Map.of(), null, null);
    HistoryEntry.Page page = store.reader().settled(failed, null, 5, 1_500);
    assertEquals(
        List.of(2, 2),
        page.page().items().stream().map(it -> it.execution().attempts().size()).toList());
    assertEquals(
        List.of(at(7), at(6), at(5)),
        page.page().left().stream().map(it -> it.execution().due()).toList());
    assertEquals(page.page().left().getLast().place(), page.next());
  }

  @Test
  void aCalendarPageListsTheNamesOfUnreadCalendars() {
    PartialPage<Calendar, String> some = store.reader().calendars().calendars("", 9, 1);
    assertEquals(List.of("c1"), some.items().stream().map(Calendar::name).toList());
    assertEquals(IntStream.rangeClosed(2, 9).mapToObj(i -> "c" + i).toList(), some.left());
  }
}
