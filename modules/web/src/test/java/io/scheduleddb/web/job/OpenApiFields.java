package io.scheduleddb.web.job;

import static java.util.stream.Collectors.joining;

import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.LabelFields;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Generates the OpenAPI YAML for the fields of [JobSchema].
final class OpenApiFields {
  private static final String SCHEMAS = "#/components/schemas/";

  /// Lists additional forms that the server accepts but generated clients don't need.
  private static final String ALSO = "x-also-accepts";

  private OpenApiFields() {}

  /// Returns the request properties for a group of fields.
  static String request(String group) {
    StringBuilder lines = new StringBuilder();
    for (JobField<?> field : JobSchema.fields()) {
      if (field == JobSchema.MAX_ATTEMPTS && group.isEmpty()) {
        append("retry", reference("RetryRequest"), lines);
      }
      if (field.group().equals(group)) {
        append(field.name(), request(field), lines);
      }
    }
    return lines.toString();
  }

  private static Map<String, String> request(JobField<?> field) {
    Map<String, String> members = requestType(field);
    if (members.containsKey("$ref")) {
      return members;
    }
    // Generated clients must omit these unless they are set; see GeneratedClientsTest.
    if (field == JobSchema.AFTER || field.type() instanceof FieldType.Causes) {
      members.put("x-nullable", "true");
    } else if (field.type() instanceof FieldType.Json) {
      members.put("allOf", "[{$ref: '" + SCHEMAS + "Payload'}]");
    }
    String text = field.text() + rules(field.type());
    // The default goes in the description. As `default`, generated clients would send it even for
    // jobs that don't allow the field.
    String standard = field.standard().isEmpty() ? "" : ". Default: " + defaultValue(field);
    members.put("description", described(text + standard));
    return members;
  }

  static String defaultValue(JobField<?> field) {
    return field.standard().isEmpty() ? "" : "`" + field.standard() + "`";
  }

  private static Map<String, String> requestType(JobField<?> field) {
    if (field == JobSchema.TYPE) {
      return choice(String.join(", ", JobFields.TYPES.keySet()));
    }
    return switch (field.type()) {
      case FieldType.Text(int max, boolean word) -> {
        Map<String, String> members = type("string");
        if (word) {
          members.put("minLength", "1");
        }
        members.put("maxLength", max + "");
        yield members;
      }
      case FieldType.Name(var syntax) -> type("string", "pattern", "'^" + syntax.pattern() + "$'");
      case FieldType.Names(_, int max) ->
          type("array", "maxItems", max + "", "items", "{type: string}");
      case FieldType.Choice<?> choice -> choice(words(choice));
      case FieldType.Bool _ -> type("boolean");
      case FieldType.Flag(String yes, String no) -> {
        Map<String, String> members = choice(yes + ", " + no);
        members.put(ALSO, "{type: boolean}");
        yield members;
      }
      case FieldType.Whole(long min, long max) ->
          type("integer", "format", format(max), "minimum", min + "", "maximum", max + "");
      case FieldType.Decimal(int min, int max) ->
          type("number", "format", "double", "minimum", min + "", "maximum", max + "");
      case FieldType.Interval _ -> type("string", "maxLength", "64");
      case FieldType.Moment _ -> type("string", "format", "date-time");
      case FieldType.Address _ -> type("string", "maxLength", "2048");
      case FieldType.Times _ -> reference("Exclusions");
      case FieldType.OAuth _ -> reference("OAuth2Credentials");
      case FieldType.Notification _ -> reference("NoticeRule");
      case FieldType.Span _, FieldType.Method _, FieldType.Bytes _ -> type("string");
      case FieldType.Headers _ -> texts(CallFields.MAX_HEADERS, HeaderCheck.MAX_VALUE_BYTES);
      case FieldType.Labels _ -> texts(LabelFields.MAX_LABELS, LabelFields.MAX_VALUE);
      case FieldType.Json _ -> new LinkedHashMap<>();
      case FieldType.Causes _ ->
          type(
              "array",
              "maxItems",
              "50",
              "items",
              "{type: string}",
              ALSO,
              "{type: [string, integer, array], items: {type: [string, integer]}}",
              "example",
              "[default, '404']");
    };
  }

  private static Map<String, String> type(String type, String... others) {
    Map<String, String> members = new LinkedHashMap<>();
    members.put("type", type);
    for (int i = 0; i < others.length; i += 2) {
      members.put(others[i], others[i + 1]);
    }
    return members;
  }

  private static Map<String, String> choice(String words) {
    return type("string", "enum", "[" + words + "]");
  }

  private static Map<String, String> texts(int most, int longest) {
    String each = "{type: string, maxLength: " + longest + "}";
    return type("object", "maxProperties", most + "", "additionalProperties", each);
  }

