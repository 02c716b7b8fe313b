"""Estimates from the frames of a suspended coroutine whether it can continue by itself."""

import ast
import asyncio
import functools
import gc
import inspect
from enum import Enum, auto
from tokenize import TokenError
from types import AsyncGeneratorType, CodeType, CoroutineType, FrameType, GeneratorType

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


def _is_open_loop(node: ast.AST) -> bool:
    is_counting = isinstance(node, ast.For) and ast.unparse(node.iter).startswith(("count(", "itertools.count("))
    return is_counting or isinstance(node, ast.While | ast.AsyncFor)


def only_loops(frames: list[FrameType], *, is_awaited: bool = True) -> bool:
    """Return whether a coroutine has nothing left but an open-ended loop, like a heartbeat."""
    for frame in frames:
        nodes, around = _nodes_of(frame.f_code), _statements_around(frame)
        is_in_loop = any(map(_is_open_loop, around))
        # A `try` statement extends over its cleanup.
        ends = (each.end_lineno or 0 for each in around if _is_open_loop(each) or isinstance(each, ast.Try))
        end = max(ends) if is_in_loop else frame.f_lineno
        has_value = is_awaited and any(isinstance(each, ast.Return) and each.value for each in nodes)
        if has_value or any(isinstance(each, ast.Await) and each.lineno > end for each in nodes):
            return False
        if is_in_loop:
            return True
    return False


def may_hold_lock(frames: list[FrameType]) -> bool:
    """Return whether a coroutine is inside `async with`, or handles a lock by hand."""
    return any(
        {"acquire", "release"}.intersection(frame.f_code.co_names)
        or any(isinstance(each, ast.AsyncWith) for each in _statements_around(frame))
        or not _nodes_of(frame.f_code)
        for frame in frames
    )


@functools.lru_cache(maxsize=256)
def _nodes_of(code: CodeType) -> list[ast.stmt | ast.Await]:
    try:
        lines, first = inspect.getsourcelines(code)
        tree = ast.parse(("if True:\n" if lines[0][0].isspace() else "\n") + "".join(lines))
    except (OSError, SyntaxError, TokenError):
        return []
    return [each for each in ast.walk(ast.increment_lineno(tree, first - 2)) if isinstance(each, ast.stmt | ast.Await)]


def _statements_around(frame: FrameType) -> list[ast.stmt | ast.Await]:
    return [each for each in _nodes_of(frame.f_code) if each.lineno <= frame.f_lineno <= (each.end_lineno or 0)]
