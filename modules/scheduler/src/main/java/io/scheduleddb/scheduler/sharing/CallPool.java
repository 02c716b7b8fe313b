package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Courier.Caller;
import io.scheduleddb.api.delivery.Courier.Delivery;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.sharing.CallMessages.Answer;
import io.scheduleddb.scheduler.sharing.CallMessages.Ask;
import io.scheduleddb.scheduler.sharing.CallMessages.Order;
import io.scheduleddb.scheduler.sharing.CallMessages.Report;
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

/// The calls that a leader lets other nodes make: helpers ask for them. Any thread.
final class CallPool {
  /// How long a call waits for a helper before the leader makes it.
  private static final long PATIENCE = 250_000_000;

  /// A helper takes so many at least, however many helpers there are.
  private static final int FEW = 8;

  /// What one answer carries at most, unless a single call is larger.
  private static final int MAX_LENGTH = 1 << 20;

  private final CallExchange exchange;
  private final SecretCipher cipher;
  private final InstantSource clock;
  private final DelegateNodes helpers = new DelegateNodes();
  private final Deque<SharedCall> waiting = new ArrayDeque<>();
  private long epoch = CallExchange.NOBODY;
  private boolean stopping;

  /// Until when helpers may start what they were given before this node ceased to lead.
  private long startingUntil;

  private long numbers;

  CallPool(CallExchange exchange, SecretCipher cipher, InstantSource clock) {
    this.exchange = exchange;
    this.cipher = cipher;
    this.clock = clock;
  }

  /// This node leads.
  synchronized void lead(long epoch) {
    this.epoch = epoch;
  }

  /// Lets helpers start no more calls.
  synchronized void stop() {
    stopping = true;
  }

  /// Whether a helper may still start a call that it has.
  synchronized boolean isStarting() {
    long now = exchange.nanos();
    return helpers.all().anyMatch(helper -> helper.mayStart(now));
  }

  synchronized long stillStarting() {
    return Math.max(0, startingUntil - exchange.nanos());
  }

  /// This node doesn't lead any more, or shares nothing any more. What helpers do now, nobody hears
  /// of.
  void end() {
    FollowUps next = new FollowUps();
    synchronized (this) {
      epoch = CallExchange.NOBODY;
      waiting.forEach(call -> next.add(call.caller()::withheld));
      waiting.clear();
      helpers
          .all()
          .forEach(helper -> {
            startingUntil = Math.max(startingUntil, helper.startsUntil());
            lose(helper, next);
          });
      helpers.clear();
    }
    next.run();
  }

  /// Offers a call to the helpers; null when none of them has room for it, or when fewer than
  /// `busy` calls are with them.
  synchronized @Nullable SharedCall offer(Delivery delivery, Caller caller, int busy) {
    if (epoch == CallExchange.NOBODY || stopping || delivery.others().isEmpty()) {
      return null;
    }
    long now = exchange.nanos();
    int room = -waiting.size();
    int shared = waiting.size();
    for (DelegateNode helper : helpers.asking()) {
      shared += helper.calls.size();
      room += delivery.others().contains(helper.node) ? helper.free(now) : 0;
    }
    if (room <= 0 || shared < busy) {
      return null;
    }
    SharedCall call = new SharedCall(this, ++numbers, delivery, caller, now, new EarlyAbort());
    waiting.add(call);
    return call;
  }

  /// Breaks a call off, if it is still to be made, or under way at a helper.
  void abort(SharedCall call) {
    FollowUps next = new FollowUps();
    synchronized (this) {
      if (waiting.remove(call)) {
        next.add(() -> call.caller().ended(aborted()));
      }
      helpers
          .all()
          .filter(helper -> helper.calls.containsKey(call.number()))
          .forEach(helper -> {
            helper.abort(call.number());
            release(helper, next);
          });
    }
    next.run();
  }

  private Attempt.Result aborted() {
    Instant now = clock.instant();
    return new Attempt.Result(now, now, 0, null, ErrorType.CANCELLED, "broken off", null);
  }

  /// A helper reports, and asks for calls.
  CompletableFuture<byte[]> answer(Ask ask) {
    FollowUps next = new FollowUps();
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    synchronized (this) {
      if (epoch == CallExchange.NOBODY) {
        return CompletableFuture.failedFuture(notLeading());
      }
      long now = exchange.nanos();
      DelegateNode helper = helpers.of(ask, epoch, now, before -> dismiss(before, next));
      if (!helper.heard(ask, now)) {
        return CompletableFuture.failedFuture(
            new ProblemException(Problem.Kind.CONFLICT, "asked before an answer was lost"));
      }
      ask.reports().forEach(report -> take(report, helper, next));
      if (ask.kept() != null) {
        recount(helper, ask.kept(), next);
      }
      if (ask.soon()) {
        byte[] message = message(helper, next);
        next.add(() -> answer.complete(message));
      } else {
        release(helper, next);
        helper.hold(answer, now);
      }
      if (isWorthAnswering(helper, now)) {
        release(helper, next);
      }
    }
    next.run();
    return answer;
  }

