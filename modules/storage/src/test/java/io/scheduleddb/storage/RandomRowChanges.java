package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Changes the entries, tickets, leases and history of a few executions in any order, and describes
/// what the writer then reads.
record RandomRowChanges(JobStore.Writer writer, Random random) {
  private static final int JOBS = 4;

  List<Object> apply(int count) {
    List<Object> seen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String id = "job-" + random.nextInt(JOBS);
      Job job = writer.job(new JobId(id));
      if (job == null) {
        job =
            StoreSamples.job(
                writer.nextNumber(NamespaceName.DEFAULT),
                StoreSamples.spec(id, new Schedule.Once(at(60)), Map.of()));
        writer.insert(job, Arrays.asList(null, "", "00ff", "00FF", "print").get(random.nextInt(5)));
      }
      Instant due = at(random.nextInt(3));
      do {
        seen.add(random.nextBoolean() ? change(job.number(), due) : read(job.number(), due));
      } while (random.nextInt(5) > 0);
      if (random.nextInt(60) == 0) {
        writer.delete(job);
      }
    }
    return seen;
  }

  private Object change(long job, Instant due) {
    SlotEntry entry = new SlotEntry(1, at(random.nextInt(2)), job, due, 1);
    switch (random.nextInt(12)) {
      case 0, 1 -> {
        if (writer.entry(job, due) == null) {
          writer.put(entry);
        }
      }
      case 2 -> {
        return writer.remove(entry);
      }
      case 3 ->
          writer.queues().put(LeaseStoreTest.ready(job, due, "mail", "send", random.nextInt(9)));
      case 4 ->
          Optional.ofNullable(writer.queues().ticket(job, due)).ifPresent(writer.queues()::remove);
      case 5 ->
          writer
              .leases()
              .put(
                  LeaseStoreTest.lease(job, due, "r", 70)
                      .in(StoredLease.Phase.values()[random.nextInt(6)]));
      case 6 -> writer.leases().remove(job, due);
      case 7, 8 -> writer.record(job, due, StoreSamples.attempt(1 + random.nextInt(3)));
      case 9 -> {
        return writer.record(job, due, Outcome.COMPLETED, at(random.nextInt(99)), null);
      }
      case 10 -> {
        return writer.redeliveries().reopen(job, due);
      }
      default -> {
        return writer.purge(at(random.nextInt(99)), at(0), random.nextInt(4));
      }
    }
    return true;
  }

  private Object read(long job, Instant due) {
    return switch (random.nextInt(13)) {
      case 0 -> writer.entry(job, due);
      case 1 -> writer.entries(job);
      case 2 -> OpenExecutions.of(writer, job).timedOr().stream().toList();
      case 3 -> writer.hasOpenExecutions(job, 2);
      case 4 -> writer.queues().ticket(job, due);
      case 5 -> writer.leases().ready("mail", List.of("send"), 5);
      case 6 -> writer.leases().lease(job, due);
      case 7 -> writer.leases().ofJob(job);
      case 8 -> writer.leases().requested("mail", "r");
      case 9 -> writer.attempts(job, due);
      case 10 -> writer.outcome(job, due);
      case 11 -> writer.fingerprint(job);
      default -> writer.namespaces().usage(NamespaceName.DEFAULT);
    };
  }

  /// Returns what a reader sees.
  static List<Object> describe(JobStore.Reader reader) {
    List<Object> seen = new ArrayList<>();
    seen.add(reader.slots(Long.MIN_VALUE, Long.MAX_VALUE, 9));
    seen.add(reader.entries(Long.MIN_VALUE, Long.MAX_VALUE, 99));
    seen.add(
        reader.upcomingEntries(
            new SlotEntry(Long.MIN_VALUE, Instant.EPOCH, 0, Instant.EPOCH, 0), 99, Long.MAX_VALUE));
    seen.add(reader.leases().open(null, new LeaseStatus.Position(2, at(0)), Long.MAX_VALUE, 5));
    seen.add(reader.leases().expiring(5));
    for (Job job : reader.jobs(JobFilter.ALL, 0, JOBS)) {
      seen.add(reader.executions(job.number(), null, 9));
      seen.add(reader.hasOpenExecutionBefore(job.number(), at(2)));
      seen.add(reader.hasPrecedence(job.number(), at(2), at(0)));
    }
    return seen;
  }
}
