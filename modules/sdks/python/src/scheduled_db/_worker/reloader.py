"""`--reload`: starts a new supervisor when a source file changes. Its new processes import the application again."""

import asyncio
import importlib.util
import os
import signal
import sys
import threading
from contextlib import closing, suppress

from .._logs import warn
from .dispatcher import TICK_SECONDS
from .supervisor import Options, Supervisor


def _directories(target: str) -> list[str]:
    """Return the working directory or that of `manage.py`, and the directory of the application's package."""
    found = [sys.path[0]]
    with suppress(ImportError, ValueError):
        if spec := importlib.util.find_spec(target.partition(":")[0].partition(".")[0]):
            found += spec.submodule_search_locations or [os.path.dirname(spec.origin or "")]
    return sorted(filter(os.path.isdir, set(map(os.path.abspath, found))))


class _Watcher:
    def __init__(self, directories: list[str]) -> None:
        try:
            import watchfiles
        except ImportError:
            raise SystemExit("--reload needs the package watchfiles; run: pip install watchfiles") from None
        self.changed_file: str | None = None
        self._closed = threading.Event()
        self._changes = watchfiles.watch(
            *directories,
            watch_filter=watchfiles.PythonFilter(),
            stop_event=self._closed,
            rust_timeout=200,
            yield_on_timeout=True,
            ignore_permission_denied=True,
        )
        next(self._changes)  # Watching begins before the first import, so that no change is missed.
        self._thread = threading.Thread(target=self._watch, name="scheduled-db-reloader")
        self._thread.start()

    def _watch(self) -> None:
        for changes in self._changes:
            for _, path in changes:
                # Python would reuse the bytecode after an edit that keeps the file's size and second.
                with suppress(OSError):
                    os.remove(importlib.util.cache_from_source(path))
                self.changed_file = path

    def close(self) -> None:
        self._closed.set()
        self._thread.join()


def run(options: Options) -> int:
    """Work until a signal arrives, and return the exit status."""
    with closing(_Watcher(_directories(options.app))) as watcher:
        while True:
            supervisor, watcher.changed_file = Supervisor(options), None
            with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
                status = runner.run(_run_until_changed(supervisor, watcher))
            for number in (signal.SIGINT, signal.SIGTERM):
                signal.signal(number, signal.SIG_DFL)
            if supervisor.has_signal:
                return status


async def _run_until_changed(supervisor: Supervisor, watcher: _Watcher) -> int:
    async def watch() -> None:
        while not supervisor.has_signal:
            if watcher.changed_file:
                supervisor.shut_down(f"Reloading, because {watcher.changed_file} has changed")
                return
            await asyncio.sleep(TICK_SECONDS)

    watching = asyncio.create_task(watch())
    if status := await supervisor.run():
        warn("The application couldn't be loaded. Waiting for a file to change")
    await watching
    return status
