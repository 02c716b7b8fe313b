package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what tracing adds to reports and requests, also in the entries of release 1.2.
@Tag("extended")
class DiagnosticsUpgradeTest {
  private static final TraceContext SPAN =
      new TraceContext("4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7", (byte) 1);
  private static final JobId JOB = new JobId("job");

  @TempDir Path directory;

  private record FixedTrace(@Nullable String id) implements AttemptTrace {
    @Override
    public TraceContext lease(long fence) {
      return SPAN;
    }

    @Override
    public void leaseEnded(StoredLease lease, long firstFence, LeaseEnd end) {}

    @Override
    public void stepEnded(long fence, StoredStep step) {}
  }

  @Test
  void aReplacementStoresNoTraceInFormat19() {
    run(false);
  }

  @Test
  void diagnosticsAreStored() {
    run(true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrdinaryCompletionNeedsNoLinearizableRead(boolean isSampled) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      FixedTrace trace = new FixedTrace(isSampled ? SPAN.trace() : null);
      AtomicInteger lookups = new AtomicInteger();
      simulation.tracing =
          tracing(() -> {
            lookups.incrementAndGet();
            return trace;
          });
      simulation.crash();
      ParentFixture parents = new ParentFixture(simulation);
      parents.create(JOB.value(), ParentFixture.job(null));
      GrantedLease lease = parents.take();
      lookups.set(0);
      simulation.linearizableReads = 0;

      parents.workers().report(lease, new LeaseReport.Complete(null));
      assertEquals(0, simulation.linearizableReads);
      assertEquals(isSampled, lookups.get() > 0);
      assertEquals(
          trace.id(),
          simulation.history("job").getFirst().attempts().getFirst().diagnostics().traceId());
    }
  }

  private void run(boolean isUpgraded) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = isUpgraded ? LogFormat.NEWEST : LogFormat.VERSION_1_2;
      simulation.tracing = tracing(() -> new FixedTrace(SPAN.trace()));
      simulation.crash();
      sleepAndFail(simulation);
      ScopedValue.where(Tracing.REQUEST, SPAN)
          .run(() -> rescheduleAndTrigger(simulation, isUpgraded));
    }
  }

  private static void sleepAndFail(Simulation simulation) {
    ParentFixture parents = new ParentFixture(simulation);
    parents.create(JOB.value(), ParentFixture.job(null));
    parents
        .workers()
        .report(parents.take(), new LeaseReport.Sleep("s", Duration.ofSeconds(30), null));
    assertNotNull(simulation.scheduler().services().executions().sleep(simulation.job("job")));

    simulation.advance(Duration.ofSeconds(31));
    GrantedLease lease = parents.take();
    LeaseReport failure =
        new LeaseReport(
            lease.token(),
            new LeaseReport.Fail("declined", true, null, null, null),
            new AttemptOutput("log", null, null),
            null,
            "charge",
            List.of());
    simulation.askServices(services -> services.leases().report(List.of(failure)));
    assertEquals(
        new AttemptDiagnostics(SPAN.trace(), "charge"),
        simulation.history("job").getFirst().attempts().getFirst().diagnostics());
    assertTrue(hasNote(simulation, lease.due(), ExecutionNote.log(1)));

    Job job = simulation.job("job");
    var counted =
        new HandlerStatistics(
            new HandlerStatistics.Filter(null, Set.of(), null),
            ExecutionSeries.endingAt(lease.due().plusSeconds(60), Duration.ofMinutes(1), 10));
    simulation.store().reader().statistics().addHandlers(counted);
    var totals = counted.byHandler().get(HandlerKey.of(job.spec()));
    // A resumption that was counted without its suspension would now hide the attempt.
    totals.addSuspension();
    assertEquals(1, totals.attemptsBegunOrEnded());
  }

  private static void rescheduleAndTrigger(Simulation simulation, boolean isUpgraded) {
    Instant first = reschedule(simulation, Duration.ofHours(1));
    Instant second = reschedule(simulation, Duration.ofHours(2));
    assertFalse(hasNote(simulation, first, ExecutionNote.REQUEST_TRACE));
    assertEquals(isUpgraded, hasNote(simulation, second, ExecutionNote.REQUEST_TRACE));

    Instant triggered =
        simulation
            .ask(jobs -> jobs.trigger(JOB, null, null, null, null, Precondition.none()))
            .due();
    assertTrue(hasNote(simulation, triggered, ExecutionNote.REQUEST_TRACE));
    assertFalse(hasNote(simulation, second, ExecutionNote.REQUEST_TRACE));
  }

  private static Instant reschedule(Simulation simulation, Duration delay) {
    JobValues values =
        ParentFixture.job(null).set(JobSchema.ID, JOB.value()).set(JobSchema.DELAY, delay);
    simulation.ask(jobs ->
        jobs.replace(new JobDraft(values, null, null, NamespaceName.DEFAULT), Precondition.none()));
    return Objects.requireNonNull(simulation.job("job").nextDue());
  }

  private static boolean hasNote(Simulation simulation, Instant due, ExecutionNote<?> note) {
    return simulation.store().reader().notes().note(simulation.job("job").number(), due, note)
        != null;
  }

  private static Tracing tracing(Supplier<AttemptTrace> attempts) {
    return (Tracing)
        Proxy.newProxyInstance(
            Tracing.class.getClassLoader(),
            new Class<?>[] {Tracing.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "isOn" -> true;
                  case "attempt" -> attempts.get();
                  default -> method.invoke(Tracing.NONE, arguments);
                });
  }
}
