package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which open executions of a job get which [Exemption].
record ExemptionRules(JobHistory history) {
  /// How far ahead of the log's clock another node may consider an execution due.
  static final Duration CLOCK_REACH = Duration.ofMillis(2 * SimulationSettings.CLOCK_OFF_MS);

  /// How far ahead of the log's clock a deposed leader may still start an execution.
  private static final Duration DEPOSED_REACH = Duration.ofMillis(6_250);

  /// Handles a replacement that the history hasn't recorded yet.
  void replace(Job job, Instant time) {
    JobSpec after = job.spec();
    JobSpec before = history.spec();
    if (!before.isDueAs(after)) {
      grant(
          Exemption.SCHEDULE_CHANGED,
          dueBy(time.plus(DEPOSED_REACH))
              .and(due -> !isRedelivered(due) && !due.equals(job.nextDue())));
      if (job.status() == JobStatus.PAUSED) {
        // The schedule has now moved past the execution that the pause had kept.
        pause(Objects.requireNonNull(job.nextDue()));
      }
    }
    if (!before.placement().equals(after.placement())) {
      grant(Exemption.PLACEMENT_CHANGED, dueBy(time.plus(DEPOSED_REACH)));
    }
  }

  /// Handles a command that may have paused the job.
  ///
  /// @param next a bound on the due times that the schedule has moved past, exclusive
  void pause(Instant next) {
    if (history.recurring()) {
      grant(
          Exemption.JOB_PAUSED,
          due ->
              due.isBefore(next)
                  && history.redeliveries().recorded(due) == 0
                  && !isRedelivered(due)
                  && !history.deviations().isTriggered(due));
    }
  }

  void log(LoggedCommand logged) {
    switch (logged.reply()) {
      case Reply.Cancelled(_, boolean inFlight) when inFlight ->
          grant(Exemption.JOB_CANCELLED, dueBy(logged.time().plus(DEPOSED_REACH)));
      case Reply.Deleted _ -> grant(Exemption.JOB_DELETED, history.calls()::hasStarted);
      case Reply.Placed(_, Instant due, Origin origin)
          when origin == Origin.TRIGGERED && forbidsOverlap(due) ->
          grant(Exemption.TRIGGERED, due::equals);
      default -> {}
    }
  }

  /// Handles the executions that are open after a batch of commands.
  void observe(List<SlotEntry> open) {
    Overlap usual = history.spec().policies().overlap();
    for (SlotEntry entry : open) {
      if (history.deviations().isTriggered(entry.due())
          && history.recurring()
          && history.spec().retry().stopsAtNextExecution()) {
        grant(Exemption.AHEAD_OF_TRIGGER, due -> due.isBefore(entry.due()) && !isRedelivered(due));
      }
      if (usual != Overlap.REPLACE
          && history.deviations().overlap(entry.due(), usual) == Overlap.REPLACE) {
        grant(
            Exemption.REPLACED_BY_TRIGGER,
            due -> history.recurring() ? due.isBefore(entry.due()) : !due.equals(entry.due()));
      }
    }
  }

  private boolean isRedelivered(Instant due) {
    return history.redeliveries().promised().contains(due);
  }

  private boolean forbidsOverlap(Instant due) {
    Overlap usual = history.spec().policies().overlap();
    return history.recurring()
        && Stream.of(usual, history.deviations().overlap(due, usual))
            .anyMatch(overlap -> overlap == Overlap.SKIP || overlap == Overlap.QUEUE);
  }

  private static Predicate<Instant> dueBy(Instant latest) {
    return due -> !due.isAfter(latest);
  }

  private void grant(Exemption exemption, Predicate<Instant> selection) {
    history.exemptions().grant(exemption, selection);
  }
}
