package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedIds;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.Retries;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.terminal.CliException;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Imports Dkron jobs from the response to `GET /v1/jobs`. Dkron doesn't catch up after an outage.
public final class DkronImporter {
  private static final String EXPECTED =
      "Dkron jobs with name, schedule and executor, as returned by GET /v1/jobs";

  /// For each field of an expression, the number of values that `~` can have and the first one.
  private static final int[][] HASH_RANGES = {{60, 0}, {60, 0}, {24, 0}, {28, 1}, {12, 1}, {7, 0}};

  /// An expression in which one day field has a step, such as `*/2`, and the other is restricted.
  private static final Pattern STEP_WITH_OTHER_DAY_FIELD =
      Pattern.compile(
          "(\\S+\\s+){3}([*?]/\\S+\\s+\\S+\\s+(?![*?]$)\\S+|(?![*?]\\s)\\S+\\s+\\S+\\s+[*?]/\\S+)");

  private final ImportResult result;

  public DkronImporter(ImportResult result) {
    this.result = result;
  }

  /// @throws CliException if the text contains no Dkron job
  public void read(String text) {
    List<JsonValue> jobs =
        SourceDocuments.read(text, EXPECTED, job -> job.has("executor") || isLegacy(job), result);
    for (int i = 0; i < jobs.size(); i++) {
      String name = SourceDocuments.view(jobs.get(i)).peek("name");
      result.add(SourceDocuments.origin("job", name, i), jobs.get(i), this::convert);
    }
  }

  /// Returns whether a job is in the format of Dkron 0.x, which has a command but no executor.
  private static boolean isLegacy(SourceFields job) {
    return !job.has("executor")
        && job.has("command")
        && (job.has("schedule") || job.has("parent_job"));
  }

  private void convert(SourceFields source, ImportedJob job) {
    source.ignore(
        "id",
        "success_count",
        "error_count",
        "last_success",
        "last_error",
        "status",
        "next",
        "dependent_jobs");
    String name = source.required("name");
    job.name(name, ImportedIds.withHash(name, name));
    if (source.flag("disabled")) {
      throw CliException.badData("it is disabled");
    }

    job.describe("name", source.text("displayname"), 200);
    schedule(source, name, job);
    Instant start = time(source, "starts_at");
    Instant end = time(source, "expires_at");
    if (!job.schedule().hasNoTimes()) {
      job.schedule().between(start, end);
    } else if (start != null || end != null || source.flag("ephemeral")) {
      throw CliException.badData(
          "it has no schedule of its own, so it can't be limited by starts_at, expires_at or ephemeral");
    }
    job.set("misfire_policy", "skip");
    job.set(
        "overlap_policy",
        switch (source.text("concurrency")) {
          case "forbid" -> "skip";
          case "allow", "" -> "allow";
          default -> throw source.invalid("concurrency", "allow or forbid");
        });
    if (source.flag("ephemeral")) {
      job.schedule().limit(1);
      job.note("it is ephemeral, so the job ends after one execution, even if that fails");
    }
    if (source.has("tags")) {
      source.ignore("tags");
      job.note(
          "tags is not imported: Dkron ran the job on each matching node, but it now runs once");
    }
    List<String> failures =
        isLegacy(source) ? DkronExecutors.legacyCommand(source, job) : executor(source, name, job);
    long attempts = source.count("retries", 0) + 1L;
    job.retry(new Retries(attempts, Duration.ofMillis(500), Duration.ofSeconds(5), failures, null));
  }

  /// Converts a job's executor, and returns the failures that Dkron retries.
  private static List<String> executor(SourceFields source, String name, ImportedJob job) {
    SourceFields config = source.object("executor_config");
    return switch (source.required("executor")) {
      case "http" -> DkronExecutors.http(config, job);
      case "shell" -> DkronExecutors.shell(config, name, job);
      default -> throw source.invalid("executor", "http or shell");
    };
  }

  private void schedule(SourceFields source, String name, ImportedJob job) {
    if (!source.text("parent_job").isEmpty()) {
      // Dkron doesn't schedule a job that has a parent.
      source.ignore("schedule", "timezone");
      job.schedule().after(source.text("parent_job"));
      return;
    }
    String times = source.required("schedule");
    String zone = source.text("timezone");
    if (times.equals("@manually")) {
      job.schedule().manual();
      return;
    }
    if (times.startsWith("@at ")) {
      job.schedule().once(SourceTimes.instant(times.substring("@at ".length()), ZoneOffset.UTC));
      return;
    }
    if (isLegacy(source) && STEP_WITH_OTHER_DAY_FIELD.matcher(times).matches()) {
      throw CliException.badData(
          "Dkron 0.x requires both day fields of \""
              + times
              + "\" to match, unlike later versions;"
              + " create this job manually");
    }
    if (times.matches("@(yearly|annually|monthly|weekly|daily|midnight|hourly)")
        && !isLegacy(source)
        && !zone.isEmpty()) {
      job.note("Dkron ignores timezone for " + times + ", and uses the zone of its servers");
      zone = "";
    }
    new GoSchedule(times.equals("@minutely") ? "0 * * * * *" : withHash(times, name), zone)
        .applyTo(job, true, () -> result.defaultZone(ZoneId.of("UTC"), "Dkron"));
  }

  /// Replaces `~` as Dkron does, with a value derived from the sum of the name's characters.
  private static String withHash(String times, String name) {
    String[] words = times.split("\\s+", -1);
    int first = words[0].matches("(CRON_)?TZ=.*") ? 1 : 0;
    for (int i = first; i < Math.min(words.length, first + HASH_RANGES.length); i++) {
      int[] range = HASH_RANGES[i - first];
      long value = name.codePoints().asLongStream().sum() % range[0] + range[1];
      words[i] = words[i].replace("~", String.valueOf(value));
    }
    return String.join(" ", words);
  }

  /// Returns a time, or null if it is absent or Go's zero time.
  private static @Nullable Instant time(SourceFields source, String field) {
    String text = source.text(field);
    return text.isEmpty() || text.startsWith("0001-")
        ? null
        : SourceTimes.instant(text, ZoneOffset.UTC);
  }
}
