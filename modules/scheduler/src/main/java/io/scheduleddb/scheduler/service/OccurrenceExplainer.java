package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// What became of an occurrence, or is to become of it, with the reasons for that.
public final class OccurrenceExplainer {
  /// How many occurrences ahead a limit of them is held against an instant.
  private static final int COUNTED = 10_000;

  private final SchedulerOptions options;
  private final JobStore.Reader reader;
  private final DueTimes dues;
  private final JobLocks holds;
  private final QueueExplainer waits;

  public OccurrenceExplainer(
      SchedulerOptions options, JobStore.Reader reader, DueTimes dues, JobLocks holds) {
    this.options = options;
    this.reader = reader;
    this.dues = dues;
    this.holds = holds;
    this.waits = new QueueExplainer(reader.queues());
  }

  /// Of one that has its outcome, which a cancelled one may have before its time.
  Verdict settled(
      Job job, Execution execution, Outcome outcome, Instant now, List<Reason> reasons) {
    waits.passed(job, execution, reasons);
    attempted(execution, reasons);
    Reason reason =
        Reason.of(code(outcome), ended(job, execution, outcome)).with("outcome", outcome.text());
    reasons.add(policy(job, outcome, reason).with("recorded_at", execution.recordedAt()));
    return switch (outcome) {
      case COMPLETED -> Verdict.RAN;
      case FAILED, TIMEOUT -> Verdict.FAILED;
      case UNKNOWN -> Verdict.UNKNOWN;
      case CANCELLED, SKIPPED, MISSED ->
          !execution.attempts().isEmpty()
              ? Verdict.FAILED
              : execution.due().isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
    };
  }

  private static Code code(Outcome outcome) {
    return switch (outcome) {
      case COMPLETED, FAILED, TIMEOUT -> Code.OUTCOME;
      case CANCELLED -> Code.CANCELLED;
      case SKIPPED -> Code.OVERLAP;
      case MISSED -> Code.MISFIRE;
      case UNKNOWN -> Code.UNCERTAIN;
    };
  }

  private static String ended(Job job, Execution execution, Outcome outcome) {
    if (execution.reason() != null) {
      return outcome.text() + ": " + execution.reason();
    }
    return switch (outcome) {
      case COMPLETED ->
          execution.attempts().isEmpty()
              ? "the job has no webhook_url, so that there was nobody to call"
              : "it was delivered";
      case FAILED, TIMEOUT ->
          execution.attempts().size() < job.spec().retry().maxAttempts()
              ? "it wasn't to be tried again"
              : "that was the last attempt";
      case CANCELLED, SKIPPED, MISSED, UNKNOWN -> outcome.text();
    };
  }

  private static Reason policy(Job job, Outcome outcome, Reason reason) {
    return switch (outcome) {
      case SKIPPED -> reason.with("overlap_policy", word(job.spec().policies().overlap()));
      case MISSED -> reason.with("misfire_policy", word(job.spec().policies().misfire()));
      case UNKNOWN -> reason.with("delivery", word(job.spec().policies().delivery()));
      case COMPLETED, FAILED, TIMEOUT, CANCELLED -> reason;
    };
  }

  private static String word(Enum<?> policy) {
    return policy.name().toLowerCase(Locale.ROOT);
  }

  /// The last attempt stands for all: the others are in the ledger.
  private static void attempted(@Nullable Execution execution, List<Reason> reasons) {
    if (execution == null || execution.attempts().isEmpty()) {
      return;
    }
    Attempt last = execution.attempts().getLast();
    Attempt.Result result = last.result();
    String came =
        result.httpStatus() != 0
            ? "was answered " + result.httpStatus()
            : "ended with " + (result.errorType() == null ? "no" : result.errorType().text());
    reasons.add(
        Reason.of(Code.ATTEMPT, "attempt %d, by %s, %s".formatted(last.number(), last.node(), came))
            .with("attempt", last.number())
            .with("node_id", last.node())
            .with("fence", last.fence())
            .with("started_at", result.startedAt())
            .with("http_status", result.httpStatus() == 0 ? null : result.httpStatus())
            .with("error_type", result.errorType() == null ? null : result.errorType().text()));
  }

