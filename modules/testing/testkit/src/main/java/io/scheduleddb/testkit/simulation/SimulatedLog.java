package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A simulated node's view of the log.
///
/// The simulation's only thread can't block while it waits for a reply. A request that is made
/// through [#ask] therefore returns as soon as it has submitted its command, and the reply arrives
/// later.
public final class SimulatedLog implements Replicator {
  private final Function<Command, CompletableFuture<Reply>> log;
  private final Reading reading;
  private final BooleanSupplier confirmed;
  private BooleanSupplier diskPressure = () -> false;
  private Supplier<Headroom> headroom = () -> Headroom.UNUSED;
  private Function<Command, CompletableFuture<Reply>> deferringLog;
  private boolean asking;
  private @Nullable Consumer<CompletableFuture<Reply>> waiter;
  private @Nullable CompletableFuture<Reply> sent;

  /// Determines whether a node can serve a read.
  @FunctionalInterface
  public interface Reading {
    /// Returns the applied index, or throws [ProblemException] if the node can't provide the
    /// requested consistency.
    long readable(Consistency consistency);
  }

  /// The result of a user's request: an immediate response, a refusal, or a pending reply.
  public record Asked(
      @Nullable Object response,
      @Nullable ProblemException refusal,
      @Nullable CompletableFuture<Reply> reply) {}

  /// Creates a log.
  ///
  /// @param log accepts commands
  /// @param confirmed whether the node's leadership is confirmed, so that it may start calls
  public SimulatedLog(
      Function<Command, CompletableFuture<Reply>> log, Reading reading, BooleanSupplier confirmed) {
    this.log = log;
    this.deferringLog = log;
    this.reading = reading;
    this.confirmed = confirmed;
  }

  /// Sets the function that accepts deferred commands, and returns this log.
  SimulatedLog withDeferral(Function<Command, CompletableFuture<Reply>> target) {
    deferringLog = target;
    return this;
  }

  /// Sets the function that reports whether a voter's disk is under pressure, and returns this log.
  public SimulatedLog withDiskPressure(BooleanSupplier source) {
    diskPressure = source;
    return this;
  }

  @Override
  public boolean isUnderDiskPressure() {
    return diskPressure.getAsBoolean();
  }

  /// Sets the function that reports the smallest headroom of the voters, and returns this log.
  public SimulatedLog withHeadroom(Supplier<Headroom> source) {
    headroom = source;
    return this;
  }

  @Override
  public Headroom headroom() {
    return headroom.get();
  }

  /// Runs a user's request.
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

  /// Runs a request to its end. `wait` must run the simulation until a reply has arrived or timed
  /// out.
  <T> T await(Supplier<T> request, Consumer<CompletableFuture<Reply>> wait) {
    waiter = wait;
    try {
      return request.get();
    } finally {
      waiter = null;
    }
  }

  private CompletableFuture<Reply> awaited(
      CompletableFuture<Reply> reply, Consumer<CompletableFuture<Reply>> wait) {
    // The commands that the node submits in the meantime aren't part of the request.
    waiter = null;
    wait.accept(reply);
    waiter = wait;
    reply.completeExceptionally(
        new ProblemException(Problem.Kind.UNAVAILABLE, "the request timed out"));
    return reply;
  }

  @Override
  public CompletableFuture<Reply> submit(Command command) {
    return submit(command, log);
  }

  @Override
  public CompletableFuture<Reply> submitDeferred(Command command) {
    return submit(command, deferringLog);
  }

  private CompletableFuture<Reply> submit(
      Command command, Function<Command, CompletableFuture<Reply>> target) {
    WholeMillisCheck.check(command);
    CompletableFuture<Reply> reply = target.apply(command);
    if (waiter != null) {
      return awaited(reply, waiter);
    }
    if (!asking) {
      return reply;
    }
    sent = reply;
    return CompletableFuture.failedFuture(
        new ProblemException(Problem.Kind.UNAVAILABLE, "the reply arrives later"));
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
  public CompletableFuture<Long> reached(long index, Duration timeout) {
    return readable(Consistency.LINEARIZABLE);
  }

  @Override
  public boolean mayDeliver() {
    return confirmed.getAsBoolean();
  }

  @Override
  public ClusterView view() {
    throw new UnsupportedOperationException("the simulation doesn't use the cluster view");
  }

  @Override
  public void close() {}
}
