"""Refuses the races of asyncio, because a later pass could get another winner.

From its calls alone, a worker can't tell a join from a race. So a handler declares the joins that have sleeps or events
with `job.aall`.
"""

import asyncio

from .._errors import JobFailure, chain_of
from .calls import Branch, Call
from .handler_pass import HandlerPass

ADVICE = "use job.aall([f, g]) to wait for both, or job.await_for_any to wait for the first"


def refuse_overlap(handler_pass: HandlerPass, call: Call) -> None:
    for other in handler_pass.pending if call.kind != "all" and not handler_pass.is_probing else ():
        if (call.is_timed or other.is_timed) and other.kind not in ("all", "end"):
            if not (call.branch.is_beside(other.branch) or _is_left_behind(call) or _is_left_behind(other)):
                raise handler_pass.reject(f"{call} was called while {other} was pending; {ADVICE}", final=False)


def _is_left_behind(call: Call) -> bool:
    """Return whether a call may belong to a join that another call's error has ended."""
    return call.is_native and call.branch.has_broken_join and not call.is_timed


def note_cancellation(handler_pass: HandlerPass, call: Call, error: BaseException) -> None:
    """A task group also cancels calls when an error leaves it, so only a handler that continues has raced."""
    is_explained = _is_left_behind(call) or (call.branch.has_broken_join and call.branch.is_handling_failure)
    if handler_pass.is_active and not (handler_pass.is_probing or call.outer or call.branch.is_unwound or is_explained):
        call.branch.cancelled[error] = call


def cancellation_error(branch: Branch) -> JobFailure:
    return JobFailure(
        f"{next(iter(branch.cancelled.values()))} was cancelled, as by asyncio.timeout or wait_for, but a later pass "
        f"wouldn't repeat that. Move the timeout inside the step, or use the wait's own timeout. Otherwise {ADVICE}"
    )


def check_end(handler_pass: HandlerPass, branch: Branch, error: BaseException | None) -> None:
    """Fail the attempt if a branch has cancelled a call, unless it raises an error that has caused that."""
    if branch.cancelled and (
        error is None
        or type(error) in (TimeoutError, asyncio.CancelledError)
        or any(isinstance(link, TimeoutError) and link.__cause__ in branch.cancelled for link in chain_of(error))
    ):
        failure = cancellation_error(branch)
        failure.__cause__ = error
        handler_pass.fail(failure)
    branch.cancelled.clear()
