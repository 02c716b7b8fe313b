package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.Map;
import java.util.Set;

/// Parses and writes `on_failure` and `on_success`, each of which is a URL or an object.
public final class NoticeFields {
  private static final ObjectReader<NoticeFields> COUNTING = reader(true);
  private static final ObjectReader<NoticeFields> PLAIN = reader(false);

  private final NoticeDestinationFields destination = new NoticeDestinationFields();
  private int after;

  private NoticeFields() {}

  private static ObjectReader<NoticeFields> reader(boolean forFailures) {
    Map<String, FieldReader<NoticeFields>> table =
        NoticeDestinationFields.table(f -> f.destination);
    if (forFailures) {
      table.put(
          "after",
          field(
              in -> (int) Scalars.integer(in, 1, NoticeRule.MOST_FAILURES), (f, v) -> f.after = v));
    }
    return new ObjectReader<>(Map.copyOf(table), Set.of());
  }

  /// @param forFailures whether it is a rule for failures, which may have `after`
  public static NoticeRule read(JsonInput in, boolean forFailures) {
    if (in.event() == Event.VALUE_STRING) {
      return new NoticeRule(NoticeDestinationFields.url(in));
    }
    Scalars.expect(in, Event.START_OBJECT, "a URL, or an object with url");
    NoticeFields fields = new NoticeFields();
    (forFailures ? COUNTING : PLAIN).readInside(in, fields);
    NoticeDestination destination = fields.destination.destination(forFailures);
    if (destination == null && fields.after == 0) {
      throw new InvalidFieldException("must have a url");
    }
    return new NoticeRule(Math.max(fields.after, 1), destination);
  }

  public static void write(String name, NoticeRule rule, boolean forFailures, JsonBuffer out) {
    out.name(name).open('{');
    if (rule.destination() != null) {
      NoticeDestinationFields.write(rule.destination(), out);
    }
    if (forFailures) {
      out.name("after").number(rule.after());
    }
    out.close('}');
  }

  /// Writes the notification settings that a queue or namespace has.
  public static void write(JobNotices notices, JsonBuffer out) {
    if (notices.onFailure() != null) {
      write("on_failure", notices.onFailure(), true, out);
    }
    if (notices.onSuccess() != null) {
      write("on_success", notices.onSuccess(), false, out);
    }
  }
}
