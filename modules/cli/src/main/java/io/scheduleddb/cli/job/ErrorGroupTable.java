package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.CursorSteps;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TableColumn.Role;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Adds up the pages of `GET /executions/errors`, and prints the groups.
final class ErrorGroupTable {
  private static final int MAX_GROUPS = 10_000;

  private final Map<String, JsonObject> groups = new LinkedHashMap<>();
  private long other;

  int print(RequestUrl url, Invocation invocation) {
    CursorSteps.forEach(
        url,
        step -> {
          invocation.terminal().progress("Error groups found", groups.size());
          return invocation.server().get(step);
        },
        this::add);
    Instant now = invocation.terminal().now();
    List<TableColumn> columns =
        List.of(
            TableColumn.field("GROUP", "id"),
            TableColumn.field("COUNT", "count"),
            TableColumn.field("RETRYING", "retrying"),
            TableColumn.of("LAST", group -> TimeText.since(now, time(group, "last_at"))),
            TableColumn.of("HANDLERS", group -> JsonFields.list(group, "handlers")),
            TableColumn.wide("QUEUES", group -> JsonFields.list(group, "queues")),
            TableColumn.wide(
                "LATEST-JOB",
                group -> JsonFields.text(JsonFields.object(group, "example"), "job_id")),
            TableColumn.of("ERROR", ErrorGroupTable::error).as(Role.PROSE));
    // A group can span namespaces, so it has no column for one.
    try (ResultPrinter printer =
        new ResultPrinter(
            invocation.format(), invocation.terminal(), new Listing("groups", "id", columns))) {
      groups.values().stream()
          .sorted(Comparator.comparingLong(group -> -JsonFields.number(group, "count")))
          .forEach(printer::add);
    }
    if (groups.isEmpty()) {
      invocation.terminal().say(ExecutionFilters.noFailures(invocation));
    } else if (other > 0) {
      invocation
          .terminal()
          .say("Not shown: " + CountText.of(other, "execution") + " with rarer errors.");
    }
    return 0;
  }

  /// Returns the pattern, with the host unless the pattern shows it.
  static String error(JsonObject group) {
    String pattern = JsonFields.text(group, "pattern");
    String host = JsonFields.text(group, "host");
    if (pattern.contains(host)) {
      return pattern;
    }
    String name = host.replaceFirst(":\\d+$", "");
    Matcher masked =
        Pattern.compile("^\\*(?= answered)|(?<!\\S)" + Pattern.quote(name) + "(:\\*|(?!\\S))")
            .matcher(pattern);
    return masked.find()
        ? masked.replaceFirst(Matcher.quoteReplacement(host))
        : host + ": " + pattern;
  }

  private void add(JsonObject page) {
    other += JsonFields.number(page, "other");
    for (JsonObject group : JsonFields.objects(page, "groups")) {
      String id = JsonFields.text(group, "id");
      if (groups.size() < MAX_GROUPS || groups.containsKey(id)) {
        groups.merge(id, group, ErrorGroupTable::merged);
      } else {
        other += JsonFields.number(group, "count");
      }
    }
  }

  /// Returns the later of two parts of a group, with the period and the count of both.
  static JsonObjectBuilder combined(JsonObject one, JsonObject two) {
    JsonObject latest = time(two, "last_at").isAfter(time(one, "last_at")) ? two : one;
    JsonObject earliest = time(two, "first_at").isBefore(time(one, "first_at")) ? two : one;
    return JsonDocuments.JSON
        .createObjectBuilder(latest)
        .add("first_at", JsonFields.text(earliest, "first_at"))
        .add("count", JsonFields.number(one, "count") + JsonFields.number(two, "count"));
  }

  private static JsonObject merged(JsonObject one, JsonObject two) {
    JsonObjectBuilder sum = combined(one, two);
    for (String name : List.of("retrying", "finished", "redeliverable", "parents", "children")) {
      sum.add(name, JsonFields.number(one, name) + JsonFields.number(two, name));
    }
    for (String name : List.of("handlers", "queues")) {
      List<String> names =
          Stream.of(one, two)
              .flatMap(group -> group.getJsonArray(name).stream())
              .map(JsonFields::text)
              .distinct()
              .sorted()
              .toList();
      sum.add(name, JsonDocuments.JSON.createArrayBuilder(names));
    }
    return sum.build();
  }

  static Instant time(JsonObject group, String name) {
    return Instant.parse(JsonFields.text(group, name));
  }
}
