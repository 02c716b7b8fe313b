package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Measures the manual's figures for sizing a volume; see `scripts/soak storage`. The client throws
/// if any request is refused.
@Timeout(3_600)
class SteadyStateSoak {
  /// What 1Gi holds before disk pressure begins: 70% of it, less 120 MB of logs.
  private static final long ROOM_ON_1GI = (1L << 30) * 7 / 10 - 120_000_000;

  /// The audit log's share of 1Gi, and the summaries of one address for 30 days.
  private static final long AUDIT_ON_1GI = (1L << 30) * 8 / 100 + (16 << 20);

  private static final int JOBS_PER_SECOND = 100;
  private static final int JOBS_PER_ROUND = 500;
  private static final int SAMPLE = Integer.getInteger("soak.sample", 1_000);

  @TempDir private Path directory;
  private SoakNode node;
  private SoakJobs jobs;

  @BeforeEach
  void start() throws IOException {
    node = new SoakNode(directory);
    jobs = new SoakJobs(node);
  }

  @AfterEach
  void stop() {
    jobs.close();
    node.close();
  }

  /// Runs until the jobs' output alone exceeds the volume's size, with a jump past the retention at
  /// the end. Two in five jobs are worker jobs, one a webhook, and the rest parents and their
  /// children.
  @Test
  void jobsWithGeneratedIdsRunIndefinitely() {
    int rounds = Integer.getInteger("soak.jobs", 100_000) / JOBS_PER_ROUND;
    jobs.isFlaky = true;
    long leastFree = SoakNode.VOLUME_BYTES;
    node.fillAuditLog();
    long recordsBefore = node.rows("audit");
    Instant began = node.now();
    for (int round = 0; round < rounds; round++) {
      Instant end = began.plusSeconds((round + 1L) * JOBS_PER_ROUND / JOBS_PER_SECOND);
      jobs.create(200, SoakJobs::job);
      jobs.complete(200, SoakJobs.OUTPUT);
      jobs.fanOut(10, 19);
      jobs.callWebhooks(100);
      node.skipTo(end);
      leastFree = Math.min(leastFree, node.freeBytes());
    }
    Duration elapsed = Duration.between(began, node.now());
    long minutes = elapsed.toMinutes();
    // The clock also advances in real time, so a busy machine lowers the rate.
    long rate = Math.round(rounds * JOBS_PER_ROUND * 1000.0 / elapsed.toMillis());
    assertTrue(
        node.rows("audit") - recordsBefore <= minutes + 2, "the audit log grows with the jobs");
    assertEquals(0, node.rows("purge_mark"));
    assertTrue(node.rows("job") < (long) rounds * JOBS_PER_ROUND, "the volume never filled");
    Await.LONG.untilEquals("the successes, without parents", rounds * 490L, jobs.successes::get);
    node.skip(Duration.ofMinutes(2));
    Await.LONG.untilEquals(
        "the creates in the audit log", (long) rounds * JOBS_PER_ROUND, this::auditedCreates);
    System.out.printf(
        "%d jobs completed at %d per second, none refused; %d are stored, and at least %d of %d MB stayed free%n",
        rounds * JOBS_PER_ROUND,
        rate,
        node.rows("job"),
        leastFree >> 20,
        SoakNode.VOLUME_BYTES >> 20);
    assertEquals(JOBS_PER_SECOND, rate, "jobs per second; run this test on an idle machine");
    // The newest audit record never expires, so it must not be a create.
    node.client.send(ApiRequest.put("/queues/other").field("concurrency", 1));
    node.skip(Duration.ofDays(31));
    Await.LONG.until("the audit log has expired", () -> auditedCreates() == 0);
  }

  /// Runs an outbox for 30 hours at a low rate. What remains per row and day gives the highest
  /// rate.
  @Test
  void anOutboxLeavesOnlyTheKeysOfOneDay() throws Exception {
    int hours = 30;
    int rows = SAMPLE / 2;
    node.fillAuditLog();
    long recordsBefore = node.rows("audit");
    node.client.send(ApiRequest.put("/queues/" + SoakJobs.QUEUE).field("keep_completed", "1m"));
    try (SoakOutbox outbox = new SoakOutbox(node)) {
      for (int hour = 0; hour < hours; hour++) {
        Instant end = node.now().plus(Duration.ofHours(1));
        outbox.send(rows);
        jobs.complete(rows, "");
        node.skipTo(end.plusSeconds(1));
      }
    }
    Await.LONG.untilEquals("the jobs", 0L, () -> node.rows("job"));
    Await.LONG.until("the keys of one day", () -> node.rows("idempotency_key") <= 24L * rows);
    assertTrue(node.rows("purge_mark") <= hours / 6 + 1, "more than a watermark per six hours");
    assertTrue(
        node.rows("audit") - recordsBefore <= 2 * hours + 1, "the audit log grows with the rows");
    long keyBytes = tableBytes("idempotency_key") / node.rows("idempotency_key");
    long rate = (ROOM_ON_1GI - AUDIT_ON_1GI) / keyBytes / Duration.ofDays(1).toSeconds();
    System.out.printf(
        "%d jobs completed; an outbox keeps %d bytes per row for a day, so 1Gi sustains %d per second%n",
        hours * rows, keyBytes, rate);
    assertTrue(rate >= 20);
  }

