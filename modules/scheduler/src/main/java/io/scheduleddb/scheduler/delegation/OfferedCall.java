package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.delivery.CallSender;

/// A call that is offered to delegates, and made locally if none takes it. Thread-safe.
///
/// @param since when it was offered, by the exchange's monotonic clock
/// @param here aborts the call if it is made locally
record OfferedCall(
    CallPool pool,
    long number,
    CallSender.Delivery delivery,
    CallSender.Caller caller,
    long since,
    EarlyAbort here)
    implements CallSender.Ongoing {

  /// Returns the approximate size of the call in bytes.
  int length() {
    String payload = delivery.target().payload();
    return payload == null ? 0 : payload.length();
  }

  @Override
  public void abort() {
    if (!here.abort()) {
      pool.abort(this);
    }
  }
}
