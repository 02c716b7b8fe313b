"""Generated handlers that use `try_step`, `wait_for_any` and joins have the effects of one uninterrupted run.

The expected effects follow from when the test sent each event, and from which providers it let succeed. REPLAY_SEEDS
selects other seeds than the usual ones, as in REPLAY_SEEDS=0:500.
"""

import asyncio
import itertools
import math
import os
import re
from collections import defaultdict
from datetime import UTC, datetime
from functools import partial
from random import Random

import pytest
from simulation import HOUR, Execution
from support import as_handler, run_synchronously

from scheduled_db import StepFailedError
from scheduled_db._steps import any_event
from scheduled_db._steps.handler_pass import HandlerPass
from scheduled_db._steps.journal import time_of
from scheduled_db._steps.tries import Tries

SEEDS = range(*map(int, os.getenv("REPLAY_SEEDS", "0:12").split(":")))
DELAYS = [0, 0.001, 0.02, 0.1, 0.7, 1.5, 6, 10]
ALL_FAULTS = "failing reads, kills, outages, deployments"
# After a join, the inference can't tell a deployment that replaces a step from a race, and names both causes.
REPLACED_STEP = r'The handler called "[\w ]+ changed" where an earlier pass called "[\w ]+ changed"\.'


class Program:
    def __init__(self, random, has_joins):
        self.random, self.numbers, self.has_joins = random, itertools.count(), has_joins
        # When each event is sent, and how often each provider fails.
        self.sent_at, self.failures = {}, {}
        self.add_event("shared")
        self.nodes = self.block(0)

    def add_event(self, name):
        if self.random.random() < 0.75:
            self.sent_at[name] = self.random.randrange(200) * HOUR + 7 * (len(self.sent_at) + 1)
        return name

    def block(self, depth):
        return [self.node(depth) for _ in range(1 if depth > 1 else self.random.randint(1, 3))]

    def node(self, depth):
        random, name = self.random, f"n{next(self.numbers)}"
        kinds = ["choice", "choice", "saga", "saga", *["gather", "group"] * self.has_joins]
        kind = random.choice(["step", "sleep", *kinds * (depth < 3)])
        if kind == "choice":
            events = [self.add_event(f"{name}e{index}") for index in range(random.randint(1, 2))]
            events += ["shared"] * (random.random() < 0.3)
            parts = {event: self.block(depth + 1) for event in [*events, None]}
            return kind, name, parts, random.randint(1, 80) * HOUR, random.random() < 0.3, random.randint(1, 3)
        if kind == "saga":
            providers = [f"{name}p{index}" for index in range(random.choice([1, 3]))]
            # Most providers recover right after the last try, so that a further one would show.
            self.failures |= {each: random.choice([0, 0, 1, 2, 3, 3]) for each in providers}
            return kind, name, providers, self.block(depth + 1), self.block(depth + 1)
        if kind in ("gather", "group"):
            return kind, name, [self.block(depth + 1) for _ in range(random.randint(2, 3))]
        return kind, name


