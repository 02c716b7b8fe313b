"""The policy of one call of `try_step`.

Each try is a use of an ordinary step, and a failed one is stored as that step's value. It says whether it was the last,
and how long the backoff is, so that no crash, snooze or deployment can change what a later pass sees.
"""

import inspect

from .._errors import JobFailure, without_group
from .._wire import Duration, Json, present, seconds, without_header_forms
from .calls import Call, running_step
from .handler_pass import HandlerPass

_MAX_ATTEMPTS = 100
_MAX_DOUBLED_SECONDS = 3600
_MAX_DELAY_SECONDS = 30 * 86_400


class Tries:
    def __init__(self, handler_pass: HandlerPass, name: str, work: object, attempts: int, backoff: Duration) -> None:
        self._pass, self._attempts = handler_pass, attempts
        self.number = 1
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

    def record_of(self, call: Call, reason: str, error: BaseException | None) -> Json:
        """Log the failure of the current try, and describe what follows it."""
        failure = error if error is not None and isinstance(error := without_group(error), JobFailure) else None
        is_last = bool(failure and failure.final) or self.number >= self._attempts
        self._pass.lease.log(f'Try {self.number} of the step "{call.name}" failed: {reason}')
        return present(
            key=self._pass.idempotency_key(call.identity),
            reason=reason,
            last=is_last,
            delay_ms=None if is_last else round(self._delay(failure.retry_after if failure else None) * 1000),
        )

    def _delay(self, retry_after: Duration | None) -> float:
        if retry_after is not None:
            try:
                return max(0, min(seconds("retry_after", without_header_forms(retry_after)), _MAX_DELAY_SECONDS))
            except ValueError as error:  # It may be a service's malformed header.
                self._pass.lease.log(f"Using the usual backoff, because {error}")
        return min(self._backoff * 2.0 ** (self.number - 1), max(self._backoff, _MAX_DOUBLED_SECONDS))
