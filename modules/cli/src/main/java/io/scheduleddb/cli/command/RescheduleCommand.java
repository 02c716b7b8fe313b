package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/// `cluster reschedule`: recomputes the scheduled times of jobs after a time zone data update.
final class RescheduleCommand {
  private static final String DRY_RUN = "--dry-run";
  private static final String FORCE = "--force";

  private static final Listing JOBS =
      new Listing(
          "jobs",
          "job_id",
          List.of(
              TableColumn.of("NAMESPACE", Namespaces::of),
              TableColumn.field("ID", "job_id"),
              TableColumn.field("TIME-ZONE", "time_zone"),
              TableColumn.of("FROM", job -> localTime(job, "next_due")),
              TableColumn.of("TO", job -> localTime(job, "due_here")),
              TableColumn.of("RESULT", RescheduleCommand::result)));

  private final Invocation invocation;
  private String version = "";
  private long listed;
  private long unknownZone;
  private long moved;

  private RescheduleCommand(Invocation invocation) {
    this.invocation = invocation;
  }

  static CommandSpec command() {
    return CommandBuilder.named(
            "reschedule", "Reschedule the jobs that a time zone data update affects.")
        .flag(DRY_RUN, "list the jobs without changing them")
        .flag(FORCE, "reschedule even if this node's data is older than that of a job")
        .printing()
        .runsAgainstServer(invocation -> new RescheduleCommand(invocation).run());
  }

  private int run() {
    boolean dryRun = invocation.has(DRY_RUN);
    if (!invocation.has(FORCE)) {
      forEachJob(false, this::requireCurrentData);
    }
    try (ResultPrinter printer = invocation.printer(JOBS)) {
      forEachJob(
          !dryRun,
          job -> {
            listed++;
            unknownZone += JsonFields.isTrue(job, "zone_known") ? 0 : 1;
            moved += JsonFields.isTrue(job, "rescheduled") ? 1 : 0;
            printer.add(job);
          });
    }
    summarize(dryRun);
    return (dryRun ? unknownZone == 0 : moved == listed) ? 0 : CliException.REFUSED;
  }

  /// Passes each affected job to `action`. A page can be empty even if more pages follow, because
  /// the server limits the time that it spends on each page.
  private void forEachJob(boolean apply, Consumer<JsonObject> action) {
    String cursor = "";
    long found = 0;
    do {
      invocation.terminal().progress(apply ? "Jobs rescheduled" : "Affected jobs found", found);
      RequestUrl url =
          (apply
                  ? RequestUrl.of("admin", "tz-impact", "apply")
                  : RequestUrl.of("admin", "tz-impact"))
              .in(Namespaces.DEFAULT)
              .with("cursor", cursor.isEmpty() ? null : cursor);
      JsonObject page = invocation.server().send(apply ? "POST" : "GET", url, null).body();
      version = JsonFields.text(page, "zone_data");
      List<JsonObject> jobs = JsonFields.objects(page, "jobs");
      jobs.forEach(action);
      found += jobs.size();
      cursor = JsonFields.text(page, "next_cursor");
    } while (!cursor.isEmpty());
  }

  /// Fails if the node's time zone data is older than the data that the job was scheduled with.
  /// Such a node would move the job back to an outdated time.
  private void requireCurrentData(JsonObject job) {
    String scheduledWith = JsonFields.text(job, "reckoned_by");
    if (scheduledWith.compareTo(version) > 0) {
      throw new CliException(
          CliException.REFUSED,
          "this node has time zone data %s, but job %s was scheduled with the newer %s. Update all nodes first, or add %s"
              .formatted(version, JsonFields.text(job, "job_id"), scheduledWith, FORCE));
    }
  }

  private void summarize(boolean dryRun) {
    String data = " time zone data " + version;
    if (listed == 0) {
      invocation.terminal().say("All jobs match" + data + ".");
      return;
    }
    long movable = listed - unknownZone;
    invocation
        .terminal()
        .say(
            dryRun
                ? CountText.of(movable, "job") + " would be rescheduled with" + data + "."
                : CountText.of(moved, "job") + " rescheduled with" + data + ".");
    if (!dryRun && moved < movable) {
      invocation
          .terminal()
          .say("Jobs that were about to start or had just changed were skipped. Run this again.");
    }
    if (unknownZone > 0) {
      invocation.terminal().say("Change the time zone of the jobs whose zone is unknown.");
    }
  }

  private static String localTime(JsonObject job, String field) {
    return JsonFields.text(JsonFields.object(job, field), "local_time").replace(".000", "");
  }

  private static String result(JsonObject job) {
    if (!JsonFields.isTrue(job, "zone_known")) {
      return "unknown zone";
    }
    if (!job.containsKey("rescheduled")) {
      return "dry run";
    }
    return JsonFields.isTrue(job, "rescheduled") ? "rescheduled" : "skipped";
  }
}
