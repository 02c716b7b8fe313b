package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks imported jobs with the dry run that `apply` makes, and prints their next times according
/// to both the source scheduler and the server. Without a server, it prints only the source
/// scheduler's times.
final class ImportPreview {
  private static final int SHOWN = 3;

  private static final DateTimeFormatter MINUTES =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm xxx", Locale.ENGLISH);

  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm:ss xxx", Locale.ENGLISH);

  private record Times(List<Instant> before, List<Instant> after) {}

  private final ServerConnection server;
  private final ImportResult result;
  private final Map<ImportedJob, Times> checked = new HashMap<>();
  private boolean available;
  private @Nullable Instant serverTime;

  ImportPreview(ServerConnection server, ImportResult result) {
    this.server = server;
    this.result = result;
  }

  /// Removes the jobs that the server rejects from the result.
  void check(Terminal terminal) {
    available = !result.jobs().isEmpty() && acceptsJobs();
    int total = result.jobs().size();
    int done = 0;
    for (ImportedJob job : result.jobs()) {
      terminal.progress("Checking jobs", done++, total);
      excludeCalendar(job);
      if (available) {
        check(job);
      }
    }
  }

  /// Returns whether the server accepts a dry run of a job that is known to be valid. This keeps a
  /// missing permission from being reported as an error in the imported jobs.
  private boolean acceptsJobs() {
    JsonObject valid = JsonDocuments.JSON.createObjectBuilder().add("interval", "1h").build();
    // Warnings about imported jobs name their IDs, so this hides only the one about `valid`.
    server.ignoreWarnings("the job has no webhook_url");
    try {
      ServerResponse response =
          server.send("POST", RequestUrl.of("jobs").with("dry_run", true), valid);
      // The anchor of a new interval job reveals the server's current time. On a test node, that
      // time can differ from the real time.
      serverTime = JsonFields.instant(JsonFields.object(response.body(), "job"), "anchor");
      return true;
    } catch (RefusedException e) {
      return unavailable(e.detail());
    } catch (CliException e) {
      return unavailable(e.text());
    }
  }

  private boolean unavailable(String reason) {
    result.note("The jobs were not checked by a server: " + reason);
    return false;
  }

  private void check(ImportedJob job) {
    try {
      RequestUrl url = RequestUrl.of("jobs", job.id()).with("dry_run", true);
      ServerResponse response =
          job.schedule().parent().isEmpty()
              ? server.send("PUT", url, job.toJson())
              : server.send(
                  "POST",
                  RequestUrl.of("jobs").with("dry_run", true),
                  JobDocuments.standIn(job.toJson()));
      if (response.body().get("next") instanceof JsonArray times && !times.isEmpty()) {
        List<Instant> after =
            times.stream().limit(SHOWN).map(JsonFields::text).map(Instant::parse).toList();
        // Both columns must start at the same instant: the one from which the server computed its
        // next times.
        Instant date = Objects.requireNonNullElse(response.date(), result.options().now());
        date = serverTime != null && serverTime.isAfter(date) ? serverTime : date;
        Instant from = after.getFirst().isAfter(date) ? date : after.getFirst().minusMillis(1);
        checked.put(job, new Times(job.schedule().sourceTimes(from), after));
      }
    } catch (RefusedException e) {
      result.reject(job, "the server rejects its job: " + e.detail());
    } catch (CliException e) {
      available = unavailable(e.text());
    }
  }

  /// Makes the job exclude the source's calendar only if the server has a calendar of that name,
  /// because `apply` would fail otherwise.
  private void excludeCalendar(ImportedJob job) {
    String name = job.calendar();
    if (name.isEmpty()) {
      return;
    }
    if (available && !job.schedule().isOneTime() && hasCalendar(name)) {
      job.set("exclude_calendars", JsonDocuments.JSON.createArrayBuilder().add(name).build());
      job.note(
          "it excludes the server's calendar " + name + ", which the times on the left ignore");
    } else {
      job.note(
          "the calendar %s is not imported, so the job also runs at the times that it excludes;"
                  .formatted(name)
              + " create the calendar and add it to exclude_calendars");
    }
  }

  private boolean hasCalendar(String name) {
    try {
      server.get(RequestUrl.of("calendars", name));
      return true;
    } catch (RefusedException | CliException e) {
      return false;
    }
  }

  void print(Terminal terminal) {
    if (!result.jobs().isEmpty()) {
      terminal.say("Next scheduled times, before and after the import:");
    }
    for (ImportedJob job : result.jobs()) {
      terminal.say("%s: %s, %s".formatted(job.origin(), job.id(), job.schedule().original()));
      Times times = checked.get(job);
      List<Instant> before =
          times == null ? job.schedule().sourceTimes(result.options().now()) : times.before();
      List<Instant> after = times == null ? List.of() : times.after();
      for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
        String left = text(before, i, job.schedule().zone());
        String right = text(after, i, job.schedule().zone());
        boolean differs = !before.isEmpty() && !after.isEmpty() && !left.equals(right);
        terminal.say("    %-30s %s%s".formatted(left, right, differs ? " !" : ""));
      }
      job.notes().forEach(note -> terminal.say("    " + note));
    }
  }

  private static String text(List<Instant> times, int index, ZoneId zone) {
    if (index >= times.size()) {
      return "-";
    }
    Instant time = times.get(index);
    return (time.getEpochSecond() % 60 == 0 ? MINUTES : SECONDS).format(time.atZone(zone));
  }
}
