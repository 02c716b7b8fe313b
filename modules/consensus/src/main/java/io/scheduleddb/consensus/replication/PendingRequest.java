package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WaitingClient;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// A command whose result a caller on this node is waiting for. Thread-safe.
public final class PendingRequest {
  private static final long UNSENT = -1;
  private static final long WITHDRAWN = -2;

  /// How long a forwarded copy may take to reach the leader's log. The network can deliver one
  /// after a partition, when its client has been refused and has moved on.
  private static final Duration COPY_LIFETIME = Duration.ofSeconds(2);

  private final long number;
  private final Command command;
  private final Tracing.Proposal trace;
  private final int weight;
  private final boolean isDeferred;
  private final long deadline;
  private final CompletableFuture<Reply> response = new CompletableFuture<>();
  private final AtomicLong sentIn = new AtomicLong(UNSENT);
  private final BooleanSupplier hasClientGone = WaitingClient.watchCurrent();

  /// The `System.nanoTime` until which the leader accepts the latest forwarded copy.
  private volatile long copyDeadline = System.nanoTime();

  /// @param deadline a `System.nanoTime` value
  PendingRequest(
      long number, Command command, Tracing.Proposal trace, long deadline, boolean isDeferred) {
    this.isDeferred = isDeferred;
    this.number = number;
    this.command = command;
    this.trace = trace;
    this.weight = command.weight();
    this.deadline = deadline;
  }

  long number() {
    return number;
  }

  Command command() {
    return command;
  }

  boolean isDeferred() {
    return isDeferred;
  }

  int weight() {
    return weight;
  }

  Tracing.Proposal trace() {
    return trace;
  }

  public CompletableFuture<Reply> response() {
    return response;
  }

  /// Returns whether this is a client command. Only those are forwarded, or resent in a later term.
  boolean isFromClient() {
    return command.isFromClient();
  }

  /// Returns the `System.nanoTime` at which a copy that is forwarded now expires.
  long newCopyDeadline() {
    long now = System.nanoTime();
    long expiry = now + Math.min(deadline - now, COPY_LIFETIME.toNanos());
    copyDeadline = expiry;
    return expiry;
  }

  /// Returns whether a forwarded copy can still reach the leader in time.
  boolean hasCopyInTransit(long now) {
    return mayBeLogged() && now - copyDeadline < 0;
  }

  /// Withdraws the command if its [WaitingClient] has gone, and returns whether it did.
  boolean withdrawIfAbandoned() {
    return hasClientGone.getAsBoolean() && withdraw();
  }

  boolean isLate(long now) {
    return now - deadline > 0;
  }

  /// Records that the command is being sent, so the leader of `term` may log it from now on.
  /// Returns false if the command was withdrawn or has already been sent.
  public boolean sent(long term) {
    return sentIn.compareAndSet(UNSENT, term);
  }

  /// Returns whether a leader may have logged the command.
  boolean mayBeLogged() {
    return sentIn.get() >= 0;
  }

  /// Withdraws the command. Returns false if a leader may have logged it.
  boolean withdraw() {
    return sentIn.compareAndSet(UNSENT, WITHDRAWN);
  }

  /// Records that the leader of `term` has not logged the command and never will. Returns false if
  /// that is already recorded, or if the command has since been sent in another term.
  boolean unsent(long term) {
    return sentIn.compareAndSet(term, UNSENT);
  }

  /// Marks the command as unsent if it was sent in a term before `term`. Returns whether it was.
  boolean lostBefore(long term) {
    long sent = sentIn.get();
    return sent >= 0 && sent < term && unsent(sent);
  }
}
