"""Concurrent branches. Short reads run against a node, and long ones in virtual time."""

import asyncio
from contextlib import suppress

import pytest
from simulation import DAY, HOUR, Execution, now

from scheduled_db import JobFailedError, JobFailure, current_job


async def race(*branches):
    tasks = list(map(asyncio.ensure_future, branches))
    [winner], losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for each in losers:
        each.cancel()
    return winner.result()


async def in_group(*branches):
    async with asyncio.TaskGroup() as group:
        for each in branches:
            group.create_task(each)


async def checkout(job, effect, before=0, after=0, added=None):
    async def payment():
        await asyncio.sleep(before)
        await job.await_for_event("paid", timeout="7d")
        if added is not None:
            await job.astep("audit", asyncio.sleep, added)
        return await asyncio.sleep(after, "ship")

    decision = await race(payment(), job.asleep("limit", "1d")) or "cancel"
    await job.astep(decision, effect, decision)
    await job.asleep("follow-up", "3d")


def simulate(flow, **options):
    execution = Execution(**options)

    async def handler(job):
        return await flow(job, execution)

    return execution.run(handler)


@pytest.mark.parametrize(("paid_after", "decision"), [("1h", "ship"), ("2d", "cancel")])
@pytest.mark.parametrize("change", ["before", "after", "added"])
def test_a_race_keeps_its_winner_on_a_node(app, scheduled_db, effect, paid_after, decision, change):
    @app.task
    async def flow():
        await checkout(current_job(), effect, **{change: 0.02} if effect or change == "after" else {})

    handle = flow.enqueue()
    scheduled_db.advance(paid_after)
    handle.send_event("paid", True)
    scheduled_db.advance("10d")
    assert (handle.result(), effect) == (None, [decision])


@pytest.mark.parametrize("change", [{"before": 6}, {"before": 59}, {"after": 59}, {"added": 1}, {"added": 600}])
def test_a_race_keeps_its_winner_in_a_slower_pass(change):
    execution = simulate(
        lambda job, world: checkout(job, world.effect, **change if world.effects else {}),
        events={"paid": HOUR},
    )
    assert (execution.outcome, execution.effects, execution.errors) == ("completed", ["ship"], [])


@pytest.mark.parametrize("outage", [(0, 0), (HOUR / 2, 2 * DAY)])
def test_a_branch_that_reads_after_its_event_wins(outage):
    execution = simulate(lambda job, world: checkout(job, world.effect, after=10), events={"paid": HOUR}, outage=outage)
    assert execution.effects == ["ship"]
    assert execution.times["ship"] < max(HOUR, outage[1]) + 20


@pytest.mark.parametrize("place", ["before", "after"])
def test_a_winner_that_is_later_than_the_period_fails_its_attempt_before_new_work(place):
    def flow(job, world):
        return checkout(job, world.effect, **{place: 500} if world.effects and job.attempt == 1 else {})

    execution = simulate(flow, events={"paid": HOUR})
    [error] = execution.errors
    assert '"cancel" where an earlier pass called "ship"' in error
    assert (execution.outcome, execution.effects) == ("completed", ["ship"])


@pytest.mark.parametrize("join", [asyncio.gather, in_group])
def test_a_removed_branch_costs_no_time(join):
    async def flow(job, world):
        await join(*(job.astep(name, world.effect, name) for name in ("abc" if now() < HOUR else "c")))
        for _ in range(3):
            await job.asleep("rest", "1d")

    execution = simulate(flow)
    assert (execution.outcome, execution.attempt, round(execution.leased_seconds)) == ("completed", 1, 0)


def test_sequential_steps_can_be_removed_and_reordered_without_a_delay():
    async def flow(job, world):
        for name in "abcd" if now() < HOUR else "dxb":
            await job.astep(name, world.effect, name)
        await checkout(job, world.effect)

    execution = simulate(flow, events={"paid": 2 * HOUR})
    assert (execution.effects, round(execution.leased_seconds)) == ([*"abcdx", "ship"], 0)


def test_steps_that_are_added_to_joined_branches_run_in_parallel():
    async def flow(job, world):
        async def branch(number):
            await job.astep(f"first {number}", int)
            if world.passes > 1:
                await job.astep(f"added {number}", asyncio.sleep, 10)
            await job.astep(f"last {number}", int)

        await asyncio.gather(*map(branch, range(5)))
        for _ in range(2):
            await job.asleep("rest", "1d")

    execution = simulate(flow)
    assert (execution.outcome, execution.log, round(execution.leased_seconds)) == ("completed", [], 10)


