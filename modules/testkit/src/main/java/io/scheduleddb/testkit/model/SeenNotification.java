package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Courier.Delivery;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A notification as its receiver sees it.
///
/// @param id the CloudEvents id, which stays the same across retries
/// @param event `completed`, `failed`, `missed`, `paused`, `recovered` or `digest`
/// @param job the id of the job; null for a digest
/// @param time when the execution ended, by the log's time
public record SeenNotification(String id, String event, @Nullable String job, Instant time) {
  /// The address that all simulated jobs notify.
  public static final String URL = "http://notifications.test/";

  public static boolean isNotification(Delivery delivery) {
    return delivery.target().url().equals(URL);
  }

  public static SeenNotification of(Delivery delivery) {
    Map<String, String> headers = new HashMap<>();
    delivery.target().headers().forEach(header -> headers.put(header.name(), header.value()));
    String type = Objects.requireNonNull(headers.get("ce-type"));
    return new SeenNotification(
        Objects.requireNonNull(headers.get("ce-id")),
        type.substring(type.lastIndexOf('.') + 1),
        headers.get("ce-subject"),
        Instant.parse(Objects.requireNonNull(headers.get("ce-time"))));
  }
}
