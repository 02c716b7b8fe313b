"""`try_step` mostly against a real node. Most tests run as a function and as a coroutine."""

import asyncio
import pickle
import re
import threading
from contextlib import suppress
from datetime import date, datetime, timedelta
from functools import partial

import pytest
from simulation import Execution
from support import as_handler, execution_of

from scheduled_db import JobFailedError, JobFailure, StepFailedError, current_job


def fail(error):
    raise error


def delays_of(steps):
    sleeps = [each for each in steps if each["kind"] == "sleep"]
    return [
        (datetime.fromisoformat(s["until"]) - datetime.fromisoformat(s["started_at"])).total_seconds() for s in sleeps
    ]


@pytest.mark.parametrize(
    ("fails", "expected"),
    [(1, ["charge", "generate", "generate", "deliver"]), (3, ["charge", "generate", "generate", "generate", "refund"])],
)
def test_a_saga_delivers_or_refunds_but_never_both(start, scheduled_db, app, effect, fails, expected):
    async def flow(job):
        await job.astep("charge", effect, "charge")
        try:
            await job.atry_step("generate", partial(effect, "generate", fails))
        except StepFailedError:
            await job.astep("refund", effect, "refund")
            raise
        await job.astep("deliver", effect, "deliver")

    handle = start(flow)
    scheduled_db.advance("1d", raise_errors=False)
    [attempt] = execution_of(app, handle)["attempts"]
    reason = "ConnectionResetError: [Errno 104] generate"
    assert effect == expected
    tries = [f'Try {n + 1} of the step "generate" failed: {reason}' for n in range(fails)]
    advice = 'The handler has acted on the failure of the step "generate", so only a restart runs it again'
    assert attempt["log"] == ([*tries, advice] if fails == 3 else tries)
    assert attempt.get("error_message") == (f'the step "generate" failed: {reason}' if fails == 3 else None)


def test_a_loop_retries_each_item_with_its_own_key_and_skips_those_that_keep_failing(start, scheduled_db, effect):
    keys = {}

    def sync(item):
        keys.setdefault(item, set()).add(current_job().idempotency_key)
        return effect(item, {"a": 9, "b": 1, "c": 0}[item])

    async def flow(job):
        done = []
        for item in "abc":
            with suppress(StepFailedError):
                done.append(await job.atry_step("sync", partial(sync, item)))
        return done

    handle = start(flow)
    scheduled_db.advance("1h")
    assert (handle.result(), "".join(effect)) == (["b", "c"], "aaabbc")
    assert [len(each) for each in keys.values()] == [1, 1, 1] and len(set.union(*keys.values())) == 3


def test_tries_are_stored_in_the_format_that_all_sdks_share(start, scheduled_db, app, steps_of):
    keys = []

    def book() -> date:
        keys.append(current_job().idempotency_key)
        return fail(JobFailure("x" * 600)) if len(keys) < 3 else date(2027, 1, 1)

    async def flow(job):
        assert await job.atry_step("flight", book) == date(2027, 1, 1)
        with suppress(StepFailedError):
            await job.atry_step("flight", partial(fail, KeyError()), attempts=2)
        await job.asleep("rest", "1d")

    handle = start(flow)
    scheduled_db.advance("1h", raise_errors=False)
    stored = {(each["name"], each.get("use", 1)): each.get("result") for each in steps_of(handle)}
    failed = {"key": keys[0], "reason": "x" * 512, "last": False}
    other = {"key": stored["flight", 4]["(failed)"]["key"], "reason": "KeyError"}
    assert stored == {
        ("flight", 1): {"(failed)": failed | {"delay_ms": 1000}},
        ("flight (backoff)", 1): None,
        ("flight", 2): {"(failed)": failed | {"delay_ms": 2000}},
        ("flight (backoff)", 2): None,
        ("flight", 3): "2027-01-01",
        ("flight", 4): {"(failed)": other | {"last": False, "delay_ms": 1000}},
        ("flight (backoff)", 4): None,
        ("flight", 5): {"(failed)": other | {"last": True}},
        ("flight (failed)", 5): None,
        ("rest", 1): None,
    }


def test_the_backoff_doubles_up_to_an_hour_unless_a_failure_asks_for_a_delay(start, scheduled_db, steps_of):
    asked = iter([None, "120", timedelta(hours=2), "soon", -5, "Wed, 21 Oct 2015 07:28:00 GMT", 1e12])
    handle = start(
        lambda job: job.atry_step(
            "call", lambda: fail(JobFailure("busy", retry_after=next(asked))), attempts=9, backoff="20m"
        )
    )
    scheduled_db.advance("1d")
    assert delays_of(steps_of(handle)) == [1200, 120, 7200, 3600, 0, 0, 30 * 86_400]


@pytest.mark.parametrize("error", [JobFailure("no", final=True), ExceptionGroup("", [JobFailure("no", final=True)])])
def test_a_final_failure_ends_the_tries(start, effect, error):
    async def flow(job):
        try:
            await job.atry_step("book", lambda: fail(effect(error)))
        except StepFailedError as failed:
            copy = pickle.loads(pickle.dumps(failed))
            return [copy.step, copy.reason, copy.final, failed.__context__]

    assert start(flow).result() == ["book", "no", True, None]
    assert len(effect) == 1