  /// The traces of these jobs differ between attempts, and together exceed the volume.
  @Test
  void failedJobsKeepTheirLastTraceWhileEarlierOnesMakeRoom() {
    int count = Integer.getInteger("soak.failures", 2_500);
    for (int done = 0; done < count; done += 50) {
      jobs.fail(50, true);
      node.skip(Duration.ofSeconds(30));
    }
    assertEquals(count, node.rows("job"));
    assertEquals(
        count, node.rows("execution_input WHERE name = '!trace:" + SoakJobs.ATTEMPTS + "'"));
    System.out.printf(
        "%d jobs failed, none refused; %d stack traces are stored%n",
        count, node.rows("execution_input"));
  }

  /// Prints the size of each kind of job without its request records, and the size of those.
  @Test
  void sizes() {
    long empty = jobBytes();
    measure("a worker job without a result", SAMPLE, () -> run(SoakJobs::job, ""));
    measure("a worker job with a 1.5 KB result", SAMPLE, () -> run(SoakJobs::job, SoakJobs.OUTPUT));
    AtomicInteger number = new AtomicInteger();
    measure(
        "a worker job with a caller's ID",
        SAMPLE,
        () ->
            run(
                () -> SoakJobs.job().id("invoice-" + UUID.randomUUID().toString().substring(24)),
                ""));
    measure(
        "a worker job with a unique key",
        SAMPLE,
        () ->
            run(
                () -> SoakJobs.job().uniqueKey("invoice-%012d".formatted(number.incrementAndGet())),
                ""));
    measure("a webhook with a 1.5 KB response", SAMPLE, () -> jobs.callWebhooks(SAMPLE));
    measure("a child with a 1.5 KB result", SAMPLE, () -> jobs.fanOut(SAMPLE / 20, 19));
    measure(
        "a cancelled job",
        SAMPLE,
        () -> {
          jobs.create(SAMPLE, () -> SoakJobs.job().queue("idle"));
          node.client.jobs().list(new JobFilter().queue("idle")).toList().stream()
              .map(job -> node.client.jobs().async().cancel(job.id()))
              .toList()
              .forEach(CompletableFuture::join);
        });
    int failures = SAMPLE / 4;
    long failed =
        measure(
            "a job that failed 14 times with an 8 KB trace",
            failures,
            () -> jobs.fail(failures, false));
    System.out.printf(
        "size of an audit record: %d bytes%n", tableBytes("audit") / node.rows("audit"));
    assertTrue(ROOM_ON_1GI / failed >= 50_000);

    // A quota that the failed jobs and their attempts fill makes early purging remove all that it
    // can.
    node.client.send(ApiRequest.put("/namespaces/default").field("max_bytes", 1_000 * failures));
    node.skip(Duration.ofSeconds(90));
    Await.LONG.until("the successes are gone", () -> node.rows("job") <= SAMPLE + failures);
    node.skip(Duration.ofSeconds(90));
    Await.LONG.untilEquals(
        "the failed jobs and their output",
        (long) failures,
        () -> node.rows("job") + node.rows("execution_input"));
    long marks = tableBytes("purge_mark");
    System.out.printf("size of a purge marker: %d bytes%n", marks / node.rows("purge_mark"));
    System.out.printf(
        "size of a failed job without output: %d bytes%n",
        (jobBytes() - marks - tableBytes("retry_mark") - empty) / failures);
  }

  /// Prints what stays of requests other than creates.
  @Test
  void sizesOfChanges() {
    jobs.create(SAMPLE, SoakJobs::job);
    jobs.sleep(SAMPLE);
    List<String> ids =
        node.client.jobs().list(new JobFilter()).toList().stream().map(job -> job.id()).toList();
    measureAudit("a cancellation", ids, id -> node.client.jobs().cancel(id));
    long sleepers = jobBytes();
    ids.forEach(id -> node.client.jobs().delete(id));
    node.skip(Duration.ofMinutes(2));
    Await.LONG.untilEquals(
        "the steps", 0L, () -> node.rows("execution_input") + node.rows("ledger"));
    System.out.printf(
        "size of a job that was cancelled in a sleep: %d bytes%n",
        (sleepers - jobBytes()) / SAMPLE);

    ids.forEach(this::put);
    measureAudit("an event", ids, id -> node.client.jobs().sendEvent(id, "approval", true));
    measureAudit("a replacement of one job", ids, _ -> put("reindex"));
  }

  private void put(String id) {
    node.client.send(
        ApiRequest.put("/jobs/" + id)
            .field("delay", "1h")
            .field("queue", SoakJobs.QUEUE)
            .field("handler", "send"));
  }

  private void measureAudit(String kind, List<String> ids, Consumer<String> request) {
    long bytes = tableBytes("audit");
    long records = node.rows("audit");
    ids.forEach(request);
    assertEquals(records + ids.size(), node.rows("audit"));
    System.out.printf(
        "size of the audit record of %s: %d bytes%n",
        kind, (tableBytes("audit") - bytes) / ids.size());
  }

  private void run(Supplier<NewJob> job, String result) {
    jobs.create(SAMPLE, job);
    jobs.complete(SAMPLE, result);
  }

  private long measure(String kind, int count, Runnable work) {
    long before = jobBytes();
    work.run();
    Await.LONG.untilEquals("the open executions", 0L, () -> node.rows("slot_entry"));
    long bytes = (jobBytes() - before) / count;
    System.out.printf("size of %s: %d bytes%n", kind, bytes);
    return bytes;
  }

  private long jobBytes() {
    return node.storeBytes() - tableBytes("audit") - tableBytes("idempotency_key");
  }

  private long tableBytes(String table) {
    return node.query(
        "SELECT sum(pgsize) FROM dbstat JOIN sqlite_schema USING (name) WHERE tbl_name = '"
            + table
            + "'");
  }

  private long auditedCreates() {
    return node.query("SELECT coalesce(sum(count), 0) FROM audit WHERE action LIKE 'POST /jobs%'");
  }
}
