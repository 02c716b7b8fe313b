package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Parses and writes `on_failure` and `on_success`, each of which is a URL or an object.
public final class NotificationFields {
  private static final String NEVER = "none";
  private static final ObjectReader<NotificationFields> COUNTING = reader(true);
  private static final ObjectReader<NotificationFields> PLAIN = reader(false);

  private final NotificationDestinationFields destination = new NotificationDestinationFields();
  private int after;
  private boolean includeOutput;
  private @Nullable Duration overdueAfter;
  private @Nullable Duration repeatInterval;

  private NotificationFields() {}

  private static ObjectReader<NotificationFields> reader(boolean forFailures) {
    Map<String, FieldReader<NotificationFields>> table =
        NotificationDestinationFields.table(f -> f.destination);
    if (forFailures) {
      table.put(
          "after",
          field(
              in -> (int) Scalars.integer(in, 1, NotificationRule.MOST_FAILURES),
              (f, v) -> f.after = v));
      table.put("include_output", field(Scalars::bool, (f, v) -> f.includeOutput = v));
      table.put(
          "overdue_after", field(NotificationFields::overdueAfter, (f, v) -> f.overdueAfter = v));
      table.put(
          "repeat_interval",
          field(NotificationFields::repeatInterval, (f, v) -> f.repeatInterval = v));
    }
    return new ObjectReader<>(Map.copyOf(table), Set.of());
  }

  private static Duration overdueAfter(JsonInput in) {
    return duration(in, NotificationRule::parseOverdueAfter, NotificationRule.OVERDUE_AFTER_SHAPE);
  }

  private static Duration repeatInterval(JsonInput in) {
    return duration(
        in, NotificationRule::parseRepeatInterval, NotificationRule.REPEAT_INTERVAL_SHAPE);
  }

  private static Duration duration(
      JsonInput in, Function<String, @Nullable Duration> parser, String shape) {
    Scalars.expect(in, Event.VALUE_STRING, "a string: " + shape);
    String text = Scalars.text(in, 64);
    Duration duration = parser.apply(text);
    if (duration == null) {
      throw new InvalidFieldException("is \"%s\", but must be %s".formatted(text, shape));
    }
    return duration;
  }

  /// @param forFailures whether it is a rule for failures, which may have `after`
  public static NotificationRule read(JsonInput in, boolean forFailures) {
    if (in.event() == Event.VALUE_STRING) {
      return new NotificationRule(NotificationDestinationFields.url(in));
    }
    Scalars.expect(in, Event.START_OBJECT, "a URL, or an object with url");
    NotificationFields fields = new NotificationFields();
    (forFailures ? COUNTING : PLAIN).readInside(in, fields);
    NotificationDestination destination = fields.destination.destination(forFailures);
    if (fields.includeOutput) {
      if (destination == null || destination.url().equals(NotificationRule.NOBODY)) {
        throw new InvalidFieldException(
            "/url",
            "must be an http or https URL if include_output is true; an inherited URL keeps its own options");
      }
      destination = destination.withOutput();
    }
    if (destination == null && fields.after == 0) {
      if (fields.overdueAfter == null && fields.repeatInterval == null) {
        throw new InvalidFieldException(
            "must have a url" + (forFailures ? ", after, overdue_after or repeat_interval" : ""));
      }
      return new NotificationRule(
          NotificationRule.INHERITED, null, fields.overdueAfter, fields.repeatInterval);
    }
    return new NotificationRule(
        Math.max(fields.after, 1), destination, fields.overdueAfter, fields.repeatInterval);
  }

  public static void write(
      String name, NotificationRule rule, boolean forFailures, JsonBuffer out) {
    out.name(name).open('{');
    if (rule.destination() != null) {
      NotificationDestinationFields.write(rule.destination(), out);
      if (rule.destination().includeOutput()) {
        out.name("include_output").bool(true);
      }
    }
    if (forFailures && rule.after() != NotificationRule.INHERITED) {
      out.name("after").number(rule.after());
    }
    writeDuration("overdue_after", rule.overdueAfter(), out);
    writeDuration("repeat_interval", rule.repeatInterval(), out);
    out.close('}');
  }

  private static void writeDuration(String name, @Nullable Duration duration, JsonBuffer out) {
    if (duration != null) {
      out.name(name).text(duration.isZero() ? NEVER : duration.toString());
    }
  }

  /// Writes the notification settings that a queue or namespace has.
  public static void write(JobNotifications notifications, JsonBuffer out) {
    if (notifications.onFailure() != null) {
      write("on_failure", notifications.onFailure(), true, out);
    }
    if (notifications.onSuccess() != null) {
      write("on_success", notifications.onSuccess(), false, out);
    }
  }
}
