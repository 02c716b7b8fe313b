package io.scheduleddb.api.schema;

import io.scheduleddb.api.schema.JobField.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Adds the fields of [JobSchema] that `log.proto` lacks.
final class LogProtoGenerator {
  static final Path FILE = Path.of("../consensus/src/main/proto/log.proto");

  private static final Map<JobPart, String> MESSAGES =
      Map.of(
          JobPart.SPEC, "JobSpec",
          JobPart.BOUNDS, "Bounds",
          JobPart.POLICIES, "Policies",
          JobPart.TARGET, "Target",
          JobPart.RETRY, "RetryPolicy",
          JobPart.LINE, "Line");

  private LogProtoGenerator() {}

  static void main() throws IOException {
    Files.writeString(FILE, render());
  }

  static String render() throws IOException {
    String file = Files.readString(FILE);
    for (JobField<?> field : JobSchema.fields()) {
      Place place = field.place();
      if (place != null) {
        int start = file.indexOf("\nmessage " + MESSAGES.get(place.part()) + " {\n");
        int end = file.indexOf("\n}\n", start) + 1;
        if (!file.substring(start, end).contains(" = " + place.number() + ";")) {
          file = file.substring(0, end) + line(field, place) + file.substring(end);
        }
      }
    }
    return file;
  }

  private static String line(JobField<?> field, Place place) {
    String type =
        switch (field.type()) {
          case FieldType.Span _ -> "optional int64 " + field.name() + "_ms";
          case FieldType.Moment _ -> "optional sint64 " + field.name() + "_ms";
          case FieldType.Whole _ -> "int64 " + field.name();
          case FieldType.Decimal _ -> "double " + field.name();
          case FieldType.Flag _ -> "bool " + field.name();
          case FieldType.Bool _ -> "optional bool " + field.name();
          case FieldType.Choice<?> choice ->
              choice.words().getFirst().getDeclaringClass().getSimpleName() + " " + field.name();
          case FieldType.Names _ -> "repeated string " + field.name();
          case FieldType.Headers _, FieldType.Labels _ -> "repeated Pair " + field.name();
          default -> "optional string " + field.name();
        };
    String marker = place.since() > 0 ? " // since " + place.since() : "";
    return "  %s = %d;%s\n".formatted(type, place.number(), marker);
  }
}
