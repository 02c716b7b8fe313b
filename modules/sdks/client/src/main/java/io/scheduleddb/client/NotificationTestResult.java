package io.scheduleddb.client;

import java.util.Optional;

/** The result of sending a test notification. */
public final class NotificationTestResult extends ApiObject {
  NotificationTestResult(JsonObject json) {
    super(json);
  }

  /** Returns whether the service responded with a 2xx status. */
  public boolean isDelivered() {
    return json().bool("delivered").orElse(false);
  }

  /** Returns the status of the service's response, or empty if there was none. */
  public Optional<Integer> httpStatus() {
    return json().integer("http_status").map(Math::toIntExact);
  }

  /** Returns the start of the response's body. */
  public Optional<String> responseExcerpt() {
    return json().string("response_excerpt");
  }

  /** Returns why the notification wasn't delivered. */
  public Optional<String> errorMessage() {
    return json().string("error_message");
  }
}
