"""A loop that races two events with asyncio. As a program, it runs for some hours with whichever SDK it imports."""

import asyncio
import json
import sys
from contextlib import suppress

from scheduled_db import App, current_job, testing

app = App("reminders")
effects = []


async def event(name, timeout):
    with suppress(TimeoutError):
        await current_job().await_for_event(name, timeout=timeout)
        return name


@app.task(name="remind")
async def remind(timeouts: dict[str, str], rounds: int = 3) -> str | None:
    job = current_job()
    for number in range(rounds):
        tasks = [asyncio.create_task(event(*each)) for each in timeouts.items()]
        done, losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in losers:
            task.cancel()
        if winner := next(filter(None, (task.result() for task in done)), None):
            return winner
        await job.astep(f"remind {number}", effects.append, f"remind {number}")
    await job.astep("close", effects.append, "close")
    await job.asleep("retention", "10d")
    return await job.astep("delete", effects.append, "delete")


if __name__ == "__main__":
    testing.TestNode.reset = lambda _: None
    with testing.TestNode(sys.argv[1]) as node:
        node.advance(sys.argv[2])
    print(json.dumps(effects))
