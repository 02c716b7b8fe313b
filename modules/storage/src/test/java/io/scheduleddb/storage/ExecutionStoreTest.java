package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.carrying;
import static io.scheduleddb.storage.StoreSamples.entry;
import static io.scheduleddb.storage.StoreSamples.labelled;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.JobStore.SlotLoad;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.api.store.StoredSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Open executions, error filters, rollups and past specs.
final class ExecutionStoreTest extends StoreContract {
  private static final SlotEntry START = new SlotEntry(0, Instant.EPOCH, 0, Instant.EPOCH, 0);

  private static Attempt attempt(
      int number, long fence, @Nullable ErrorType error, String message) {
    return new Attempt(
        number,
        "n1",
        fence,
        Duration.ofMillis(3),
        new Attempt.Result(at(60), at(61), 0, null, error, message, null));
  }

  private static HistoryEntry.Filter filter(
      Set<JobId> jobs, Map<String, String> labels, ErrorFilter errors) {
    return new HistoryEntry.Filter(
        EnumSet.allOf(Outcome.class), jobs, labels, Set.of(), null, null, null, errors);
  }

  /// Follows a search to its end and returns the job numbers.
  private List<Long> open(HistoryEntry.Filter filter, int limit, boolean retries) {
    OpenExecutionStore open = store.reader().openExecutions();
    OpenExecutionStore.Search search = new OpenExecutionStore.Search(filter, _ -> true, limit);
    List<Long> jobs = new ArrayList<>();
    for (SlotEntry after = START; after != null; ) {
      OpenExecutionStore.Scan scan =
          retries ? open.retries(search, after) : open.byStart(search, after, at(100));
      scan.matches().forEach(match -> jobs.add(match.entry().job()));
      after = scan.next();
    }
    return jobs;
  }

  @Test
  void openExecutionsAreFoundByStartTimeOrAsRetries() {
    insert(once(1), labelled(2, Map.of("team", "a")), once(3), once(4));
    write(writer -> {
      writer.put(entry(9, 90, 1, 60, 1));
      writer.put(entry(8, 80, 2, 60, 2));
      writer.put(entry(20, 200, 3, 60, 3));
      writer.put(entry(15, 150, 4, 150, 1));
      writer.record(3, at(60), attempt(1, 1, ErrorType.UNKNOWN, "first"));
      writer.record(3, at(60), attempt(2, 1, ErrorType.TIMEOUT, "Too slow"));
    });
    HistoryEntry.Filter all = filter(Set.of(), Map.of(), ErrorFilter.ANY);
    assertEquals(List.of(2L, 1L), open(all, 1, false));
    assertEquals(List.of(2L, 3L), open(all, 1, true));
    assertEquals(List.of(2L), open(all.in(Map.of("team", "a"), Set.of()), 9, false));
    HistoryEntry.Filter named =
        filter(Set.of(once(1).id(), once(3).id()), Map.of(), ErrorFilter.ANY);
    assertEquals(List.of(1L), open(named, 9, false));
    assertEquals(List.of(3L), open(named, 9, true));
    assertEquals(
        List.of(3L),
        open(
            filter(Set.of(), Map.of(), new ErrorFilter(Set.of(ErrorType.TIMEOUT), "too SLOW")),
            9,
            true));
    assertEquals(
        List.of(), open(filter(Set.of(), Map.of(), new ErrorFilter(Set.of(), "first")), 9, true));
  }

  @Test
  void aSearchThatStopsEarlyContinuesWithoutLosingEntries() {
    write(writer -> {
      for (int job = 1; job <= 4500; job++) {
        writer.insert(job % 1500 == 0 ? labelled(job, Map.of("team", "a")) : once(job), null);
        writer.put(entry(6, 60, job, 60, 2));
      }
    });
    HistoryEntry.Filter filter = filter(Set.of(), Map.of("team", "a"), ErrorFilter.ANY);
    assertEquals(List.of(1500L, 3000L, 4500L), open(filter, 100, false));
    assertEquals(List.of(1500L, 3000L, 4500L), open(filter, 100, true));
  }

  @Test
  void finishedExecutionsAreFilteredByTheirLastErrorOrTheirReason() {
    insert(once(1), once(2), once(3));
    write(writer -> {
      writer.record(1, at(60), attempt(1, 1, ErrorType.TIMEOUT, "disk full"));
      writer.record(1, at(60), Outcome.TIMEOUT, at(61), null);
      writer.record(2, at(60), Outcome.CANCELLED, at(62), "the Disk was replaced");
      writer.record(3, at(60), Outcome.COMPLETED, at(63), null);
    });
    assertEquals(
        List.of(2L, 1L), finished(filter(Set.of(), Map.of(), new ErrorFilter(Set.of(), "disk"))));
    assertEquals(
        List.of(1L),
        finished(filter(Set.of(), Map.of(), new ErrorFilter(Set.of(ErrorType.TIMEOUT), null))));
    assertEquals(List.of(3L), finished(filter(Set.of(once(3).id()), Map.of(), ErrorFilter.ANY)));
  }