class Trial:
    def __init__(self, seed, kind, conditions):
        self.program, self.kind, self.conditions = Program(Random(seed), kind == "coroutine"), kind, conditions
        random = self.random = Random(f"faults {seed}")
        self.deployed_at = random.randint(2, 11) if "deployments" in conditions else math.inf
        self.bad_reads = 4 * ("failing" in conditions)
        self.changes, self.keys = defaultdict(lambda: random.randrange(12)), defaultdict(set)
        faults = {random.randrange(120): random.choice(["crash", "crash", "shutdown"]) for _ in range(8)}
        self.execution = Execution(
            events=self.program.sent_at,
            faults=faults if "kills" in conditions else {},
            queued=lambda: random.uniform(0, 100 * HOUR) if "outages" in conditions and random.random() < 0.25 else 0,
            seed=seed,
        )

    async def read(self):
        if self.kind == "function":
            self.execution.loop.now += self.random.choice(DELAYS)
        elif seconds := self.random.choice(DELAYS):
            await asyncio.sleep(seconds)

    def work(self, coroutine_function, *args):
        work = partial(coroutine_function, *args)
        return work if self.kind == "coroutine" else lambda: run_synchronously(work())

    async def effect(self, name):
        await self.read()
        return self.execution.effect(name)

    async def act(self, job, name):
        assert await job.astep(name, self.work(self.effect, name)) == name

    async def provide(self, job, name):
        await self.read()
        self.keys[name].add(job.idempotency_key)
        return self.execution.effect(name, self.program.failures[name])

    async def between(self, job, place):
        is_old = self.execution.passes < self.deployed_at
        if "deployments" in self.conditions and self.changes[place] == is_old:
            await job.astep(f"{place} changed", self.work(self.read))
        elif self.random.random() < 0.33:
            await self.read()
            if self.bad_reads and self.random.random() < 0.1:
                self.bad_reads -= 1
                raise LookupError("a read has failed")

    async def run(self, job, nodes):
        for kind, name, *details in nodes:
            await self.between(job, name)
            if kind == "step":
                await self.act(job, name)
            elif kind == "sleep":
                await job.asleep(name, 7 * HOUR)
            elif kind == "gather":
                await asyncio.gather(*(self.run(job, each) for each in details[0]))
            elif kind == "group":
                async with asyncio.TaskGroup() as group:
                    for each in details[0]:
                        group.create_task(self.run(job, each))
            else:
                await (self.choose if kind == "choice" else self.book)(job, name, *details)

    async def choose(self, job, name, parts, seconds, is_instant, rounds):
        for number in range(1, rounds + 1):
            timeout = datetime.fromtimestamp(seconds * number, UTC) if is_instant else seconds
            answer = await job.await_for_any(name, list(filter(None, parts)), timeout=timeout)
            assert answer.value == answer.event
            if answer.event:
                break
            await self.act(job, f"{name} remind {number}")
        await self.act(job, f"{name} {answer.event}")
        await self.run(job, parts[answer.event])

    async def book(self, job, name, providers, afterward, instead):
        done = [name]
        try:
            for each in providers:
                # A deployment also raises the number of tries, which must not revive a step that was given up.
                attempts = 3 if self.execution.passes < self.deployed_at else 5
                assert await job.atry_step(each, self.work(self.provide, job, each), attempts=attempts) == each
                done.append(each)
                await self.between(job, f"{each} after")
        except StepFailedError:
            for each in reversed(done):
                await self.act(job, f"undo {each}")
            afterward = instead
        await self.run(job, afterward)

    def expected(self, nodes):
        for kind, name, *details in nodes:
            if kind == "step":
                yield name
            elif kind in ("gather", "group"):
                yield from itertools.chain(*map(self.expected, details[0]))
            elif kind != "sleep":
                yield from (self.expected_choice if kind == "choice" else self.expected_booking)(name, *details)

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

    def expected_booking(self, name, providers, afterward, instead):
        for index, each in enumerate(providers):
            calls, failures = self.execution.effects.count(each), self.program.failures[each]
            assert calls >= min(3, failures + 1), f"{each} was given up early"
            assert calls == min(3, failures + 1) or self.conditions not in ("slow reads", "outages")
            if calls <= failures:
                assert not set(providers[index + 1 :]) & set(self.execution.effects)
                yield from (f"undo {done}" for done in [name, *providers[:index]])
                afterward = instead
                break
        yield from self.expected(afterward)

    def check(self):
        execution = self.execution.run(as_handler(self.kind, lambda job: self.run(job, self.program.nodes)))
        assert [each for each in execution.errors if "a read has failed" not in each] == []
        assert execution.outcome == "completed"
        effects = [each for each in execution.effects if each not in self.program.failures]
        # A step runs again if its worker is killed, or its task group cancels it, before it is stored.
        may_repeat = "kills" in self.conditions or "failing" in self.conditions
        assert sorted(set(effects) if may_repeat else effects) == sorted(self.expected(self.program.nodes))
        assert all(len(keys) == 1 for keys in self.keys.values()), "an idempotency key has changed"
        assert [line for line in execution.log if not re.match(f"Try |The step |{REPLACED_STEP}", line)] == []
        assert not execution.stalls and not execution.background


def failures(seeds, kind, conditions):
    for seed in seeds:
        try:
            Trial(seed, kind, conditions).check()
        except (AssertionError, KeyError) as error:
            yield f"seed {seed}: {str(error)[:400]}"


@pytest.mark.parametrize("kind", ["function", "coroutine"])
@pytest.mark.parametrize("conditions", ["slow reads", *ALL_FAULTS.split(", "), ALL_FAULTS])
def test_generated_handlers_have_the_effects_of_an_uninterrupted_run(kind, conditions):
    found = list(failures(SEEDS, kind, conditions))
    assert not found, "\n".join([f"{len(found)} seeds failed", *found[:20]])


def accept_late_events(monkeypatch):
    monkeypatch.setattr(any_event, "time_of", lambda *args: 0 if args[1] == "ended_at" else time_of(*args))


def forget_the_last_try(monkeypatch):
    def after(self, failed, original=Tries.after):
        failed.record.update(last=self._number >= self._attempts, delay_ms=1000)
        return original(self, failed)

    monkeypatch.setattr(Tries, "after", after)


def change_the_key(monkeypatch):
    monkeypatch.setattr(HandlerPass, "idempotency_key", lambda self, _: str(self.lease.token))


@pytest.mark.parametrize("kind", ["function", "coroutine"])
@pytest.mark.parametrize("plant", [accept_late_events, forget_the_last_try, change_the_key])
def test_the_property_fails_without_a_rule(monkeypatch, plant, kind):
    plant(monkeypatch)
    assert any(failures(range(300), kind, ALL_FAULTS))
