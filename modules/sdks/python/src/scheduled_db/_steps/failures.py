"""The final failures of steps.

A failure is stored only when the handler acts on it. A redelivery therefore runs an uncaught step again, but never one
that has been undone or replaced.
"""

from collections.abc import Callable
from dataclasses import dataclass

from .._errors import JobFailure, JobStopped, StepFailedError, chain_of, without_group
from .._wire import Json
from .calls import Branch, Call
from .formats import GIVEN_UP
from .handler_pass import HandlerPass
from .journal import Key
from .names import Names


@dataclass(eq=False)
class Failure:
    call: Call
    marker: Key
    # The value to store for a failed try, or None for a plain step.
    failed_try: Json | None
    error: StepFailedError


def is_rate_limit(error: BaseException) -> bool:
    return isinstance(error := without_group(error), JobFailure) and error.rate_limited and not error.final


def says_final(error: BaseException) -> bool:
    return isinstance(error := without_group(error), JobFailure) and error.final


def _record_of(error: StepFailedError) -> Json:
    """Return the record of a plain step. `reason` tells it from the copies of release 1.5, which reads the rest."""
    return {
        "reason": error.reason,
        "last": True,
        "name": "StepFailedError",
        "message": str(error),
        "classes": ["scheduled_db._errors.StepFailedError"],
        "args": [],
        "fields": {"step": error.step, "reason": error.reason, "final": True},
    }


class Failures:
    def __init__(self, handler_pass: HandlerPass, names: Names) -> None:
        self._pass, self._names = handler_pass, names
        # The failures that the handler has received, and hasn't acted on.
        self.unstored: list[Failure] = []
        # The errors of plain steps. Later passes don't have them, so the handler never gets one.
        self.originals: dict[BaseException, BaseException] = {}
        self._has_read_last_attempt = self._has_acted_on_last_attempt = False

    def create(self, call: Call, reason: str, failed_try: Json | None) -> Failure:
        marker = self._names.derived(call.name, GIVEN_UP, call.key[1])
        return Failure(call, marker, failed_try, StepFailedError(call.name, reason))

    def deliver(self, failure: Failure) -> StepFailedError:
        """Return the error that a step raises."""
        if failure.marker not in self._pass.journal.entries:
            self.unstored.append(failure)
        if failure.call.error is not None and not failure.failed_try:
            self.originals[failure.error] = failure.call.error
        failure.call.branch.is_handling_failure = True
        return self._pass.settled(failure.error)

    async def store(self, failure: Failure) -> None:
        call, entries = failure.call, self._pass.journal.entries
        if call.key not in entries:
            data, kind = (failure.failed_try, "step") if failure.failed_try else (_record_of(failure.error), "failure")
            await self._pass.store(call.key, data, kind=kind, marks=call.marks)
        if failure.marker not in entries:
            await self._pass.store(failure.marker, None)

    async def act_on(self, is_affected: Callable[[Branch], bool]) -> bool:
        """Store the failures of some branches, and return whether there were any."""
        failures = [each for each in self.unstored if is_affected(each.call.branch)]
        for each in failures:
            await self.store(each)
        self.unstored = [each for each in self.unstored if each not in failures]
        return bool(failures)

    def read_is_last_attempt(self) -> bool:
        self._has_read_last_attempt, self._has_acted_on_last_attempt = self._pass.is_budget_spent, False
        return self._has_read_last_attempt or self._pass.branch.is_handling_failure

    def note_start(self) -> None:
        """A step may undo work in the last attempt. If it renews the budget, a retry must still not go on."""
        self._has_acted_on_last_attempt = self._has_read_last_attempt

    def is_final(self, error: BaseException) -> bool:
        """Return whether an error of the handler or a branch ends the execution, whatever attempts are left."""
        if is_rate_limit(error) or isinstance(error, JobStopped):
            return False
        settled = self._pass.settled_errors
        return (
            says_final(error)
            or self._has_acted_on_last_attempt
            or any(link is each for link in chain_of(error, contexts=False) for each in settled)
        )
