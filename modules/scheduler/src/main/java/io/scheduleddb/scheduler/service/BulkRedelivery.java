package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Submits the redeliveries of one page. With `failed_children`, each parent gets a command of its
/// own, because it can have thousands of steps and children.
record BulkRedelivery(CommandClient commandClient, RedeliveryOptions options) {
  /// How many parents share a log entry at most.
  private static final int PARENTS_AT_ONCE = 16;

  /// Returns how many of the executions, which are ordered newest first, were redelivered.
  int submit(List<HistoryEntry> executions) {
    List<HistoryEntry> parents = new ArrayList<>();
    List<HistoryEntry> others = new ArrayList<>();
    executions.forEach(each -> (repairsChildren(each) ? parents : others).add(each));
    // Children go first, so that their parents don't take them from this request's count.
    int taken = submitPlain(others);
    for (int from = 0; from < parents.size(); from += PARENTS_AT_ONCE) {
      taken +=
          submitParents(
              parents.reversed().subList(from, Math.min(parents.size(), from + PARENTS_AT_ONCE)));
    }
    return taken;
  }

  /// Returns those of the executions that the commands of [#submit] would take.
  List<HistoryEntry> accepted(List<HistoryEntry> executions, CommandChecks checks) {
    return executions.stream()
        .filter(each -> {
          Job job = commandClient.reader().job(each.job());
          Instant due = each.execution().due();
          return job != null
              && (repairsChildren(each)
                  ? checks.canRedeliver(job, due, options)
                  : checks.canRedeliverInBulk(job, due));
        })
        .toList();
  }

  private boolean repairsChildren(HistoryEntry entry) {
    return options.steps() == RedeliveryOptions.Steps.REDELIVER_CHILDREN
        && StepRecords.hasFailedChildren(
            commandClient.reader().notes(), entry.job(), entry.execution().due());
  }

  private int submitPlain(List<HistoryEntry> entries) {
    List<HistoryCommand.Recorded> all =
        entries.stream()
            .map(it ->
                new HistoryCommand.Recorded(
                    it.job(), it.execution().due(), it.place().recordedAt()))
            .toList();
    return all.isEmpty()
        ? 0
        : commandClient
            .submit(
                new ManualRunCommand.RedeliverExecutions(all, options.reason(), options.resume()))
            .count();
  }

  private int submitParents(List<HistoryEntry> parents) {
    List<CompletableFuture<Reply>> replies = parents.stream().map(this::propose).toList();
    List<HistoryEntry> repaired = new ArrayList<>();
    int taken = 0;
    for (int i = 0; i < parents.size(); i++) {
      HistoryEntry parent = parents.get(i);
      if (CommandClient.isAccepted(replies.get(i))) {
        taken++;
      } else if (parent.execution().outcome() != Outcome.COMPLETED && !repairsChildren(parent)) {
        // This request has redelivered all of its failed children.
        repaired.add(parent);
      }
    }
    return taken + submitPlain(repaired);
  }

  private CompletableFuture<Reply> propose(HistoryEntry parent) {
    Command command =
        new ManualRunCommand.RedeliverExecution(
            parent.id(), parent.execution().due(), options, null);
    Precondition sameJob = new Precondition.SameJob(parent.job(), Precondition.none());
    return commandClient.propose(CommandClient.given(parent.id(), sameJob, command));
  }
}
