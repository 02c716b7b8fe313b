package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonBuffer;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses and writes `on_failure` and `on_success`, each of which is a URL or an object.
public final class NoticeFields {
  private static final FieldReader<NoticeFields> URL =
      field(NoticeFields::url, (f, v) -> f.url = v);

  private static final ObjectReader<NoticeFields> COUNTING =
      new ObjectReader<>(
          Map.of(
              "url",
              URL,
              "after",
              field(
                  in -> (int) Scalars.whole(in, 1, NoticeRule.MOST_FAILURES),
                  (f, v) -> f.after = v)),
          Set.of());

  private static final ObjectReader<NoticeFields> PLAIN =
      new ObjectReader<>(Map.of("url", URL), Set.of());

  private @Nullable String url;
  private int after;

  private NoticeFields() {}

  /// @param counts whether `after`, the number of failures, is allowed
  public static NoticeRule read(JsonInput in, boolean counts) {
    if (in.event() == Event.VALUE_STRING) {
      return new NoticeRule(url(in));
    }
    Scalars.expect(in, Event.START_OBJECT, "a URL, or an object with url");
    NoticeFields fields = new NoticeFields();
    (counts ? COUNTING : PLAIN).readInside(in, fields);
    if (fields.url == null && fields.after == 0) {
      throw new InvalidFieldException("must have a url");
    }
    return new NoticeRule(fields.url, Math.max(fields.after, 1));
  }

  private static String url(JsonInput in) {
    return in.event() == Event.VALUE_STRING && in.text().strip().equals(NoticeRule.NOBODY)
        ? NoticeRule.NOBODY
        : UrlField.read(in);
  }

  public static void write(String name, NoticeRule rule, boolean counts, JsonBuffer out) {
    out.name(name).open('{');
    if (rule.url() != null) {
      out.name("url").text(rule.url());
    }
    if (counts) {
      out.name("after").number(rule.after());
    }
    out.close('}');
  }

  /// Writes the notification settings that a queue has.
  public static void write(JobNotices notices, JsonBuffer out) {
    if (notices.onFailure() != null) {
      write("on_failure", notices.onFailure(), true, out);
    }
    if (notices.onSuccess() != null) {
      write("on_success", notices.onSuccess(), false, out);
    }
  }
}
