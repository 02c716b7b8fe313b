"""Limiters and background tasks never fail a job, and delay it only where they might be reading."""

import asyncio
from concurrent.futures import Future
from functools import partial
from random import Random

import concurrency
import pytest
from simulation import DAY, Execution
from test_branches import race, simulate
from test_replay_property import SEEDS

LIMITERS = [each for name, each in vars(concurrency).items() if name.startswith("with_")]
BACKGROUND = [concurrency.heartbeat, concurrency.ticker, concurrency.consumer, concurrency.watchdog]


@pytest.mark.parametrize("seed", SEEDS)
def test_a_generated_limiter_runs_each_step_without_a_stall(seed):
    random = Random(seed)
    limiter, size, items = LIMITERS[seed % len(LIMITERS)], random.randint(1, 3), range(random.randint(3, 7))
    sleeps, adds, background = random.random() < 0.5, random.random() < 0.3, random.choice([None] * 4 + BACKGROUND)
    faults = {random.randrange(60): "crash" for _ in range(random.choice([0, 2]))}
    execution = Execution(faults=faults, has_marks=random.random() < 0.8, seed=seed)
    # The places at which a task can be left behind. A pool has its producers, its consumers and `join`.
    doubts = bool(background) + sleeps * {concurrency.with_tokens: 1, concurrency.with_consumers: 3}.get(limiter, 0)
    if sleeps and limiter is concurrency.with_tokens:
        limiter = partial(limiter, timeout=DAY)  # It must outlast the sleeps, as in an uninterrupted run.

    async def read():
        if random.random() < 0.7:
            await asyncio.sleep(random.random() / 50)

    async def handler(job):
        def step(name):
            return job.astep(name, execution.effect, name)

        async def work(item):
            await step(f"begin {item}")
            if is_deployed:
                await step(f"added {item}")
            if sleeps:
                await job.asleep(f"rest {item}", 1000 + item * 100)
            await step(f"end {item}")

        is_deployed = adds and execution.passes > 1
        async with concurrency.alongside(background or read):
            await limiter(size, items, read, work)
            if is_deployed:
                await step("added")
            for _ in range(2):
                await job.asleep("rest", "1d")

    execution.run(handler)
    assert (execution.outcome, execution.errors) == ("completed", [])
    assert all(doubts and "was suspended while" in each for each in execution.log)
    assert len(execution.times) == len(items) * (2 + adds) + adds
    if execution.has_marks or not doubts:
        assert execution.leased_seconds < 2.5 * execution.passes + 60 * (doubts and doubts + len(faults))
    else:
        assert execution.leased_seconds < 30 * execution.passes


@pytest.mark.parametrize("background", BACKGROUND)
@pytest.mark.parametrize("is_awaited", [True, False])
def test_a_background_task_delays_an_execution_once_and_is_logged(background, is_awaited):
    async def work(job):
        for _ in range(3):
            await job.astep("work", int)
            await job.asleep("rest", "1d")

    async def flow(job, world):
        async with concurrency.alongside(background) as task:
            await (race(work(job), task) if is_awaited else work(job))

    execution = simulate(flow)
    [line] = execution.log
    assert (execution.outcome, execution.passes, round(execution.leased_seconds)) == ("completed", 4, 60)
    assert f'"{background.__name__}"' in line


@pytest.mark.parametrize("kind", ["executor", "timer", "shared lock"])
def test_a_read_that_resembles_a_blocked_branch_delays_the_suspension(kind):
    async def flow(job, world):
        async def ask():
            if kind == "shared lock":
                world.loop.call_later(10, (semaphore := asyncio.Semaphore(0)).release)
                async with semaphore:
                    pass
            elif kind == "executor":
                world.loop.call_soon(lambda: world.loop.call_later(10, read.set_result, None))
                await asyncio.wrap_future(read := Future())
            else:
                world.loop.call_later(10, (read := world.loop.create_future()).set_result, None)
                await read
            await job.astep("ask", world.effect, "ask")

        await asyncio.gather(ask(), job.asleep("rest", "1d"))

    assert simulate(flow).times["ask"] < 11
