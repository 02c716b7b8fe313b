"""What is specific to Python. ResumableContractIT runs the scenarios that all SDKs share."""

import asyncio
from collections import Counter
from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from uuid import uuid4

import pytest

from scheduled_db import ChildrenFailedError, JobFailedError, JobFailure, current_job


def test_steps_children_and_events_keep_their_types(app, scheduled_db):
    @app.task
    def day(number: int) -> date:
        return date(2027, 1, number)

    @app.task
    def flow() -> list[date]:
        job = current_job()
        days = [job.step("first", day, 1), *job.children("days", {n: day.job(n) for n in range(2, 14)}).results()]
        assert job.children("none", []).total == 0
        job.sleep("computed", -0.333)
        return [*days, job.call("one", day.job(14)), job.wait_for_event("last", date, timeout="1d")]

    handle = flow.enqueue()
    scheduled_db.advance("1h")
    assert handle.send_event("last", day(15))
    assert handle.result() == [day(number) for number in range(1, 16)]


def test_steps_without_hints_keep_standard_types(app, run, effect):
    mail = app.task(name="mail")(lambda: effect("mail"))
    mixed = {1: ({Decimal("0.1")}, b"x"), "$type": "UUID"}
    passes = []

    def flow(job):
        handle = job.step("enqueue", mail.enqueue)
        passes.append((job.step("id", uuid4).hex, job.step("now", datetime.now).isoformat(), handle.id))
        job.sleep("rest", "1h")
        assert job.step("mixed", lambda: mixed) == mixed

    run(flow)
    assert (len(passes), len(set(passes)), effect) == (2, 1, ["mail"])


def test_a_swallowed_suspension_still_suspends(run, effect):
    def flow(job):
        with suppress(BaseException):
            job.sleep("night", "8h")
        effect(job.suspended)
        job.step("mail", effect, "mail")

    run(flow)
    assert effect == [True, False, "mail"]


def test_nested_and_long_names_stay_apart(run, effect):
    def flow(job):
        def send(text):
            return job.step("send", effect, text)

        values = [job.step("outer", send, "a"), job.step("outer", send, "b"), send("c")]
        values += job.all(partial(job.step, "x" * 200 + text, send, text) for text in "def")
        job.sleep("rest", "1h")
        return values

    assert run(flow) == sorted(effect) == list("abcdef")


@pytest.mark.parametrize(
    ("misuse", "message"),
    [
        (lambda job: job.step("a", object), 'value of the step "a"'),
        (lambda job: job.step("a", job.sleep, "b", 1), "wait between steps"),
        (lambda job: job.step("a", asyncio.sleep, 0), "returned a coroutine"),
        (lambda job: job.step("a", job.all, [list]), "wait between steps"),
        (lambda job: job.all([list] * 1001), "limit of 1000 branches"),
        (lambda job: job.all([[]]), "has the type list; expected a function"),
        (lambda job: job.all([list], concurrency=0), "expected an integer of at least 1"),
        (lambda job: job.all([partial(job.step, "a", list)] * 2), "add an ID to the name"),
        (lambda job: job.sleep("a", "soon"), "a wait was rejected"),
    ],
)
def test_a_misuse_is_final_even_in_a_loop_that_catches_it(run, misuse, message):
    def flow(job):
        while True:
            with suppress(Exception):
                misuse(job)

    with pytest.raises(JobFailedError, match=message):
        run(flow)


def test_a_counter_stays_a_counter(run):
    assert run(lambda job: job.step("count", lambda: Counter("aa"))["b"]) == 0


def test_an_incomplete_group_raises_unless_the_handler_allows_that(app, start, scheduled_db):
    @app.task
    def page(number: int) -> int:
        if number:
            raise JobFailure("no font", final=True)
        return number

    async def flow(job):
        allowed = await job.achildren("allowed", map(page.job, range(2)), allow_incomplete=True)
        try:
            await job.achildren("pages", map(page.job, range(2)))
        except ChildrenFailedError as error:
            raise RuntimeError(f"{allowed.completed} and {error.group.failed}, {error}") from error

    handle = start(flow)
    scheduled_db.advance(raise_errors=False)
    with pytest.raises(JobFailedError, match=r'1 and 1, 1 of 2 children in the group "pages" .*no font'):
        handle.result()


def test_a_child_whose_unique_key_is_held_takes_the_outcome_of_the_holder(app, run):
    echo = app.task(name="echo")(lambda text: text).using(unique_key="one")
    echo.using(delay="1h").enqueue("holder")
    assert run(lambda job: job.call("child", echo.job("child"))) == "holder"


def test_concurrent_calls_and_groups_share_a_semaphore(app, run):
    double = app.task(name="double")(lambda number: 2 * number)

    async def flow(job):
        limiter = asyncio.Semaphore(2)

        async def call(number):
            async with limiter:
                return await job.acall(f"call {number}", double.job(number))

        return await asyncio.gather(*map(call, range(3)))

    assert run(flow) == [0, 2, 4]


def test_every_pass_gets_the_results_of_calls_in_the_order_in_which_they_finished(app, run):
    double = app.task(name="double")(lambda number: 2 * number)
    orders = []

    async def flow(job):
        order = []
        for each in asyncio.as_completed([job.acall(f"call {n}", double.job(n)) for n in range(8)]):
            order.append(await each)
        orders.append(order)
        for _ in range(4):
            await job.asleep("rest", "1s")

    run(flow)
    assert orders == [orders[0]] * 5


def test_branches_that_run_one_at_a_time_can_share_a_name(run):
    def flow(job):
        return job.all([partial(job.step, "book", int, n) for n in range(3)], concurrency=1)

    assert run(flow) == [0, 1, 2]
