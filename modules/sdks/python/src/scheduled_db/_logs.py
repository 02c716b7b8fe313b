"""The package's own log. Workers write it from a separate thread, so that a blocked stream stops no report."""

import atexit
import contextvars
import functools
import logging
import multiprocessing.util
import os
import threading
from collections.abc import Mapping
from contextlib import suppress

from ._threads import Threads

FORMAT = "%(asctime)s %(levelname)s %(name)s[%(process)d] %(message)s"
_MAX_QUEUED_RECORDS = 1000

logger = logging.getLogger("scheduled_db")
# By default, `dictConfig` disables every logger that exists, and a worker creates this one before it imports the
# application. That would hide all failures, so only a level or a filter silences this logger.
logger.__class__ = type("Logger", (type(logger),), {"disabled": property(lambda _: False, lambda *_: None)})
_writer = Threads("log", 1)
_is_blocked = False
# Is true while the application's logging handles one of the queued records.
is_writing = contextvars.ContextVar("scheduled_db.logging", default=False)


def log(
    level: int, message: str, error: BaseException | None = None, fields: Mapping[str, object] | None = None
) -> None:
    """Log with the caller's context variables. `fields` become the record's arguments and attributes."""
    if _writer.unfinished > _MAX_QUEUED_RECORDS or not logger.isEnabledFor(level):
        return
    if _writer.unfinished == _MAX_QUEUED_RECORDS:
        level, message, error, fields = logging.WARNING, "The log is blocked, so some records are omitted", None, None

    def write() -> None:
        global _is_blocked
        is_writing.set(True)
        with suppress(Exception):
            raised = None if error is None else (type(error), error, error.__traceback__)
            record = logger.makeRecord(logger.name, level, __file__, 0, message, (fields,) if fields else (), raised)
            # `extra` would raise if the application's record factory sets one of these names.
            vars(record).update(fields or {})
            logger.handle(record)
        _is_blocked = False

    _add_exit_hooks(os.getpid())
    _writer.start(functools.partial(contextvars.copy_context().run, write))


@functools.cache
def _add_exit_hooks(_pid: int) -> None:
    """Make an exit wait for the writer, which is a daemon thread. The children of multiprocessing skip atexit."""

    def wait() -> None:
        if _writer.unfinished:
            keep_pace()

    atexit.register(wait)
    multiprocessing.util.Finalize(None, wait, exitpriority=0)


def info(message: str) -> None:
    log(logging.INFO, message)


def warn(message: str) -> None:
    log(logging.WARNING, message)


@functools.lru_cache(maxsize=256)
def warn_once(message: str) -> None:
    warn(message)


def flush() -> bool:
    """Wait briefly for the queued records, and return whether they were written."""
    written = threading.Event()
    _writer.start(written.set)
    return written.wait(2)


def keep_pace() -> None:
    """Wait for the queued records unless the log is blocked, so that a burst of failures doesn't overflow it."""
    global _is_blocked
    if not _is_blocked:
        _is_blocked = not flush()
