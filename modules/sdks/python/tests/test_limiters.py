"""Limiters and background tasks neither fail, warn nor stall."""

import asyncio
from concurrent.futures import Future
from contextlib import asynccontextmanager
from random import Random

import concurrency
import pytest
from simulation import Execution
from test_branches import race, simulate
from test_replay_property import SEEDS

LIMITERS = [each for name, each in vars(concurrency).items() if name.startswith("with_")]
BACKGROUND = [concurrency.heartbeat, concurrency.ticker, concurrency.consumer, concurrency.watchdog]


@pytest.mark.parametrize("seed", sorted({*SEEDS, 295}))
def test_a_generated_limiter_runs_each_step_without_a_stall(seed):
    random = Random(seed)
    limiter, size, items = LIMITERS[seed % len(LIMITERS)], random.randint(1, 3), range(random.randint(3, 7))
    sleeps, adds, background = random.random() < 0.5, random.random() < 0.3, random.choice([None] * 4 + BACKGROUND)
    faults = {random.randrange(60): "crash" for _ in range(random.choice([0, 2]))}
    execution = Execution(faults=faults, seed=seed)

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
    assert (execution.outcome, execution.errors, execution.log) == ("completed", [], [])
    assert len(execution.times) == len(items) * (2 + adds) + adds
    assert execution.leased_seconds < 2.5 * execution.passes


@pytest.mark.parametrize("background", BACKGROUND)
@pytest.mark.parametrize("is_awaited", [True, False])
def test_a_background_task_delays_an_execution_by_five_seconds_without_a_warning(background, is_awaited):
    async def work(job):
        for _ in range(3):
            await job.astep("work", int)
            await job.asleep("rest", "1d")

    async def flow(job, world):
        async with concurrency.alongside(background) as task:
            await (race(work(job), task) if is_awaited else work(job))

    execution = simulate(flow)
    assert (execution.outcome, execution.passes, execution.log) == ("completed", 4, [])
    assert execution.leased_seconds < 6 and len(execution.background) <= 1


def test_a_heartbeat_can_return_a_value_when_it_is_stopped():
    async def flow(job, world):
        async def heartbeat():
            while not job.suspended:
                await asyncio.sleep(1)
            return "stopped"

        async with concurrency.alongside(heartbeat):
            await job.asleep("rest", "1d")

    assert simulate(flow).leased_seconds < 6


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


async def beside_in_group(work, background):
    async with asyncio.TaskGroup() as group:
        task = group.create_task(background)
        await asyncio.gather(work)
        task.cancel()


async def beside_in_gather(work, background):
    work, background = map(asyncio.create_task, (work, background))
    work.add_done_callback(lambda _: background.cancel())
    await asyncio.gather(work, background, return_exceptions=True)


async def beside_shielded(work, background):
    async with concurrency.alongside(lambda: background):
        await asyncio.shield(work)


@pytest.mark.parametrize("beside", [race, beside_in_group, beside_in_gather, beside_shielded])
@pytest.mark.parametrize("interval", [1, 30])
def test_a_heartbeat_can_use_its_job_and_be_awaited(beside, interval):
    async def flow(job, world):
        async def heartbeat():
            while True:
                job.progress(0.5)
                await asyncio.sleep(interval)

        await beside(job.await_for_event("paid", timeout="1d"), heartbeat())

    execution = simulate(flow, events={"paid": 1000})
    assert (execution.outcome, execution.log, round(execution.leased_seconds)) == ("completed", [], 5)


@pytest.mark.parametrize("form", ["with", "acquire", "wrapped"])
def test_a_global_semaphore_can_be_held_during_a_wait(monkeypatch, form):
    @asynccontextmanager
    async def permit():
        async with concurrency.shared:
            yield

    async def acquire(job, name):
        await concurrency.shared.acquire()
        try:
            await job.asleep(name, "1d")
        finally:
            concurrency.shared.release()

    async def enter(job, name):
        async with concurrency.shared if form == "with" else permit():
            await job.asleep(name, "1d")

    monkeypatch.setattr(concurrency, "shared", asyncio.Semaphore(2), raising=False)
    branch = acquire if form == "acquire" else enter
    execution = simulate(lambda job, _: asyncio.gather(*(branch(job, name) for name in "abcde")))
    assert (execution.outcome, execution.log, round(execution.leased_seconds)) == ("completed", [], 10)
