"""An application that uses only the Python SDK of release 1.3. Its races stay suspended while nodes are replaced.

The arguments are the application's name, the receiver's URL and the nodes' URLs. See ReleasedClients.
"""

import asyncio
import sys
import time
from collections import defaultdict
from pathlib import Path

from scheduled_db import App, current_job

name, _, *urls = sys.argv[1:]
app = App(name, url=urls)
effects = defaultdict(list)


@app.task(name="order")
async def order() -> None:
    job = current_job()
    events = {asyncio.ensure_future(job.await_for_event(each, bool, timeout="1d")): each for each in ("ship", "cancel")}
    [winner], [loser] = await asyncio.wait(events, return_when=asyncio.FIRST_COMPLETED)
    loser.cancel()
    await job.astep(f"do-{events[winner]}", effects[job.id].append, events[winner])
    await job.await_for_event("close", bool, timeout="1d")
    await job.astep("do-close", effects[job.id].append, "close")


def await_suspension(handle, steps):
    print(f"waiting until {handle.id} is suspended after {steps} steps")
    while len(effects[handle.id]) < steps or not list(app.executions.list(job=handle.id, status="sleeping")):
        time.sleep(0.2)


def decide(handle):
    """Let the second branch win, so that a replay in the order of the calls would be wrong."""
    handle.send_event("cancel", True)
    await_suspension(handle, 1)


def begin():
    """Return an open race and a decided one."""
    undecided, decided = order.enqueue(), order.enqueue()
    await_suspension(undecided, 0)
    decide(decided)
    return undecided, decided


def finish(undecided, decided):
    decide(undecided)
    for handle in undecided, decided:
        handle.send_event("ship", True)
        handle.send_event("close", True)
        handle.result(timeout=120)
        assert effects[handle.id] == ["cancel", "close"], (handle.id, effects[handle.id])


with app.worker():
    throughout, previous = begin(), begin()
    while not Path("stop").exists():
        current = begin()
        finish(*previous)
        previous = current
        print("round")
        time.sleep(1)
    finish(*previous)
    finish(*throughout)
