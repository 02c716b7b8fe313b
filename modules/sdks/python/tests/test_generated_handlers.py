"""Generated handlers have the effects of one uninterrupted run, and no deployment repeats one from before a wait.

The expected effects follow from when the test sent each event, and from which providers it let succeed. REPLAY_SEEDS
selects other seeds than the usual ones, as in REPLAY_SEEDS=0:500.
"""

import asyncio
import itertools
import math
import os
import re
from collections import defaultdict
from contextlib import nullcontext
from contextvars import ContextVar
from datetime import UTC, datetime
from functools import partial
from random import Random

import pytest
from simulation import HOUR, Execution
from support import as_handler, run_synchronously

from scheduled_db import JobFailure, StepFailedError
from scheduled_db._steps import patience
from scheduled_db._steps.failures import Failures
from scheduled_db._steps.handler_pass import HandlerPass
from scheduled_db._steps.history import History
from scheduled_db._steps.journal import time_of

SEEDS = range(*map(int, os.getenv("REPLAY_SEEDS", "0:6").split(":")))
DELAYS = [0, 0.001, 0.02, 0.1, 0.7, 1.5, 6, 10]
FAULTS = "failing reads, kills, outages"
NATIVE_JOINS = ("gather", "settled", "group")
# A join that collects exceptions would turn a failed read into another path.
can_reads_fail = ContextVar("can_reads_fail", default=True)


class Program:
    def __init__(self, random, is_async):
        self.random, self.numbers, self.is_async = random, itertools.count(), is_async
        # When each event is sent, how often each step or provider fails, and the steps that a deployment can change.
        self.sent_at, self.failures, self.steps = {}, {}, []
        # After the last wait, a shrinking list needs no `retire`.
        self.nodes = [*self.block(0, True), self.unsent("last")]

    def time(self):
        return self.random.randrange(200) * HOUR + 7 * next(self.numbers) + 1

    def block(self, depth, can_wait):
        return [self.node(depth, can_wait) for _ in range(self.random.randint(1, 1 if depth > 1 else 3))]

    def unsent(self, name):
        items = [f"{name} item {index}" for index in range(3)]
        self.failures |= {each: self.random.randrange(2) for each in items}
        return "unsent", name, items

    def node(self, depth, can_wait):
        random, name = self.random, f"n{next(self.numbers)}"
        nested = ["saga", "saga", "finally", "all", "all", *NATIVE_JOINS * self.is_async, *["choice"] * 2 * can_wait]
        kind = random.choice(["step", "step", "unsent", *["sleep", "sleep", "loop"] * can_wait, *nested * (depth < 3)])
        block = partial(self.block, depth + 1, can_wait and kind not in NATIVE_JOINS)
        if kind == "step":
            self.steps.append(name)
            self.failures[name] = random.choice([0, 0, 0, 1, 2])
        elif kind == "unsent":
            return self.unsent(name)
        elif kind == "loop":
            self.sent_at[f"{name}e"] = sorted(self.time() for _ in range(3))
            return kind, name, [random.random() < 0.5 for _ in range(3)]
        elif kind == "choice":
            events = [f"{name}e{index}" for index in range(random.randint(1, 2))]
            self.sent_at |= {each: self.time() for each in events if random.random() < 0.75}
            parts = {event: block() for event in [*events, None]}
            return kind, name, parts, random.randint(1, 80) * HOUR, random.random() < 0.3, random.randint(1, 3)
        elif kind == "saga":
            # With one try, it is a plain step that is declined. Most recover after the last try.
            tries = {f"{name}p{index}": random.choice([1, 3]) for index in range(random.choice([1, 3]))}
            self.failures |= {each: random.choice([0, 0, count - 1, count]) for each, count in tries.items()}
            return kind, name, tries, block(), block()
        elif kind == "finally":
            return kind, name, block()
        elif kind != "sleep":
            limits = random.choice([None, None, 1, 2]), random.choice([0, 0, 1, 2]) * self.is_async
            return kind, name, [block() for _ in range(random.randint(2, 3))], *limits
        return kind, name


