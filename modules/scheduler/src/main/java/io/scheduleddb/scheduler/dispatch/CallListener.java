package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.InstantSource;

/// Connects one call to the dispatcher: tells the call sender whether the fence is open, and puts
/// the call's result into the inbox.
final class CallListener implements CallSender.Caller {
  private final InFlightAttempt flight;
  private final Tracing.Sending sending;
  private final DeliveryFence fence;
  private final Inbox inbox;
  private final InstantSource clock;

  /// Whether any byte of the request may have been sent. The call sender calls [#mayStart] right
  /// before the first byte, so until then nothing has reached the receiver. This lets an
  /// at-most-once job be retried after a refused connection, a DNS failure, a failed handshake or a
  /// connect timeout.
  private volatile boolean sent;

  CallListener(
      InFlightAttempt flight,
      Tracing.Sending sending,
      DeliveryFence fence,
      Inbox inbox,
      InstantSource clock) {
    this.flight = flight;
    this.sending = sending;
    this.fence = fence;
    this.inbox = inbox;
    this.clock = clock;
  }

  @Override
  public boolean mayStart() {
    sent = fence.isOpen(flight.epoch());
    if (sent && flight.reportsSending()) {
      inbox.put(new Inbox.Message.Sent(flight, clock.instant()));
    }
    return sent;
  }

  @Override
  public void ended(Attempt.Result result) {
    sending.ended(result);
    inbox.put(new Inbox.Message.Ended(flight, result, sent, null));
  }

  @Override
  public void endedElsewhere(Attempt.Result result, String node, boolean left) {
    sending.ended(result);
    inbox.put(new Inbox.Message.Ended(flight, result, left, node));
  }

  @Override
  public void lost(String node) {
    sending.lost(node);
    inbox.put(new Inbox.Message.Lost(flight));
  }

  @Override
  public void withheld() {
    inbox.put(new Inbox.Message.Withheld(flight));
  }
}
