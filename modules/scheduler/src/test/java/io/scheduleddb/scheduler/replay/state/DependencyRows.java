package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.store.DependencyStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/// Graphs, their runs, and the inputs and notes of executions. Notes hold steps and output.
final class DependencyRows {
  private DependencyRows() {}

  static void add(long job, Set<Instant> dues, Rows rows) {
    addNode(job, rows);
    // The link from a child to its parent is stored under this time.
    addNotes(job, DependentRun.ONCE, rows);
    DependencyStore.Reader store = rows.reader().dependencies();
    Set<Instant> all = new HashSet<>(dues);
    store.openRuns(job, Rows.ALL).forEach(run -> all.add(run.due()));
    for (Instant due : all) {
      String key = Rows.key(job, due);
      rows.put(
          "input " + key, new Fields().add("payload", rows.reader().notes().payload(job, due)));
      addNotes(job, due, rows);
      DependentRun run = store.run(job, due);
      if (run != null) {
        rows.put("run " + key, fields(run));
      }
      for (PredecessorResult result : store.results(job, due)) {
        rows.put(
            "input " + key + " " + result.name(),
            new Fields().add("outcome", result.outcome().text()).add("result", result.result()));
      }
    }
  }

  /// Adds the notes other than the payload. Their keys start with `!`, or with `#` for steps.
  private static void addNotes(long job, Instant due, Rows rows) {
    String prefix = "note " + Rows.key(job, due) + " ";
    rows.reader()
        .notes()
        .range(job, due, "!", "$", Rows.ALL)
        .forEach((name, text) -> rows.put(prefix + name, new Fields().add("text", text)));
  }

  private static void addNode(long job, Rows rows) {
    DependencyStore.Writer store = rows.writer().dependencies();
    Fields fields =
        new Fields()
            .add("last_trigger", store.mark(job, DependencyStore.Mark.LAST_TRIGGER))
            .add("last_unblock", store.mark(job, DependencyStore.Mark.LAST_UNBLOCK))
            .add("restored", store.mark(job, DependencyStore.Mark.RESTORED));
    GraphNode node = store.node(job);
    if (node != null) {
      fields
          .add("root", node.root() == job ? 0 : node.root())
          .add("depth", node.depth())
          .add("version", node.version());
    }
    rows.put("graph " + job, fields);
    for (Dependency edge : store.predecessors(job)) {
      rows.put(
          "edge " + job + " " + edge.name(),
          new Fields()
              .add("predecessor", Long.toString(edge.predecessor()))
              .add("closed", edge.closed()));
    }
  }

  static void addSignal(Rows rows) {
    OutcomeSignal signal = rows.reader().dependencies().firstSignal();
    if (signal != null) {
      rows.put(
          "first_signal",
          new Fields()
              .add("execution", Rows.key(signal.job(), signal.due()))
              .add("graph", signal.graph())
              .add("index", signal.index())
              .add("cursor", signal.cursor())
              .add("outcome", signal.ending(), ending -> ending.outcome().text()));
    }
  }

  private static Fields fields(DependentRun run) {
    String state =
        switch (run.state()) {
          case WAITING -> "waiting";
          case UNBLOCKED -> "unblocked";
          case SKIPPED -> "skipped";
        };
    return new Fields()
        .add("state", state)
        .add("graph", run.graph())
        .add("depth", run.depth())
        .add("version", run.version())
        .add("skipped", run.skippedAt())
        .add("ended", run.tally().ended())
        .add("completed", run.tally().completed())
        .add("failed", run.tally().failed());
  }
}
