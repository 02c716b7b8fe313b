package io.scheduleddb.cli.apply;

import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Uses dry runs to determine what `apply` would change and what the server would reject.
final class ChangePlanner {
  /// The label that assigns a job to a set.
  static final String SET_LABEL = Declarations.SET_LABEL;

  private final ServerConnection server;
  private final Terminal terminal;
  private final @Nullable String set;
  private final boolean createsPaused;
  private final Set<String> newCalendars = new HashSet<>();
  private final PlannedGraph graph = new PlannedGraph();
  private final List<String> refusals = new ArrayList<>();

  /// @param set the set that the jobs belong to, or null for none
  /// @param createsPaused whether new jobs will be paused
  ChangePlanner(Invocation invocation, @Nullable String set, boolean createsPaused) {
    this.server = invocation.server();
    this.terminal = invocation.terminal();
    this.set = set;
    this.createsPaused = createsPaused;
  }

  /// Returns a message for each resource that was rejected.
  List<String> refusals() {
    return refusals;
  }

  List<Change> plan(List<Resource> resources) {
    List<Change> changes = new ArrayList<>();
    for (Resource each : resources) {
      terminal.progress("Comparing with the server", changes.size(), resources.size());
      try {
        changes.add(
            switch (each.kind()) {
              case CALENDAR -> calendar(each);
              case QUEUE -> queue(each);
              case JOB -> job(each);
            });
      } catch (RefusedException e) {
        refusals.addAll(e.describe(each.source(), each.title()));
      }
    }
    return changes;
  }

  private @Nullable ServerResponse stored(Resource resource) {
    try {
      return server.get(RequestUrl.of(resource.kind().list, resource.name()));
    } catch (RefusedException e) {
      if (e.isNotFound()) {
        return null;
      }
      throw e;
    }
  }

  private JsonObject preview(Resource resource, JsonObject body, String... headers) {
    RequestUrl url = RequestUrl.of(resource.kind().list, resource.name());
    return server.send("PUT", dryRun(url, resource.kind()), body, headers).body();
  }

  /// A server that can't create paused jobs rejects the dry run, before anything is changed.
  private RequestUrl dryRun(RequestUrl url, Resource.Kind kind) {
    return url.with("dry_run", true)
        .with("paused", createsPaused && kind == Resource.Kind.JOB ? true : null);
  }

  private Change calendar(Resource calendar) {
    ServerResponse stored = stored(calendar);
    if (stored == null) {
      newCalendars.add(calendar.name());
    }
    List<String> times = List.of("created_at", "updated_at", "dates_end_on");
    JsonObject after = JsonDocuments.without(preview(calendar, calendar.body()), times);
    return new Change(
        calendar,
        "",
        stored == null ? null : JsonDocuments.without(stored.body(), times),
        after,
        false,
        "",
        "");
  }

  /// Plans a queue. Queues exist implicitly, so this is never a creation. Runtime state, including
  /// the pause, is not compared.
  private Change queue(Resource queue) {
    ServerResponse stored = stored(queue);
    JsonObject before = stored == null ? JsonValue.EMPTY_JSON_OBJECT : stored.body();
    JsonObject after = preview(queue, queue.body());
    String url = JsonFields.text(JsonFields.object(after, "on_failure"), "url");
    if (!url.isEmpty() && !url.equals("none")) {
      // The dry runs of its jobs don't see this URL yet.
      server.ignoreWarnings("on_failure.overdue_after in queue " + queue.name() + " ");
      server.ignoreWarnings("on_failure.repeat_interval in queue " + queue.name() + " ");
    }
    List<String> state =
        List.of(
            "waiting",
            "waiting_since",
            "held_until",
            "leased",
            "workers",
            "in_flight",
            "paused",
            "reason");
    return new Change(
        queue,
        "",
        JsonDocuments.without(before, state),
        JsonDocuments.without(after, state),
        false,
        Change.haltOf(before),
        "");
  }

