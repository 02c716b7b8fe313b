package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that a job is read back exactly as it was stored.
class SpecRoundTripTest {
  @TempDir Path directory;
  private SqliteJobStore store;

  @BeforeEach
  void open() {
    store = StoreSamples.open(directory.resolve("a.db"));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void assertComeBack(List<JobSpec> specs) {
    for (JobSpec spec : specs) {
      Job job =
          store.write(w -> insert(w, StoreSamples.job(w.nextNumber(NamespaceName.DEFAULT), spec)));
      assertEquals(job, store.reader().job(job.number()));
    }
  }

  private static Job insert(JobStore.Writer writer, Job job) {
    writer.insert(job, null);
    return job;
  }

  @Test
  void roundTripsTheTraceOfTheRequest() {
    TraceContext trace = TraceContext.parse(StoreSamples.TRACEPARENT);
    Job job =
        store.write(
            w -> insert(w, StoreSamples.traced(w.nextNumber(NamespaceName.DEFAULT), trace)));
    assertEquals(trace, Objects.requireNonNull(store.reader().job(job.number())).trace());
  }

  @Test
  void roundTripsEveryKindOfSchedule() {
    assertComeBack(SpecSamples.schedules());
  }

  @Test
  void roundTripsEveryPolicy() {
    assertComeBack(SpecSamples.policies());
  }

  @Test
  void roundTripsEveryKindOfCall() {
    assertComeBack(SpecSamples.targets());
  }

  @Test
  void roundTripsAnyTextInPayloadLabelsAndDescription() {
    assertComeBack(SpecSamples.texts());
  }

  @Test
  void roundTripsEveryFieldOfTheRetryPolicy() {
    assertComeBack(SpecSamples.retries());
  }

  @Test
  void exclusions() {
    assertComeBack(SpecSamples.exclusions());
  }

  @Test
  void searchColumnsAreStoredWithTheBytes() throws SQLException {
    JobSpec queued = SpecSamples.policies().get(1);
    JobSpec named =
        queued.copy(it -> {
          it.metadata = new JobMetadata("Invoices", null, queued.labels());
          it.notifications = JobNotifications.NONE;
        });
    assertComeBack(List.of(named, SpecSamples.targets().get(1)));
    assertEquals(
        "UTC|mail|Invoices|https://example.com/hook\nnull|null|null|null\n",
        RawDatabase.ask(directory.resolve("a.db"), "SELECT zone, queue, name, url FROM spec"));
  }
}
