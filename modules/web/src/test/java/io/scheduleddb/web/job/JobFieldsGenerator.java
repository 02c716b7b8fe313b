package io.scheduleddb.web.job;

import static java.util.stream.Collectors.joining;

import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Generates the job fields in `openapi.yaml` and `docs/reference/job-fields.md` from [JobSchema].
final class JobFieldsGenerator {
  static final Path OPENAPI = Path.of("src/main/resources/META-INF/openapi.yaml");
  static final Path PAGE = Path.of("../../docs/reference/job-fields.md");

  private JobFieldsGenerator() {}

  static void main() throws IOException {
    Files.writeString(OPENAPI, renderOpenApi());
    Files.writeString(PAGE, renderPage());
  }

  static String renderOpenApi() throws IOException {
    String file = Files.readString(OPENAPI);
    file = with(file, "JobRequest", "\n    Exclusions:", OpenApiFields.request(""));
    String retries = JobSchema.RETRIES;
    file = with(file, "RetryRequest", "\n    RetryPolicy:", OpenApiFields.request(retries));
    file = with(file, "RetryPolicy", "\n    Job:", OpenApiFields.reply(retries));
    file = with(file, "Job", "\n        cron_normalized:", OpenApiFields.reply(""));
    file =
        file.replaceFirst(
            "(\n    RetryPolicy:\n(      .*\n)*?      required: \\[).*]",
            "$1" + OpenApiFields.required(retries) + "]");
    return file;
  }

  /// Returns the file with a schema's properties replaced, up to `end`.
  private static String with(String file, String schema, String end, String properties) {
    String head = "\n      properties:\n";
    int schemas = file.indexOf("\n  schemas:\n");
    int place = file.indexOf("\n    " + schema + ":\n", schemas);
    int start = file.indexOf(head, place) + head.length();
    return file.substring(0, start) + properties + file.substring(file.indexOf(end, start - 1) + 1);
  }

  static String renderPage() throws IOException {
    String page = Files.readString(PAGE);
    String rows =
        JobSchema.fields().stream()
            .map(field ->
                "| `%s` | %s | %s | %s |\n"
                    .formatted(
                        field,
                        value(field),
                        OpenApiFields.defaultValue(field),
                        field.text().replace("\n", " ").replace("|", "\\|")))
            .collect(joining());
    String head = "|---|---|---|---|\n";
    int start = page.indexOf(head) + head.length();
    int end = page.indexOf("\n\n", start - 1);
    return page.substring(0, start) + rows + (end < 0 ? "" : page.substring(end + 1));
  }

  private static String value(JobField<?> field) {
    if (field == JobSchema.TYPE) {
      return "`one_time`, `recurring`";
    }
    return switch (field.type()) {
      case FieldType.Text(int max, _) -> "string, at most " + max + " characters";
      case FieldType.Name(var syntax) ->
          "1 to 128 characters from `A-Z a-z 0-9 . _ ~ -" + (syntax.allows(":") ? " :`" : "`");
      case FieldType.Names(_, int max) -> "a list of at most " + max + " names";
      case FieldType.Choice<?> choice ->
          "`" + OpenApiFields.words(choice).replace(", ", "`, `") + "`";
      case FieldType.Flag(String yes, String no) -> "`" + yes + "`, `" + no + "`";
      case FieldType.Bool _ -> "boolean";
      case FieldType.Whole(long min, long max) -> "integer, " + min + " to " + max;
      case FieldType.Decimal(int min, int max) -> "number, " + min + " to " + max;
      case FieldType.Span(Duration min, Duration max) ->
          "duration, "
              + (min.isZero() ? "0" : OpenApiFields.plain(min))
              + " to "
              + OpenApiFields.plain(max);
      case FieldType.Moment _ -> "date and time";
      case FieldType.Interval _ -> "duration, 1 s to 10 years";
      case FieldType.Times _ -> "an object, see [calendars](../guides/calendars.md)";
      case FieldType.Address _ -> "URL";
      case FieldType.Method _ -> "`GET`, `POST`, `PUT`, `PATCH`, `DELETE`, `HEAD`";
      case FieldType.Headers _ -> "an object, at most 64 strings";
      case FieldType.Labels _ -> "an object, at most 32 strings";
      case FieldType.Json _ -> "any JSON";
      case FieldType.Bytes(int max) -> "base64, at most " + max + " bytes after decoding";
      case FieldType.Causes _ -> "a list";
      case FieldType.OAuth _ -> "object, see [OAuth 2.0](../security/oauth2.md)";
      case FieldType.Notification _ -> "URL, see [notifications](../guides/notifications.md)";
    };
  }
}
