package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the HTTP request that delivers a message in the format of its destination.
record NotificationRequests(NotificationOrigin origin, Duration timeout) {
  private static final String EVENT_TYPE_PREFIX = "io.scheduleddb.job.";

  /// @param signingSecret the name of the secret that signs the request; null for the default
  Target.Http of(
      NotificationMessage message, NotificationDestination to, @Nullable String signingSecret) {
    List<Header> headers = new ArrayList<>(List.of(new Header("Content-Type", "application/json")));
    if (to.format() == NotificationFormat.CLOUDEVENTS) {
      addCloudEventAttributes(message, headers);
    }
    headers.addAll(to.headers());
    if (to.routingKey() != null) {
      headers.add(new Header(Notification.ROUTING_KEY_HEADER, to.routingKey()));
    }
    return new Target.Http(
        to.url(),
        "POST",
        headers,
        body(message, to.format()),
        Target.Body.RAW,
        timeout,
        new Target.Proof(signingSecret, null));
  }

  private String body(NotificationMessage message, NotificationFormat format) {
    return switch (format) {
      case CLOUDEVENTS -> message.details().toString();
      case SLACK -> ChatBodies.slack(message).toString();
      case TEAMS -> ChatBodies.teams(message).toString();
      case DISCORD -> ChatBodies.discord(message).toString();
      case GOOGLE_CHAT -> ChatBodies.googleChat(message).toString();
      case PAGERDUTY -> AlertBodies.pagerDuty(message, origin).toString();
      case ALERTMANAGER -> AlertBodies.alertmanager(message, origin);
    };
  }

  /// Uses the HTTP binary mode of CloudEvents 1.0, so that the body is plain JSON.
  private void addCloudEventAttributes(NotificationMessage message, List<Header> headers) {
    headers.add(new Header("ce-specversion", "1.0"));
    headers.add(new Header("ce-id", message.id()));
    headers.add(new Header("ce-source", origin.source()));
    headers.add(new Header("ce-type", EVENT_TYPE_PREFIX + message.event()));
    headers.add(new Header("ce-time", JsonText.MILLIS.format(message.at())));
    if (message.job() != null) {
      headers.add(new Header("ce-subject", message.job().value()));
    }
  }
}
