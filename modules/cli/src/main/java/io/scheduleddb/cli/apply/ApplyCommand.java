package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// The `apply` command, which updates the server to match a set of files.
public final class ApplyCommand {
  private final Invocation invocation;
  private final Terminal terminal;
  private final boolean dryRun;
  private final boolean createsPaused;
  private final List<String> pausedJobs = new ArrayList<>();
  private boolean failed;

  private ApplyCommand(Invocation invocation) {
    this.invocation = invocation;
    this.terminal = invocation.terminal();
    this.dryRun = invocation.has("--dry-run");
    this.createsPaused = invocation.has("--paused");
  }

  public static CommandSpec command() {
    return CommandBuilder.named("apply", "Create or update jobs, queues and calendars from files.")
        .options(
            "-f, --file",
            "FILE",
            "JSON or YAML file, or a directory of them (- for standard input); repeatable")
        .flag("--dry-run", "show the changes without applying them")
        .option("--set", "NAME", "assign the jobs to this set, using the label apply-set")
        .flag("--prune", "delete the set's jobs that are not in the files; requires --set")
        .flag("--paused", "create new jobs paused; existing jobs keep their status")
        .examples(
            "scheduled-db apply -f jobs/ --dry-run",
            "scheduled-db apply -f jobs/ --set billing --prune",
            "scheduled-db apply -f imported.yaml --set legacy --paused")
        .runsAgainstServer(invocation -> new ApplyCommand(invocation).run());
  }

  private int run() {
    List<String> paths = invocation.options("--file");
    if (paths.isEmpty()) {
      throw CliException.usage("missing -f: specify the files to apply");
    }
    String set = invocation.option("--set");
    if (set == null && invocation.has("--prune")) {
      throw CliException.usage("--prune requires --set, which names the set of jobs to prune");
    }
    List<Resource> resources = DependencyOrder.sorted(ResourceFiles.read(paths, invocation));
    ChangePlanner planner = new ChangePlanner(invocation, set, createsPaused);
    List<Change> changes = planner.plan(resources);
    if (!planner.refusals().isEmpty()) {
      planner.refusals().forEach(terminal::say);
      throw new CliException(CliException.REFUSED, "nothing was changed");
    }
    PrunePlanner pruning = new PrunePlanner(invocation, resources);
    List<String> obsolete =
        set != null && invocation.has("--prune") ? pruning.obsolete(set) : List.of();
    if (resources.isEmpty()) {
      terminal.say("The files contain no jobs, queues or calendars.");
    }
    for (int i = 0; i < changes.size(); i++) {
      terminal.progress("Applying", i, changes.size());
      apply(changes.get(i));
    }
    if (dryRun && !obsolete.isEmpty()) {
      pruning.previewDeletion(obsolete);
    }
    for (int i = 0; i < obsolete.size(); i++) {
      terminal.progress("Pruning", i, obsolete.size());
      pruning.warnOfOpenWork(obsolete.get(i));
      delete(obsolete.get(i));
    }
    if (!dryRun && !pausedJobs.isEmpty()) {
      terminal.say(ResumeHint.of(pausedJobs, invocation));
    }
    return failed ? CliException.REFUSED : 0;
  }

  private void apply(Change change) {
    try {
      // Only the server knows whether a change revives a job. Its dry run warns if it doesn't.
      String previewed = pauses(change) ? "paused" : "";
      JsonObject stored = change.isNeeded() && !dryRun ? put(change) : null;
      String halt =
          stored != null ? Change.haltOf(stored) : change.isNeeded() ? previewed : change.halt();
      if (pauses(change) && halt.equals("paused")) {
        pausedJobs.add(change.resource().name());
      }
      report(change.resource().title(), change.verb() + (halt.isEmpty() ? "" : " (" + halt + ")"));
      warnIfPauseDiffers(change);
      if (change.halt().equals("cancelled") && halt.isEmpty()) {
        terminal.say(
            "Warning: %s was cancelled, but a new schedule makes it run again; remove it from the files to keep it stopped"
                .formatted(change.resource().title()));
      }
      change.differences().forEach(line -> terminal.show("  " + line));
      // The response for a paused job has no times.
      String nextTime =
          stored != null && stored.containsKey("next")
              ? Change.nextTimeOf(stored)
              : change.nextTime();
      if (change.isNeeded() && !nextTime.isEmpty()) {
        terminal.say("  " + nextTime);
      }
    } catch (RefusedException e) {
      failed = true;
      String reason = e.isChanged() ? "modified concurrently by another client" : e.detail();
      terminal.say(change.resource().title() + ": " + reason);
    }
  }

  private boolean pauses(Change change) {
    return createsPaused
        && change.resource().kind() == Resource.Kind.JOB
        && change.before() == null;
  }

  /// A pause alone is no change, so that a deployment doesn't undo an operator's pause.
  private void warnIfPauseDiffers(Change change) {
    Resource resource = change.resource();
    boolean wanted = JsonFields.isTrue(resource.body(), "paused");
    if (resource.kind() == Resource.Kind.QUEUE
        && !change.isNeeded()
        && resource.body().containsKey("paused")
        && wanted == change.halt().isEmpty()) {
      terminal.say(
          "Warning: paused: %s was not applied to %s; run queues %s %s"
              .formatted(wanted, resource.title(), wanted ? "pause" : "resume", resource.name()));
    }
    if (resource.kind() == Resource.Kind.JOB && change.halt().isEmpty() && !pauses(change)) {
      JobDocuments.warnIfPaused(resource.source().object("a job"), terminal);
    }
  }

  /// Stores a resource, and returns the response.
  private JsonObject put(Change change) {
    Resource resource = change.resource();
    RequestUrl url = RequestUrl.of(resource.kind().list, resource.name());
    String[] condition = {};
    if (resource.kind() == Resource.Kind.JOB) {
      url = url.with("paused", createsPaused ? true : null);
      condition =
          change.before() == null
              ? new String[] {"If-None-Match", "*"}
              : new String[] {"If-Match", change.revision()};
    }
    return invocation.server().send("PUT", url, resource.body(), condition).body();
  }

  private void report(String title, String verb) {
    terminal.out().println(title + " " + verb + (dryRun ? " (dry run)" : ""));
  }

  private void delete(String id) {
    try {
      if (!dryRun) {
        invocation.server().send("DELETE", RequestUrl.of("jobs", id), null);
      }
      report("job/" + id, "deleted");
    } catch (RefusedException e) {
      if (!e.isNotFound()) {
        failed = true;
        terminal.say("job/" + id + ": " + e.detail());
      }
    }
  }
}
