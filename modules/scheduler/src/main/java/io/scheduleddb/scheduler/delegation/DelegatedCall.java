package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.scheduler.delegation.CallMessages.Order;
import io.scheduleddb.scheduler.delegation.CallMessages.Report;
import java.time.Duration;

/// A call that this node makes for the leader. Thread-safe.
final class DelegatedCall implements CallSender.Caller {
  private final DelegatedCallRunner runner;
  private final DelegationSession session;
  private final Order order;

  /// How far the leader's clock is ahead of this node's. It is added to the times in the result.
  /// The value is a lower bound, because the leader's response took time to arrive, but it ensures
  /// that no call appears to start before it was delegated.
  private final Duration ahead;

  private final EarlyAbort early = new EarlyAbort();
  private volatile boolean sent;

  DelegatedCall(
      DelegatedCallRunner runner, DelegationSession session, Order order, Duration ahead) {
    this.runner = runner;
    this.session = session;
    this.order = order;
    this.ahead = ahead;
  }

  DelegationSession session() {
    return session;
  }

  long number() {
    return order.number();
  }

  void start(CallSender callSender) {
    early.begun(callSender.deliver(order.delivery(), this));
  }

  void abort() {
    early.abort();
  }

  @Override
  public boolean mayStart() {
    sent = runner.mayStart(session);
    return sent;
  }

  @Override
  public void ended(Attempt.Result result) {
    Attempt.Result adjusted =
        new Attempt.Result(
            result.startedAt().plus(ahead),
            result.endedAt().plus(ahead),
            result.httpStatus(),
            result.excerpt(),
            result.errorType(),
            result.errorMessage(),
            result.retryAfter());
    runner.report(this, new Report(number(), adjusted, sent));
  }

  @Override
  public void withheld() {
    runner.report(this, new Report(number(), null, false));
  }
}
