package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;

/// The numeric codes of enum constants on disk. The codes are assigned explicitly and never change.
/// Ordinals aren't used, because they can change. The most common constants get 0 and 1, which take
/// no space in a SQLite row.
public final class EnumCodes<E extends Enum<E>> {
  /// Codes from this value up are final statuses. The index `job_finished` relies on this.
  static final int FIRST_FINAL_STATUS = 10;

  public static final EnumCodes<JobStatus> STATUS =
      new EnumCodes<>(
          JobStatus.class,
          status ->
              switch (status) {
                case PENDING -> 0;
                case IN_PROGRESS -> 1;
                case PAUSED -> 2;
                case COMPLETED -> FIRST_FINAL_STATUS;
                case FAILED -> 11;
                case CANCELLED -> 12;
                case TIMEOUT -> 13;
              });

  public static final EnumCodes<Outcome> OUTCOME =
      new EnumCodes<>(
          Outcome.class,
          outcome ->
              switch (outcome) {
                case COMPLETED -> 0;
                case FAILED -> 1;
                case TIMEOUT -> 2;
                case CANCELLED -> 3;
                case SKIPPED -> 4;
                case MISSED -> 5;
                case UNKNOWN -> 6;
              });

  public static final EnumCodes<Origin> ORIGIN =
      new EnumCodes<>(
          Origin.class,
          origin ->
              switch (origin) {
                case SCHEDULED -> 0;
                case TRIGGERED -> 1;
                case BACKFILLED -> 2;
                case REDELIVERED -> 3;
              });

  static final EnumCodes<Notification.Kind> NOTIFICATION =
      new EnumCodes<>(
          Notification.Kind.class,
          kind ->
              switch (kind) {
                case COMPLETED -> 0;
                case FAILED -> 1;
                case MISSED -> 2;
                case RECOVERED -> 3;
                case PAUSED -> 4;
                case MERGED -> 5;
                case OVERDUE -> 6;
                case BACKLOG -> 7;
                case CLOSED -> 8;
                case ACKNOWLEDGED -> 9;
                case DROPPED -> 10;
              });

  static final EnumCodes<WriteBudget.Stage> BUDGET_STAGE =
      new EnumCodes<>(
          WriteBudget.Stage.class,
          stage ->
              switch (stage) {
                case UNLIMITED -> 0;
                case LIMITED -> 1;
                case LOW -> 2;
                case HELD -> 3;
              });

  static final EnumCodes<Usage.Kind> USAGE =
      new EnumCodes<>(
          Usage.Kind.class,
          kind ->
              switch (kind) {
                case JOBS -> 0;
                case HISTORY -> 1;
                case CALENDARS -> 2;
                case SECRETS -> 3;
                case QUEUES -> 4;
                case KEYS -> 5;
              });

  public static final EnumCodes<ErrorType> ERROR =
      new EnumCodes<>(
          ErrorType.class,
          error ->
              switch (error) {
                case TIMEOUT -> 0;
                case CONNECTION_ERROR -> 1;
                case DNS_ERROR -> 2;
                case TLS_ERROR -> 3;
                case HTTP_ERROR -> 4;
                case BLOCKED -> 5;
                case CANCELLED -> 6;
                case UNKNOWN -> 7;
                case LEASE_EXPIRED -> 8;
                case WORK_FAILED -> 9;
              });

  static final EnumCodes<DependentRun.State> RUN_STATE =
      new EnumCodes<>(
          DependentRun.State.class,
          state ->
              switch (state) {
                case WAITING -> 0;
                case UNBLOCKED -> 1;
                case SKIPPED -> 2;
              });

  static final EnumCodes<DependencyStore.Mark> MARK =
      new EnumCodes<>(
          DependencyStore.Mark.class,
          mark ->
              switch (mark) {
                case LAST_TRIGGER -> 0;
                case RESTORED -> 1;
                case LAST_UNBLOCK -> 2;
              });

