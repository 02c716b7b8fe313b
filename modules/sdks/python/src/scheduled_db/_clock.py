"""The clock of deadlines and timers, which keeps running while a test freezes time."""

import asyncio
import functools
import time
from collections.abc import Iterator
from contextlib import contextmanager

# freezegun replaces every attribute of a module that is the function itself.
monotonic = functools.partial(time.monotonic)


def new_event_loop() -> asyncio.AbstractEventLoop:
    loop = asyncio.new_event_loop()
    if isinstance(loop, asyncio.BaseEventLoop):
        vars(loop)["time"] = monotonic
    return loop


@contextmanager
def running_timers() -> Iterator[None]:
    """Let the timers of the running loop expire, if freezegun has stopped its clock."""
    loop = asyncio.get_running_loop()
    if time.monotonic is monotonic.func or not isinstance(loop, asyncio.BaseEventLoop) or "time" in vars(loop):
        yield
        return
    offset = loop.time() - monotonic()
    vars(loop)["time"] = lambda: monotonic() + offset
    try:
        yield
    finally:
        del vars(loop)["time"]
