"""The command `worker`, for `python -m scheduled_db` and for Django's `manage.py`."""

import argparse
import asyncio
import dataclasses
import logging
import math
import os
import re
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

from .. import _logs
from .._options import checked_name
from .._wire import seconds
from . import reloader
from .embedded import MAX_CONCURRENCY
from .prefetch import MAX_PREFETCH
from .supervisor import Options, Supervisor


def _cpu_limit() -> int:
    count = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
    for files in (["cpu.max"], ["cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"]):
        with suppress(OSError, ValueError):
            quota, period = (int(word) for name in files for word in Path("/sys/fs/cgroup", name).read_text().split())
            if quota > 0:
                return min(count, math.ceil(quota / period))
    return count


def _count(maximum: int, minimum: int = 1) -> Callable[[str], int]:
    def parse(text: str) -> int:
        if not text.isdecimal() or not minimum <= int(text) <= maximum:
            raise argparse.ArgumentTypeError(f"{text!r} is not an integer from {minimum} to {maximum}")
        return int(text)

    return parse


def _size(text: str) -> int:
    match = re.fullmatch(r"(\d+(?:\.\d+)?) ?([KMG])(I?)B?", text.upper())
    if not match or not float(match[1]):
        raise argparse.ArgumentTypeError(f"{text!r} is not a size such as 500MB or 1GiB")
    if sys.platform == "win32":
        raise argparse.ArgumentTypeError("Windows is not supported")
    return int(float(match[1]) * (1024 if match[3] else 1000) ** ("KMG".index(match[2]) + 1))


def _duration(text: str) -> float:
    with suppress(ValueError):
        if (value := seconds("", int(text) if text.isdecimal() else text)) >= 0:
            return value
    raise argparse.ArgumentTypeError(f"{text!r} is not a duration such as 30s or 5m")


def _queues(text: str) -> list[str]:
    try:
        return [checked_name("queue", name.strip()) for name in text.split(",")]
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def add_arguments(parser: argparse.ArgumentParser, default_app: str | None = None) -> None:
    add = parser.add_argument
    add("command", choices=["worker"], help="run jobs in supervised processes")
    add("app", nargs="?" if default_app else None, default=default_app, help="the App, such as shop.jobs:app")
    add("--queue", type=_queues, action="extend", default=[], help="a queue to serve; repeatable (default: all)")
    add("--processes", type=_count(1024), default=_cpu_limit(), metavar="N", help="default: the CPU limit")
    add("--concurrency", type=_count(MAX_CONCURRENCY), default=1, metavar="N", help="jobs per process (default: 1)")
    add(
        "--prefetch",
        type=_count(MAX_PREFETCH, minimum=0),
        default=MAX_PREFETCH,
        metavar="N",
        help=f"the most leases to hold beyond the slots, for all processes together (default: {MAX_PREFETCH})",
    )
    add("--max-jobs-per-process", type=_count(10**9), metavar="N", help="replace a process after this many jobs")
    add("--max-memory", type=_size, metavar="SIZE", help="replace a process that is larger after a job")
    add("--preload", action="store_true", help="import the application once, and fork the processes (Linux)")
    add("--reload", action="store_true", help="restart when a Python file changes, for development (needs watchfiles)")
    add("--shutdown-timeout", type=_duration, default=20, metavar="TIME", help="time to finish jobs (default: 20s)")
    add("--stop-timeout", type=_duration, default=5, metavar="TIME", help="time from stop to kill (default: 5s)")
    add("--health-port", type=_count(65535), metavar="PORT", help="serve /health/live and /health/ready")


def run(arguments: Mapping[str, Any]) -> NoReturn:
    options = Options(**{field.name: arguments[field.name] for field in dataclasses.fields(Options)})
    if options.preload and sys.platform != "linux":
        sys.exit(f"--preload needs Linux, but this is {sys.platform}")
    if options.preload and arguments["reload"]:
        sys.exit("--reload can't be combined with --preload, which imports the application only once")
    logging.basicConfig(level=logging.INFO, format=_logs.FORMAT)
    if arguments["reload"]:
        status = reloader.run(options)
    else:
        with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
            status = runner.run(Supervisor(options).run())
    if not _logs.flush():
        os._exit(status)  # A normal exit would wait for the blocked stream.
    sys.exit(status)
