package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Uses the tracing hooks to report two events: the leader starts a call, which any node may make,
/// and the leader loses contact with the node that makes the call.
record ObservedTracing(Consumer<Delivery> started, Consumer<Delivery> lost) implements Tracing {
  @Override
  public boolean isOn() {
    return false;
  }

  @Override
  public Request request(
      String method, String route, String path, boolean tls, @Nullable TraceContext caller) {
    return NONE.request(method, route, path, tls, caller);
  }

  @Override
  public Proposal proposal(Command command) {
    return NONE.proposal(command);
  }

  @Override
  public Granting granting(long slot, long epoch) {
    return NONE.granting(slot, epoch);
  }

  @Override
  public @Nullable AttemptTrace attempt(
      Job job, Instant due, int attempt, @Nullable TraceContext trigger) {
    return null;
  }

  @Override
  public Sending sending(
      Job job,
      SlotEntry entry,
      long fence,
      @Nullable TraceContext granting,
      @Nullable TraceContext trigger) {
    boolean recurring = job.spec().schedule().recurring();
    Delivery delivery =
        new Delivery(
            job.id(),
            recurring,
            (Target.Http) job.spec().target(),
            entry.due(),
            entry.attempt(),
            "",
            fence,
            null);
    started.accept(delivery);
    return new Observed(delivery);
  }

  private final class Observed implements Sending {
    private final Delivery delivery;

    Observed(Delivery delivery) {
      this.delivery = delivery;
    }

    @Override
    public @Nullable TraceContext context() {
      return null;
    }

    @Override
    public void ended(Attempt.Result result) {}

    @Override
    public void lost(String node) {
      lost.accept(delivery);
    }
  }

  @Override
  public void close() {}
}