  /// Of one that has an entry, and so no outcome yet.
  Verdict open(
      Job job, SlotEntry entry, @Nullable Execution execution, Instant now, List<Reason> reasons) {
    waits.passed(job, execution, reasons);
    attempted(execution, reasons);
    boolean deliveriesPaused =
        !holds.isInFlight(job.id(), entry.due()) && addDeliveryPause(reasons);
    if (entry.isParked()) {
      boolean held = job.status() == JobStatus.PAUSED;
      reasons.add(
          held
              ? told(Code.PAUSED, "it waits until the job goes on", job)
              : Reason.of(Code.OVERLAP, "it waits for an earlier occurrence to end"));
      return Verdict.OPEN;
    }
    if (entry.isInLine()) {
      waits.inLine(job, entry, now, reasons);
      return Verdict.OPEN;
    }
    boolean first = entry.isFirst();
    if (entry.at().isAfter(now)) {
      String text =
          first ? "it is to start at " : "attempt " + entry.attempt() + " is to start at ";
      reasons.add(
          Reason.of(first ? Code.SCHEDULED : Code.RETRY, text + entry.at())
              .with("attempt", entry.attempt())
              .with("starts_at", entry.at()));
      waits.ahead(job, reasons);
      return first ? Verdict.WILL_RUN : Verdict.OPEN;
    }
    if (!deliveriesPaused) {
      delivering(job, entry, reasons);
    }
    return Verdict.OPEN;
  }

  /// Adds the cluster-wide pause to `reasons`; returns false if there is none.
  private boolean addDeliveryPause(List<Reason> reasons) {
    if (!(reader.deliveryState() instanceof DeliveryState.Paused pause)) {
      return false;
    }
    String text = "all deliveries have been paused since " + pause.since();
    reasons.add(
        Reason.of(
                Code.DELIVERIES_PAUSED,
                pause.reason() == null ? text : text + ": " + pause.reason())
            .with("since", pause.since())
            .with("reason", pause.reason()));
    return true;
  }

  /// Its time has come: who delivers it, and since which entry of the log.
  private void delivering(Job job, SlotEntry entry, List<Reason> reasons) {
    Grant grant =
        reader.grants().stream()
            .filter(each -> each.slot() == entry.slot())
            .findFirst()
            .orElse(null);
    if (grant == null || grant.owners().isEmpty()) {
      reasons.add(
          Reason.of(
              Code.GRANT, "no node has been told to deliver it yet, as while a leader is elected"));
      return;
    }
    String owner = grant.owners().getFirst();
    reasons.add(
        Reason.of(
                Code.GRANT,
                "%s delivers it, by entry %d of the log".formatted(owner, grant.fence()))
            .with("node_id", owner)
            .with("fence", grant.fence())
            .with("epoch", grant.epoch()));
    if (grant.leavesUncertain(entry)) {
      reasons.add(
          Reason.of(Code.UNCERTAIN, "a node that delivered before may have called already")
              .with("uncertain_until", grant.uncertainUntil()));
    }
    waits.passed(job, entry, reasons);
    reasons.add(Reason.of(Code.UNDER_WAY, underWay(job, entry, owner)));
  }

  private String underWay(Job job, SlotEntry entry, String owner) {
    if (holds.isInFlight(job.id(), entry.due())) {
      return "its call is on its way";
    }
    return owner.equals(options.node())
        ? "it waits for its turn: for a place at its host, or behind what is on time"
        : "its call is on its way, or waits for its turn, which " + owner + " knows";
  }

