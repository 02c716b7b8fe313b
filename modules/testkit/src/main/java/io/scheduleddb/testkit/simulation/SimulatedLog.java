package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The log as a simulated node has it.
///
/// The one thread can't wait for an answer, so a user's request, asked by [#ask], ends when it has
/// sent its command; the answer comes later.
public final class SimulatedLog implements Replicator {
  private final Function<Command, CompletableFuture<Reply>> log;
  private final Reading reading;
  private final BooleanSupplier confirmed;
  private BooleanSupplier diskPressure = () -> false;
  private boolean asking;
  private @Nullable CompletableFuture<Reply> sent;

  /// How far a node may be read.
  @FunctionalInterface
  public interface Reading {
    /// The applied index; throws a [ProblemException] when the node can't be as fresh as is asked.
    long readable(Consistency consistency);
  }

  /// What came of a user's request: an answer at once, a refusal, or a command on its way.
  public record Asked(
      @Nullable Object answer,
      @Nullable ProblemException refusal,
      @Nullable CompletableFuture<Reply> reply) {}

  /// @param log takes commands
  /// @param confirmed whether the node may deliver
  public SimulatedLog(
      Function<Command, CompletableFuture<Reply>> log, Reading reading, BooleanSupplier confirmed) {
    this.log = log;
    this.reading = reading;
    this.confirmed = confirmed;
  }

  /// Sets how this log learns that a voter's disk is under pressure, and returns it.
  public SimulatedLog withDiskPressure(BooleanSupplier source) {
    diskPressure = source;
    return this;
  }

  @Override
  public boolean isUnderDiskPressure() {
    return diskPressure.getAsBoolean();
  }

  /// Asks what a user asks.
  Asked ask(Supplier<Object> request) {
    asking = true;
    sent = null;
    try {
      return new Asked(request.get(), null, null);
    } catch (ProblemException refusal) {
      return sent == null ? new Asked(null, refusal, null) : new Asked(null, null, sent);
    } finally {
      asking = false;
    }
  }

  @Override
  public CompletableFuture<Reply> submit(Command command) {
    WholeMillisCheck.check(command);
    CompletableFuture<Reply> reply = log.apply(command);
    if (!asking) {
      return reply;
    }
    sent = reply;
    return CompletableFuture.failedFuture(
        new ProblemException(Problem.Kind.UNAVAILABLE, "the answer comes later"));
  }

  @Override
  public CompletableFuture<Long> readable(Consistency consistency) {
    try {
      return CompletableFuture.completedFuture(reading.readable(consistency));
    } catch (ProblemException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  @Override
  public CompletableFuture<Long> reached(long index, Duration patience) {
    return readable(Consistency.LINEARIZABLE);
  }

  @Override
  public boolean mayDeliver() {
    return confirmed.getAsBoolean();
  }

  @Override
  public ClusterView view() {
    throw new UnsupportedOperationException("nobody asks");
  }

  @Override
  public void close() {}
}
