package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Caller;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.delegation.CallMessages.Ask;
import io.scheduleddb.scheduler.delegation.CallMessages.Order;
import io.scheduleddb.scheduler.delegation.CallMessages.Report;
import io.scheduleddb.scheduler.delegation.CallMessages.Response;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The calls that the leader offers to delegates, which poll for them. Thread-safe.
final class CallPool {
  /// How long a call waits for a delegate before the leader makes it.
  private static final long MAX_WAIT_NANOS = 250_000_000;

  /// A delegate with enough capacity may take this many of the waiting calls in one response, even
  /// if an even split among all delegates would give it fewer.
  private static final int MIN_SHARE = 8;

  /// The maximum payload size of one response, unless a single call is larger.
  private static final int MAX_LENGTH = 1 << 20;

  private final CallExchange exchange;
  private final SecretCipher cipher;
  private final InstantSource clock;
  private final DelegateNodes delegates = new DelegateNodes();
  private final Deque<OfferedCall> waiting = new ArrayDeque<>();
  private long epoch = CallExchange.NOBODY;
  private boolean stopping;

  /// The time until which delegates may still start calls that they received before this node lost
  /// the leadership.
  private long startingUntil;

  private long numbers;

  CallPool(CallExchange exchange, SecretCipher cipher, InstantSource clock) {
    this.exchange = exchange;
    this.cipher = cipher;
    this.clock = clock;
  }

  /// Starts accepting calls as the leader of `epoch`.
  synchronized void lead(long epoch) {
    this.epoch = epoch;
  }

  /// Stops renewing the delegates' permits.
  synchronized void stop() {
    stopping = true;
  }

  /// Returns whether a delegate may still start one of its calls.
  synchronized boolean isStarting() {
    long now = exchange.nanos();
    return delegates.all().anyMatch(delegate -> delegate.mayStart(now));
  }

  synchronized long stillStarting() {
    return Math.max(0, startingUntil - exchange.nanos());
  }

  /// Ends all delegation, for example because this node lost the leadership. The results of
  /// delegated calls are no longer received.
  void end() {
    FollowUps next = new FollowUps();
    synchronized (this) {
      epoch = CallExchange.NOBODY;
      waiting.forEach(call -> next.add(call.caller()::withheld));
      waiting.clear();
      delegates
          .all()
          .forEach(delegate -> {
            startingUntil = Math.max(startingUntil, delegate.startsUntil());
            lose(delegate, next);
          });
      delegates.clear();
    }
    next.run();
  }

  /// Offers a call to the delegates. Returns null if no delegate has capacity for it, or if the
  /// leader isn't busy enough to delegate. The leader is busy enough when at least `busy` calls are
  /// waiting here or in flight at delegates.
  synchronized @Nullable OfferedCall offer(Delivery delivery, Caller caller, int busy) {
    if (epoch == CallExchange.NOBODY || stopping || delivery.others().isEmpty()) {
      return null;
    }
    long now = exchange.nanos();
    int room = -waiting.size();
    int shared = waiting.size();
    for (DelegateNode delegate : delegates.asking()) {
      shared += delegate.calls.size();
      room += delivery.others().contains(delegate.node) ? delegate.free(now) : 0;
    }
    if (room <= 0 || shared < busy) {
      return null;
    }
    OfferedCall call = new OfferedCall(this, ++numbers, delivery, caller, now, new EarlyAbort());
    waiting.add(call);
    return call;
  }

  /// Aborts a call that is waiting here or in flight at a delegate.
  void abort(OfferedCall call) {
    FollowUps next = new FollowUps();
    synchronized (this) {
      if (waiting.remove(call)) {
        next.add(() -> call.caller().ended(aborted()));
      }
      delegates
          .all()
          .filter(delegate -> delegate.calls.containsKey(call.number()))
          .forEach(delegate -> {
            delegate.abort(call.number());
            answerHeldPoll(delegate, next);
          });
    }
    next.run();
  }

  private Attempt.Result aborted() {
    Instant now = clock.instant();
    return new Attempt.Result(now, now, 0, null, ErrorType.CANCELLED, "broken off", null);
  }

  /// Handles a delegate's request, which reports results and asks for calls.
  CompletableFuture<byte[]> respond(Ask ask) {
    FollowUps next = new FollowUps();
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    synchronized (this) {
      if (epoch == CallExchange.NOBODY) {
        return CompletableFuture.failedFuture(notLeading());
      }
      long now = exchange.nanos();
      DelegateNode delegate =
          delegates.of(ask, epoch, now, before -> failPendingPoll(before, next));
      if (!delegate.heard(ask, now)) {
        return CompletableFuture.failedFuture(
            new ProblemException(Problem.Kind.CONFLICT, "the request belongs to an earlier round"));
      }
      ask.reports().forEach(report -> take(report, delegate, next));
      if (ask.kept() != null) {
        withdrawMissingCalls(delegate, ask.kept(), next);
      }
      if (ask.immediate()) {
        byte[] message = message(delegate, next);
        next.add(() -> response.complete(message));
      } else {
        answerHeldPoll(delegate, next);
        delegate.hold(response, now);
      }
      if (hasCallFor(delegate, now)) {
        answerHeldPoll(delegate, next);
      }
    }
    next.run();
    return response;
  }

