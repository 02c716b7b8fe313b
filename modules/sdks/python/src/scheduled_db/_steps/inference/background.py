"""Estimates which tasks can't lead to a call before a wait has ended, so that a suspension need not wait for them."""

import asyncio
from itertools import chain

from .branches import MAX_PAUSE_SECONDS, Branch, Branches
from .references import References
from .states import State, sleep_of

_SIGNALS = {"put", "put_nowait", "task_done", "set", "set_result", "notify", "notify_all"}


def is_background(branch: Branch, branches: Branches) -> bool:
    """Return whether a task is like a heartbeat: it makes no call, and no branch needs it to get to one."""
    if branch.may_call:
        return False
    for other in chain(branch.watchers.values(), branches.live.values()):
        if other.call or other is branch:
            continue
        if branch in (joined := other.joined):
            if not any(each.may_call for each in joined):
                if not is_background(other, branches):
                    return False
            elif not _seems_endless(branch) or (other.state is State.RACING and any(map(_is_deadline, joined))):
                return False
        elif other.state is State.IDLE and other.may_call and branch.state is State.BUSY:
            if other.blocker in branch.references and _SIGNALS & branch.references.names:
                return False
    return True


def _seems_endless(branch: Branch) -> bool:
    return branch.has_paused or branch.state is State.IDLE or sleep_of(branch.frames) > MAX_PAUSE_SECONDS


def _is_deadline(branch: Branch) -> bool:
    return branch.name in ("Job.asleep", asyncio.sleep.__name__)


def is_behind_call(blocked: Branch, branches: Branches) -> bool:
    """Return whether a branch that awaits a call holds the lock, or shares the queue, event or future, of this one."""
    blocker, is_lock = blocked.blocker, blocked.state is State.LIMITED
    for other in branches.live.values():
        if other.call or (other.calling_children and other.joined) or (is_lock and other.state is State.LIMITED):
            frames = [each for each in other.frames if not is_lock or "release" in each.f_code.co_names]
            managers = (each for each in other.managers if each is not other.blocker)
            roots = [*managers, *other.watchers, *(frames if other.blocker is not blocker else ())]
            if blocker in References(roots, branches.application, "held" if is_lock else "local"):
                return True
    return False
