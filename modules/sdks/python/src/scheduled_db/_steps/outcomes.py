"""Turns the end of a pass into its report.

A caught failure is provisional until a wait follows it, because the next step may be in a `finally` block. If the
handler then raises the failure or snoozes, a note revokes it, and its step runs again.
"""

from .._errors import chain_of
from .._logs import warn
from .._wire import Json, present
from .calls import Call, waits_of
from .handler_pass import HandlerPass
from .journal import RETRY_NOTE, Key


def before_completion(handler_pass: HandlerPass) -> None:
    """Account for the step whose failure caused this retry."""
    granted = handler_pass.lease.granted
    if name := granted.get("failed_step"):
        handler_pass.store_failures([each for each in handler_pass.failures if each.key[0].replace("\n", " ") == name])
        if not handler_pass.has_run_failed_step:
            warn(
                f'The job {granted["job_id"]} completed without reaching the step "{name}", whose failure caused its '
                "retry. If the step is in a loop, put each item's ID in its name"
            )


def suspension_report(handler_pass: HandlerPass) -> Json:
    """Store the caught failures. A handler that waits has acted on them, whereas one that snoozes retries."""
    calls, failures = handler_pass.suspension, handler_pass.failures
    waiting = [call for call in calls if call.wait]
    delays = [call.delay for call in calls if call.delay]
    handled = len(failures)
    if any(call.kind == "snooze" for call in calls):
        handled = max((call.failures_before for call in waiting), default=0)
    handler_pass.store_failures(failures[:handled], provisional=not waiting)
    if revoked := _revoke(handler_pass, failures[handled:]):
        handler_pass.warn(
            f'snoozes after the step "{revoked[0][0]}" has failed and later steps have run. That step will run again, '
            "but no stored step will. If the later steps replace it, use try_step and catch StepFailedError"
        )
    delay = next(iter(delays), None)
    waits = list(waits_of(waiting).values())
    marks = sorted(handler_pass.journal.marks.unsent) or None
    return present(action="suspend", waits=waits if waits or delay == "0s" else None, delay=delay, marks=marks)


def failure_report(handler_pass: HandlerPass, error: BaseException, report: Json) -> Json:
    """Revoke the failures that have caused an error, and amend or replace the error's report.

    An error of the handler's own can be a reaction to them, as in "3 items failed", or be unrelated. It counts as a
    reaction if it is final, or once a later attempt gets no further.
    """
    journal, failures, attempt = handler_pass.journal, handler_pass.failures, handler_pass.lease.granted["attempt"]
    if handler_pass.lease.stop_reason:
        return report | present(step=handler_pass.interrupted_step)

    def is_old(key: Key) -> bool:
        return bool(journal.entries.get(key, {}).get("attempt", attempt) < attempt)

    # The nearest cause is first. Others may only be the context, as when a step in an `except` block fails.
    causes = [each for link in chain_of(error) for each in failures if each.error is link]
    raised = [error, error.__cause__, *getattr(error, "exceptions", ())]
    causes = [each for each in causes if each.error in raised] or causes[:1]
    # An error without a cause may still wrap the failure that came just before it.
    blamed = next(iter(causes or ([] if handler_pass.fatal else handler_pass.unhandled[-1:])), None)
    is_undone = not handler_pass.fatal and handler_pass.has_acted_on_last_attempt(blamed)
    if is_undone or any(each in raised for each in handler_pass.settled_errors):
        report = {name: report[name] for name in ("action", "error", "stack_trace")} | {"final": True}
    if causes:
        key = causes[0].key
        if causes[0].error in raised and key in journal.entries and journal.is_permanent(key):
            message = (
                f'the step "{key[0]}" failed before a wait, so only a restart runs it again: {report["error"]}. '
                "To retry a step before the handler sees its error, use try_step"
            )
            return {"action": "fail", "final": True, "error": message, "stack_trace": report["stack_trace"]}
    if blamed:
        report["step"] = blamed.innermost_failure.key[0]
    if not causes and not handler_pass.fatal:
        causes = [
            each for each in failures if report.get("final") or (not handler_pass.has_progress and is_old(each.key))
        ]
    revoked = _revoke(handler_pass, causes, attempt if report.get("final") else None)
    if revoked and report.get("final"):
        handler_pass.lease.log("A redelivery skips all stored steps. If some were undone, redeliver with restart")
    elif revoked:
        handler_pass.warn(
            "raises after a step has failed and later steps have run. The failed step will run again, but no "
            "stored step will. If the later steps undo work, use try_step and catch StepFailedError"
        )
        if any(map(is_old, revoked)):
            # This pass has only replayed the failure of an earlier attempt.
            return {"action": "suspend", "waits": [], "delay": "0s"}
    return report


def _revoke(handler_pass: HandlerPass, failures: list[Call], final_attempt: int | None = None) -> list[Key]:
    journal = handler_pass.journal
    if not (
        stored := [each for each in failures if each.key in journal.entries and not journal.is_permanent(each.key)]
    ):
        return []
    rank = min(each.rank for each in stored)
    # A cancellation without a timeout isn't a result, so the calls that follow it don't have its rank.
    start = min(each.since if handler_pass.cancellation_of(each) == {"timeout": None} else each.rank for each in stored)
    # A task group cancels the siblings of a failed step, and one timeout can cancel several steps.
    kinds = [{"timeout": None}, *filter(None, map(handler_pass.cancellation_of, stored))]
    cancelled = (each for each in handler_pass.failures if handler_pass.cancellation_of(each) in kinds)
    stored += [
        each
        for each in cancelled
        if each.since < rank and each.rank >= int(rank) and not journal.is_permanent(each.key)
    ]
    if keys := sorted({key for each in stored for key in journal.last_failures(each.key)}):
        for subject, value in (journal.marks["call"] | journal.marks["end"] | journal.marks["wake"]).items():
            if float(value.partition(" ")[0]) >= start:
                journal.marks.add("void", subject)
        retried = [{"name": name, "use": use} for name, use in keys]
        note = present(name="Retry", message="these failed steps run again", retried=retried, final=final_attempt)
        handler_pass.store_entry(Call("step", (RETRY_NOTE, journal.next_note)), note, "failure")
    return keys
