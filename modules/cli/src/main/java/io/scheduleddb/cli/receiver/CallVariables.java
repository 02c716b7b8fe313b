package io.scheduleddb.cli.receiver;

import com.sun.net.httpserver.Headers;
import java.util.Map;

/// The variables that tell a command about the call that started it.
final class CallVariables {
  private CallVariables() {}

  /// Returns a value for each of [ListedCommand#VARIABLES].
  static Map<String, String> of(String id, Headers headers) {
    String time = checked(headers, "Scheduled-Time", "[\\d-]{10}T[\\d:.]{8,18}Z");
    return Map.of(
        "SCHEDULED_EXECUTION_ID", id,
        "WEBHOOK_ID", id,
        "SCHEDULED_TIME", time,
        "SCHEDULED_ATTEMPT", checked(headers, "Scheduled-Attempt", "\\d{1,9}"));
  }

  /// The signature doesn't cover these headers, so a value that doesn't have the expected format is
  /// discarded.
  private static String checked(Headers headers, String name, String pattern) {
    String value = headers.getFirst(name);
    return value != null && value.matches(pattern) ? value : "";
  }
}