  public static final EnumCodes<QueueTicket.Stage> STAGE =
      new EnumCodes<>(
          QueueTicket.Stage.class,
          stage ->
              switch (stage) {
                case AHEAD -> 0;
                case KEY -> 1;
                case QUEUE -> 2;
                case ADMITTED -> 3;
                case READY -> 5;
                case LEASED -> 6;
                case TURN -> 7;
                case SUSPENDED -> 8;
                case LENDING -> 9;
                case LENT -> 10;
                case RETRY -> 4;
              });

  static final EnumCodes<AuditEntry.Result> AUDIT_RESULT =
      new EnumCodes<>(
          AuditEntry.Result.class,
          result ->
              switch (result) {
                case DONE -> 0;
                case UNAUTHORIZED -> 1;
                case FORBIDDEN -> 2;
              });

  /// The index `job_finished` and the queries that use it contain the code of a marker.
  static final EnumCodes<DeclarationState> DECLARATION =
      new EnumCodes<>(
          DeclarationState.class,
          state ->
              switch (state) {
                case NONE -> 0;
                case DECLARED -> 1;
                case MARKER -> 2;
              });

  public static final EnumCodes<Policies.Misfire> MISFIRE =
      new EnumCodes<>(
          Policies.Misfire.class,
          misfire ->
              switch (misfire) {
                case FIRE_ALL -> 0;
                case FIRE_LAST -> 1;
                case SKIP -> 2;
              });

  public static final EnumCodes<Policies.Overlap> OVERLAP =
      new EnumCodes<>(
          Policies.Overlap.class,
          overlap ->
              switch (overlap) {
                case SKIP -> 0;
                case ALLOW -> 1;
                case QUEUE -> 2;
                case REPLACE -> 3;
              });

  public static final EnumCodes<Policies.Guarantee> DELIVERY =
      new EnumCodes<>(
          Policies.Guarantee.class,
          delivery ->
              switch (delivery) {
                case AT_LEAST_ONCE -> 0;
                case AT_MOST_ONCE -> 1;
              });

  public static final EnumCodes<Schedule.Dialect> DIALECT =
      new EnumCodes<>(
          Schedule.Dialect.class,
          dialect ->
              switch (dialect) {
                case UNIX -> 0;
                case QUARTZ -> 1;
                case SPRING -> 2;
              });

  public static final EnumCodes<DstRules.Gap> DST_GAP =
      new EnumCodes<>(
          DstRules.Gap.class,
          gap ->
              switch (gap) {
                case RUN_AFTER -> 0;
                case SKIP -> 1;
              });

  public static final EnumCodes<DstRules.Overlap> DST_OVERLAP =
      new EnumCodes<>(
          DstRules.Overlap.class,
          overlap ->
              switch (overlap) {
                case UNSPECIFIED -> 0;
                case ONCE -> 1;
                case TWICE -> 2;
              });

  public static final EnumCodes<Target.Body> BODY =
      new EnumCodes<>(
          Target.Body.class,
          body ->
              switch (body) {
                case ENVELOPE -> 0;
                case RAW -> 1;
                case BASE64 -> 2;
              });

  private final EnumMap<E, Integer> codes;
  private final Map<Integer, E> constants = new HashMap<>();

  private EnumCodes(Class<E> type, ToIntFunction<E> coding) {
    codes = new EnumMap<>(type);
    for (E word : type.getEnumConstants()) {
      int code = coding.applyAsInt(word);
      codes.put(word, code);
      Invariant.check(constants.put(code, word) == null, "duplicate code", word);
    }
  }

  public int of(E word) {
    return Objects.requireNonNull(codes.get(word));
  }

  public E word(int code) {
    E word = constants.get(code);
    if (word == null) {
      throw new IllegalStateException("unknown code " + code + "; expected one of " + constants);
    }
    return word;
  }
}