def test_a_timeout_of_asyncio_wait_expires_in_every_pass():
    async def flow(job, world):
        done, _ = await asyncio.wait([asyncio.create_task(job.astep("slow", asyncio.sleep, 10))], timeout=3)
        await job.astep(f"found {len(done)}", world.effect, len(done))
        await job.asleep("rest", "1d")

    assert simulate(flow).effects == [0]


def test_an_added_step_can_await_a_stored_result():
    async def flow(job, world):
        price = asyncio.create_task(job.astep("price", world.effect, "price"))
        await (price if now() < HOUR else job.astep("quote", lambda: price))
        for _ in range(2):
            await job.asleep("rest", "1d")

    execution = simulate(flow)
    assert (execution.outcome, execution.effects, round(execution.leased_seconds)) == ("completed", ["price"], 0)


@pytest.mark.parametrize("join", [asyncio.gather, in_group])
@pytest.mark.parametrize(("fails", "read", "seconds"), [(0, 0, 5), (1, 0, 5), (0, 0.1, 5)])
def test_branches_can_queue_at_a_semaphore(join, fails, read, seconds):
    async def flow(job, world):
        async def send(number):
            await asyncio.sleep(world.random.random() * read)
            async with semaphore:
                await job.astep(f"send {number}", world.effect, number, fails * (number == 7))

        semaphore = asyncio.Semaphore(3)
        await join(*map(send, range(20)))
        for _ in range(3):
            await job.asleep("rest", "1d")

    for seed in range(5):
        execution = simulate(flow, seed=seed)
        assert (execution.outcome, len(execution.errors), len(execution.effects)) == ("completed", fails, 20 + fails)
        assert execution.leased_seconds < seconds


@pytest.mark.parametrize("join", [asyncio.gather, in_group])
def test_waits_behind_a_semaphore_need_no_extra_pass_and_are_cleaned_up_once(join):
    async def flow(job, world):
        async def branch(number):
            try:
                await job.astep(f"prepare {number}", int)
                async with semaphore:
                    await job.asleep(f"rest {number}", "1d")
            finally:
                await asyncio.sleep(0.1)
                world.effect("cleaned")

        semaphore = asyncio.Semaphore()
        await join(*map(branch, range(4)))

    execution = simulate(flow)
    assert (execution.passes, len(execution.effects), execution.log) == (5, 20, [])
    assert execution.leased_seconds < 5


@pytest.mark.parametrize(("work_timeout", "seconds"), [(HOUR, 60), (30, 25)])
def test_a_read_that_never_ends_delays_an_execution_once(work_timeout, seconds):
    async def read():
        for _ in range(1000):
            await asyncio.sleep(10)
        await current_job().astep("use", int)

    async def flow(job, world):
        background = asyncio.create_task(read())
        try:
            for _ in range(5):
                await job.asleep("rest", "1d")
        finally:
            background.cancel()

    execution = simulate(flow, work_timeout=work_timeout)
    assert (execution.outcome, round(execution.leased_seconds), len(execution.log)) == ("completed", seconds, 1)


def test_a_slow_read_does_not_strand_its_branch(run, effect):
    async def flow(job):
        async def ask():
            await asyncio.sleep(0 if effect else 0.4)
            await job.astep("ask", effect, "ask")

        async def answer():
            await job.asleep("deadline", "3d")
            await job.astep("give up", effect, "give up")

        await asyncio.gather(answer(), ask())

    run(flow)
    assert effect == ["ask", "give up"]


async def with_timeout(call, seconds):
    async with asyncio.timeout(seconds):
        return await call


@pytest.mark.parametrize("limit", [with_timeout, asyncio.wait_for])
@pytest.mark.parametrize("catches", [True, False])
def test_a_cancelled_step_counts_as_a_failure(run, effect, limit, catches):
    async def primary():
        if not effect:
            await asyncio.Event().wait()
        effect("primary")

    async def flow(job):
        try:
            await limit(job.astep("primary", primary), 0.05 if catches or not effect else 60)
        except TimeoutError:
            await job.astep("fallback", effect, "fallback")
            if not catches:
                raise
        await job.asleep("rest", "1h")

    run(flow)
    assert effect == (["fallback"] if catches else ["fallback", "primary"])


