package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TextFile;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.LocalDate;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `calendars list`, `get`, `days`, `set` and `delete`.
final class CalendarCommands {
  private static final int CREATED = 201;

  /// A small page size, because a calendar can list thousands of days.
  private static final int PAGE_SIZE = 100;

  private static final Listing CALENDARS =
      new Listing(
          "calendars",
          "name",
          List.of(
              TableColumn.field("NAME", "name"),
              TableColumn.field("TIME-ZONE", "time_zone"),
              TableColumn.of("RULES", CalendarCommands::size),
              TableColumn.field("DESCRIPTION", "description")));

  private CalendarCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List calendars.")
            .ofAllNamespaces()
            .printing()
            .runsAgainstServer(CalendarCommands::list),
        CommandBuilder.named("get", "Show a calendar's exclusion rules.")
            .arguments("NAME", "calendar name", 1, 1)
            .option("-o, --output", "FORMAT", "output format: yaml or json (default: yaml)")
            .runsAgainstServer(CalendarCommands::get),
        CommandBuilder.named("days", "List the days that a calendar excludes in a year.")
            .arguments("NAME [YEAR]", "calendar name and year (default: the current year)", 1, 2)
            .runsAgainstServer(CalendarCommands::days),
        CommandBuilder.named("set", "Create or replace a calendar.")
            .arguments("NAME", "calendar name", 1, 1)
            .option(
                "-f, --file",
                "FILE",
                "iCalendar (.ics), JSON or YAML file (- for JSON or YAML on standard input)")
            .examples("scheduled-db calendars set holidays -f holidays.ics")
            .runsAgainstServer(CalendarCommands::set),
        CommandBuilder.named("delete", "Delete a calendar that no job uses.")
            .arguments("NAME", "calendar name", 1, 1)
            .runsAgainstServer(DeleteAction.of("calendars", "calendar")));
  }

  private static String size(JsonObject calendar) {
    return String.valueOf(
        calendar.values().stream()
            .filter(JsonArray.class::isInstance)
            .mapToInt(each -> each.asJsonArray().size())
            .sum());
  }

  private static int list(Invocation invocation) {
    try (ResultPrinter printer = invocation.printer(CALENDARS)) {
      RequestUrl url = RequestUrl.of("calendars");
      if (invocation.server().forEach(url, "calendars", Long.MAX_VALUE, PAGE_SIZE, printer::add)
          == 0) {
        invocation.terminal().say("No calendars found.");
      }
    }
    return 0;
  }

  private static int get(Invocation invocation) {
    RequestUrl url = RequestUrl.of("calendars", invocation.arguments().getFirst());
    OutputFormat format = OutputFormat.of(invocation.option("--output", "yaml"));
    ResultPrinter.document(
        format, invocation.server().get(url).body(), invocation.terminal().out());
    return 0;
  }

  private static int days(Invocation invocation) {
    List<String> words = invocation.arguments();
    String year =
        words.size() > 1
            ? words.get(1)
            : String.valueOf(
                LocalDate.ofInstant(invocation.terminal().now(), invocation.terminal().zone())
                    .getYear());
    RequestUrl url = RequestUrl.of("calendars", words.getFirst(), "days").with("year", year);
    JsonObject response = invocation.server().get(url).body();
    for (JsonValue day : response.getJsonArray("days")) {
      LocalDate date = LocalDate.parse(JsonFields.text(day));
      invocation.terminal().out().printf("%s %ta%n", date, date);
    }
    return 0;
  }

  private static int set(Invocation invocation) {
    String name = invocation.arguments().getFirst();
    String file = invocation.option("--file");
    if (file == null) {
      throw CliException.usage("missing -f: specify the calendar file");
    }
    RequestUrl url = RequestUrl.of("calendars", name);
    String text = file.endsWith(".ics") ? TextFile.read(file, invocation.terminal()) : "";
    ServerResponse response;
    if (text.isEmpty()) {
      SourceValue calendar =
          DocumentFile.single(DocumentFile.parse(file, invocation.terminal()), file, "calendar");
      invocation.checkNamespace(calendar.object("a calendar"), "calendar/" + name);
      try {
        response = invocation.server().send("PUT", url, calendar.value());
      } catch (RefusedException e) {
        throw e.at(calendar, "calendar/" + name);
      }
    } else {
      response = invocation.server().sendText("PUT", url, "text/calendar; charset=utf-8", text);
    }
    String done = response.status() == CREATED ? " created" : " changed";
    invocation.terminal().out().println("calendar/" + name + done);
    return 0;
  }
}
