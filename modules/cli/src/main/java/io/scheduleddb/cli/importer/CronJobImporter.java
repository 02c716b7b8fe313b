package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Imports Kubernetes CronJobs from the output of `kubectl get cronjobs -o yaml`. A CronJob that
/// only calls a URL becomes a job that calls it. Any other is started in its cluster with `kubectl
/// create job`.
final class CronJobImporter {
  /// A time zone prefix in the schedule, which only older CronJobs can have.
  private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.*)");

  private static final int MIN_MISFIRE_AGE_SECONDS = 10;

  private final String zone;
  private final CommandTarget target;
  private final ImportResult result = new ImportResult();

  /// @param zone the time zone of the cluster's controller
  CronJobImporter(String zone, CommandTarget target) {
    this.zone = zone;
    this.target = target;
  }

  ImportResult read(List<JsonValue> documents) {
    for (JsonValue document : documents) {
      if (document instanceof JsonObject object) {
        List<JsonObject> items = JsonFields.objects(object, "items");
        (object.containsKey("items") ? items : List.of(object)).forEach(this::read);
      }
    }
    return result;
  }

  private void read(JsonObject object) {
    String name = JsonFields.text(JsonFields.object(object, "metadata"), "name");
    String kind = JsonFields.text(object, "kind");
    if (!kind.equals("CronJob")) {
      result.skip((kind.isEmpty() ? "an object" : kind) + " " + name, "it is not a CronJob");
      return;
    }
    try {
      add(object, name);
    } catch (CliException e) {
      result.skip("CronJob " + name, e.text());
    }
  }

  private void add(JsonObject object, String name) {
    JsonObject spec = JsonFields.object(object, "spec");
    String origin = "CronJob " + name;
    if (JsonFields.isTrue(spec, "suspend")) {
      result.skip(origin, "it is suspended");
      return;
    }
    String schedule = JsonFields.text(spec, "schedule");
    String timeZone = JsonFields.text(spec, "timeZone");
    Matcher old = ZONED.matcher(schedule);
    if (old.matches()) {
      timeZone = old.group(1);
      schedule = old.group(2);
    }
    timeZone = timeZone.isEmpty() ? zone : timeZone;
    HttpCommand call = call(spec);
    if (call == null && target.url() == null) {
      result.skip(
          origin,
          "it runs a container, which requires a --receiver with kubectl; see run-commands --help");
      return;
    }
    String id = result.id(name);
    if (call == null) {
      String namespace = JsonFields.text(JsonFields.object(object, "metadata"), "namespace");
      result.run(id, start(name, namespace), "", Map.of());
    }
    JsonObject fields = call == null ? target.fields(id) : call.fields();
    List<String> notes = new ArrayList<>(call == null ? List.of() : call.notes());
    if (call == null) {
      notes.add("suspend the CronJob after applying this job, or it will run twice");
    }
    result.add(
        new ImportedJob(
            origin, job(id, schedule, timeZone, spec, fields), schedule, timeZone, notes));
  }

  /// Returns the shell command that starts a CronJob. Only valid Kubernetes names may reach the
  /// shell.
  private static String start(String name, String namespace) {
    if (!(name + namespace).matches("[a-z0-9.-]+")) {
      throw CliException.badData("its name and namespace may contain only a-z, 0-9, . and -");
    }
    String where = namespace.isEmpty() ? "" : " --namespace " + namespace;
    return "kubectl create job" + where + " --from=cronjob/" + name + " " + name + "-$(date +%s)";
  }

  private static JsonObject job(
      String id, String schedule, String timeZone, JsonObject spec, JsonObject call) {
    JsonObjectBuilder job =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add("id", id)
            .add("cron_expression", schedule.strip().replaceAll("\\s+", " "))
            .add("time_zone", timeZone)
            .add(
                "overlap_policy",
                switch (JsonFields.text(spec, "concurrencyPolicy")) {
                  case "Forbid" -> "skip";
                  case "Replace" -> "replace";
                  default -> "allow";
                });
    if (spec.containsKey("startingDeadlineSeconds")) {
      long age = JsonFields.number(spec, "startingDeadlineSeconds");
      job.add("misfire_max_age", Math.max(age, MIN_MISFIRE_AGE_SECONDS) + "s");
    }
    call.forEach(job::add);
    return job.build();
  }

  /// Returns the HTTP call of a CronJob whose only container does nothing else, or null.
  private static @Nullable HttpCommand call(JsonObject spec) {
    JsonObject pod =
        Stream.of("jobTemplate", "spec", "template", "spec")
            .reduce(spec, JsonFields::object, (one, other) -> other);
    List<JsonObject> containers = JsonFields.objects(pod, "containers");
    if (containers.size() != 1 || pod.containsKey("initContainers")) {
      return null;
    }
    JsonObject container = containers.getFirst();
    List<String> words = new ArrayList<>();
    for (String part : List.of("command", "args")) {
      if (container.get(part) instanceof JsonArray array) {
        array.forEach(word -> words.add(JsonFields.text(word)));
      }
    }
    boolean shell =
        words.size() == 3 && words.get(0).matches("(.*/)?(ba)?sh") && words.get(1).equals("-c");
    List<String> command = shell ? ShellWords.of(words.get(2).strip()) : words;
    boolean variables = words.stream().anyMatch(word -> word.contains("$("));
    return command == null || command.isEmpty() || variables ? null : HttpCommand.of(command);
  }
}
