"""The Python application of ServiceFailoverSoak. Application describes its output."""

import asyncio
import os
import time
from concurrent.futures import ThreadPoolExecutor

from scheduled_db import App, current_job

app = App("python")


def record(event, detail):
    os.write(1, f"{time.time_ns() // 1_000_000} {event} {detail}\n".encode())


@app.task(name="plain")
def plain():
    record("ran", current_job().id)


def enqueue():
    try:
        record("enqueued", plain.enqueue().id)
    except Exception as error:
        record("threw", repr(error))


async def main():
    threads = ThreadPoolExecutor(64)
    async with app.worker():
        while True:
            threads.submit(enqueue)
            await asyncio.sleep(0.25)


asyncio.run(main())
