"""What a deployment may change. Each pass after the first runs the new code, until an error causes a rollback."""

import asyncio
import re
import threading
from contextlib import suppress
from functools import partial

import pytest
from simulation import Execution
from support import as_handler, branches_of

from scheduled_db import JobFailure, StepFailedError


def deploy(kind, old, new):
    """Run two programs of letters: a lowercase one is a step, and an uppercase one is a sleep."""
    execution = Execution()

    async def flow(job):
        for name in (new if job.fence > 1 and not execution.errors else old).split():
            if name[0] == "-":
                job.retire(name[1:])
            else:
                await (job.asleep(name, "1h") if name.isupper() else job.astep(name, execution.effect, name))

    return execution.run(as_handler(kind, flow))


@pytest.mark.parametrize(
    ("new", "effects"),
    [
        ("a b W d c", "abdc"),
        ("b a W c", "abc"),
        ("a b c", "abc"),
        ("a b d W c", "abdc"),
        ("-a b W c", "abc"),
        ("a", "ab"),
    ],
)
def test_a_safe_change_continues(kind, new, effects):
    execution = deploy(kind, "a b W c", new)
    assert ("".join(execution.effects), execution.errors) == (effects, [])


@pytest.mark.parametrize(
    ("new", "reached", "missing"),
    [("a x W c", "x", "b"), ("x a b W c", "x", "a"), ("b W c", "c", "a"), ("a b a W c", "a", "W")],
)
def test_an_unsafe_change_stops_at_once_and_continues_after_a_rollback(kind, new, reached, missing):
    execution = deploy(kind, "a b W c", new)
    [error] = execution.errors
    assert f'reached the step "{reached}" before the stored "{missing}"' in error
    assert (execution.effects, execution.outcome, execution.leased_seconds < 1) == (list("abc"), "completed", True)


def test_a_step_that_a_retry_has_passed_by_never_becomes_history(kind, effect):
    async def flow(job):
        await job.astep(f"note {job.attempt}", int)
        await job.astep("charge", effect, "charge", 1)
        await job.asleep("night", "8h")
        await job.astep("ship", effect, "ship")

    assert len(Execution().run(as_handler(kind, flow)).errors) == 1


def test_a_skipped_step_is_history_again_once_a_pass_has_reached_it(effect):
    def flow(job):
        if job.fence in (1, 3) or job.fence > 4:
            job.step("a", int)
        job.step("b", effect, "b", 1)
        for name in "xyz":
            job.sleep(name, "1h")

    assert 'before the stored "a"' in Execution().run(flow).errors[1]


@pytest.mark.parametrize("is_new", [False, True])
def test_changed_is_true_only_in_executions_that_began_with_it(kind, effect, is_new):
    async def flow(job):
        if (is_new or job.fence > 1) and await job.achanged("tip") and await job.achanged("x" * 200):
            await job.astep("tip", effect, "tip")
        await job.astep("pay", effect, "pay")
        await job.asleep("night", "8h")
        await job.astep("ship", effect, "ship")

    assert Execution().run(as_handler(kind, flow)).errors == []
    assert effect == ["tip"] * is_new + ["pay", "ship"]


def test_changed_must_precede_all_steps():
    execution = Execution(max_attempts=2).run(lambda job: [job.step("a", int), job.changed("tip")])
    assert ["at the top of the handler" in each for each in execution.errors] == [True, True]


def test_a_pattern_retires_the_steps_of_a_list(effect):
    def flow(job):
        job.retire(re.compile("^send-"))
        for user in [each for each in "ab" if each not in effect]:
            job.step(f"send-{user}", effect, user)
        job.sleep("night", "8h")
        job.step("report", effect, "report")

    assert Execution().run(flow).errors == []


def test_steps_that_the_sdk_adds_are_not_history_even_with_long_names():
    def decline():
        raise JobFailure("declined")

    def flow(job):
        name = "x" * 200
        job.step(name + "a", job.step, "inner", int)
        with suppress(StepFailedError):
            job.try_step(name, decline, attempts=2)
        job.wait_for_any(name, ["paid"], timeout="1h")
        job.step(name + "a", int)

    assert Execution().run(flow).errors == []


def test_a_step_that_a_branch_has_stored_during_the_wait_of_another_is_history(kind):
    execution = Execution()

    async def flow(job):
        async def send():
            await job.astep("first", int)
            await job.astep("new" if job.fence == 2 else "old", execution.effect, "send")

        await job.aall(branches_of(kind, partial(job.asleep, "night", "8h"), send))

    [error] = execution.run(as_handler(kind, flow)).errors
    assert ('before the stored "old"' in error, execution.effects, execution.stalls) == (True, ["send"], 0)


@pytest.mark.parametrize("is_renamed", [False, True])
def test_a_held_step_frees_its_permit_for_the_history(is_renamed):
    execution = Execution()

    async def flow(job):
        limiter = asyncio.Semaphore(1)

        async def act(name):
            async with limiter:
                await job.astep(name, execution.effect, name)

        async def early():
            await job.asleep("night", "8h")
            await act("late")

        async def slow():
            await asyncio.sleep(0.5)
            await act("renamed" if is_renamed and job.fence == 2 else "early")

        await job.aall([early, slow])

    execution.run(flow)
    assert (execution.effects, len(execution.errors), execution.stalls) == (["early", "late"], is_renamed, 0)


def test_a_held_step_of_a_function_frees_its_permit_for_the_history(effect):
    def flow(job):
        limiter, has_permit = threading.Semaphore(1), threading.Event()

        def early():
            job.sleep("night", "8h")
            with limiter:
                has_permit.set()
                job.step("late", effect, "late")

        def slow():
            job.fence == 1 or has_permit.wait()
            with limiter:
                job.step("early", effect, "early")

        job.all([early, slow])

    assert (Execution().run(flow).errors, effect) == ([], ["early", "late"])


def test_a_renamed_step_in_a_native_join_stops_before_its_effect(effect):
    execution = Execution()

    async def flow(job):
        names = ["a", "renamed" if job.fence > 1 and not execution.errors else "b"]
        await asyncio.gather(*(job.astep(name, effect, name) for name in names), return_exceptions=True)
        await job.asleep("night", "8h")

    [error] = execution.run(flow).errors
    assert ('before the stored "b"' in error, effect) == (True, ["a", "b"])
