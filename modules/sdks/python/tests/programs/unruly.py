"""Handlers that test the supervisor."""

import asyncio
import ctypes
import multiprocessing
import os
import signal
import socket
import subprocess
import time
from contextlib import suppress
from pathlib import Path

from scheduled_db import App, StepFailedError, current_job

app = App("unruly")
kept = []
app.on_process_start(lambda: kept.append(os.getpid()))


def publish(name, text=""):
    Path(f"{name}.tmp").write_text(text)
    Path(f"{name}.tmp").rename(name)


@app.task
def pid(megabytes: int = 0) -> int:
    kept.append(b"x" * (megabytes << 20))
    return kept[0]


@app.task(retry={"max_attempts": 1})
def hold_gil() -> None:
    current_job().log("entering the library")
    publish("pids", f"{os.getpid()} {subprocess.Popen(['sleep', '300']).pid}")
    ctypes.PyDLL(None).sleep(300)


@app.task(retry={"max_attempts": 1})
def crash() -> None:
    current_job().log("last words")
    os.kill(os.getpid(), signal.SIGKILL)


@app.task(retry={"max_attempts": 1})
def receive() -> None:
    silent, _peer = socket.socketpair()
    try:
        silent.recv(1)
    finally:
        publish("cleaned", str(os.getpid()))


@app.task
def await_file(name: str) -> int:
    publish(f"awaiting-{name}")
    while not Path(name).exists():
        time.sleep(0.02)
    return os.getpid()


@app.task
async def forever() -> None:
    try:
        publish("started")
        await asyncio.Event().wait()
    finally:
        publish("cleaned")


@app.task
def pooled() -> list[int]:
    with multiprocessing.Pool(1) as pool:
        return pool.map(abs, [-1, -2])


@app.task
def insert_rows() -> int:
    from sqlalchemy import create_engine, text
    from sqlalchemy.orm import Session

    def insert(number: int) -> None:
        session.execute(text("insert into numbers values (:number)"), {"number": number})
        if number == 2:
            await_file("go")

    with Session(create_engine("sqlite://")) as session, session.begin():
        session.execute(text("create table numbers (number)"))
        for number in range(6):
            current_job().step(f"insert {number}", insert, number)
        return session.scalar(text("select count(*) from numbers"))


@app.task
def swallow() -> str:
    if Path("started").exists():
        return "finished"
    with suppress(BaseException):
        publish("started")
        await_file("never")
    return "interrupted"


@app.task
async def aswallow() -> str:
    if Path("started").exists():
        return "finished"
    with suppress(BaseException):
        await forever()
    return "interrupted"


@app.task
def list_sets(users: set[str]) -> list:
    def load() -> frozenset[str]:
        return frozenset(users)

    job = current_job()
    sets = [users, job.step("typed", load), untyped := job.step("untyped", lambda: set(users)), untyped - {"zed"}]
    listed = [str(hash("seed")), *map(list, sets)]
    first = job.step("first", lambda: listed)
    job.sleep("next process", 0)
    return [first, listed]


@app.task(retry={"max_attempts": 2, "initial_backoff": "100ms"})
def crash_in_steps() -> str:
    def work(name: str) -> None:
        if not Path(name).exists():
            publish(name)
            crash()

    for name in "abc":
        current_job().step(name, work, name)
    return "finished"


@app.task
def crash_in_saga() -> list[str]:
    def work(name: str) -> None:
        with open("saga", "a") as file:
            print(name, file=file)
        if not Path(name).exists():
            publish(name)
            crash()
        if name == "flight":
            raise ConnectionError

    job = current_job()
    try:
        job.try_step("flight", lambda: work("flight"), attempts=2)
    except StepFailedError:
        job.step("undo", work, "undo")
    job.wait_for_any("answer", ["paid"], timeout="1s")
    job.step("close", work, "close")
    return Path("saga").read_text().split()


@app.task
def note_attempt() -> None:
    with open("attempts", "a") as file:
        print(current_job().attempt, current_job().fence, file=file)


@app.task
def freeze_supervisor() -> None:
    """Stop the supervisor in the first job that was leased ahead. The leases of one poll share a fence."""
    note_attempt.function()
    if kept[-1] == (fence := f"fence {current_job().fence}") and not Path("frozen").exists():
        os.kill(os.getppid(), signal.SIGSTOP)
        publish("frozen", str(current_job().fence))
    kept.append(fence)
