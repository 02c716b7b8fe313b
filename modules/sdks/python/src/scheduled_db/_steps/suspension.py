"""Suspends an asynchronous handler.

A suspension cancels the handler, so a late call would never arrive. If it interrupts a busy branch, the execution
therefore continues at once, and its next pass waits longer. Grace periods affect only the number of passes.
"""

import math
from collections.abc import Iterable

from .activity import PERIOD_SECONDS, SECONDS_WITHOUT_MARKS, Activity, position_of
from .branches import Branch
from .calls import Call
from .journal import id_of

# By the number of interruptions. A branch that watches others most likely waits for them, so its first grace is zero.
_GRACE_SECONDS = (0.25, 2, 12, PERIOD_SECONDS)


def _point(is_watching: bool, order: int) -> str:
    return id_of("watching" if is_watching else "busy", order)


def _interruptions(activity: Activity, is_watching: bool) -> int:
    point = _point(is_watching, activity.handler_pass.lease.granted["last_order"])
    return min(max(map(int, activity.handler_pass.journal.marks["p"].get(point, "0"))), len(_GRACE_SECONDS) - 1)


def _missing(activity: Activity, waits: Iterable[Call]) -> list[str]:
    return activity.order.missing(min(waits, key=lambda each: each.since))


def grace_left(activity: Activity, waits: Iterable[Call]) -> float:
    if not (undecided := activity.undecided()):
        return 0
    is_missing = _missing(activity, waits) and not any(map(activity.is_queued, undecided))
    # A suspension would store a failure as caught, although its branch may be about to raise it.
    failed = min((each.rank for each in activity.handler_pass.unhandled), default=math.inf)
    if is_missing or any(each.rank >= failed for each in activity.busy()):
        return activity.left()
    if not activity.handler_pass.journal.marks.have_room:
        return activity.left(SECONDS_WITHOUT_MARKS)
    if activity.order.is_known and not all(map(activity.is_queued, activity.reacting(0))):
        return activity.left()
    counts = {kind: _interruptions(activity, kind) for kind in {each.watching > 0 for each in undecided}}
    return activity.left(
        max(0 if watches and not count else _GRACE_SECONDS[count] for watches, count in counts.items())
    )


def begin(activity: Activity, waits: dict[Call, Branch]) -> None:
    if any(each.has_time_limit for branch in waits.values() for each in branch.lineage):
        activity.handler_pass.warn(
            "was suspended inside a timeout of asyncio, which can't end a wait; "
            "use the wait's own timeout, or race it against job.asleep"
        )
    activity.handler_pass.suspension = list(waits)


async def suspend(activity: Activity, waits: dict[Call, Branch], root: Branch) -> None:
    handler_pass, marks = activity.handler_pass, activity.handler_pass.journal.marks
    positions = {each: position_of(each) for each in activity.undecided()}
    watchers = {each for each in positions if each.watching}
    ranks, is_over = [each.rank for each in activity.busy()], not activity.left()
    if positions and is_over and (missing := _missing(activity, waits)):
        activity.order.expire(missing, None)
    begin(activity, waits)
    interrupted = await activity.branches.probe(root, list(positions))
    if interrupted and marks.have_room and not is_over:
        handler_pass.continues = True
        is_watching = watchers.issuperset(interrupted)
        marks.add("p", _point(is_watching, handler_pass.journal.cursor), _interruptions(activity, is_watching) + 1)
        return
    note_rest(activity, ranks)
    for each in interrupted:
        marks.add("g", positions[each])
    if interrupted:
        handler_pass.warn(
            "was suspended while one of its asyncio tasks was still working outside steps; "
            "while a wait is pending, do slow work only inside steps"
        )


def note_rest(activity: Activity, blocked_ranks: list[float]) -> None:
    """Record that the handler had nothing more to do, so that a step that appears here counts as added."""
    if activity.is_concurrent and not any(each.delay for each in activity.handler_pass.suspension):
        activity.order.note_busy(blocked_ranks)