  private Change job(Resource job) {
    ServerResponse stored = stored(job);
    JsonObject before = stored == null ? null : JobDocuments.editable(stored.body());
    JsonObject body = withSetLabel(job, before);
    JsonObject after =
        graph.followsMoved(body)
            ? previewDependent(body, before)
            : withCalendarsOf(body, previewJob(job, withoutNewCalendars(body), before));
    Change change =
        new Change(
            job.with(body),
            stored == null ? "" : stored.revision(),
            before,
            JobDocuments.editable(after),
            graph.followsCreated(body),
            stored == null ? "" : Change.haltOf(stored.body()),
            Change.nextTimeOf(after));
    graph.add(change);
    return change;
  }

  private JsonObject previewJob(Resource job, JsonObject body, @Nullable JsonObject before) {
    // The server recognizes a declaration by If-None-Match, which the real request has too. Without
    // If-Match, it would only warn of dependents.
    String[] condition = {before == null ? "If-None-Match" : "If-Match", "*"};
    try {
      return preview(job, body, condition).getJsonObject("job");
    } catch (RefusedException e) {
      // Dependents prevent a change of type, and the server can't know that they will be gone.
      if (before != null && e.isConflict() && graph.losesDependent(job.name())) {
        JsonObject asNew = previewCreation(JsonDocuments.without(body, List.of("id")));
        if (!JsonFields.text(asNew, "type").equals(JsonFields.text(before, "type"))) {
          return JsonDocuments.JSON.createObjectBuilder(asNew).add("id", job.name()).build();
        }
      }
      throw e;
    }
  }

  private JsonObject previewCreation(JsonObject body) {
    RequestUrl url = dryRun(RequestUrl.of("jobs"), Resource.Kind.JOB);
    return JobDocuments.editable(server.send("POST", url, body).body().getJsonObject("job"));
  }

  /// Previews a job whose predecessors this `apply` creates or moves.
  private JsonObject previewDependent(JsonObject body, @Nullable JsonObject before) {
    List<String> known = before == null ? List.of() : JobDocuments.names(before, "after");
    for (String id : JobDocuments.names(body, "after")) {
      if (!graph.isCreated(id) && !known.contains(id)) {
        server.get(RequestUrl.of("jobs", id));
      }
    }
    return PlannedGraph.withDependencies(previewCreation(JobDocuments.standIn(body)), body, before);
  }

  /// Returns the job with its set label. Without `--set`, a job that already exists stays in its
  /// current set.
  private JsonObject withSetLabel(Resource job, @Nullable JsonObject before) {
    String owner =
        before == null ? "" : JsonFields.text(JsonFields.object(before, "labels"), SET_LABEL);
    if (set != null && !owner.isEmpty() && !owner.equals(set)) {
      throw RefusedException.conflict(
          "the job belongs to set \"" + owner + "\"; remove its " + SET_LABEL + " label first");
    }
    String label = set == null ? owner : set;
    if (label.isEmpty()) {
      return job.body();
    }
    JsonObjectBuilder labels =
        JsonDocuments.JSON
            .createObjectBuilder(JsonFields.object(job.body(), "labels"))
            .add(SET_LABEL, label);
    return JsonDocuments.JSON.createObjectBuilder(job.body()).add("labels", labels).build();
  }

  /// Removes references to calendars that this `apply` will create. They don't exist yet, so a dry
  /// run would reject the job.
  private JsonObject withoutNewCalendars(JsonObject body) {
    if (newCalendars.isEmpty() || !(body.get("exclude_calendars") instanceof JsonArray names)) {
      return body;
    }
    JsonArrayBuilder known = JsonDocuments.JSON.createArrayBuilder();
    names.stream()
        .filter(name -> !(name instanceof JsonString t && newCalendars.contains(t.getString())))
        .forEach(known::add);
    return JsonDocuments.JSON.createObjectBuilder(body).add("exclude_calendars", known).build();
  }

  private JsonObject withCalendarsOf(JsonObject body, JsonObject preview) {
    return newCalendars.isEmpty() || !(body.get("exclude_calendars") instanceof JsonArray names)
        ? preview
        : JsonDocuments.JSON.createObjectBuilder(preview).add("exclude_calendars", names).build();
  }
}
