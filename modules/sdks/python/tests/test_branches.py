"""`job.all`, the joins of asyncio, and the races that are refused. These run against the simulated server."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar
from functools import partial

import pytest
from simulation import DAY, HOUR, Execution
from support import as_handler, branches_of

from scheduled_db import JobFailure, StepFailedError, current_job


def decline():
    raise JobFailure("declined", final=True)


async def in_task_group(*coroutines):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(each) for each in coroutines]
    return [each.result() for each in tasks]


async def with_exceptions(*coroutines):
    return await asyncio.gather(*coroutines, return_exceptions=True)


JOINS = [asyncio.gather, with_exceptions, in_task_group]


@pytest.mark.parametrize(("concurrency", "hours"), [(None, [3, 1, 2]), (2, [3, 1, 3]), (1, [3, 4, 6])])
def test_a_branch_that_waits_keeps_its_place(kind, concurrency, hours):
    execution = Execution()

    async def branch(job, name, duration):
        await job.asleep(f"before {name}", duration * HOUR)
        return await job.astep(name, execution.effect, name)

    async def flow(job):
        functions = branches_of(kind, *(partial(branch, job, *each) for each in zip("abc", [3, 1, 2], strict=True)))
        return await job.aall(functions, concurrency=concurrency)

    assert execution.run(as_handler(kind, flow)).result == list("abc")
    assert [round(execution.times[name] / HOUR) for name in "abc"] == hours
    assert execution.leased_seconds < 1


def test_it_raises_the_first_error_in_the_list_after_all_branches_have_ended(kind):
    execution = Execution()

    async def flow(job):
        async def late():
            await job.asleep("night", "8h")
            await job.astep("hotel", execution.effect, "hotel")
            await job.astep("car", decline)

        try:
            await job.aall(branches_of(kind, late, partial(job.astep, "flight", decline)))
        except StepFailedError as error:
            await job.astep("undo", execution.effect, f"{error.step} {job.is_last_attempt}")

    assert execution.run(as_handler(kind, flow)).effects == ["hotel", "car True"]


def test_a_step_in_another_branch_does_not_make_a_failure_permanent(kind):
    async def flow(job):
        functions = branches_of(kind, partial(job.astep, "a", decline), partial(job.astep, "b", int))
        await job.aall(functions, concurrency=1)

    execution = Execution().run(as_handler(kind, flow))
    assert (execution.errors, list(execution.steps)) == (["declined"], [("b", 1)])


@pytest.mark.parametrize("is_in_step", [False, True])
def test_an_error_beside_a_wait_fails_the_attempt_unseen_after_the_wait_has_begun(kind, effect, is_in_step):
    async def flow(job):
        async def fail_once():
            return await job.astep("a", effect, "a", 1) if is_in_step else effect("a", 1)

        with suppress(Exception):
            return await job.aall(branches_of(kind, partial(job.asleep, "night", "8h"), fail_once))

    execution = Execution().run(as_handler(kind, flow))
    assert (execution.result, len(execution.errors), execution.steps["night", 1]["attempt"]) == ([None, "a"], 1, 1)


def test_branches_of_a_function_run_at_once_with_its_context():
    tenant, barrier = ContextVar("tenant"), threading.Barrier(3, timeout=60)

    def branch(name):
        current_job().step(name, barrier.wait)
        return tenant.get()

    def flow(job):
        tenant.set("acme")
        return job.all([partial(branch, "a"), lambda: job.all(partial(branch, name) for name in "bc")])

    assert Execution().run(flow).result == ["acme", ["acme", "acme"]]


def test_a_function_cannot_call_from_a_thread_of_its_own(effect):
    def flow(job):
        with ThreadPoolExecutor() as pool:
            pool.submit(job.step, "a", effect, "a")

    execution = Execution(max_attempts=2).run(flow)
    assert (["use job.all" in each for each in execution.errors], effect) == ([True, True], [])


@pytest.mark.parametrize("seconds", [0.5, 20])
def test_a_branch_that_reads_is_not_delayed_by_the_wait_of_another(seconds):
    execution = Execution()

    async def flow(job):
        async def read():
            await asyncio.sleep(seconds)
            await job.astep("mail", execution.effect, "mail")

        await job.aall([partial(job.asleep, "night", "8h"), read])

    assert execution.run(flow).times["mail"] < 2 * seconds + 1
    assert (execution.stalls, execution.log) == (0, [])


@pytest.mark.parametrize(("read_seconds", "passes"), [(0, 4), (0.1, 6)])
def test_waits_can_share_a_semaphore(read_seconds, passes):
    async def flow(job):
        limiter = asyncio.Semaphore(1)

        async def branch(name):
            async with limiter:
                read_seconds and await asyncio.sleep(read_seconds)
                await job.asleep(name, "1h")

        await job.aall(partial(branch, name) for name in "abc")

    execution = Execution().run(flow)
    assert (execution.outcome, execution.passes, execution.leased_seconds < 15) == ("completed", passes, True)


def test_a_branch_that_waits_for_another_holds_back_only_one_suspension():
    async def flow(job):
        is_rested = asyncio.Event()

        async def rest():
            for _ in range(3):
                await job.asleep("night", "8h")
            is_rested.set()

        await job.aall([rest, is_rested.wait])

    execution = Execution().run(flow)
    assert (execution.outcome, execution.leased_seconds < 70) == ("completed", True)


@pytest.mark.parametrize("join", JOINS)
def test_a_native_join_never_continues_past_an_error_that_is_retried(join, effect):
    async def flow(job):
        limiter = asyncio.Semaphore(2)

        async def send(name, fails):
            async with limiter:
                return await job.astep(name, effect, name, fails)

        effect(await join(send("a", 1), send("b", 0), send("c", 0)))

    Execution().run(flow)
    assert effect == ["a", "b", "c", "a", ["a", "b", "c"]]


@pytest.mark.parametrize("join", [asyncio.gather, in_task_group])
def test_a_handler_can_catch_the_failure_of_a_native_join_and_wait(join, effect):
    async def flow(job):
        async def sibling():
            await asyncio.sleep(0.5 if job.fence > 1 else 0)
            await job.astep("hotel", effect, "hotel")
            await job.astep("car", asyncio.sleep, 5)

        async def flight():
            await asyncio.sleep(0 if job.fence > 1 else 0.5)
            await job.astep("flight", decline)

        try:
            await join(flight(), sibling())
        except* StepFailedError:
            await job.asleep("grace", "1h")
            await job.astep("undo", effect, "undo")

    execution = Execution().run(flow)
    assert (effect, execution.errors) == (["hotel", "undo"], [])


def test_a_task_group_reports_the_error_for_which_it_has_cancelled_a_step(effect):
    async def flow(job):
        async def read():
            await asyncio.sleep(1)
            effect("read", 1)

        await in_task_group(job.astep("slow", asyncio.sleep, 5), read())

    assert Execution().run(flow).errors == ["ConnectionResetError: [Errno 104] read"]


def test_results_come_in_the_order_in_which_they_first_finished():
    orders = []

    async def flow(job):
        tasks = [asyncio.create_task(job.astep(str(each), asyncio.sleep, each, each)) for each in (3, 1, 2)]
        orders.append([await each for each in asyncio.as_completed(tasks)])
        await job.asleep("rest", "1h")

    Execution().run(flow)
    assert orders == [[1, 2, 3]] * 2


@pytest.mark.parametrize("join", JOINS)
def test_a_wait_in_a_native_join_is_refused_before_any_step_acts(join, effect):
    async def flow(job):
        effect(await join(job.astep("mail", effect, "mail"), job.asleep("night", "8h")))

    execution = Execution(max_attempts=2).run(flow)
    assert (["use job.aall" in each for each in execution.errors], effect) == ([True, True], [])


async def in_timeout(coroutine, seconds):
    async with asyncio.timeout(seconds):
        await coroutine


@pytest.mark.parametrize("limit", [in_timeout, asyncio.wait_for])
@pytest.mark.parametrize("reaction", ["raise", "return", "fall back"])
def test_a_timeout_around_a_step_fails_the_attempt(limit, reaction, effect):
    async def flow(job):
        try:
            await limit(job.astep("slow", asyncio.sleep, 5), 1)
        except TimeoutError as error:
            if reaction == "raise":
                raise JobFailure("too slow", final=True) from error
            if reaction == "fall back":
                await job.astep("fallback", effect, "fallback")

    execution = Execution(max_attempts=2).run(flow)
    assert (["timeout inside the step" in each for each in execution.errors], effect) == ([True, True], [])


def test_a_timeout_inside_a_step_is_its_error():
    async def flow(job):
        with suppress(StepFailedError):
            await job.atry_step("slow", lambda: in_timeout(asyncio.sleep(5), 1))

    execution = Execution().run(flow)
    assert (execution.outcome, execution.errors) == ("completed", [])


def test_a_call_that_nothing_awaits_still_finishes(effect):
    tasks = []

    async def flow(job):
        tasks.append(asyncio.create_task(job.astep("mail", effect, "mail", 1)))

    assert (Execution().run(flow).outcome, effect) == ("completed", ["mail", "mail"])


def test_a_final_failure_that_nothing_awaits_fails_the_execution():
    tasks = []

    async def flow(job):
        tasks.append(asyncio.create_task(job.astep("mail", decline)))

    execution = Execution().run(flow)
    assert (execution.errors, execution.steps) == (["declined"], {})


def test_a_sequential_handler_sends_one_request_per_call_and_waits_for_no_timer():
    async def flow(job):
        heartbeat = asyncio.create_task(asyncio.sleep(DAY))
        for _ in range(2):
            await job.astep("mail", int)
            await job.asleep("night", "8h")
        heartbeat.cancel()

    execution = Execution().run(flow)
    assert [each["action"] for each in execution.requests] == ["step", "suspend", "step", "suspend", "complete"]
    assert (execution.marks, execution.leased_seconds < 0.5) == (set(), True)