  /// Returns whether a waiting call can go to this delegate now. If not, the leader should hold the
  /// request, because an empty response would only make the delegate poll again immediately.
  private boolean hasCallFor(DelegateNode delegate, long now) {
    return !waiting.isEmpty()
        && !stopping
        && delegate.free(now) > 0
        && waiting.stream().anyMatch(call -> call.delivery().others().contains(delegate.node))
        && exchange.confirmedFor() > 0;
  }

  private static void take(Report report, DelegateNode delegate, FollowUps next) {
    OfferedCall call = delegate.calls.remove(report.number());
    if (call != null) {
      Attempt.Result result = report.result();
      next.add(
          result == null
              ? call.caller()::withheld
              : () -> call.caller().endedElsewhere(result, delegate.node, report.sent()));
    }
  }

  /// Takes back the calls that were assigned to a delegate but aren't in `kept`, the list of calls
  /// that it has received. The response that contained those calls was lost.
  private static void withdrawMissingCalls(DelegateNode delegate, Set<Long> kept, FollowUps next) {
    failPendingPoll(delegate, next);
    List<OfferedCall> missing =
        delegate.calls.values().stream().filter(call -> !kept.contains(call.number())).toList();
    for (OfferedCall call : missing) {
      delegate.calls.remove(call.number());
      next.add(call.caller()::withheld);
    }
  }

  /// Fails the delegate's pending long poll, if it has one. The delegate is no longer waiting for
  /// that response.
  private static void failPendingPoll(DelegateNode delegate, FollowUps next) {
    CompletableFuture<byte[]> held = delegate.takeHeldPoll();
    if (held != null) {
      next.add(() ->
          held.completeExceptionally(
              new ProblemException(Problem.Kind.UNAVAILABLE, "the request was superseded")));
    }
  }

  /// Responds to the delegate's pending request, if any.
  private void answerHeldPoll(DelegateNode delegate, FollowUps next) {
    CompletableFuture<byte[]> held = delegate.takeHeldPoll();
    if (held != null) {
      byte[] message = message(delegate, next);
      next.add(() -> held.complete(message));
    }
  }

  private byte[] message(DelegateNode delegate, FollowUps next) {
    // Read the permit before checking the calls' fences, so that the permit can't be from a later
    // epoch than the calls.
    long permit = stopping ? 0 : exchange.confirmedFor();
    long now = exchange.nanos();
    List<Order> orders = permit > 0 ? orders(delegate, now, next) : List.of();
    delegate.permittedUntil(now + permit);
    return CallMessages.write(
        new Response(
            delegate.session,
            permit,
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            orders,
            delegate.takeAborted()),
        cipher);
  }

  private List<Order> orders(DelegateNode delegate, long now, FollowUps next) {
    int share = Math.max(MIN_SHARE, waiting.size() / delegates.asking().size() + 1);
    int max = Math.min(delegate.free(now), share);
    int length = 0;
    List<Order> orders = new ArrayList<>();
    for (Iterator<OfferedCall> each = waiting.iterator();
        each.hasNext() && orders.size() < max && length < MAX_LENGTH; ) {
      OfferedCall call = each.next();
      if (call.delivery().others().contains(delegate.node)) {
        each.remove();
        if (call.caller().mayStart()) {
          delegate.calls.put(call.number(), call);
          orders.add(new Order(call.number(), call.delivery()));
          length += call.length();
        } else {
          next.add(call.caller()::withheld);
        }
      }
    }
    return orders;
  }

  /// Hands out waiting calls, and removes lost delegates.
  ///
  /// @return the calls that no delegate took, which the leader must make
  List<OfferedCall> step() {
    FollowUps next = new FollowUps();
    List<OfferedCall> left = new ArrayList<>();
    synchronized (this) {
      long now = exchange.nanos();
      delegates.removeGone(now).forEach(delegate -> lose(delegate, next));
      for (DelegateNode delegate : delegates.asking()) {
        if (delegate.isHeld() && (hasCallFor(delegate, now) || now - delegate.heldUntil() >= 0)) {
          answerHeldPoll(delegate, next);
        }
      }
      while (!waiting.isEmpty() && now - waiting.element().since() >= MAX_WAIT_NANOS) {
        left.add(waiting.remove());
      }
    }
    next.run();
    return left;
  }

  private static void lose(DelegateNode delegate, FollowUps next) {
    failPendingPoll(delegate, next);
    delegate.calls.values().forEach(call -> next.add(() -> call.caller().lost(delegate.node)));
    delegate.calls.clear();
  }

  /// Returns the time until the next step is needed, in nanoseconds, unless an event occurs first.
  synchronized long idleNanos() {
    if (!waiting.isEmpty()) {
      return MAX_WAIT_NANOS;
    }
    return delegates.haveCalls() ? DelegateNode.RENEWAL / 2 : Long.MAX_VALUE;
  }

  private static ProblemException notLeading() {
    return new ProblemException(Problem.Kind.UNAVAILABLE, "this node is not the leader");
  }
}
