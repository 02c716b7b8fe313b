package io.scheduleddb.api.codec;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.job.Target.Body;
import io.scheduleddb.api.job.Target.Completion;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule.Dialect;
import java.util.List;

/// Maps enum constants to their numbers in the log. A constant's number is its index in
/// `constants`, which is append-only. Ordinals are not used, because reordering the source would
/// change them.
public record ProtoEnums<E extends Enum<E>>(List<E> constants) {
  public static final ProtoEnums<Misfire> MISFIRE =
      new ProtoEnums<>(List.of(Misfire.FIRE_ALL, Misfire.FIRE_LAST, Misfire.SKIP));
  public static final ProtoEnums<Overlap> OVERLAP =
      new ProtoEnums<>(List.of(Overlap.SKIP, Overlap.ALLOW, Overlap.QUEUE, Overlap.REPLACE));
  public static final ProtoEnums<Guarantee> GUARANTEE =
      new ProtoEnums<>(List.of(Guarantee.AT_LEAST_ONCE, Guarantee.AT_MOST_ONCE));
  public static final ProtoEnums<Body> BODY =
      new ProtoEnums<>(List.of(Body.ENVELOPE, Body.RAW, Body.BASE64));
  public static final ProtoEnums<Completion> COMPLETION =
      new ProtoEnums<>(List.of(Completion.RESPONSE, Completion.CALLBACK));
  public static final ProtoEnums<AfterOutcome> AFTER_OUTCOME =
      new ProtoEnums<>(
          List.of(
              AfterOutcome.COMPLETED,
              AfterOutcome.FAILED,
              AfterOutcome.ANY,
              AfterOutcome.UPSTREAM_FAILED));
  public static final ProtoEnums<Policies.TriggeredRuns> TRIGGERED_RUNS =
      new ProtoEnums<>(List.of(Policies.TriggeredRuns.WAIT, Policies.TriggeredRuns.SKIP));
  public static final ProtoEnums<Policies.WorkerAbsence> WORKER_ABSENCE =
      new ProtoEnums<>(List.of(Policies.WorkerAbsence.WAIT, Policies.WorkerAbsence.MISFIRE));
  public static final ProtoEnums<Uniqueness.Release> UNIQUE_RELEASE =
      new ProtoEnums<>(
          List.of(
              Uniqueness.Release.FINISHED, Uniqueness.Release.STARTED, Uniqueness.Release.FAILED));
  public static final ProtoEnums<JobExclusions.Policy> EXCLUDE_POLICY =
      new ProtoEnums<>(
          List.of(
              JobExclusions.Policy.SKIP,
              JobExclusions.Policy.NEXT_DAY,
              JobExclusions.Policy.PREVIOUS_DAY));
  public static final ProtoEnums<IdOrigin> ID_ORIGIN =
      new ProtoEnums<>(List.of(IdOrigin.CALLER, IdOrigin.SERVER, IdOrigin.LIBRARY));
  public static final ProtoEnums<DeclarationState> DECLARATION =
      new ProtoEnums<>(
          List.of(DeclarationState.NONE, DeclarationState.DECLARED, DeclarationState.MARKER));
  public static final ProtoEnums<Cadence> CADENCE =
      new ProtoEnums<>(
          List.of(Cadence.DAY, Cadence.WEEK, Cadence.MONTH, Cadence.QUARTER, Cadence.YEAR));
  public static final ProtoEnums<AuditMode> AUDIT_MODE =
      new ProtoEnums<>(
          List.of(
              AuditMode.DETAILED,
              AuditMode.SUMMARIES_NEAR_QUOTA,
              AuditMode.SUMMARIES,
              AuditMode.ALL_SUMMARIES_NEAR_QUOTA,
              AuditMode.ALL_SUMMARIES,
              AuditMode.EXTENDED_SUMMARIES_NEAR_QUOTA,
              AuditMode.EXTENDED_SUMMARIES));
  public static final ProtoEnums<PurgeStage> PURGE_STAGE =
      new ProtoEnums<>(
          List.of(
              PurgeStage.EARLIER_OUTPUT,
              PurgeStage.SUCCESSES,
              PurgeStage.CANCELLATIONS,
              PurgeStage.LAST_LOGS,
              PurgeStage.LAST_TRACES));
  public static final ProtoEnums<Dialect> DIALECT =
      new ProtoEnums<>(List.of(Dialect.UNIX, Dialect.QUARTZ, Dialect.SPRING));
  public static final ProtoEnums<DstRules.Gap> DST_GAP =
      new ProtoEnums<>(List.of(DstRules.Gap.RUN_AFTER, DstRules.Gap.SKIP));
  public static final ProtoEnums<DstRules.Overlap> DST_OVERLAP =
      new ProtoEnums<>(
          List.of(DstRules.Overlap.UNSPECIFIED, DstRules.Overlap.ONCE, DstRules.Overlap.TWICE));
  public static final ProtoEnums<Outcome> OUTCOME =
      new ProtoEnums<>(
          List.of(
              Outcome.COMPLETED,
              Outcome.FAILED,
              Outcome.TIMEOUT,
              Outcome.CANCELLED,
              Outcome.SKIPPED,
              Outcome.MISSED,
              Outcome.UNKNOWN));
  public static final ProtoEnums<ErrorType> ERROR_TYPE =
      new ProtoEnums<>(
          List.of(
              ErrorType.TIMEOUT,
              ErrorType.CONNECTION_ERROR,
              ErrorType.DNS_ERROR,
              ErrorType.TLS_ERROR,
              ErrorType.HTTP_ERROR,
              ErrorType.BLOCKED,
              ErrorType.CANCELLED,
              ErrorType.UNKNOWN,
              ErrorType.LEASE_EXPIRED,
              ErrorType.WORK_FAILED));

  public static final ProtoEnums<SlotEntry.Origin> ORIGIN =
      new ProtoEnums<>(
          List.of(
              SlotEntry.Origin.SCHEDULED,
              SlotEntry.Origin.TRIGGERED,
              SlotEntry.Origin.BACKFILLED,
              SlotEntry.Origin.REDELIVERED));

  public static final ProtoEnums<AuditEntry.Result> AUDIT_RESULT =
      new ProtoEnums<>(
          List.of(
              AuditEntry.Result.DONE, AuditEntry.Result.UNAUTHORIZED, AuditEntry.Result.FORBIDDEN));

  public ProtoEnums {
    int known = constants.getFirst().getDeclaringClass().getEnumConstants().length;
    Invariant.check(
        constants.stream().distinct().count() == known, "not every constant", constants);
  }

  public int number(E constant) {
    return constants.indexOf(constant);
  }

  /// Reads the current field as a constant. An absent field means the first constant.
  public E read(ProtoReader in) {
    long number = in.number();
    if (number < 0 || number >= constants.size()) {
      throw new UnreadableMessageException(
          "value " + number + " of " + constants.getFirst().getDeclaringClass().getSimpleName());
    }
    return constants.get((int) number);
  }
}
