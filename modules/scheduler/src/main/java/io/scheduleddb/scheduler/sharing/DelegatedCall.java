package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.scheduler.sharing.CallMessages.Order;
import io.scheduleddb.scheduler.sharing.CallMessages.Report;
import java.time.Duration;

/// A call that this node makes for the leader. Thread-safe.
final class DelegatedCall implements Courier.Caller {
  private final DelegatedCallRunner helping;
  private final DelegationSession session;
  private final Order order;

  /// How far the leader's clock is ahead. This is a lower bound, because the response took time to
  /// arrive. Even so, no call appears to start before it was delegated.
  private final Duration ahead;

  private final EarlyAbort early = new EarlyAbort();
  private volatile boolean sent;

  DelegatedCall(
      DelegatedCallRunner helping, DelegationSession session, Order order, Duration ahead) {
    this.helping = helping;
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

  void start(Courier courier) {
    early.begun(courier.deliver(order.delivery(), this));
  }

  void abort() {
    early.abort();
  }

  @Override
  public boolean mayStart() {
    sent = helping.mayStart(session);
    return sent;
  }

  @Override
  public void ended(Attempt.Result result) {
    Attempt.Result told =
        new Attempt.Result(
            result.startedAt().plus(ahead),
            result.endedAt().plus(ahead),
            result.httpStatus(),
            result.excerpt(),
            result.errorType(),
            result.errorMessage(),
            result.retryAfter());
    helping.report(this, new Report(number(), told, sent));
  }

  @Override
  public void withheld() {
    helping.report(this, new Report(number(), null, false));
  }
}