  /// Whether some call that waits can go to a helper now. It would ask again at once after an
  /// answer that has none for it.
  private boolean isWorthAnswering(DelegateNode helper, long now) {
    return !waiting.isEmpty()
        && !stopping
        && helper.free(now) > 0
        && waiting.stream().anyMatch(call -> call.delivery().others().contains(helper.node))
        && exchange.confirmedFor() > 0;
  }

  private static void take(Report report, DelegateNode helper, FollowUps next) {
    SharedCall call = helper.calls.remove(report.number());
    if (call != null) {
      Attempt.Result result = report.result();
      next.add(
          result == null
              ? call.caller()::withheld
              : () -> call.caller().endedElsewhere(result, helper.node, report.sent()));
    }
  }

  /// What a helper doesn't have was in an answer that got lost.
  private static void recount(DelegateNode helper, Set<Long> kept, FollowUps next) {
    dismiss(helper, next);
    List<SharedCall> missing =
        helper.calls.values().stream().filter(call -> !kept.contains(call.number())).toList();
    for (SharedCall call : missing) {
      helper.calls.remove(call.number());
      next.add(call.caller()::withheld);
    }
  }

  /// Ends the question that waits, if there is one, without giving it any calls: nobody hears the
  /// answer any more.
  private static void dismiss(DelegateNode helper, FollowUps next) {
    CompletableFuture<byte[]> held = helper.release();
    if (held != null) {
      next.add(() ->
          held.completeExceptionally(
              new ProblemException(Problem.Kind.UNAVAILABLE, "nobody waits for this answer")));
    }
  }

  /// Gives the answer that waits, if there is one.
  private void release(DelegateNode helper, FollowUps next) {
    CompletableFuture<byte[]> held = helper.release();
    if (held != null) {
      byte[] message = message(helper, next);
      next.add(() -> held.complete(message));
    }
  }

  private byte[] message(DelegateNode helper, FollowUps next) {
    // Before the calls are asked whether they may start: then it is none of a later epoch.
    long lease = stopping ? 0 : exchange.confirmedFor();
    long now = exchange.nanos();
    List<Order> orders = lease > 0 ? orders(helper, now, next) : List.of();
    helper.leased(now + lease);
    return CallMessages.write(
        new Answer(
            helper.session,
            lease,
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            orders,
            helper.takeAborted()),
        cipher);
  }

  private List<Order> orders(DelegateNode helper, long now, FollowUps next) {
    int share = Math.max(FEW, waiting.size() / helpers.asking().size() + 1);
    int most = Math.min(helper.free(now), share);
    int length = 0;
    List<Order> orders = new ArrayList<>();
    for (Iterator<SharedCall> each = waiting.iterator();
        each.hasNext() && orders.size() < most && length < MAX_LENGTH; ) {
      SharedCall call = each.next();
      if (call.delivery().others().contains(helper.node)) {
        each.remove();
        if (call.caller().mayStart()) {
          helper.calls.put(call.number(), call);
          orders.add(new Order(call.number(), call.delivery()));
          length += call.length();
        } else {
          next.add(call.caller()::withheld);
        }
      }
    }
    return orders;
  }

  /// Hands out what waits, and gives up helpers that are gone.
  ///
  /// @return what no helper has taken, and the leader has to make
  List<SharedCall> step() {
    FollowUps next = new FollowUps();
    List<SharedCall> left = new ArrayList<>();
    synchronized (this) {
      long now = exchange.nanos();
      helpers.removeGone(now).forEach(helper -> lose(helper, next));
      for (DelegateNode helper : helpers.asking()) {
        if (helper.isHeld() && (isWorthAnswering(helper, now) || now - helper.heldUntil() >= 0)) {
          release(helper, next);
        }
      }
      while (!waiting.isEmpty() && now - waiting.element().since() >= PATIENCE) {
        left.add(waiting.remove());
      }
    }
    next.run();
    return left;
  }

  private static void lose(DelegateNode helper, FollowUps next) {
    dismiss(helper, next);
    helper.calls.values().forEach(call -> next.add(() -> call.caller().lost(helper.node)));
    helper.calls.clear();
  }

  /// For how many nanoseconds there is nothing to do unless something happens.
  synchronized long quiet() {
    if (!waiting.isEmpty()) {
      return PATIENCE;
    }
    return helpers.haveCalls() ? DelegateNode.RENEWAL / 2 : Long.MAX_VALUE;
  }

  private static ProblemException notLeading() {
    return new ProblemException(Problem.Kind.UNAVAILABLE, "this node doesn't lead");
  }
}
