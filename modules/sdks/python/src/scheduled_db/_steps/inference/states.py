"""Estimates from the frames of a suspended coroutine whether it can continue by itself."""

import asyncio
import gc
import sysconfig
from collections.abc import Iterator
from enum import Enum, auto
from itertools import pairwise
from types import AsyncGeneratorType, CodeType, CoroutineType, FrameType, FunctionType, GeneratorType, MethodType

_PRIMITIVES = ("asyncio.locks", "asyncio.queues")
_STANDARD_LIBRARY = sysconfig.get_path("stdlib")
_RELAYS = ("wait_for", "Event.wait")
_LIMITERS = ("asyncio.locks", "anyio.")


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


def is_library(code: CodeType, scope: dict[str, object], application: str) -> bool:
    package, file = str(scope.get("__name__")).partition(".")[0], code.co_filename
    is_installed = package == "scheduled_db" or "-packages" in file or file.startswith(_STANDARD_LIBRARY)
    return is_installed and package != application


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
    is_io = is_library(caller.f_code, caller.f_globals, application) and _module_of(caller) not in _PRIMITIVES
    return State.BUSY if is_io or "futures.py" in repr(awaited) else State.IDLE


def sleep_of(frames: list[FrameType]) -> float:
    """Return the seconds of the `asyncio.sleep` that a coroutine is in, or 0."""
    return float(frames[-1].f_locals["delay"]) if frames and frames[-1].f_code is asyncio.sleep.__code__ else 0


def primitive_of(frames: list[FrameType]) -> object:
    """Return the lock, queue or event that a coroutine waits for, if any."""
    methods = (each for each in frames if _module_of(each).startswith(_PRIMITIVES + _LIMITERS))
    return next((each.f_locals.get("self") for each in methods), None)


def managers_of(link: object) -> Iterator[object]:
    """Return the context managers of a coroutine's open `async with` statements. Missing one only costs time."""
    while isinstance(link, CoroutineType):
        for each, following in pairwise([*gc.get_referents(link), None]):
            if type(each) in (MethodType, FunctionType) and getattr(each, "__name__", "") == "__aexit__":
                yield getattr(each, "__self__", following)  # From Python 3.14, the method isn't bound.
        link = link.cr_await


def is_variable(value: object, frames: list[FrameType]) -> bool:
    return any(each is value for frame in frames for name, each in frame.f_locals.items() if name != "self")
