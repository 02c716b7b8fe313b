package io.scheduleddb.scheduler;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.ScenarioJob.Kind;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The only job of a simulation, with a receiver or worker that records what it is given. Attempts
/// succeed at once, unless the test makes them fail. The backoff is 30 seconds.
final class ObservedJob {
  static final JobId ID = new JobId("job");

  /// An attempt that began `second` seconds into the simulation.
  record Start(long second, Instant due, @Nullable String payload, @Nullable String checkpoint) {}

  final ScenarioJob job;
  final List<Start> starts = new ArrayList<>();
  private final Simulation simulation;
  private final Kind kind;
  private final Deque<String> tokens = new ArrayDeque<>();
  private boolean failing;

  ObservedJob(Simulation simulation, Kind kind, boolean recurring) {
    this.simulation = simulation;
    this.kind = kind;
    job =
        new ScenarioJob(simulation, ID.value(), kind, recurring)
            .set(JobSchema.INITIAL_BACKOFF, Duration.ofSeconds(30))
            .set(JobSchema.UNTIL_NEXT_EXECUTION, false)
            .set(JobSchema.PAYLOAD, "1");
    simulation.receiver = this::receive;
  }

  private Response receive(CallSender.Delivery call) {
    CallSender.Callback callback = call.callback();
    note(call.due(), call.target().payload(), callback == null ? null : callback.checkpoint());
    if (callback == null) {
      return failing ? new Response(503, Duration.ofSeconds(2)) : new Response(200, Duration.ZERO);
    }
    tokens.add(callback.url().substring("/leases/".length()));
    return new Response(202, Duration.ZERO);
  }

  private void note(Instant due, @Nullable String payload, @Nullable String checkpoint) {
    starts.add(
        new Start(
            Duration.between(Simulation.START, simulation.now()).toSeconds(),
            due,
            payload,
            checkpoint));
  }

  /// Lets time pass without polling or reporting.
  void idle(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  /// Waits for an attempt, which then runs until [#fail] or another report.
  void start(int seconds) {
    failing = true;
    idle(seconds);
    poll();
    failing = false;
  }

  /// Fails the running attempt with the checkpoint 7.
  void fail() {
    idle(2);
    report(new LeaseReport.Fail("broken", false, null, null, "7"));
  }

  /// Reports on the oldest open lease, if there is one.
  void report(LeaseReport.Action action) {
    if (!tokens.isEmpty()) {
      new LeaseFixture(simulation).report(tokens.remove(), action);
    }
  }

  /// Completes all work until that second of the simulation.
  void workUntil(int second) {
    while (simulation.now().isBefore(Simulation.in(second))) {
      idle(1);
      poll();
      while (!tokens.isEmpty()) {
        report(LeaseFixture.COMPLETE);
      }
    }
  }

  private void poll() {
    if (kind == Kind.WORKER) {
      for (GrantedLease lease :
          new LeaseFixture(simulation)
              .poll(new LeaseRequest(ID.value(), List.of("run"), "w1", 100, null))) {
        note(lease.due(), lease.payload(), lease.checkpoint());
        tokens.add(lease.token());
      }
    }
  }

  List<Outcome> outcomes() {
    return simulation.outcomes(ID.value());
  }
}