  private List<String> failedAttempts(@Nullable Instant to, @Nullable String error, int limit) {
    var filter =
        new HistoryEntry.Filter(
            Set.of(),
            Set.of(),
            Map.of(),
            Set.of(),
            null,
            to,
            NamespaceName.DEFAULT,
            new ErrorFilter(Set.of(), error));
    List<String> found = new ArrayList<>();
    for (AttemptFailure.Place after = AttemptFailure.Place.START; after != null; ) {
      var page = store.reader().openExecutions().failedAttempts(filter, Set.of(), after, limit);
      page.items()
          .forEachRemaining(each -> found.add(each.place().job() + "#" + each.place().attempt()));
      after = page.next();
      assertTrue(after == null || after.job() <= 1L << 40, "a job of another namespace");
    }
    return found;
  }

  @Test
  void eachFailedAttemptIsFoundOnceByItsOwnTime() {
    insert(once(1), once(2), once(3));
    write(writer -> {
      for (int job = 1; job <= 3; job++) {
        writer.record(job, at(60), attempt(1, 1, ErrorType.TIMEOUT, "slow"));
        writer.record(job, at(60), attempt(2, 1, job == 1 ? null : ErrorType.TIMEOUT, "slow"));
      }
      writer.record(1, at(60), Outcome.COMPLETED, at(61), null);
      writer.record(2, at(60), Outcome.FAILED, at(61), null);
      writer.record(3, at(60), Outcome.CANCELLED, at(900), null);
    });
    assertEquals(List.of("3#2", "3#1", "2#2", "2#1", "1#1"), failedAttempts(at(62), null, 1));
    assertEquals(List.of(), failedAttempts(at(61), null, 1));
  }

  @Test
  void aSearchForFailedAttemptsContinuesPastThoseOfOtherNamespaces() {
    Job team = StoreSamples.inTeam((1L << 40) + 1);
    insert(once(1), team);
    write(writer -> {
      for (int number = 1; number <= 4500; number++) {
        writer.record(team.number(), at(60), attempt(number, 1, ErrorType.TIMEOUT, "rare"));
        writer.record(
            1,
            at(60),
            attempt(number, 1, ErrorType.TIMEOUT, number % 2000 == 1 ? "rare" : "common"));
      }
    });
    assertEquals(List.of("1#4001", "1#2001", "1#1"), failedAttempts(null, "rare", 100));
  }

  @Test
  void aCursorRevealsNoJobOfAnotherNamespace() {
    Job team = StoreSamples.inTeam((1L << 40) + 1);
    insert(once(1), team);
    write(writer -> {
      for (int second = 60; second < 63; second++) {
        writer.record(1, at(second), Outcome.COMPLETED, at(second), null);
        writer.record(team.number(), at(second), Outcome.COMPLETED, at(second), null);
      }
    });
    var filter =
        new HistoryEntry.Filter(
            EnumSet.allOf(Outcome.class),
            Set.of(),
            Map.of(),
            Set.of(),
            null,
            null,
            NamespaceName.DEFAULT,
            ErrorFilter.ANY);
    List<Instant> found = new ArrayList<>();
    HistoryEntry.Place after = null;
    do {
      HistoryEntry.Page page = store.reader().settled(filter, after, 1, Long.MAX_VALUE);
      page.page().items().forEach(each -> found.add(each.execution().due()));
      after = page.next();
      assertTrue(after == null || after.job() != team.number());
    } while (after != null);
    assertEquals(List.of(at(62), at(61), at(60)), found);
  }

  private List<Long> finished(HistoryEntry.Filter filter) {
    return store.reader().settled(filter, null, 10, Long.MAX_VALUE).page().items().stream()
        .map(HistoryEntry::job)
        .toList();
  }

  private ExecutionSeries series(@Nullable NamespaceName namespace, Duration step) {
    ExecutionSeries series = ExecutionSeries.endingAt(T0.plus(step), step, 2);
    store.reader().statistics().addNamespace(namespace, series);
    return series;
  }

