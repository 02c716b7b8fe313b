package io.scheduleddb.testkit.model;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.testkit.cluster.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A notification as its receiver sees it.
///
/// @param id stays the same across retries
/// @param event `completed`, `failed`, `missed`, `overdue`, `paused`, `recovered` or `digest`
/// @param job the id of the job; null for a digest
/// @param time when the execution ended, according to the log. PagerDuty's `resolve` event has no
///   timestamp, so for that event this is when the notification was created
/// @param destination the format, custom headers and routing key of the request
public record SeenNotification(
    String id,
    String event,
    @Nullable String job,
    Instant time,
    NotificationDestination destination) {
  /// The address that simulated jobs notify, or the start of it.
  public static final String URL = "http://notifications.test/";

  /// The prefix of the names of custom headers.
  public static final String CUSTOM_HEADER = "X-";

  public static boolean isNotification(Delivery delivery) {
    return delivery.target().url().startsWith(URL);
  }

  public static SeenNotification of(Delivery delivery) {
    Map<String, @Nullable Object> headers = new HashMap<>();
    delivery.target().headers().forEach(header -> headers.put(header.name(), header.value()));
    if (headers.containsKey("ce-type")) {
      String type = text(headers, "ce-type");
      return new SeenNotification(
          text(headers, "ce-id"),
          type.substring(type.lastIndexOf('.') + 1),
          Json.text(headers, "ce-subject"),
          Instant.parse(text(headers, "ce-time")),
          destination(delivery, NotificationFormat.CLOUDEVENTS, null));
    }
    String body = Objects.requireNonNull(delivery.target().payload());
    return body.startsWith("[")
        ? alert(delivery, Json.object(body.substring(1, body.length() - 1)))
        : pagerDutyEvent(delivery, Json.object(body));
  }

  /// Returns whether a call reports dropped times, which belong to no failure streak.
  static boolean reportsDroppedTimes(Delivery delivery) {
    String body = Objects.requireNonNullElse(delivery.target().payload(), "");
    return body.startsWith("[")
        ? body.contains("ScheduledDbJobMissed")
        : of(delivery).event.equals("missed") && !body.contains("\"consecutive_failures\"");
  }

  /// Returns whether it reports a recovery or resolves an alert.
  public boolean isRecovery() {
    return event.equals("recovered");
  }

  private static SeenNotification alert(Delivery delivery, Map<String, @Nullable Object> alert) {
    Map<String, @Nullable Object> labels = Json.child(alert, "labels");
    String job = Json.text(labels, "job_id");
    boolean firing = alert.containsKey("startsAt");
    return new SeenNotification(
        delivery.executionId(),
        firing ? text(Json.child(alert, "annotations"), "event") : "recovered",
        job == null ? null : new NamespaceName(text(labels, "job_namespace")).qualify(job),
        Instant.parse(text(alert, firing ? "startsAt" : "endsAt")),
        destination(delivery, NotificationFormat.ALERTMANAGER, null));
  }

  private static SeenNotification pagerDutyEvent(
      Delivery delivery, Map<String, @Nullable Object> event) {
    String[] key = text(event, "dedup_key").split(":", 3);
    Map<String, @Nullable Object> payload = Json.child(event, "payload");
    boolean trigger = text(event, "event_action").equals("trigger");
    return new SeenNotification(
        delivery.executionId(),
        trigger ? text(payload, "class") : "recovered",
        key[1].equals("job") || key[1].equals("missed") ? key[2] : null,
        trigger ? Instant.parse(text(payload, "timestamp")) : delivery.due(),
        destination(delivery, NotificationFormat.PAGERDUTY, text(event, "routing_key")));
  }

  private static NotificationDestination destination(
      Delivery delivery, NotificationFormat format, @Nullable String routingKey) {
    List<Header> custom =
        delivery.target().headers().stream()
            .filter(header -> header.name().startsWith(CUSTOM_HEADER))
            .toList();
    return new NotificationDestination(delivery.target().url(), format, custom, routingKey);
  }

  private static String text(Map<String, @Nullable Object> object, String name) {
    return Objects.requireNonNull(Json.text(object, name), name);
  }
}
