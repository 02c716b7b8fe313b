package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.ReceiverCommand;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.CliException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// Imports Kubernetes CronJobs. A CronJob that only calls a URL becomes a job that calls it. Any
/// other is started in its cluster with `kubectl`.
public final class CronJobImporter {
  private static final String EXPECTED =
      "objects with kind: CronJob, as printed by kubectl get cronjobs -o yaml. Render a Helm chart"
          + " with helm template first";

  private static final int MIN_MISFIRE_AGE_SECONDS = 10;
  private static final int MAX_MISFIRE_AGE_SECONDS = 3_650 * 86_400;

  private final ImportResult result;

  public CronJobImporter(ImportResult result) {
    this.result = result;
  }

  /// @throws CliException if the text contains no CronJob
  public void read(String text) {
    List<JsonValue> objects = new ArrayList<>();
    for (JsonValue item : SourceDocuments.read(text, EXPECTED, CronJobImporter::isKnown, result)) {
      SourceFields list = SourceDocuments.view(item);
      objects.addAll(list.peek("kind").endsWith("List") ? list.entries("items") : List.of(item));
      if (item instanceof JsonObject object
          && SourceDocuments.view(object.getOrDefault("metadata", JsonValue.NULL))
              .has("continue")) {
        result.skip("the rest of the list", "the input is only one page of it");
      }
    }
    int others = 0;
    for (int i = 0; i < objects.size(); i++) {
      String kind = SourceDocuments.view(objects.get(i)).peek("kind");
      String name = name(objects.get(i));
      if (kind.isEmpty() || kind.equalsIgnoreCase("CronJob")) {
        result.add(SourceDocuments.origin("CronJob", name, i), objects.get(i), this::convert);
      } else {
        others++;
        result.note(SourceDocuments.origin(kind, name, i) + " is ignored: it is not a CronJob");
      }
    }
    if (others > 0 && others == objects.size()) {
      throw SourceDocuments.wrongFormat("the input contains no CronJob", EXPECTED);
    }
  }

  private static boolean isKnown(SourceFields object) {
    return object.peek("kind").matches("(CronJob)?List|CronJob");
  }

  private static String name(JsonValue value) {
    JsonValue metadata = value instanceof JsonObject object ? object.get("metadata") : null;
    SourceFields fields = SourceDocuments.view(metadata == null ? JsonValue.NULL : metadata);
    return (fields.has("namespace") ? fields.peek("namespace") + "/" : "") + fields.peek("name");
  }

  private void convert(SourceFields cronJob, ImportedJob job) {
    cronJob.ignore("apiVersion", "kind", "status");
    SourceFields metadata = cronJob.object("metadata");
    metadata.ignore(
        "uid",
        "resourceVersion",
        "generation",
        "creationTimestamp",
        "managedFields",
        "selfLink",
        "labels",
        "annotations",
        "ownerReferences",
        "finalizers");
    String name = metadata.required("name");
    String namespace = metadata.text("namespace");
    job.name(name, namespace.isEmpty() ? name : namespace + "." + name);
    // Only valid Kubernetes names may reach the shell.
    if (!name.matches("[a-z0-9][a-z0-9.-]{0,252}")
        || !namespace.matches("([a-z0-9][a-z0-9-]{0,62})?")) {
      throw CliException.badData(
          "its name and namespace may contain only a-z, 0-9, . and -; if it is a template, render it first");
    }
    SourceFields spec = cronJob.object("spec");
    spec.ignore("successfulJobsHistoryLimit", "failedJobsHistoryLimit");
    if (spec.flag("suspend")) {
      throw CliException.badData("it is suspended");
    }
    String zone = spec.text("timeZone");
    new GoSchedule(spec.required("schedule"), zone)
        .applyTo(
            job,
            false,
            () -> result.defaultZone(ZoneId.of("UTC"), "the cluster's controller manager"));
    policies(spec, job);
    if (!spec.has("jobTemplate")) {
      throw CliException.badData("spec.jobTemplate is missing");
    }
    CronJobCall call;
    try {
      call = new CronJobCall(spec.object("jobTemplate"));
    } catch (CliException e) {
      start(name, namespace, spec, e.text(), job);
      return;
    }
    call.applyTo(job, namespace);
  }

  private void policies(SourceFields spec, ImportedJob job) {
    String policy = spec.text("concurrencyPolicy");
    job.set(
        "overlap_policy",
        switch (policy) {
          case "Forbid" -> "skip";
          case "Replace" -> "replace";
          case "Allow", "" -> "allow";
          default -> throw spec.invalid("concurrencyPolicy", "Allow, Forbid or Replace");
        });
    if (policy.equals("Forbid")) {
      result.note(
          "With Forbid, Kubernetes may start a blocked run late, but overlap_policy: skip drops it."
              + " To run it late, use queue.");
    }
    job.set("misfire_policy", "fire_last");
    if (spec.has("startingDeadlineSeconds")) {
      int age = spec.count("startingDeadlineSeconds", 0);
      if (age < MIN_MISFIRE_AGE_SECONDS) {
        job.note("startingDeadlineSeconds was raised to 10, the smallest misfire_max_age");
      }
      job.set(
          "misfire_max_age",
          Math.clamp(age, MIN_MISFIRE_AGE_SECONDS, MAX_MISFIRE_AGE_SECONDS) + "s");
    }
  }

  /// Starts the CronJob's own template, so that Kubernetes applies all of its settings.
  private void start(
      String name, String namespace, SourceFields spec, String reason, ImportedJob job) {
    String where = namespace.isEmpty() ? "" : " --namespace " + namespace;
    job.run(new ReceiverCommand(script(where, name)), reason + " and must be started with kubectl");
    int deadline = spec.object("jobTemplate").object("spec").count("activeDeadlineSeconds", 0);
    if (!job.usesWorker() && deadline > Duration.ofHours(1).toSeconds()) {
      job.note(
          "its activeDeadlineSeconds exceed 1h, after which the job stops waiting for the pod");
    }
    if (spec.peek("concurrencyPolicy").equals("Replace")) {
      job.note("Replace is lost: a new execution doesn't delete the running Kubernetes Job");
    }
    spec.ignore("jobTemplate");
    result.note(
        "Jobs that run kubectl need their CronJob as a template. Suspend it after applying the job,"
            + " or it will run twice.");
  }

  /// Returns a script that creates a Job from the CronJob, waits for the Job, and fails if the Job
  /// fails. The script polls, because `kubectl wait` can't wait until a Job is either complete or
  /// failed.
  private static String script(String options, String name) {
    return """
    job=%2$s-$(date +%%s)
    kubectl create job%1$s --from=cronjob/%2$s "$job" || exit
    while state=$(kubectl get job%1$s "$job" -o 'jsonpath={.status.conditions[?(@.status=="True")].type}'); do
      case $state in
        *Complete*) kubectl logs%1$s --tail=20 "job/$job"; exit 0 ;;
        *Failed*) kubectl logs%1$s --tail=20 "job/$job"; exit 1 ;;
      esac
      sleep 2
    done
    exit 1
    """
        .formatted(options, name);
  }
}