def test_a_rate_limit_uses_no_try(start, scheduled_db, effect):
    def call():
        return effect("call") if len(effect) == 2 else fail(effect(JobFailure("429", rate_limited=True)))

    handle = start(lambda job: job.atry_step("call", call, attempts=1))
    scheduled_db.advance("1h")
    assert handle.result() == "call"


def test_a_step_inside_is_stored_once_for_all_tries(run, effect):
    def book():
        current_job().step("reserve", effect, "reserve")
        return current_job().step("pay", effect, "pay", fails=2)

    async def abook():
        await current_job().astep("reserve", effect, "areserve")
        return await current_job().astep("pay", effect, "apay", fails=2)

    assert run(lambda job: job.try_step("book", book)) == "pay"
    execution = Execution().run(as_handler("coroutine", lambda job: job.atry_step("book", abook)))
    assert effect == ["reserve", "pay", "pay", "pay", "areserve", "apay", "apay", "apay"]
    assert (execution.result, len(execution.log)) == ("apay", 2)


@pytest.mark.parametrize(
    ("work", "options", "message"),
    [
        (list, {"attempts": 0}, 'attempts of try_step\\("a"\\) is 0; expected 1 to 100'),
        (list, {"attempts": 101}, "is 101; expected 1 to 100"),
        (list, {"attempts": "3"}, "is '3'; expected 1 to 100"),
        (list, {"backoff": "soon"}, "backoff of .* is 'soon'; expected a timedelta"),
        (list, {"backoff": "31d"}, "is '31d'; expected 0 seconds to 30 days"),
        ("booked", {}, "has the type str; expected a function"),
        (lambda: {"(failed)": 1}, {}, "marks a failed try"),
        (lambda: current_job().try_step("b", list), {}, 'try_step\\("b"\\) is inside the step "a"'),
    ],
)
def test_a_misuse_is_final_and_is_no_failed_try(kind, work, options, message):
    async def flow(job):
        with suppress(Exception):
            await job.atry_step("a", work, **options)

    execution = Execution().run(as_handler(kind, flow))
    [error] = execution.errors
    assert re.search(message, error) and not execution.steps


def test_a_plain_step_keeps_a_value_that_only_resembles_a_failed_try(start):
    value = {"(failed)": {"key": "k", "reason": "mine", "last": True}, "more": 1}
    assert start(lambda job: job.astep("a", lambda: value)).result() == value


def test_a_saga_undoes_after_all_branches_have_settled(run, effect):
    async def flow(job):
        async def book(name, fails, backoff):
            with suppress(StepFailedError):
                return await job.atry_step(name, partial(effect, name, fails), backoff=backoff)

        if None in await asyncio.gather(book("flight", 3, "1s"), book("hotel", 2, "10m")):
            await job.astep("undo", effect, "undo")

    run(flow)
    assert effect[-4:] == ["flight", "hotel", "hotel", "undo"]


def test_another_branch_cannot_take_the_name_during_a_backoff(run, effect):
    async def later(job):
        await asyncio.sleep(0.2)
        await job.atry_step("a", list)

    async def flow(job):
        await asyncio.gather(job.atry_step("a", partial(effect, "a", 1)), later(job))

    with pytest.raises(JobFailedError, match="used twice at the same time"):
        run(flow)


def test_several_uncaught_errors_in_a_task_group_are_final(app, scheduled_db):
    @app.task
    async def flow():
        calls = (current_job().atry_step(name, partial(fail, OSError()), attempts=1) for name in "ab")
        raise ExceptionGroup("both", await asyncio.gather(*calls, return_exceptions=True))

    handle = flow.enqueue()
    scheduled_db.advance("1h", raise_errors=False)
    assert len(execution_of(app, handle)["attempts"]) == 1


def test_a_plain_step_continues_the_tries_of_an_earlier_deployment(kind, effect):
    flow = as_handler(kind, lambda job: (job.astep if effect else job.atry_step)("a", partial(effect, "a", 1)))
    execution = Execution().run(flow)
    assert (execution.result, execution.errors) == ("a", [])


def test_a_try_that_hangs_is_a_failed_try_and_uses_no_attempt():
    async def flow(job):
        try:
            await job.atry_step("call", asyncio.Event().wait)
        except StepFailedError as error:
            return error.reason

    execution = Execution(max_attempts=1, work_timeout=60).run(flow)
    assert (execution.result, len(execution.log)) == ("the step didn't end before the work timeout", 3)


def test_a_try_that_begins_late_times_out_with_its_attempt():
    async def flow(job):
        await job.astep("slow", asyncio.sleep, 40)
        await job.atry_step("call", partial(asyncio.sleep, 30), attempts=1)

    execution = Execution(work_timeout=60).run(flow)
    assert (execution.outcome, execution.attempt, execution.log) == ("completed", 2, [])


def test_a_thread_that_ignores_its_stop_signal_does_not_block_the_fallback(app):
    release = threading.Event()

    @app.task(work_timeout="2s", retry={"max_attempts": 1})
    def flow() -> str:
        try:
            current_job().try_step("call", release.wait, attempts=1)
        except StepFailedError:
            return current_job().step("fallback", str, "fallback")

    with app.worker(concurrency=2):
        try:
            assert flow.enqueue().result(60) == "fallback"
        finally:
            release.set()
