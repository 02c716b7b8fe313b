"""Estimates from the frames of a suspended coroutine whether it can continue by itself."""

import asyncio
import gc
from collections.abc import Iterator
from enum import Enum, auto
from itertools import pairwise
from types import AsyncGeneratorType, CoroutineType, FrameType, FunctionType, GeneratorType, MethodType

_PRIMITIVES = ("asyncio.locks", "asyncio.queues")
_RELAYS = ("wait_for", "Event.wait")
_LIMITERS = ("asyncio.locks", "anyio.")
# A function that uses one of these names makes calls, or works through a queue.
_WORK_NAMES = {"astep", "asleep", "acall", "achildren", "await_for_event", "asnooze", "task_done", "get_nowait"}


class State(Enum):
    BUSY = auto()  # It awaits I/O, a thread, a timer or anything unknown.
    HELD = auto()  # It awaits the driver.
    JOINING = auto()  # It awaits all of some branches.
    RACING = auto()  # It awaits any of some branches.
    LIMITED = auto()  # It awaits a semaphore or a lock.
    IDLE = auto()  # It awaits the application's own queue, event or future.


def frames_of(link: object) -> list[FrameType]:
    """Return the frames of a coroutine and of those that it awaits, outermost first."""
    frames: list[FrameType | None] = []
    while link is not None:
        if isinstance(link, CoroutineType):
            frame, link = link.cr_frame, link.cr_await
        elif isinstance(link, AsyncGeneratorType):
            frame, link = link.ag_frame, link.ag_await
        elif isinstance(link, GeneratorType):
            frame, link = link.gi_frame, link.gi_yieldfrom
        else:  # The results of `anext` and `__await__` have no attribute for what they wrap.
            wrapped = (each for each in gc.get_referents(link) if isinstance(each, CoroutineType | AsyncGeneratorType))
            frame, link = None, next(wrapped, None)
        frames.append(frame)
    return [each for each in frames if each]


def _module_of(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__"))


def _is_library(frame: FrameType, application: str) -> bool:
    package = _module_of(frame).partition(".")[0]
    return package == "asyncio" or (package != application and "-packages" in frame.f_code.co_filename)


def state_of(frames: list[FrameType], awaited: object, application: str, *, watches: bool) -> State:
    """Classify a wait for a plain future. `application` is the handler's package."""
    leaf = frames[-1]
    callers = [
        each for each in frames if _module_of(each) not in _PRIMITIVES and each.f_code.co_qualname not in _RELAYS
    ]
    caller = callers[-1] if callers and _module_of(leaf) in _PRIMITIVES else leaf
    if leaf.f_code is asyncio.sleep.__code__:
        return State.BUSY
    if watches and _module_of(caller) == "asyncio.tasks":
        return State.RACING
    if watches and (_module_of(caller) == "asyncio.taskgroups" or caller.f_code.co_name == "__aexit__"):
        return State.JOINING
    if any(
        each.f_code.co_name.startswith("acquire") and _module_of(each).startswith(_LIMITERS) for each in (leaf, caller)
    ):
        return State.LIMITED
    # Libraries wait for I/O with events and futures, and an executor's future has a callback from `asyncio.futures`.
    if (_is_library(caller, application) and _module_of(caller) not in _PRIMITIVES) or "futures.py" in repr(awaited):
        return State.BUSY
    return State.IDLE


def may_call(frames: list[FrameType]) -> bool:
    return any(_WORK_NAMES.intersection(each.f_code.co_names) for each in frames)


def entering(frames: list[FrameType]) -> object:
    """Return the innermost context manager that a coroutine waits to enter, if any."""
    return next((each.f_locals.get("self") for each in reversed(frames) if each.f_code.co_name == "__aenter__"), None)


def managers_of(link: object) -> Iterator[object]:
    """Return the context managers of a coroutine's open `async with` statements. Missing one only costs time."""
    while isinstance(link, CoroutineType):
        for each, following in pairwise([*gc.get_referents(link), None]):
            if type(each) in (MethodType, FunctionType) and getattr(each, "__name__", "") == "__aexit__":
                yield getattr(each, "__self__", following)  # From Python 3.14, the method isn't bound.
        link = link.cr_await


def is_variable(value: object, frames: list[FrameType]) -> bool:
    return any(each is value for frame in frames for name, each in frame.f_locals.items() if name != "self")
