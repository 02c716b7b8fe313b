package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.JobId;
import org.jspecify.annotations.Nullable;

/// A command with the checks and the audit record that accompany it. Envelopes don't nest, and an
/// envelope has the properties of its command.
///
/// @param condition if set, the command applies only if the job meets the precondition
/// @param calendarIndex if set, the command's scheduled times were computed from the calendars as
///   of this log index. If any calendar has changed since, the job is marked for rescheduling
/// @param request if set, the command's effect is recorded in the audit log
/// @param settingsIndex if set, the leader makes a [SettingsCheck] with this log index
public record Envelope(
    Command command,
    @Nullable Condition condition,
    @Nullable Long calendarIndex,
    @Nullable AuditedRequest request,
    @Nullable Long settingsIndex)
    implements Command {
  public Envelope {
    Invariant.check(!(command instanceof Envelope), "nested envelope", command);
    Invariant.check(
        condition == null || command.isFromClient(),
        "precondition on an internal command",
        command);
  }

  /// A precondition on job `id`.
  public record Condition(JobId id, Precondition expected) {}

  /// Returns `command`, to be applied only if job `id` meets the precondition.
  public static Envelope conditional(JobId id, Precondition expected, Command command) {
    return new Envelope(command, new Condition(id, expected), null, null, null);
  }

  /// Returns `command` with a calendar index.
  public static Envelope calendarChecked(long index, Command command) {
    return command instanceof Envelope it
        ? new Envelope(it.command, it.condition, index, it.request, it.settingsIndex)
        : new Envelope(command, null, index, null, null);
  }

  /// Returns `command` with the request for its audit record.
  public static Envelope audited(AuditedRequest request, Command command) {
    return command instanceof Envelope it
        ? new Envelope(it.command, it.condition, it.calendarIndex, request, it.settingsIndex)
        : new Envelope(command, null, null, request, null);
  }

  /// Returns `command` with the index for a [SettingsCheck].
  public static Envelope settingsChecked(long index, Command command) {
    return command instanceof Envelope it
        ? new Envelope(it.command, it.condition, it.calendarIndex, it.request, index)
        : new Envelope(command, null, null, null, index);
  }

  /// Returns this envelope with another command inside.
  public Envelope around(Command other) {
    return new Envelope(other, condition, calendarIndex, request, settingsIndex);
  }

  /// Returns the command with another condition, without an envelope if it no longer needs one.
  Command withCondition(@Nullable Condition other) {
    return other == null && calendarIndex == null && request == null && settingsIndex == null
        ? command
        : new Envelope(command, other, calendarIndex, request, settingsIndex);
  }

  /// Returns the lowest log format in which the envelope itself can be logged.
  int format() {
    if (settingsIndex != null) {
      return LogFormat.VERSION_1_5;
    }
    if (condition != null && condition.expected instanceof Precondition.SameJob) {
      return LogFormat.VERSION_1_1;
    }
    return condition == null && calendarIndex == null ? LogFormat.FIRST : LogFormat.VERSION_0_1;
  }

  @Override
  public Command unwrapped() {
    return command;
  }

  @Override
  public Command withInFlight(InFlightView calls) {
    return around(command.withInFlight(calls));
  }
}