class Trial:
    def __init__(self, seed, kind, conditions):
        self.program, self.kind, self.conditions = Program(Random(seed), kind == "coroutine"), kind, conditions
        random = self.random = Random(f"faults {seed}")
        self.deployed_at = random.randint(2, 8) if "deployments" in conditions else math.inf
        self.change = random.choice(["rename", "insert", "remove"]), random.choice(self.program.steps or [None])
        self.bad_reads = 4 * ("failing" in conditions)
        self.keys, self.done, self.repeated = defaultdict(set), [], []
        faults = {random.randrange(120): random.choice(["crash", "crash", "shutdown"]) for _ in range(8)}
        self.execution = Execution(
            events=self.program.sent_at,
            faults=faults if "kills" in conditions else {},
            queued=self.before_pass,
            seed=seed,
        )

    def before_pass(self):
        """Return the length of an outage. Other code runs in a new process, which remembers nothing."""
        if self.execution.passes + 1 == self.deployed_at or any(map(is_stop, self.execution.errors[-1:])):
            patience._proofs.clear()
        return self.random.uniform(0, 100 * HOUR) if "outages" in self.conditions and self.random.random() < 0.25 else 0

    @property
    def is_deployed(self):
        """A deployment is rolled back once it has stopped the execution."""
        return self.execution.passes >= self.deployed_at and not any(map(is_stop, self.execution.errors))

    async def read(self):
        if self.kind == "coroutine" and (seconds := self.random.choice(DELAYS)):
            await asyncio.sleep(seconds)

    def work(self, coroutine_function, *args):
        work = partial(coroutine_function, *args)
        return work if self.kind == "coroutine" else lambda: run_synchronously(work())

    async def effect(self, job, name, step):
        await self.read()
        self.keys[step].add(job.idempotency_key)
        if name in self.execution.before_wait:
            self.repeated.append(name)
        self.done.append(self.execution.effect(name, self.program.failures.get(name, 0)))
        return name

    async def act(self, job, limiter, name, step=None):
        async with limiter:
            assert await job.astep(step or name, self.work(self.effect, job, name, step or name)) == name

    async def between(self):
        if self.random.random() < 0.33:
            await self.read()
            if self.bad_reads and can_reads_fail.get() and self.random.random() < 0.1:
                self.bad_reads -= 1
                raise LookupError("a read has failed")

    async def run(self, job, limiter, nodes):
        for kind, name, *details in nodes:
            await self.between()
            if kind in ("all", *NATIVE_JOINS):
                await self.join(job, limiter, kind, *details)
            else:
                await getattr(self, f"run_{kind}")(job, limiter, name, *details)

    async def run_step(self, job, limiter, name):
        change = self.change[0] if self.change[1] == name and self.is_deployed else None
        if change == "insert":
            await self.act(job, limiter, "inserted")
        if change != "remove":
            await self.act(job, limiter, name, f"{name} renamed" if change == "rename" else name)

    async def run_sleep(self, job, limiter, name):
        await job.asleep(name, 7 * HOUR)

    async def run_unsent(self, job, limiter, name, items):
        if name != "last":
            job.retire(re.compile(f"^{name} item"))
        for item in [each for each in items if each not in self.done or each not in self.execution.effects]:
            await self.act(job, limiter, item)

    async def run_finally(self, job, limiter, name, nodes):
        is_read_failing = False
        try:
            await self.run(job, limiter, nodes)
        except (LookupError, ExceptionGroup):
            is_read_failing = True
            raise
        finally:
            # A task group also cancels this branch if a read fails in another.
            if not is_read_failing and not (self.kind == "coroutine" and self.is_cancelled_by_group(job)):
                await self.act(job, limiter, f"{name} cleanup")

    def is_cancelled_by_group(self, job):
        return asyncio.current_task().cancelling() and not job.suspended

    async def run_loop(self, job, limiter, name, uses_any):
        for number, is_any in enumerate(uses_any, 1):
            if is_any:
                value = (await job.await_for_any(name, [f"{name}e"], timeout="300d")).value
            else:
                value = await job.await_for_event(f"{name}e", timeout="300d")
            assert value == number
            await self.act(job, limiter, f"{name} got {value}")

    async def join(self, job, limiter, kind, blocks, concurrency, permits):
        limiter = asyncio.Semaphore(permits) if permits else limiter
        branches = [self.work(self.run, job, limiter, each) for each in blocks]
        if kind == "all":
            await job.aall(branches, concurrency=concurrency)
        elif kind == "group":
            async with asyncio.TaskGroup() as group:
                for each in branches:
                    group.create_task(each())
        else:
            token = can_reads_fail.set(can_reads_fail.get() and kind != "settled")
            joined = asyncio.gather(*(each() for each in branches), return_exceptions=kind == "settled")
            can_reads_fail.reset(token)
            assert await joined == [None] * len(branches) or job.suspended

    async def run_choice(self, job, limiter, name, parts, seconds, is_instant, rounds):
        for number in range(1, rounds + 1):
            timeout = datetime.fromtimestamp(seconds * number, UTC) if is_instant else seconds
            answer = await job.await_for_any(name, list(filter(None, parts)), timeout=timeout)
            assert answer.value == answer.event
            if answer.event:
                break
            await self.act(job, limiter, f"{name} remind {number}")
        await self.act(job, limiter, f"{name} {answer.event}")
        await self.run(job, limiter, parts[answer.event])

    async def provide(self, job, name, tries):
        await self.read()
        self.keys[name].add(job.idempotency_key)
        assert f"undo {name.partition('p')[0]}" not in self.execution.effects, "a provider ran after the undo"
        try:
            return self.execution.effect(name, self.program.failures[name])
        except ConnectionError:
            raise JobFailure("declined", final=tries == 1) from None

    async def run_saga(self, job, limiter, name, providers, afterward, instead):
        done = [name]
        try:
            for each, tries in providers.items():
                work = self.work(self.provide, job, each, tries)
                async with limiter:
                    assert await (job.astep if tries == 1 else job.atry_step)(each, work) == each
                done.append(each)
                await self.between()
        except StepFailedError as error:
            assert error.reason == "declined"
            for each in reversed(done):
                await self.act(job, limiter, f"undo {each}")
            afterward = instead
        await self.run(job, limiter, afterward)

    def expected(self, nodes):
        for kind, name, *details in nodes:
            if kind == "step":
                yield name
            elif kind == "unsent":
                yield from details[0]
            elif kind == "loop":
                yield from (f"{name} got {number}" for number in (1, 2, 3))
            elif kind == "finally":
                yield from [*self.expected(details[0]), f"{name} cleanup"]
            elif kind in ("choice", "saga"):
                yield from getattr(self, f"expected_{kind}")(name, *details)
            elif kind != "sleep":
                yield from itertools.chain(*map(self.expected, details[0]))

    def expected_choice(self, name, parts, seconds, is_instant, rounds):
        at, first = min((self.program.sent_at.get(each, math.inf), each) for each in parts if each)
        for number in range(1, rounds + 1):
            # Without a stored deadline, the event had arrived before the call.
            deadline = self.execution.steps.get((f"{name} (deadline)", number))
            relative = (
                time_of(deadline, "until")
                if deadline
                else time_of(self.execution.steps[f"{name} (decision)", number], "ended_at")
            )
            if at <= (seconds * number if is_instant else relative):
                break
            yield f"{name} remind {number}"
        else:
            first = None
        yield f"{name} {first}"
        yield from self.expected(parts[first])

    def expected_saga(self, name, providers, afterward, instead):
        for index, (each, tries) in enumerate(providers.items()):
            calls, failures = self.execution.effects.count(each), self.program.failures[each]
            assert calls >= min(tries, failures + 1), f"{each} was given up early"
            assert calls == min(tries, failures + 1) or self.may_repeat
            if calls <= failures:
                assert not set(list(providers)[index + 1 :]) & set(self.execution.effects)
                yield from (f"undo {done}" for done in [name, *list(providers)[:index]])
                afterward = instead
                break
        yield from self.expected(afterward)

    @property
    def may_repeat(self):
        """A step runs again if its worker is killed, or its task group cancels it, before it is stored."""
        return "kills" in self.conditions or "failing" in self.conditions

    def check(self):
        execution = self.execution
        execution.run(as_handler(self.kind, lambda job: self.run(job, nullcontext(), self.program.nodes)))
        errors = [each for each in execution.errors if not re.search("a read has failed|ConnectionError", each)]
        assert errors == [] or ("deployments" in self.conditions and len(errors) == 1 and is_stop(errors[0])), errors
        assert execution.outcome == "completed"
        assert self.repeated == [], "an effect from before a wait was repeated"
        changed = {"inserted", self.change[1]} if "deployments" in self.conditions else set()
        effects = [each for each in self.done if each not in changed and each in execution.effects]
        expected = [each for each in self.expected(self.program.nodes) if each not in changed]
        assert sorted(set(effects) if self.may_repeat else effects) == sorted(expected)
        assert all(len(keys) == 1 for keys in self.keys.values()), "an idempotency key has changed"
        assert [line for line in execution.log if not re.match("Try |The step ", line)] == []
        assert not execution.stalls or errors, "a pass has waited in vain"


def is_stop(error):
    return "nothing new has run" in error


def failures(seeds, kind, conditions):
    for seed in seeds:
        try:
            Trial(seed, kind, conditions).check()
        except (AssertionError, KeyError) as error:
            yield f"seed {seed}: {str(error)[:400]}"


@pytest.mark.parametrize("kind", ["function", "coroutine"])
@pytest.mark.parametrize("conditions", ["outages", FAULTS, "deployments"])
def test_generated_handlers_have_the_effects_of_an_uninterrupted_run(kind, conditions):
    found = list(failures(SEEDS, kind, conditions))
    assert not found, "\n".join([f"{len(found)} seeds failed", *found[:20]])


async def store_nothing(*_):
    return False


@pytest.mark.parametrize(
    ("owner", "rule", "fault", "conditions"),
    [
        (Failures, "act_on", store_nothing, "outages"),
        (HandlerPass, "idempotency_key", lambda self, _: self.lease.token, "outages"),
        (History, "obstacle", lambda *_: None, "deployments"),
    ],
)
def test_the_property_fails_without_a_rule(monkeypatch, owner, rule, fault, conditions):
    monkeypatch.setattr(owner, rule, fault)
    assert any(failures(range(300), "function", conditions))
