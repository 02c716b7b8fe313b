package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the followers of a unique key's holder across log entries, purges and restores.
@Tag("extended")
class FollowersTest extends RanUntilFixture {
  private static JobValues unique() {
    return ParentFixture.job(null).set(JobSchema.UNIQUE_KEY, "k");
  }

  /// Starts a holder and a parent that waits for its followers, and returns the holder's lease.
  private GrantedLease start(int followers) {
    ParentFixture parents = new ParentFixture(cluster);
    parents.create("holder", unique());
    GrantedLease holder = parents.take();
    parents.create("parent", ParentFixture.job(null));
    GrantedLease parent = parents.take();
    SequencedMap<String, JobDraft> drafts = new TreeMap<>();
    for (int i = 0; i < followers; i++) {
      drafts.put("c" + i, new JobDraft(unique(), null, null, NamespaceName.DEFAULT));
    }
    cluster.askServices(
        it -> it.steps().createChildren(parent.token(), NamespaceName.DEFAULT, "g", drafts));
    parents.workers().report(parent, new LeaseReport.AwaitChildren("g", null));
    return holder;
  }

  private ChildCounts counts() {
    long parent = cluster.job("parent").number();
    Instant due = ((Schedule.Once) cluster.job("parent").spec().schedule()).due();
    StepRecords records =
        Objects.requireNonNull(StepRecords.of(cluster.store().reader().notes(), parent, due));
    return Objects.requireNonNull(records.step("g")).group().current();
  }

  @Test
  void oneLogEntryEndsOnlyAPageOfFollowersAndTheNextLeaderTheRest() {
    GrantedLease holder = start(140);

    new LeaseFixture(cluster).report(holder, new LeaseReport.Complete("1"));
    assertEquals(12, counts().open());
    cluster.crash();
    advance(10);

    assertEquals(140, counts().of(Outcome.COMPLETED));
  }

  @Test
  void theFollowersOfADeletedHolderEndAlthoughItsHistoryIsPurged() {
    var _ = start(140);

    cluster.apply(new JobCommand.DeleteJob(new JobId("holder")));
    cluster.apply(new HistoryCommand.PurgeHistory(Instant.EPOCH, Instant.EPOCH, 1_000, null));
    advance(2);

    assertEquals(140, counts().of(Outcome.CANCELLED));
  }

  @Test
  void aRestoreEndsTheFollowersOfAHolderThatMayHaveRunAndARedeliveryRepeatsOnlyThatHolder() {
    var _ = start(2);

    var _ = restore(10, 20);
    expect("holder", Outcome.UNKNOWN);
    expect("parent", Outcome.UNKNOWN);
    assertEquals(2, counts().of(Outcome.UNKNOWN));

    redeliver();
    assertEquals(2, counts().open());
    assertEquals(
        Set.of(new JobId("holder"), new JobId("parent")),
        Set.copyOf(new ParentFixture(cluster).polledIds()));
  }
}