  @Test
  void rollupsDiscardTheCountsOfATransactionThatFails() {
    Runnable count = () -> write(writer -> writer.statistics().count(1, at(5), Outcome.COMPLETED));
    count.run();
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              writer.statistics().count(1, at(5), Outcome.COMPLETED);
              var _ = writer.statistics().compact(T0, 1);
              throw new IllegalStateException("rolled back");
            }));
    count.run();
    count.run();
    assertEquals(3, series(null, Duration.ofHours(1)).total().count(Outcome.COMPLETED));
  }

  @Test
  @Tag("extended")
  void theSlotsOfALargeNamespaceExcludeTheEntriesOfOthers() {
    Job team = StoreSamples.inTeam((1L << 40) + 1);
    insert(once(1), team);
    write(writer -> {
      IntStream.range(0, 50_004).forEach(due -> writer.put(entry(due % 4 * 10L, 60, 1, due, 1)));
      writer.put(entry(10, 60, team.number(), 1, 1));
      writer.put(entry(15, 60, team.number(), 2, 1));
    });
    OpenExecutionStore open = store.reader().openExecutions();
    List<SlotLoad> middle = List.of(new SlotLoad(10, 12_501), new SlotLoad(20, 12_501));
    assertEquals(middle, open.slots(NamespaceName.DEFAULT, 10, 20, 100));
    assertEquals(middle, open.slots(NamespaceName.DEFAULT, 1, 29, 100));
    assertEquals(middle, open.slots(NamespaceName.DEFAULT, 1, 1_000_000, 2));
    assertEquals(List.of(), open.slots(NamespaceName.DEFAULT, 31, 40, 100));
  }

  @Test
  void rollupsKeepTheirTotalsWhenMinutesBecomeHoursAndThenExpire() {
    long teamJob = (1L << 40) + 1;
    write(writer -> writer.statistics().count(1, at(5), attempt(1, 1, ErrorType.TIMEOUT, "slow")));
    write(writer -> {
      writer.statistics().count(1, at(6), attempt(2, 1, null, ""));
      writer.statistics().count(1, at(65), Outcome.COMPLETED);
      writer.statistics().count(teamJob, at(65), Outcome.COMPLETED);
    });
    List<ExecutionTotals> minutes = series(NamespaceName.DEFAULT, Duration.ofMinutes(1)).periods();
    assertEquals(List.of(2L, 0L), minutes.stream().map(ExecutionTotals::calls).toList());
    assertEquals(1, minutes.getFirst().failedCalls());
    assertEquals(1, minutes.getLast().count(Outcome.COMPLETED));
    assertEquals(
        new ExecutionTotals(), series(new NamespaceName("none"), Duration.ofHours(1)).total());
    ExecutionSeries all = series(null, Duration.ofHours(1));
    assertEquals(2, all.total().count(Outcome.COMPLETED));

    assertEquals(0, compact(Duration.ofHours(24), 10));
    assertEquals(3, compact(Duration.ofHours(26), 3));
    assertEquals(1, compact(Duration.ofHours(26), 3));
    assertEquals(all, series(null, Duration.ofHours(1)));
    assertEquals(3, compact(Duration.ofDays(32), 10));
    assertEquals(new ExecutionTotals(), series(null, Duration.ofHours(1)).total());
  }

  private int compact(Duration age, int limit) {
    return store.write(writer -> writer.statistics().compact(T0.plus(age), limit));
  }

  @Test
  void aFailedTransactionCountsNothing() {
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              writer.statistics().count(1, at(5), Outcome.FAILED);
              throw new IllegalStateException();
            }));
    insert(once(1));
    assertEquals(new ExecutionTotals(), series(null, Duration.ofHours(1)).total());
  }

  /// Replaces the payload of job 1 at a log index.
  private void edit(long index, boolean inFlight) {
    write(writer -> {
      Job before = Objects.requireNonNull(writer.job(1));
      writer.pastSpecs().keep(before, index, at(100), inFlight);
      writer.replace(before, carrying(1, "" + index), null);
    });
  }

  private PastSpecStore.@Nullable Used usedBy(long fence) {
    return store.reader().pastSpecs().usedBy(1, fence);
  }

  private static PastSpecStore.Used used(String payload, boolean replaced, boolean certain) {
    return new PastSpecStore.Used(carrying(1, payload).spec(), replaced, certain);
  }

  private long historyBytes() {
    return store.write(
        writer -> writer.namespaces().usage(NamespaceName.DEFAULT).bytes(Usage.Kind.HISTORY));
  }

  @Test
  void aSpecIsKeptOnlyWhileAnAttemptMayHaveUsedIt() {
    insert(carrying(1, "0"));
    write(writer -> writer.pastSpecs().startAt(5));
    edit(10, false);
    assertEquals(0, historyBytes());
    write(writer -> {
      writer.record(1, at(60), attempt(1, 10, null, ""));
      writer.record(1, at(60), Outcome.COMPLETED, at(61), null);
    });
    long withoutSpec = historyBytes();
    edit(20, false);
    edit(30, false);
    assertEquals(withoutSpec + StoredSize.of(carrying(1, "10").spec()), historyBytes());
    assertEquals(used("10", true, true), usedBy(10));
    assertEquals(used("10", true, false), usedBy(4));
    assertEquals(used("30", false, true), usedBy(30));

    write(writer -> writer.purge(at(62), T0, 100));
    assertEquals(0, historyBytes());
  }

  @Test
  void theOldestSpecsAreForgottenAtTheLimitAndAllWithTheirJob() {
    insert(carrying(1, "0"));
    write(writer -> writer.pastSpecs().startAt(0));
    IntStream.rangeClosed(1, PastSpecStore.MAX_PER_JOB + 2).forEach(index -> edit(index, true));
    assertEquals(used("2", true, false), usedBy(1));
    assertEquals(used("2", true, true), usedBy(2));

    write(writer -> writer.delete(Objects.requireNonNull(writer.job(1))));
    assertNull(usedBy(2));
    assertEquals(0, historyBytes());
  }
}
