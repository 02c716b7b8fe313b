"""Runs exit hooks at the end of Uvicorn's shutdown.

Uvicorn then restores the default handler of SIGTERM and raises the signal again, which skips `atexit`. It would discard
a signal handler of ours, and has no hook for libraries, so this module wraps `Server.shutdown`.
"""

import functools
import signal
import sys
import threading
from collections.abc import Callable
from typing import Any
from weakref import WeakSet

from ._threads import WORK

_exit_hooks: set[Callable[[], None]] = set()
_stopping_servers: WeakSet[Any] = WeakSet()


def run_at_shutdown(hook: Callable[[], None]) -> None:
    """Register a hook, or call it at once if a shutdown has begun without the wrapper."""
    server_class = getattr(sys.modules.get("uvicorn.server"), "Server", None)
    if server_class is None or not hasattr(server_class, "shutdown"):
        return
    _exit_hooks.add(hook)
    _wrap_shutdown(server_class)
    server: Any = getattr(signal.getsignal(signal.SIGTERM), "__self__", None)
    if isinstance(server, server_class) and getattr(server, "should_exit", False) and server not in _stopping_servers:
        hook()


@functools.cache
def _wrap_shutdown(server_class: Any) -> None:
    original = server_class.shutdown

    @functools.wraps(original)
    async def shutdown(server: object, *args: object, **options: object) -> None:
        _stopping_servers.add(server)
        try:
            await original(server, *args, **options)
        finally:
            # A server in another thread handles no signals, so the process outlives it.
            if threading.current_thread() is threading.main_thread():
                for hook in list(_exit_hooks):
                    await WORK.run(hook)

    server_class.shutdown = shutdown
