package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Moves PagerDuty's routing key from [Notification#ROUTING_KEY_HEADER] into the body, after
/// secrets have been inserted. The stored payload, which every reader sees, therefore never
/// contains the key.
public record RoutingKeyCallSender(CallSender callSender) implements CallSender {
  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    return callSender.deliver(
        delivery.job().isNotification() ? withKey(delivery) : delivery, caller);
  }

  private static Delivery withKey(Delivery delivery) {
    Target.Http target = delivery.target();
    String payload = target.payload();
    Header key =
        target.headers().stream()
            .filter(header -> header.name().equals(Notification.ROUTING_KEY_HEADER))
            .findFirst()
            .orElse(null);
    if (key == null || payload == null) {
      return delivery;
    }
    JsonBuffer body = JsonBuffer.printable().open('{').name("routing_key").text(key.value());
    body.raw(payload.substring(1));
    Target.Http complete =
        target.with(
            target.url(),
            target.headers().stream().filter(header -> !header.equals(key)).toList(),
            body.toString());
    return delivery.confidential()
        ? delivery.with(complete, delivery.signing())
        : delivery.with(complete);
  }

  @Override
  public @Nullable String rejectionReason(String url) {
    return callSender.rejectionReason(url);
  }

  @Override
  public boolean canDeliver(Job job) {
    return callSender.canDeliver(job);
  }

  @Override
  public void drain(Duration gracePeriod) {
    callSender.drain(gracePeriod);
  }

  @Override
  public void close() {
    callSender.close();
  }
}
