import os
import random
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from scheduled_db import current_job

PROGRAMS = Path(__file__).parent / "programs"
SOURCES = Path(__file__).parents[1] / "src"
PATIENCE = 120


def until(condition):
    deadline = time.monotonic() + PATIENCE
    while not (value := condition()):
        assert time.monotonic() < deadline, "the condition never became true"
        time.sleep(0.05)
    return value


def free_ports(count):
    """Return ports below the ephemeral range, where no outgoing connection can take them first."""
    ports = set()
    while len(ports) < count:
        with suppress(OSError), socket.create_server(("127.0.0.1", random.randrange(24000, 25000))) as server:
            ports.add(server.getsockname()[1])
    return list(ports)


def is_alive(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except OSError:
        return False


def python(*arguments, url, **options):
    environment = os.environ | {"PYTHONPATH": f"{SOURCES}:{PROGRAMS}", "SCHEDULED_DB_URL": url, "SCHEDULED_DB": url}
    return subprocess.Popen([sys.executable, *arguments], env=environment, **options)


def execution_of(app, handle):
    [listed] = app.request("GET", f"/jobs/{handle.id}/executions")["executions"]
    return app.executions.get(listed["execution_id"])


class SynchronousJob:
    """Has the asynchronous methods of a job, but calls the synchronous ones."""

    def __getattr__(self, name):
        async def call(*args, **kwargs):
            return getattr(current_job(), name[1:])(*args, **kwargs)

        return call if name.startswith("a") and hasattr(current_job(), name[1:]) else getattr(current_job(), name)


def run_synchronously(coroutine):
    try:
        coroutine.send(None)
    except StopIteration as end:
        return end.value
    raise AssertionError("a synchronous handler has awaited something")


def as_handler(kind, flow):
    """Turn a coroutine function that takes a job into a handler of the kind "function" or "coroutine"."""

    async def coroutine(job):
        return await flow(job)

    return coroutine if kind == "coroutine" else lambda _: run_synchronously(flow(SynchronousJob()))


def branches_of(kind, *functions):
    """Turn coroutine functions into branches for that kind of handler."""
    return functions if kind == "coroutine" else [lambda each=each: run_synchronously(each()) for each in functions]
