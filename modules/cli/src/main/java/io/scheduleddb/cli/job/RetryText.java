package io.scheduleddb.cli.job;

import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;

/// Describes a job's retry policy in words.
final class RetryText {
  private RetryText() {}

  /// Returns a text such as `5 attempts over 15 seconds`, or an empty one if there is no policy.
  static String of(JsonObject job) {
    if (!(job.get("retry") instanceof JsonObject retry)) {
      return "";
    }
    RetryPolicy policy =
        new RetryPolicy(
            retry.getInt("max_attempts"),
            Duration.parse(retry.getString("initial_backoff")),
            retry.getJsonNumber("multiplier").doubleValue(),
            Duration.parse(retry.getString("max_backoff")),
            retry.getString("jitter").equals("full"),
            retry.containsKey("max_age") ? Duration.parse(retry.getString("max_age")) : null);
    boolean hasNext =
        JsonFields.text(job, "type").equals("recurring")
            && !job.containsKey("fixed_delay")
            && !job.containsKey("manual");
    if (retry.get("on") instanceof JsonArray on) {
      policy = policy.with(new RetryOn(on.getValuesAs(RetryText::cause)));
    }
    boolean isOnce = JsonFields.text(job, "delivery").equals("at_most_once");
    return (retry.getBoolean("until_next_execution", false) ? policy.untilNextExecution() : policy)
        .summary(hasNext, isOnce ? Guarantee.AT_MOST_ONCE : Guarantee.AT_LEAST_ONCE);
  }

  private static String cause(JsonValue value) {
    return value instanceof JsonString text ? text.getString() : value.toString();
  }
}
