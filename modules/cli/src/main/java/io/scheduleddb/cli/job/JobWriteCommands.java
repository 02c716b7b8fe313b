package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs create` and `jobs edit`.
public final class JobWriteCommands {
  private static final int CREATED = 201;

  private JobWriteCommands() {}

  public static List<CommandSpec> all() {
    return List.of(
        JobFlags.on(
                CommandBuilder.named("create", "Create a job, or all jobs in a file.")
                    .arguments("ID", "job ID (generated if omitted)", 0, 1))
            .option(
                "-f, --file",
                "FILE",
                "JSON, JSON Lines or YAML file with one or more jobs (- for standard input);"
                    + " options override the fields of every job")
            .flag("--dry-run", "validate the job and show when it would run, without creating it")
            .option("-o, --output", "FORMAT", "print the created job: json, yaml or name")
            .examples(
                "scheduled-db jobs create report --cron '0 9 * * MON-FRI' --zone Europe/Berlin"
                    + " \\\n--url https://example.com/report",
                "scheduled-db jobs create --in 1h --url https://example.com/remind"
                    + " \\\n--payload '{\"text\":\"Call Ada\"}'",
                "scheduled-db jobs create -f mails.jsonl --in 0s --queue mail"
                    + " --label campaign=spring")
            .runsAgainstServer(JobWriteCommands::create),
        CommandBuilder.named("edit", "Edit a job in your editor ($VISUAL or $EDITOR).")
            .arguments("ID", "job ID", 1, 1)
            .runsAgainstServer(JobEditor::edit));
  }

  private static int create(Invocation invocation) {
    String file = invocation.option("--file");
    if (file == null) {
      JobFlags.requireSchedule(invocation);
      return create(JsonValue.EMPTY_JSON_OBJECT, invocation);
    }
    List<SourceValue> jobs = read(file, invocation);
    if (jobs.size() == 1) {
      try {
        int exitCode = create(editable(jobs.getFirst()), invocation);
        JobDocuments.warnIfPaused(
            withId(jobs.getFirst().object("a job"), invocation), invocation.terminal());
        return exitCode;
      } catch (RefusedException e) {
        throw e.at(jobs.getFirst(), "the job");
      }
    }
    if (!invocation.arguments().isEmpty()) {
      throw CliException.usage(
          "an ID argument cannot be used with a file that contains several jobs");
    }
    jobs.forEach(job -> JobDocuments.warnIfPaused(job.object("a job"), invocation.terminal()));
    return JobBatches.create(
        jobs.stream()
            .map(job -> new BatchQueue.Item(job, JobFlags.over(editable(job), invocation)))
            .toList(),
        invocation);
  }

  private static JsonObject editable(SourceValue job) {
    return JobDocuments.editable(job.object("a job"));
  }

  /// Applies the ID argument, if there is one.
  private static JsonObject withId(JsonObject job, Invocation invocation) {
    return invocation.arguments().isEmpty()
        ? job
        : JsonDocuments.JSON
            .createObjectBuilder(job)
            .add("id", JobIds.of(invocation.arguments().getFirst()))
            .build();
  }

  private static void printRetries(JsonObject response, Terminal terminal) {
    if (response.containsKey("retry_summary")) {
      terminal.say("  retries: " + response.getString("retry_summary"));
    }
  }

  private static void printStoredRetries(String id, Invocation invocation) {
    try {
      printRetries(JobDescription.upcoming(id, invocation), invocation.terminal());
    } catch (RefusedException | CliException unreadable) {
      // The job was created, so the command succeeds even if the API key can't read it.
    }
  }

  private static int create(JsonObject base, Invocation invocation) {
    JsonObject job = withId(JobFlags.over(base, invocation), invocation);
    Terminal terminal = invocation.terminal();
    if (invocation.has("--dry-run")) {
      RequestUrl url = RequestUrl.of("jobs").with("dry_run", true);
      JsonObject preview = invocation.server().send("POST", url, job).body();
      printNextTimes(preview, zoneOf(job, terminal), terminal);
      printRetries(preview, terminal);
      return 0;
    }
    ServerResponse response = invocation.server().send("POST", RequestUrl.of("jobs"), job);
    String id = JsonFields.text(response.body(), "id");
    switch (invocation.option("--output", "").toLowerCase(Locale.ROOT)) {
      case "" -> {
        terminal
            .out()
            .println("job/" + id + (response.status() == CREATED ? " created" : " unchanged"));
        if (response.body().containsKey("duplicate")) {
          terminal.say("  no job was created, because this one holds the unique key");
        }
        printNextTimes(response.body(), zoneOf(job, terminal), terminal);
        if (job.containsKey("retry")) {
          printStoredRetries(id, invocation);
        }
      }
      case "name" -> terminal.out().println(id);
      default -> ResultPrinter.document(invocation.format(), response.body(), terminal.out());
    }
    return 0;
  }

  private static List<SourceValue> read(String file, Invocation invocation) {
    List<SourceValue> jobs = new ArrayList<>();
    for (SourceValue document : DocumentFile.parse(file, invocation.terminal())) {
      for (SourceValue item : document.items()) {
        JsonObject job = item.object("a job");
        invocation.checkNamespace(job, "job/" + JsonFields.text(job, "id"));
        jobs.add(item);
      }
    }
    if (jobs.isEmpty()) {
      throw CliException.badData(file + " contains no jobs");
    }
    return jobs;
  }

  /// Prints the next scheduled times. They go to standard error, because they are not the result.
  private static void printNextTimes(JsonObject response, ZoneId zone, Terminal terminal) {
    if (!(response.get("next") instanceof JsonArray next)) {
      Instant due = JsonFields.instant(response, "next_due");
      if (due != null) {
        terminal.say("  runs at " + withOffset(due, zone));
      }
      return;
    }
    for (JsonValue each : next) {
      String time =
          each instanceof JsonString text
              ? local(text.getString(), zone)
              : JobReadCommands.localTime(each.asJsonObject());
      terminal.say("  runs at " + time);
    }
  }

  /// Returns the job's time zone, or the terminal's if the job has none that this runtime knows.
  private static ZoneId zoneOf(JsonObject job, Terminal terminal) {
    try {
      return ZoneId.of(JsonFields.text(job, "time_zone"));
    } catch (DateTimeException e) {
      return terminal.zone();
    }
  }

  private static String withOffset(Instant at, ZoneId zone) {
    return TimeText.local(at, zone) + " " + at.atZone(zone).getOffset();
  }

  private static String local(String instant, ZoneId zone) {
    try {
      return withOffset(Instant.parse(instant), zone);
    } catch (DateTimeParseException e) {
      return instant;
    }
  }
}
