"""An application with Sentry, `dictConfig` and a decimal context. Its events go to the file `events`."""

import asyncio
import ctypes
import decimal
import json
import logging.config
import os
import signal
import threading
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

import sentry_sdk

from scheduled_db import App


class FileTransport(sentry_sdk.Transport):
    """Like the real transport, loses what hasn't been flushed when its process ends."""

    def __init__(self):
        super().__init__()
        self.events, self.lock = [], threading.Lock()

    def capture_envelope(self, envelope):
        self.events.append(envelope.get_event())

    def flush(self, timeout, callback=None):
        with self.lock, open("events", "ab", buffering=0) as file:
            while self.events:
                file.write(json.dumps(self.events.pop(0)).encode() + b"\n")


app = App("monitored")
task = app.task(retry={"max_attempts": 1})
region = ContextVar("region")
logging.config.dictConfig({"version": 1})
sentry_sdk.init(transport=FileTransport(), auto_enabling_integrations=False, release="1", server_name="test")
sentry_sdk.set_tag("service", "shop")
decimal.getcontext().rounding = decimal.ROUND_HALF_UP


@app.on_process_start
async def connect():
    region.set("eu")


@app.middleware
@contextmanager
def signed_in(job):
    sentry_sdk.set_user({"id": job.id})
    try:
        yield
    finally:
        sentry_sdk.set_user(None)


@task
def fail(tag):
    sentry_sdk.set_tag(tag, "set")
    rounded = round(decimal.Decimal("2.665"), 2)
    decimal.getcontext().rounding = decimal.ROUND_DOWN
    raise ValueError(f"{rounded} {region.get()}")


@task
async def afail(tag):
    fail(tag)


@task
def hang():
    while True:
        with suppress(BaseException):
            threading.Event().wait()


@task
async def wait():
    await asyncio.Event().wait()


@task
def crash():
    os.kill(os.getpid(), signal.SIGKILL)


@task
def hold_gil():
    Path("started").touch()
    ctypes.PyDLL(None).sleep(300)
