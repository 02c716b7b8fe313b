package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedIds;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/// Imports the `crons` of a `vercel.json`. Vercel calls each path with GET, in UTC, with the
/// project's `CRON_SECRET` as a bearer token. It doesn't retry, catch up or follow redirects.
public final class VercelImporter {
  private static final String EXPECTED = "a vercel.json with a \"crons\" list";

  /// Longer than Vercel lets a function run by default. A route can set its own limit in its code.
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(15);

  private final String baseUrl;
  private final String secret;
  private final ImportResult result;

  /// @param baseUrl the URL of the application
  /// @param secret the name of the stored secret that holds `CRON_SECRET`, or empty to send none
  public VercelImporter(String baseUrl, String secret, ImportResult result) {
    this.baseUrl = baseUrl.replaceFirst("/+$", "");
    this.secret = secret;
    this.result = result;
  }

  /// @throws CliException if the text has no list of crons
  public void read(String text) {
    for (JsonValue item :
        SourceDocuments.read(text, EXPECTED, file -> file.names().contains("crons"), result)) {
      SourceFields project = SourceDocuments.view(item);
      // These configure the build and the hosting, not the calls.
      project.ignore(
          "$schema",
          "version",
          "name",
          "alias",
          "scope",
          "public",
          "framework",
          "buildCommand",
          "devCommand",
          "installCommand",
          "ignoreCommand",
          "outputDirectory",
          "builds",
          "build",
          "env",
          "regions",
          "functionFailoverRegions",
          "fluid",
          "headers",
          "images",
          "git",
          "github");
      VercelFunctions functions = new VercelFunctions(project.object("functions"));
      List<JsonValue> crons = project.entries("crons");
      for (int i = 0; i < crons.size(); i++) {
        String origin =
            SourceDocuments.origin("cron", SourceDocuments.view(crons.get(i)).peek("path"), i);
        result.add(origin, crons.get(i), (cron, job) -> convert(cron, functions, job));
      }
      result.reportUnread("vercel.json", project);
    }
    if (!secret.isEmpty() && !result.jobs().isEmpty()) {
      result.note("Store the application's CRON_SECRET with: scheduled-db secrets set " + secret);
    }
  }

  private void convert(SourceFields cron, VercelFunctions functions, ImportedJob job) {
    String path = cron.required("path");
    String times = cron.required("schedule").replaceAll("\\s+", " ");
    String route = path.replaceFirst("[?#].*", "");
    String name = route.replaceFirst("^/(api/)?(crons?/)?(?=.)", "");
    job.name(
        name, route, ImportedIds.withHash(name, path), ImportedIds.withHash(name, path + times));
    if (!path.startsWith("/")) {
      throw cron.invalid("path", "a path that starts with /");
    }
    SourceCron schedule = SourceCron.ofMinutes(times, CronSyntax.ROBFIG);
    if (times.matches("\\S+ \\S+ (?![*?] )\\S+ \\S+ (?![*?]$)\\S+")) {
      throw CliException.badData(
          "Vercel rejects \"" + times + "\": one of the day fields must be *");
    }
    job.schedule().cron(times, schedule, ZoneId.of("UTC"));
    job.set("misfire_policy", "skip");
    job.set("webhook_url", CallUrl.parse(baseUrl + path).toString());
    job.set("webhook_method", "GET");
    JsonObjectBuilder headers = JsonDocuments.JSON.createObjectBuilder();
    if (!secret.isEmpty()) {
      headers.add("Authorization", "Bearer {secret:" + secret + "}");
    }
    // Routes use these to recognize a scheduled call, and to tell the schedules of one path apart.
    headers.add("User-Agent", "vercel-cron/1.0").add("x-vercel-cron-schedule", times);
    job.set("webhook_headers", headers.build());
    job.timeout(functions.maxDuration(route).orElse(DEFAULT_TIMEOUT));
  }
}
