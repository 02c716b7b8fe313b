"""The ways in which applications limit their concurrency, and the tasks that they run in the background."""

import asyncio
import itertools
from contextlib import asynccontextmanager, suppress


async def _with_permits(permit, items, read, work):
    async def branch(item):
        await read()
        async with permit():
            await read()
            await work(item)

    await asyncio.gather(*map(branch, items))


async def with_semaphore(size, items, read, work):
    semaphore = asyncio.Semaphore(size) if size > 1 else asyncio.Lock()
    await _with_permits(lambda: semaphore, items, read, work)


async def with_tokens(size, items, read, work):
    @asynccontextmanager
    async def permit():
        async with asyncio.timeout(30):
            await tokens.put(None)
        try:
            yield
        finally:
            tokens.get_nowait()

    tokens = asyncio.Queue(size)
    await _with_permits(permit, items, read, work)


async def with_workers(size, items, read, work):
    async def worker():
        for item in remaining:
            await read()
            await work(item)
            await read()

    remaining = iter(items)
    await asyncio.gather(*(worker() for _ in range(size)))


async def with_consumers(size, items, read, work):
    async def produce(item):
        await read()
        await queue.put(item)

    async def consume():
        while True:
            await work(await queue.get())
            await read()
            queue.task_done()

    queue = asyncio.Queue(2)
    async with asyncio.TaskGroup() as group:
        consumers = [group.create_task(consume()) for _ in range(size)]
        await asyncio.gather(*map(produce, items))
        await queue.join()
        for each in consumers:
            each.cancel()


async def with_window(size, items, read, work):
    async def branch(item):
        await read()
        await work(item)
        await read()

    pending = set()
    for item in items:
        if len(pending) == size:
            _, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
        pending.add(asyncio.create_task(branch(item)))
    await asyncio.gather(*pending)


async def with_completion_order(size, items, read, work):
    async def branch(item):
        await read()
        async with semaphore:
            await work(item)
        await read()

    semaphore = asyncio.Semaphore(size)
    for each in asyncio.as_completed([asyncio.create_task(branch(item)) for item in items]):
        await each


async def heartbeat():
    for _ in itertools.count():
        await asyncio.wait_for(asyncio.sleep(0.1), 1)
        await asyncio.sleep(5)


async def ticker():
    stop = asyncio.Event()
    while not stop.is_set():
        with suppress(TimeoutError):
            await asyncio.wait_for(stop.wait(), 0.2)


async def consumer():
    queue = asyncio.Queue()
    while True:
        await queue.get()


async def watchdog():
    await asyncio.sleep(600)


@asynccontextmanager
async def alongside(background):
    task = asyncio.create_task(background())
    try:
        yield task
    finally:
        task.cancel()
