package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.json.Scalars;
import java.util.List;

/// `GET /job-schema`, which describes the fields of a job for programs that build forms.
public final class JobSchemaEndpoint {
  private JobSchemaEndpoint() {}

  public static ApiResponse respond(ApiRequest exchange) {
    JsonBuffer out = new JsonBuffer().open('{').name("fields").open('[');
    JobSchema.fields().forEach(field -> write(field, out));
    out.close(']').name("read_only").open('[');
    JobSchema.SHOWN.stream().sorted().forEach(out::text);
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private static void write(JobField<?> field, JsonBuffer out) {
    out.open('{').name("name").text(field.name());
    if (!field.group().isEmpty()) {
      out.name("group").text(field.group());
    }
    writeType(field.type(), out.name("type"));
    if (!field.standard().isEmpty()) {
      out.name("default").text(field.standard());
    }
    out.name("description").text(field.text().replace('\n', ' ')).close('}');
  }

  /// Writes the name of a type, followed by the members that hold its limits.
  private static void writeType(FieldType<?> type, JsonBuffer out) {
    switch (type) {
      case FieldType.Text text -> out.text("text").name("max_length").number(text.max());
      case FieldType.Name(var syntax) -> out.text("name").name("pattern").text(syntax.pattern());
      case FieldType.Names(var syntax, int max) ->
          out.text("names").name("pattern").text(syntax.pattern()).name("max_items").number(max);
      case FieldType.Choice<?> choice ->
          writeChoices(choice.words().stream().map(Scalars::word).toList(), out);
      case FieldType.Flag flag -> writeChoices(List.of(flag.no(), flag.yes()), out);
      case FieldType.Bool _ -> out.text("boolean");
      case FieldType.Whole whole ->
          out.text("integer")
              .name("minimum")
              .number(whole.min())
              .name("maximum")
              .number(whole.max());
      case FieldType.Decimal decimal ->
          out.text("number")
              .name("minimum")
              .number(decimal.min())
              .name("maximum")
              .number(decimal.max());
      case FieldType.Span span ->
          out.text("duration")
              .name("minimum")
              .text(span.min().toString())
              .name("maximum")
              .text(span.max().toString());
      case FieldType.Moment _ -> out.text("time");
      case FieldType.Interval _ -> out.text("interval");
      case FieldType.Times _ -> out.text("exclusions");
      case FieldType.Address _ -> out.text("url");
      case FieldType.Method _ -> out.text("method");
      case FieldType.Headers _ -> out.text("headers");
      case FieldType.Labels _ -> out.text("labels");
      case FieldType.Json _ -> out.text("json");
      case FieldType.Bytes bytes -> out.text("base64").name("max_bytes").number(bytes.max());
      case FieldType.Notification notification ->
          out.text("notice").name("has_threshold").bool(notification.counts());
      case FieldType.OAuth _ -> out.text("oauth2");
      case FieldType.Causes _ -> out.text("retry_on");
    }
  }

  private static void writeChoices(List<String> words, JsonBuffer out) {
    out.text("choice").name("choices").open('[');
    words.forEach(out::text);
    out.close(']');
  }
}
