"""The tries of `try_step`.

Each try is a use of an ordinary step, and a failed one is stored as that step's value. It says whether it was the last,
and how long the backoff is, so that no crash, snooze or deployment can change what a later pass sees.
"""

import inspect
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from .._errors import JobFailure, StepFailedError, summary_of, without_group
from .._wire import Duration, present, printable, seconds, without_header_forms
from .calls import GIVEN_UP, Call, FailedTry, running_step
from .handler_pass import HandlerPass
from .waits import Sleep

_MAX_ATTEMPTS = 100
_MAX_DOUBLED_SECONDS = 3600
_MAX_DELAY_SECONDS = 30 * 86_400
_MAX_REASON_CHARACTERS = 512
NO_WORK = partial(lambda: None)


class Tries:
    """One call of `try_step`."""

    def __init__(self, handler_pass: HandlerPass, name: str, work: object, attempts: int, backoff: Duration) -> None:
        self._pass, self._name, self._attempts = handler_pass, name, attempts
        self._number = 1
        subject = f'try_step("{name}")'
        if outer := running_step.get():
            raise handler_pass.reject(
                f'{subject} is inside the step "{outer.key[0]}", but its backoff is a wait; call it between steps'
            )
        if not callable(work):
            if inspect.iscoroutine(work):
                work.close()
            raise handler_pass.reject(
                f"the work of {subject} has the type {type(work).__name__}; "
                "expected a function, such as f or partial(f, x) instead of f(x)"
            )
        if type(attempts) is not int or not 1 <= attempts <= _MAX_ATTEMPTS:
            raise handler_pass.reject(f"attempts of {subject} is {attempts!r}; expected 1 to {_MAX_ATTEMPTS}")
        try:
            self._backoff = seconds(f"backoff of {subject}", backoff)
        except ValueError as error:
            raise handler_pass.reject(str(error)) from None
        if not 0 <= self._backoff <= _MAX_DELAY_SECONDS:
            raise handler_pass.reject(f"backoff of {subject} is {backoff!r}; expected 0 seconds to 30 days")

    @contextmanager
    def catching(self, call: Call) -> Iterator[None]:
        """Turn an error of the step's work into the call's `failed_try`."""
        try:
            yield
        except Exception as raised:
            error = without_group(raised)
            failure = error if isinstance(error, JobFailure) else JobFailure("")
            if not self._pass.is_active or (failure.rate_limited and not failure.final):
                raise
            is_last = failure.final or self._number >= self._attempts
            call.failed_try = present(
                key=self._pass.idempotency_key(call.identity),
                reason=printable(summary_of(error))[:_MAX_REASON_CHARACTERS],
                last=bool(is_last),
                delay_ms=None if is_last else round(self._delay(failure.retry_after) * 1000),
            )
            self._pass.lease.log(f'Try {self._number} of the step "{self._name}" failed: {call.failed_try["reason"]}')

    def _delay(self, retry_after: Duration | None) -> float:
        if retry_after is not None:
            try:
                return max(0, min(seconds("retry_after", without_header_forms(retry_after)), _MAX_DELAY_SECONDS))
            except ValueError as error:  # It may be a service's malformed header.
                self._pass.lease.log(f"Using the usual backoff, because {error}")
        return min(self._backoff * 2.0 ** (self._number - 1), max(self._backoff, _MAX_DOUBLED_SECONDS))

    @contextmanager
    def after(self, failed: FailedTry) -> Iterator[Sleep | str]:
        """Provide the sleep before the next try. After the last, name an empty step, and then raise `StepFailedError`.

        Completion deletes the values of steps, but keeps that name.
        """
        if failed.record["last"]:
            with self._pass.after_try(failed.key, self._name + GIVEN_UP):
                yield self._name + GIVEN_UP
            raise self._pass.settled(StepFailedError(self._name, failed.record["reason"]))
        self._number += 1
        sleep = Sleep(f"{self._name} (backoff)", failed.record["delay_ms"] / 1000)
        with self._pass.after_try(failed.key, sleep.name):
            yield sleep