  /// Of an instant that the job is due at, and that has left no trace.
  Verdict untouched(Job job, Instant at, Instant now, List<Reason> reasons) {
    if (at.isBefore(job.createdAt())) {
      reasons.add(
          Reason.of(Code.CREATION, "the job was created later, at " + job.createdAt())
              .with("created_at", job.createdAt()));
      return Verdict.DID_NOT_RUN;
    }
    Reason stopped = stopped(job, at);
    if (stopped != null) {
      reasons.add(stopped);
      return at.isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
    }
    Instant next = job.nextDue();
    if (next != null && at.isAfter(next)) {
      return ahead(job, next, at, now, reasons);
    }
    if (at.isAfter(now)) {
      reasons.add(next == null ? exhausted(job) : passedOver(next));
      return Verdict.WILL_NOT_RUN;
    }
    reasons.add(unrecorded(at, now));
    return Verdict.UNKNOWN;
  }

  /// Of an instant of which nobody here can say whether the job is due then. One that stands still
  /// doesn't run in any case.
  Verdict unreckoned(Job job, Instant at, Instant now, List<Reason> reasons) {
    Reason stopped = stopped(job, at);
    if (stopped == null) {
      return Verdict.UNKNOWN;
    }
    reasons.add(stopped);
    return at.isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
  }

  private static Reason exhausted(Job job) {
    long most = job.spec().bounds().maxOccurrences();
    return most > 0 && job.occurrences() >= most
        ? Reason.of(Code.MAX_OCCURRENCES, "the job has had its " + most + " occurrences")
            .with("max_occurrences", most)
        : Reason.of(Code.OVER, "the job has had its last occurrence");
  }

  private static Reason passedOver(Instant next) {
    String text = "the job goes on at " + next + ", as it was reckoned when it got there";
    return Reason.of(Code.RECKONED_OTHERWISE, text).with("next_due", next);
  }

  /// Why a job that stands still doesn't come to an instant; null when it may have, or will.
  private static @Nullable Reason stopped(Job job, Instant at) {
    Instant since = job.updatedAt();
    if (job.status() == JobStatus.PAUSED && job.nextDue() != null && !at.isBefore(job.nextDue())) {
      return told(Code.PAUSED, "the job is paused", job).with("since", since);
    }
    if (!job.status().isFinal() || at.isBefore(since)) {
      return null;
    }
    return job.status() == JobStatus.CANCELLED
        ? told(Code.CANCELLED, "the job was cancelled at " + since, job).with("since", since)
        : told(Code.OVER, "the job was over at " + since, job).with("since", since);
  }

  private static Reason told(Code code, String text, Job job) {
    String reason = job.reason();
    return Reason.of(code, reason == null ? text : text + ": " + reason).with("reason", reason);
  }

  private Verdict ahead(Job job, Instant next, Instant at, Instant now, List<Reason> reasons) {
    long most = job.spec().bounds().maxOccurrences();
    long left = most - job.occurrences();
    if (most > 0 && left < COUNTED && isBeyond(job, next, at, (int) left)) {
      reasons.add(
          Reason.of(Code.MAX_OCCURRENCES, "the job will have had its " + most + " occurrences")
              .with("max_occurrences", most)
              .with("occurrences", job.occurrences()));
      return Verdict.WILL_NOT_RUN;
    }
    var _ = addDeliveryPause(reasons);
    reasons.add(
        Reason.of(Code.AHEAD, "the job comes to it after that of " + next).with("next_due", next));
    waits.ahead(job, reasons);
    return at.isAfter(now) ? Verdict.WILL_RUN : Verdict.OPEN;
  }

  private boolean isBeyond(Job job, Instant next, Instant at, int left) {
    List<Instant> rest = left <= 0 ? List.of() : dues.next(job.spec(), next, left);
    return rest.isEmpty() || rest.getLast().isBefore(at);
  }

  private Reason unrecorded(Instant at, Instant now) {
    boolean old = at.isBefore(now.minus(options.retention()));
    return old
        ? Reason.of(Code.NO_RECORD, "what is older than " + options.retention() + " isn't kept")
            .with("retention", options.retention().toString())
        : Reason.of(
            Code.NO_RECORD,
            "nothing is recorded of it: the job was paused then, or had another schedule");
  }
}