@pytest.mark.parametrize("limit", [with_timeout, asyncio.wait_for])
@pytest.mark.parametrize(("work", "effects"), [(29.9999, ["primary"]), (31, ["fallback"])])
def test_a_timeout_limits_only_the_work_of_the_first_pass(limit, work, effects):
    async def flow(job, world):
        try:
            provider = await limit(job.astep("charge", asyncio.sleep, work, "primary"), 30)
        except TimeoutError:
            provider = "fallback"
        await job.astep(provider, world.effect, provider)
        await job.asleep("rest", "1h")

    execution = simulate(flow)
    assert (execution.effects, round(execution.leased_seconds)) == (effects, 30)


def test_a_step_that_was_cancelled_by_hand_is_retried_without_a_delay():
    async def flow(job, world):
        task = asyncio.create_task(job.astep("charge", asyncio.sleep, 10 * (job.attempt == 1)))
        await asyncio.wait([task], timeout=5)
        task.cancel()
        try:
            await task
        except asyncio.CancelledError as error:
            await job.astep("notify", int)
            raise TimeoutError from error

    execution = simulate(flow)
    assert (execution.outcome, execution.attempt, round(execution.leased_seconds)) == ("completed", 2, 5)


@pytest.mark.parametrize("failing", ["child", "step", "event", "own"])
def test_gather_can_return_an_exception_while_another_branch_waits(app, run, effect, failing):
    @app.task
    async def bad():
        await current_job().astep("check", int)
        raise JobFailure("bad", final=True)

    slow = app.task(name="slow")(lambda: current_job().sleep("rest", "1d") or "slow")

    async def flow(job):
        first, kind = {
            "child": (lambda: job.acall("a", bad.job()), JobFailedError),
            "step": (lambda: job.astep("a", effect, "a", fails=1), ConnectionError),
            "event": (lambda: job.await_for_event("a", timeout="1h"), TimeoutError),
            "own": (bad, JobFailure),
        }[failing]
        error, value = await asyncio.gather(first(), job.acall("b", slow.job()), return_exceptions=True)
        return [isinstance(error, kind), value, job.attempt]

    assert run(flow) == [True, "slow", 1]


def test_a_wait_suspends_after_a_caught_failure_of_a_task_group(run, effect):
    async def flow(job):
        with suppress(ExceptionGroup):
            await in_group(job.astep("a", effect, "a", fails=1), job.astep("b", asyncio.Event().wait))
        await job.asleep("z", 1)
        return job.attempt

    assert (run(flow), effect) == (1, ["a"])


def test_the_loop_keeps_its_own_task_factory():
    created = []

    def factory(loop, coroutine, **options):
        async def traced():
            return await coroutine

        created.append(coroutine.__name__)
        return getattr(
            asyncio, "eager_task_factory", lambda loop, each, **options: asyncio.Task(each, loop=loop, **options)
        )(loop, traced(), **options)

    async def flow(job, world):
        if world.passes == 1:
            world.loop.set_task_factory(factory)
            await job.asnooze(1)
        await checkout(job, world.effect, before=5, after=5)

    execution = simulate(flow, events={"paid": HOUR})
    assert (execution.effects, execution.log) == (["ship"], [])
    assert (
        "payment" in created and execution.loop.get_task_factory() is factory and "call_at" not in vars(execution.loop)
    )


def test_a_sequential_handler_sends_one_request_per_step_and_no_marks():
    async def flow(job, world):
        for _ in range(3):
            with suppress(ZeroDivisionError):
                await job.astep("fail", lambda: 1 / 0)
            await job.astep("work", int)
            await job.asleep("rest", "1d")
        await job.await_for_event("early", timeout="1d")
        await job.astep("work", int)

    execution = simulate(flow, events={"early": 0})
    assert [each["action"] for each in execution.requests] == ["step", "step", "suspend"] * 3 + ["step", "complete"]
    assert not execution.marks


@pytest.mark.parametrize("prefix", ["j:", "t:", ""])
def test_the_marks_of_another_sdk_are_ignored(prefix):
    async def flow(job, world):
        await checkout(job, world.effect, before=5 * bool(world.effects))

    async def moved(job, world):
        try:
            await flow(job, world)
        finally:
            world.marks = {prefix + each.removeprefix("p:") for each in world.marks} | {f"{prefix}call x y z"}

    assert {each[:2] for each in simulate(flow).marks} == {"p:"}
    execution = simulate(moved, events={"paid": HOUR})
    assert (execution.outcome, execution.effects, execution.errors, execution.log) == ("completed", ["ship"], [], [])


def test_a_suspension_cancels_every_branch_of_a_gather():
    async def flow(job, world):
        async def read():
            await asyncio.sleep(10)
            finished.append(job.suspended)

        await asyncio.gather(read(), job.asleep("rest", "1d"))

    finished = []
    simulate(flow)
    assert finished == [False, False]
