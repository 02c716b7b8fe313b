"""The exceptions of the public API."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from ._handle import JobHandle

StopReason = Literal["cancelled", "replaced", "lease_lost", "timeout", "shutdown"]


class ScheduledDbError(Exception):
    """The base class of this package's errors."""


class ConversionError(ScheduledDbError, TypeError):
    """A value doesn't match its type hint, or has no JSON form."""


class ApiError(ScheduledDbError):
    """A node has rejected a request. Test `status` or `code`, because the message can change."""

    def __init__(self, problem: Mapping[str, Any]) -> None:
        super().__init__(problem)
        self.problem = problem
        self.status: int = problem["status"]
        self.type: str = problem.get("type", "about:blank")
        self.code: str | None = problem.get("code")

    def __str__(self) -> str:
        return str(self.problem["detail"])


class UnavailableError(ScheduledDbError):
    """No node has answered in time. If `may_have_been_applied` is true, one may have received the request."""

    def __init__(self, message: str, may_have_been_applied: bool = False) -> None:
        super().__init__(message)
        self.may_have_been_applied = may_have_been_applied


class BatchError(ScheduledDbError):
    """Some jobs of `enqueue_many` have failed. `results` has a handle or an error for each job, in order."""

    def __init__(self, message: str, results: Sequence[JobHandle[Any] | Exception] = ()) -> None:
        super().__init__(message)
        self.results = results


class JobFailedError(ScheduledDbError):
    """An awaited job has ended with an `outcome` other than `completed`."""

    def __init__(self, job_id: str, outcome: str, error: str | None) -> None:
        super().__init__(job_id, outcome, error)
        self.job_id = job_id
        self.outcome = outcome
        self.error = error

    def __str__(self) -> str:
        return f'the job "{self.job_id}" ended as {self.outcome}' + (f": {self.error}" if self.error else "")


class ResultTooLargeError(ScheduledDbError):
    """A job has completed, but its result wasn't stored, because it was too large or had no JSON form."""


class WaitTimeoutError(ScheduledDbError, TimeoutError):
    """A wait for a result or an event has timed out."""


class WebhookVerificationError(ScheduledDbError):
    """A request is not a recent call that was signed with one of the verifier's keys."""


class JobFailure(Exception):
    """Fails an attempt, and says what happens next. Any other exception follows the job's retry policy.

    Args:
        final: Ends the execution without a retry.
        retry_after: The shortest delay before the retry: a duration, seconds, or a `Retry-After` header.
        rate_limited: Uses up no attempt, and holds the job's concurrency key or queue for `retry_after`.
        whole_queue: With `rate_limited`, holds the queue even if the job has a concurrency key.
    """

    def __init__(
        self,
        message: str,
        *,
        final: bool = False,
        retry_after: timedelta | float | str | None = None,
        rate_limited: bool = False,
        whole_queue: bool = False,
    ) -> None:
        super().__init__(message)
        self.final = final
        self.retry_after = retry_after
        self.rate_limited = rate_limited
        self.whole_queue = whole_queue


class StepFailedError(JobFailure, ScheduledDbError):
    """A step has failed for the last time, so it is safe to undo work or to fall back.

    Once the handler has acted on it, every later pass gets the same error, which therefore has no cause.
    Unless the handler catches it, the execution fails without a retry.

    Attributes:
        step: The step's name.
        reason: The summary of the last try's error.
    """

    def __init__(self, step: str, reason: str) -> None:
        super().__init__(step, final=True)
        self.args = (step, reason)
        self.step = step
        self.reason = reason

    def __str__(self) -> str:
        return f'the step "{self.step}" failed: {self.reason}'


class JobSuspension(BaseException):
    """Ends a synchronous handler at a wait, or at a step that will be retried. `except Exception` lets it pass."""


class JobStopped(BaseException):
    """Ends a handler that has been asked to stop. `except Exception` lets it pass."""

    def __init__(self, reason: StopReason) -> None:
        super().__init__(reason)
        self.reason = reason


def is_temporary(error: BaseException) -> bool:
    """Return whether repeating the request later may succeed."""
    if isinstance(error, ApiError):
        return error.status == 429 or error.status >= 500
    return isinstance(error, UnavailableError)


def is_already_over(error: ApiError) -> bool:
    """Return whether a cancellation has failed only because its job has ended or is gone."""
    return error.status == 409 or error.code == "job_not_found"


def is_lease_lost(error: object) -> bool:
    return isinstance(error, ApiError) and error.type.startswith("/problems/lease-")


def message_of(error: BaseException) -> str:
    try:
        return str(error)
    except Exception:
        return "(the message is not printable)"


def summary_of(error: BaseException) -> str:
    if isinstance(error, BaseExceptionGroup):
        return "; ".join(summary_of(each) for each in error.exceptions[:3])
    message = message_of(error)[:1024]
    return message if isinstance(error, JobFailure) else f"{type(error).__name__}: {message}".removesuffix(": ")


def without_group(error: BaseException) -> BaseException:
    """Return the only member of an exception group, as from a task group, or else the error itself."""
    while isinstance(error, BaseExceptionGroup) and len(error.exceptions) == 1:
        error = error.exceptions[0]
    return error


def chain_of(error: BaseException, *, contexts: bool = True) -> list[BaseException]:
    """Return an error with its causes, the members of its groups, and perhaps the errors that it has interrupted."""
    chain, seen = [error], {id(error)}
    for each in chain:
        members = each.exceptions if isinstance(each, BaseExceptionGroup) else ()
        for related in (each.__cause__, each.__context__ if contexts else None, *members):
            if related is not None and id(related) not in seen:
                seen.add(id(related))
                chain.append(related)
    return chain
