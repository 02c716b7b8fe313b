package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Finds the jobs that `apply --prune` deletes, and warns about what ends with them.
final class PrunePlanner {
  private static final int MAX_BULK_IDS = 1_000;

  private final Invocation invocation;
  private final List<Resource> resources;
  private final Map<String, String> openWork = new HashMap<>();

  /// @param resources the content of the files
  PrunePlanner(Invocation invocation, List<Resource> resources) {
    this.invocation = invocation;
    this.resources = resources;
  }

  /// Returns the IDs of the set's jobs that are not in the files. Files that define no job at all
  /// are treated as a mistake, because pruning would delete the whole set.
  List<String> obsolete(String set) {
    Set<String> kept =
        resources.stream()
            .filter(each -> each.kind() == Resource.Kind.JOB)
            .map(Resource::name)
            .collect(Collectors.toSet());
    if (kept.isEmpty()) {
      throw CliException.badData(
          "the files contain no jobs, so --prune would delete the whole set; nothing was changed");
    }
    Map<String, JsonObject> obsolete = new LinkedHashMap<>();
    RequestUrl url = RequestUrl.of("jobs").with("label", ChangePlanner.SET_LABEL + ":" + set);
    invocation
        .server()
        .forEach(
            url,
            "jobs",
            Long.MAX_VALUE,
            job -> {
              String id = JsonFields.text(job, "id");
              if (!kept.contains(id)) {
                noteOpenWork(id, job);
                obsolete.put(
                    id,
                    JsonDocuments.JSON
                        .createObjectBuilder()
                        .add("after", job.getOrDefault("after", JsonValue.NULL))
                        .build());
              }
            });
    for (Resource job : resources) {
      for (String id : JobDocuments.names(job.body(), "after")) {
        if (obsolete.containsKey(id)) {
          throw CliException.badData(
              job.title()
                  + " runs after "
                  + id
                  + ", which --prune would delete; nothing was changed");
        }
      }
    }
    // Dependents go first, because the deletion of a predecessor can make them run.
    List<String> sorted = DependencyOrder.of(obsolete);
    return obsolete.values().stream().anyMatch(job -> !JobDocuments.names(job, "after").isEmpty())
        ? sorted.reversed()
        : sorted;
  }

  private void noteOpenWork(String id, JsonObject job) {
    if (JsonFields.isTrue(job, "sleeping")) {
      openWork.put(id, "suspended execution");
    } else if (JsonFields.isTrue(job, "retrying")) {
      openWork.put(id, "pending retry");
    }
  }

  /// Warns if an obsolete job has started work that it would have continued. A renamed job looks
  /// like a new one, and doesn't take that work over.
  void warnOfOpenWork(String id) {
    String work = openWork.get(id);
    if (work != null) {
      invocation
          .server()
          .warn(
              "pruning job/%s drops its %s; if you renamed the job, trigger the new one to repeat that work"
                  .formatted(id, work));
    }
  }

  /// Shows the server's warnings about schedules that pruning would end. The jobs in the files
  /// don't count, because they would no longer depend on a pruned job.
  void previewDeletion(List<String> obsolete) {
    Stream.concat(
            obsolete.stream(),
            resources.stream().filter(each -> each.kind() == Resource.Kind.JOB).map(Resource::name))
        .forEach(id -> invocation.server().ignoreWarnings("the schedule of job " + id + " ends"));
    try {
      for (List<String> ids :
          obsolete.stream().gather(Gatherers.windowFixed(MAX_BULK_IDS)).toList()) {
        JsonObject body =
            JsonDocuments.JSON
                .createObjectBuilder()
                .add("action", "delete")
                .add("ids", JsonDocuments.JSON.createArrayBuilder(ids))
                .build();
        invocation.server().send("POST", RequestUrl.of("jobs", "bulk").with("dry_run", true), body);
      }
    } catch (RefusedException e) {
      invocation.terminal().say("Could not check for dependents of the pruned jobs: " + e.detail());
    }
  }
}
