package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.ExclusionWriter;
import io.scheduleddb.web.resource.NotificationFields;
import io.scheduleddb.web.resource.OAuthFields;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Writes the value of a job field according to its type. Empty lists and objects are omitted.
final class JobValueWriter {
  private JobValueWriter() {}

  @SuppressWarnings("unchecked") // the value matches its field's type
  static void write(String name, FieldType<?> type, Object value, JsonBuffer out) {
    switch (type) {
      case FieldType.Choice<?> _ -> out.name(name).text(Scalars.word((Enum<?>) value));
      case FieldType.Flag flag -> out.name(name).text((Boolean) value ? flag.yes() : flag.no());
      case FieldType.Bool _ -> out.name(name).bool((Boolean) value);
      case FieldType.Whole _ -> out.name(name).number((Long) value);
      case FieldType.Decimal _ -> out.name(name).number((Double) value);
      case FieldType.Moment _ -> out.name(name).instant((Instant) value);
      case FieldType.Names _ -> texts(name, (List<String>) value, out);
      case FieldType.Causes _ -> {
        out.name(name).open('[');
        ((RetryOn) value).causes().forEach(out::text);
        out.close(']');
      }
      case FieldType.Times _ -> {
        out.name(name).open('{');
        ExclusionWriter.write((Exclusions) value, out);
        out.close('}');
      }
      case FieldType.Headers _ -> {
        List<Target.Header> headers = (List<Target.Header>) value;
        if (!headers.isEmpty()) {
          out.name(name).open('{');
          headers.forEach(header -> out.name(header.name()).text(header.value()));
          out.close('}');
        }
      }
      case FieldType.Labels _ -> {
        Map<String, String> labels = (Map<String, String>) value;
        if (!labels.isEmpty()) {
          out.name(name).open('{');
          labels.forEach((key, text) -> out.name(key).text(text));
          out.close('}');
        }
      }
      case FieldType.Notification(boolean counts) ->
          NotificationFields.write(name, (NotificationRule) value, counts, out);
      case FieldType.OAuth _ -> OAuthFields.write(name, (OAuthClient) value, out);
      case FieldType.Json _ -> out.name(name).raw((String) value);
      case FieldType.Text _,
          FieldType.Name _,
          FieldType.Address _,
          FieldType.Method _,
          FieldType.Bytes _,
          FieldType.Span _,
          FieldType.Interval _ ->
          out.name(name).text(value.toString());
    }
  }

  private static void texts(String name, List<String> all, JsonBuffer out) {
    if (!all.isEmpty()) {
      out.name(name).open('[');
      all.forEach(out::text);
      out.close(']');
    }
  }
}
