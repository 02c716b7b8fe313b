package io.scheduleddb.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where and how notifications are sent. You can refer to a secret as {@code {secret:NAME}} in
 * header values, in the routing key, and in the part of the URL that follows the host.
 *
 * <p>In a {@link JobChange}, a rule replaces the job's previous rule. However, if the new rule has
 * headers, they are merged into the previous rule's headers.
 */
public final class NotificationRule {
  private final @Nullable String url;
  private final Map<String, String> headers = new LinkedHashMap<>();
  private @Nullable NotificationFormat format;
  private @Nullable String routingKey;
  private @Nullable Integer after;
  private @Nullable Boolean includeOutput;
  private @Nullable String overdueAfter;
  private @Nullable String repeatInterval;

  private NotificationRule(@Nullable String url) {
    this.url = url;
  }

  /** Creates a rule that sends CloudEvents to a URL. */
  public static NotificationRule to(String url) {
    return new NotificationRule(url);
  }

  /**
   * Creates a failure rule that uses the destination of the queue, the namespace or the server. Set
   * {@link #after}, {@link #overdueAfter} or {@link #repeatInterval} on it.
   */
  public static NotificationRule toInheritedUrl() {
    return new NotificationRule(null);
  }

  /** Sets the service that the URL belongs to. */
  public NotificationRule format(NotificationFormat service) {
    format = service;
    return this;
  }

  /** Adds a request header. */
  public NotificationRule header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  /** Sets the integration key for {@link NotificationFormat#PAGERDUTY}. */
  public NotificationRule routingKey(String key) {
    routingKey = key;
    return this;
  }

  /** Sends a notification only after a recurring job has failed this many times in a row. */
  public NotificationRule after(int failures) {
    after = failures;
    return this;
  }

  /**
   * Sends the event {@code overdue} if an execution has no outcome after this long. The execution
   * continues. A {@link JobChange} keeps the previous value unless you set it.
   *
   * @param limit from one minute to 30 days
   */
  public NotificationRule overdueAfter(Duration limit) {
    overdueAfter = limit.toString();
    return this;
  }

  /** Turns off the event {@code overdue}, also for a stalled schedule or an inherited limit. */
  public NotificationRule neverOverdue() {
    overdueAfter = "none";
    return this;
  }

  /**
   * Reports a recurring or manual job again at this interval, until it is healthy or a user pauses
   * it. A {@link JobChange} keeps the previous value unless you set it.
   *
   * @param interval from one hour to 30 days
   */
  public NotificationRule repeatInterval(Duration interval) {
    repeatInterval = interval.toString();
    return this;
  }

  /** Turns off the reminders of an inherited {@link #repeatInterval}. */
  public NotificationRule neverRepeat() {
    repeatInterval = "none";
    return this;
  }

  /**
   * Sets whether a failure notification quotes the end of the attempt's log, which may be
   * confidential. A {@link JobChange} keeps the previous value unless you set it.
   */
  public NotificationRule includeOutput(boolean include) {
    includeOutput = include;
    return this;
  }

  /**
   * Returns the fields of the destination. Fields that aren't set are null, so that a patch removes
   * them.
   */
  Map<String, @Nullable Object> destination() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("url", url);
    fields.put("format", format == null ? null : format.name().toLowerCase(Locale.ROOT));
    fields.put("headers", headers.isEmpty() ? null : new LinkedHashMap<>(headers));
    fields.put("routing_key", routingKey);
    return fields;
  }

  /**
   * Returns the rule as the value of {@code on_failure} if {@code failures} is true, and otherwise
   * as the value of {@code on_success}.
   */
  Map<String, @Nullable Object> fields(boolean failures) {
    Map<String, @Nullable Object> fields = destination();
    if (failures || after != null) {
      fields.put("after", after);
    }
    if (overdueAfter != null) {
      fields.put("overdue_after", overdueAfter);
    }
    if (repeatInterval != null) {
      fields.put("repeat_interval", repeatInterval);
    }
    if (includeOutput != null) {
      fields.put("include_output", includeOutput);
    }
    return fields;
  }
}