  private static Map<String, String> reference(String schema) {
    return new LinkedHashMap<>(Map.of("$ref", "'" + SCHEMAS + schema + "'"));
  }

  private static String format(long max) {
    return max > Integer.MAX_VALUE ? "int64" : "int32";
  }

  /// Returns the response properties for a group of fields.
  static String reply(String group) {
    StringBuilder lines = new StringBuilder();
    for (JobField<?> field : JobSchema.fields()) {
      if (field == JobSchema.MAX_ATTEMPTS && group.isEmpty()) {
        append("retry", reference("RetryPolicy"), lines);
      }
      if (field.group().equals(group)) {
        Map<String, String> members = reply(field);
        if (!field.reply().isEmpty()) {
          members.put("description", described(field.reply()));
        }
        append(field.name(), members, lines);
      }
    }
    return lines.toString();
  }

  /// Returns the fields of a group that every response has.
  static String required(String group) {
    return JobSchema.fields().stream()
        .filter(each -> each.group().equals(group) && each.isRequired())
        .map(JobField::name)
        .collect(joining(", "));
  }

  private static Map<String, String> reply(JobField<?> field) {
    return switch (field.type()) {
      case FieldType.Bool _ -> type("boolean");
      case FieldType.Whole(_, long max) -> type("integer", "format", format(max));
      case FieldType.Decimal _ -> type("number", "format", "double");
      case FieldType.Span _, FieldType.Interval _ -> type("string", "example", "PT30S");
      case FieldType.Moment _ -> type("string", "format", "date-time");
      case FieldType.Times _ -> reference("Exclusions");
      case FieldType.OAuth _ -> reference("OAuth2Credentials");
      case FieldType.Notification _ -> reference("NoticeRule");
      case FieldType.Names _, FieldType.Causes _ -> type("array", "items", "{type: string}");
      case FieldType.Headers _, FieldType.Labels _ ->
          type("object", "additionalProperties", "{type: string}");
      case FieldType.Flag(String yes, String no) ->
          type(
              "string",
              "x-extensible-enum",
              "[" + no + ", " + yes + "]",
              "description",
              "'`" + no + "` or `" + yes + "`'");
      case FieldType.Json _ -> new LinkedHashMap<>();
      case FieldType.Text _,
          FieldType.Name _,
          FieldType.Bytes _,
          FieldType.Choice<?> _,
          FieldType.Address _,
          FieldType.Method _ ->
          type("string");
    };
  }

  static String words(FieldType.Choice<?> choice) {
    return choice.words().stream().map(Scalars::word).collect(joining(", "));
  }

  /// Describes the constraints that JSON Schema has no simple keyword for.
  private static String rules(FieldType<?> type) {
    return switch (type) {
      case FieldType.Span(Duration min, Duration max) ->
          ". " + (min.isZero() ? "At most " : "Range: " + plain(min) + " to ") + plain(max);
      case FieldType.Labels _ -> ". Keys have 1 to 63 characters from `A-Z a-z 0-9 . _ / -`";
      case FieldType.Method _ -> ": `GET`, `POST`, `PUT`, `PATCH`, `DELETE` or `HEAD`";
      default -> "";
    };
  }

  /// Formats a duration in its largest whole unit.
  static String plain(Duration span) {
    if (span.toDays() % 365 == 0 && span.toDays() > 365) {
      return span.toDays() / 365 + " years";
    }
    if (span.toDays() > 1) {
      return span.toDays() + " days";
    }
    return span.toHours() > 0
        ? span.toHours() + " h"
        : span.toSeconds() > 0 ? span.toSeconds() + " s" : span.toMillis() + " ms";
  }

  /// Formats text for YAML: a block for several lines, quoted for one.
  private static String described(String text) {
    return text.contains("\n")
        ? "|\n" + text.indent(12).stripTrailing()
        : "'" + text.replace("'", "''") + "'";
  }

  private static void append(String name, Map<String, String> members, StringBuilder lines) {
    // YAML 1.1 reads an unquoted `on` as a boolean.
    String key = name.equals("on") ? "'on'" : name;
    if (members.values().stream().anyMatch(each -> each.startsWith("|"))) {
      lines.append("        ").append(key).append(":\n");
      members.forEach((member, value) ->
          lines.append("          ").append(member).append(": ").append(value).append('\n'));
    } else {
      String flow =
          members.entrySet().stream()
              .map(each -> each.getKey() + ": " + each.getValue())
              .collect(joining(", ", "{", "}"));
      lines.append("        ").append(key).append(": ").append(flow).append('\n');
    }
  }
}
