"""Generated handlers have the effects of one uninterrupted run, at the same times.

REPLAY_SEEDS selects other seeds than the usual ones, as in REPLAY_SEEDS=0:20000.
"""

import asyncio
import itertools
import os
from random import Random

import pytest
from concurrency import alongside, consumer, heartbeat, with_semaphore, with_workers
from simulation import DAY, HOUR, Execution, now, run_virtually

from scheduled_db._steps.handler_pass import HandlerPass
from scheduled_db._steps.inference.activity import Activity
from scheduled_db._steps.inference.order import Order

SEEDS = range(*map(int, os.getenv("REPLAY_SEEDS", "0:60").split(":")))
# Replays make an execution late, by less than this. Programs with closer races are discarded.
MARGIN = 6 * HOUR


class Program:
    def __init__(self, random):
        self.random, self.numbers, self.events = random, itertools.count(), {}
        self.deployed_at = self.duration() * 2 if random.random() < 0.4 else None
        self.operations = [*self.block(2), *self.block(1), self.wait(), ("step", "end")]

    def duration(self):
        return self.random.randrange(DAY, 100 * DAY)

    def wait(self):
        name = f"wait{next(self.numbers)}"
        if self.random.random() < 0.5:
            return "sleep", name, self.duration()
        self.events[name] = self.random.choice([0, self.duration(), self.duration(), 3 * self.duration()])
        return "event", name, self.duration(), self.random.choice([1, 1, 3])

    def block(self, depth):
        return [self.operation(depth) for _ in range(self.random.randint(bool(depth), 2))]

    def operation(self, depth):
        kinds = ["step", "wait", "nested", "flaky", "fallback", "timeout", "loop"]
        # After a deployment, a step that lost a sprint before it was called can look like an added one.
        kinds += ["added", "removed"] * 2 if self.deployed_at else ["sprint"]
        kinds += ["race", "race", "race", "eager", "gather", "group", "limited", "pool", "background"] * depth
        kind = self.random.choice(kinds)
        name, count = f"{kind}{next(self.numbers)}", self.random.randint(2, 3)
        if kind in ("race", "eager"):
            branches = [[self.wait(), *self.block(depth - 1)] for _ in range(count)]
            return kind, name, branches, self.random.random() < 0.5
        if kind == "background":
            return kind, name, [*self.block(depth - 1), self.wait()], self.random.choice([heartbeat, consumer])
        if kind == "pool":
            return kind, name, self.random.choice([with_semaphore, with_workers]), count - 1
        if kind in ("gather", "group", "limited"):
            branches = [[*self.block(depth - 1), self.wait(), *self.block(0)] for _ in range(count)]
            # A failure would release the semaphore early, as it does without this library.
            return "gather" if kind == "limited" and "flaky" in str(branches) else kind, name, branches
        return self.wait() if kind == "wait" else (kind, name)


class Interpreter:
    """One pass of a program. `world` records its effects, and `delay` returns the length of each read and step."""

    def __init__(self, job, world, delay, is_deployed=False):
        self.job, self.world, self.delay = job, world, delay
        self.is_deployed = is_deployed
        self.has_tie = False

    async def read(self):
        if seconds := self.delay():
            await asyncio.sleep(seconds)

    async def work(self, name, fails=0):
        await self.read()
        return self.world.effect(name, fails)

    async def step(self, name, fails=0):
        assert await self.job.astep(name, self.work, name, fails) == name

    async def block(self, operations):
        for operation in operations:
            await self.read()
            await self.apply(*operation)
        await self.read()

    async def limited(self, operations, semaphore):
        async with semaphore:
            await self.block(operations)

    async def apply(self, kind, name, *details):
        match kind:
            case "step" | "flaky":
                await self.step(name, fails=kind == "flaky")
            case "added" | "removed":
                if bool(self.is_deployed) == (kind == "added"):
                    await self.step(f"?{name}")
            case "nested":
                await self.job.astep(name, self.step, f"{name}.inner")
            case "loop":
                for index in range(2):
                    assert await self.job.astep(name, self.work, f"{name}.{index}") == f"{name}.{index}"
            case "fallback" | "timeout":
                await self.fall_back(name, kind == "timeout")
            case "sleep":
                await self.job.asleep(name, *details)
            case "event":
                await self.remind(name, *details)
            case "gather":
                await asyncio.gather(*map(self.block, details[0]))
            case "limited":
                await asyncio.gather(*map(self.limited, details[0], itertools.repeat(asyncio.Semaphore(2))))
            case "pool":
                await details[0](details[1], [f"{name}.{index}" for index in range(4)], self.read, self.step)
            case "background":
                async with alongside(details[1] if self.job is not self.world else consumer):
                    await self.block(details[0])
            case "group":
                async with asyncio.TaskGroup() as group:
                    for each in details[0]:
                        group.create_task(self.block(each))
                        await self.read()
            case "race" | "eager":
                await self.race(name, *details, reads=kind == "eager")
            case "sprint":
                await self.sprint(name)

    async def remind(self, name, timeout, tries):
        for index in range(tries):
            try:
                return await self.job.await_for_event(name, timeout=timeout)
            except TimeoutError:
                await self.step(f"{name}.remind{index}")

    async def fall_back(self, name, hangs):
        async def primary():
            if name in self.world.times:
                return self.world.effect(f"{name}.both")
            await asyncio.sleep(20 * hangs)
            raise PermissionError

        try:
            async with asyncio.timeout(5):
                await self.job.astep(f"{name}.primary", primary)
        except (PermissionError, TimeoutError):
            await self.read()
            await self.step(name)

    async def first(self, tasks, cancels):
        done, losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
        for task in losers if cancels else ():
            task.cancel()
        return min(map(tasks.index, done))

    async def race(self, name, branches, cancels, reads):
        tasks = []
        for each in branches:
            tasks.append(asyncio.create_task(self.block(each)))
            if reads:
                await self.read()
        # Once two branches have passed their first waits at once, the lengths of their reads would decide.
        self.has_tie |= sum(self.world.events.get(each[0][1], now() + 1) <= now() for each in branches) > 1
        winner = await self.first(tasks, cancels)
        await self.read()
        await self.step(f"{name}.won{winner}")

    async def sprint(self, name):
        """Race two steps. Either may win, but only one."""

        async def branch(index):
            await self.read()
            await self.step(f"?{name}.{index}")

        winner = await self.first([asyncio.create_task(branch(index)) for index in range(2)], int(name[-1]) % 2)
        await self.step(f"{name}={winner}")


