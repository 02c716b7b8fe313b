package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.CursorSteps;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Prints failed attempts, or adds up and prints their groups.
final class FailedAttemptTables {
  private static final int MAX_GROUPS = 10_000;
  private static final String NONE = "No failed attempts found.";

  private final Map<List<String>, JsonObject> groups = new LinkedHashMap<>();
  private long counted;
  private long omitted;

  static int printList(RequestUrl url, Invocation invocation) {
    List<TableColumn> columns =
        List.of(
            TableColumn.field("JOB", "job_id"),
            TableColumn.field("ATTEMPT", "attempt"),
            age("ENDED", "ended_at", invocation),
            TableColumn.field("WORKER", "worker"),
            TableColumn.field("HANDLER", "handler"),
            TableColumn.wide("QUEUE", row -> JsonFields.text(row, "queue")),
            TableColumn.wide("SCHEDULED", row -> JsonFields.text(row, "scheduled_at")),
            TableColumn.field("ERROR", "error").as(TableColumn.Role.TEXT));
    return invocation.list(
        new Listing("attempts", "job_id", columns), url, invocation.number("--limit", 100), NONE);
  }

  int printGroups(RequestUrl url, Invocation invocation) {
    CursorSteps.forEach(
        url,
        step -> {
          invocation.terminal().progress("Attempts so far", counted);
          return invocation.server().get(step);
        },
        page -> JsonFields.objects(page, "groups").forEach(this::add));
    List<TableColumn> columns =
        List.of(
            TableColumn.field("GROUP", "error_group"),
            TableColumn.field("COUNT", "count"),
            age("LAST", "last_at", invocation),
            TableColumn.field("WORKER", "worker"),
            TableColumn.field("HANDLER", "handler"),
            TableColumn.of("ERROR", ErrorGroupTable::error).as(TableColumn.Role.PROSE));
    try (ResultPrinter printer =
        invocation.printer(new Listing("groups", "error_group", columns))) {
      groups.values().stream()
          .sorted(Comparator.comparingLong(group -> -JsonFields.number(group, "count")))
          .forEach(printer::add);
    }
    if (groups.isEmpty()) {
      invocation.terminal().say(NONE);
    } else if (omitted > 0) {
      invocation
          .terminal()
          .say("Not shown: " + CountText.of(omitted, "attempt") + " in older groups.");
    }
    return 0;
  }

  private void add(JsonObject group) {
    List<String> cause =
        Stream.of("namespace", "error_group", "worker", "handler")
            .map(field -> JsonFields.text(group, field))
            .toList();
    counted += JsonFields.number(group, "count");
    if (groups.size() < MAX_GROUPS || groups.containsKey(cause)) {
      groups.merge(cause, group, (one, two) -> ErrorGroupTable.combined(one, two).build());
    } else {
      omitted += JsonFields.number(group, "count");
    }
  }

  private static TableColumn age(String title, String field, Invocation invocation) {
    Instant now = invocation.terminal().now();
    return TableColumn.of(title, row -> TimeText.since(now, ErrorGroupTable.time(row, field)));
  }
}
