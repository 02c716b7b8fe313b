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

  /// Returns the command without its [Precondition.SameJob], and without an envelope if it no
  /// longer needs one.
  public Command unpinned() {
    if (!(condition instanceof Condition(var id, Precondition.SameJob(_, var rest)))) {
      return this;
    }
    Condition other = rest instanceof Precondition.None ? null : new Condition(id, rest);
    return other == null && calendarIndex == null && request == null && settingsIndex == null
        ? command
        : new Envelope(command, other, calendarIndex, request, settingsIndex);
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