class UninterruptedRun:
    """Stands in for the job and the world, with nothing but asyncio."""

    def __init__(self, program):
        self.events, self.times = program.events, {}
        self.instants = [0, *filter(None, self.events.values())]
        interpreter = Interpreter(self, self, lambda: 0)
        run_virtually(interpreter.block(program.operations))
        gaps = [later - earlier for earlier, later in itertools.pairwise(sorted(self.instants))]
        self.is_close = interpreter.has_tie or min(gaps, default=MARGIN) < MARGIN

    def effect(self, name, fails=0):
        self.times[name] = now()
        return name

    async def astep(self, name, work, *args):
        return await work(*args)

    async def asleep(self, name, seconds):
        self.instants.append(now() + seconds)
        await asyncio.sleep(seconds)

    async def await_for_event(self, name, timeout):
        self.instants.append(now() + timeout)
        await asyncio.wait_for(asyncio.sleep(self.events[name] - now()), timeout)


def compared(times):
    return sorted((name.partition("=")[0], at) for name, at in times.items() if not name.startswith("?"))


def check(seed):
    random = Random(seed)
    while (expected := UninterruptedRun(program := Program(random))).is_close:
        pass
    faults = {random.randrange(150): random.choice(["crash", "shutdown"]) for _ in range(random.choice([0, 3, 10]))}
    execution = Execution(events=program.events, faults=faults, seed=seed)

    async def handler(job):
        # A warm worker reads from its caches.
        hits, longest = random.choice([0, 0.5, 0.8, 1]), random.choice([0.05, 1, 10, 10])
        delay = lambda: 0 if random.random() < hits else random.uniform(0, longest)  # noqa: E731
        is_deployed = program.deployed_at and now() > program.deployed_at
        await Interpreter(job, execution, delay, is_deployed).block(program.operations)

    execution.run(handler)
    assert [each for each in execution.errors if "flaky" not in each] == []
    assert execution.outcome == "completed"
    actual, wanted = compared(execution.times), compared(expected.times)
    assert [name for name, _ in actual] == [name for name, _ in wanted]
    assert dict(actual) == pytest.approx(dict(wanted), abs=MARGIN)
    assert not execution.stalls
    if not program.deployed_at and not execution.errors:
        assert [line for line in execution.log if line.startswith("The handler")] == []


def failures(seeds):
    for seed in seeds:
        try:
            check(seed)
        except AssertionError as error:
            yield f"seed {seed}: {error}"


def test_generated_handlers_have_the_effects_of_an_uninterrupted_run():
    found = list(failures(SEEDS))
    assert not found, "\n".join(found[:20])


@pytest.mark.parametrize(
    ("owner", "rule", "result"),
    [
        (Order, "is_due", True),
        (Order, "is_next", True),
        (Activity, "busy", []),
        (HandlerPass, "handle_failures", None),
    ],
)
def test_the_property_fails_without_a_rule(monkeypatch, owner, rule, result):
    monkeypatch.setattr(owner, rule, lambda *_, **__: result)
    assert any(failures(range(1000)))
