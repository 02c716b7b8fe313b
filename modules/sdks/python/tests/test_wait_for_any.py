"""`wait_for_any` against a real node. Both kinds of handlers share its code, so these tests use one."""

import asyncio
from contextlib import suppress
from datetime import date, timedelta
from functools import partial
from typing import Any

import pytest
from support import execution_of

from scheduled_db import AnyEvent, JobFailedError, WaitTimeoutError


@pytest.fixture
def kind():
    return "coroutine"


@pytest.fixture
def without_workers(scheduled_db):
    def advance(duration):
        apps, scheduled_db.apps = scheduled_db.apps, []
        scheduled_db.advance(duration)
        scheduled_db.apps = apps

    return advance


@pytest.fixture
def dunning(start, scheduled_db, effect):
    async def flow(job):
        for day in range(3):
            if event := (await job.await_for_any("answer", ["paid", "voided"], timeout="1d")).event:
                return await job.astep("settle", effect, event)
            await job.astep("remind", effect, f"remind {day}")
        await job.astep("suspend", effect, "suspend")

    handle = start(flow)
    scheduled_db.advance()
    return handle


def test_a_loop_sends_one_reminder_a_day(dunning, scheduled_db, effect, app):
    counts = [scheduled_db.advance("1d") or len(effect) for _ in range(3)]
    assert (counts, effect[-1]) == ([1, 2, 4], "suspend")
    assert [each.get("log") for each in execution_of(app, dunning)["attempts"]] == [None]


def test_an_event_is_accepted_between_rounds_while_workers_are_away(dunning, scheduled_db, without_workers, effect):
    without_workers("36h")
    assert dunning.send_event("paid")
    without_workers("4d")
    scheduled_db.advance()
    assert effect == ["remind 0", "paid"]


@pytest.mark.parametrize(("hours", "expected"), [(66, "clicked"), (78, None)])
def test_a_time_limit_holds_although_no_worker_began_the_call(start, scheduled_db, without_workers, hours, expected):
    async def flow(job):
        await job.asleep("pause", "1d")
        return (await job.await_for_any("click", ["clicked"], timeout=job.scheduled_at + timedelta(days=3))).event

    handle = start(flow)
    scheduled_db.advance()
    without_workers(f"{hours}h")
    handle.send_event("clicked")
    without_workers("2d")
    assert handle.result() == expected


@pytest.mark.parametrize(
    ("event", "sent", "value"), [("paid", "2027-01-02", date(2027, 1, 2)), ("seen", None, None), ("note", [1], [1])]
)
def test_each_event_has_its_own_type(start, event, sent, value):
    async def flow(job):
        answer = await job.await_for_any("answer", {"paid": date, "seen": None, "note": Any}, timeout="1d")
        assert answer == AnyEvent(event, value)

    handle = start(flow)
    handle.send_event(event, sent)
    handle.result()


def test_a_value_of_another_type_is_final(start, scheduled_db):
    handle = start(lambda job: job.await_for_any("answer", {"paid": date}, timeout="1d"))
    handle.send_event("paid", 7)
    scheduled_db.advance(raise_errors=False)
    with pytest.raises(JobFailedError, match='the value of the event "paid" is 7'):
        handle.result()


def test_the_decision_is_stored_in_the_shared_format_and_survives_a_deployment(start, scheduled_db, steps_of):
    events = ["paid", "voided"]

    async def flow(job):
        winners = [(await job.await_for_any("answer", events, timeout="1d")).event for _ in range(2)]
        await job.asleep("rest", "9d")
        return winners

    handle = start(flow)
    scheduled_db.advance("30h")
    handle.send_event("voided", 1)
    scheduled_db.advance()
    assert {(each["name"], each.get("use", 1), each["kind"]): each.get("result") for each in steps_of(handle)} == {
        ("paid", 1, "event"): None,
        ("voided", 1, "event"): 1,
        ("answer (deadline)", 1, "sleep"): None,
        ("answer (decision)", 1, "step"): {"event": None},
        ("answer (deadline)", 2, "sleep"): None,
        ("answer (decision)", 2, "step"): {"event": "voided"},
        ("rest", 1, "sleep"): None,
    }
    events[:] = ["paid"]
    handle.send_event("paid")
    scheduled_db.advance("9d")
    assert handle.result() == [None, "voided"]


@pytest.mark.parametrize("is_removed", [False, True])
def test_wait_for_event_keeps_its_timeout_before_and_after(start, scheduled_db, steps_of, is_removed):
    is_deployed = False

    async def flow(job):
        with suppress(WaitTimeoutError):
            await job.await_for_event("paid", timeout="1h")
        if not is_deployed:
            await job.await_for_any("answer", ["paid", "voided"], timeout="1h")
        with suppress(WaitTimeoutError):
            return await job.await_for_event("paid", timeout="1h")
        return (await job.await_for_event("paid", date, timeout="1d")).day

    handle = start(flow)
    scheduled_db.advance("90m")
    is_deployed = is_removed
    scheduled_db.advance("2h")
    assert [each["result"] for each in steps_of(handle) if each["name"] == "paid (wait) (decision)"] == [
        {"event": None}
    ]
    handle.send_event("paid", "2027-01-09")
    assert handle.result() == 9


def test_it_shares_an_event_with_a_concurrent_wait_for_event(run, scheduled_db):
    async def flow(job):
        async def briefly():
            with suppress(WaitTimeoutError):
                await job.await_for_event("paid", timeout="1h")
            return await job.astep("time", lambda: scheduled_db.now - job.scheduled_at)

        waited, answer = await job.aall([briefly, partial(job.await_for_any, "answer", ["paid"], timeout="1d")])
        return [waited.total_seconds(), answer.event]

    assert run(flow) == [3600, None]


def test_an_event_ends_it_while_another_branch_runs_a_step(app, run):
    async def flow(job):
        answered = asyncio.Event()

        async def work():
            await asyncio.to_thread(app.jobs.send_event, job.id, "e99", 5)
            await answered.wait()

        async def wait():
            answer = await job.await_for_any("answer", [f"e{n}" for n in range(100)], timeout="1d")
            answered.set()
            return answer.value

        return (await job.aall([wait, partial(job.astep, "work", work)]))[0]

    assert run(flow) == 5


@pytest.mark.parametrize("days", [200, 364.9, 365.8])
def test_it_works_until_the_last_day_of_an_execution(start, scheduled_db, days):
    async def flow(job):
        await job.asleep("year", timedelta(days=days))
        await job.await_for_any("first", ["paid"], timeout="1h")
        return (await job.await_for_any("second", ["paid"], timeout=job.scheduled_at + timedelta(days, hours=4))).event

    handle = start(flow)
    scheduled_db.advance(timedelta(days, hours=3.9))
    handle.send_event("paid")
    assert handle.result() == "paid"


def test_an_execution_that_starts_a_year_late_can_wait_for_days(start, scheduled_db, without_workers):
    handle = start(lambda job: job.await_for_any("answer", ["paid"], timeout="9d"))
    without_workers("400d")
    scheduled_db.advance()
    without_workers("8d")
    assert handle.send_event("paid")


@pytest.mark.parametrize(
    ("events", "message"),
    [
        ("paid", "is 'paid'; expected a list of names"),
        ([], "has 0 events; expected 1 to 100"),
        ([str(each) for each in range(101)], "has 101 events"),
        (["paid", "paid"], "is 'paid'; expected a name"),
        (["x" * 129], "1 to 128 characters"),
        ([7], "is 7; expected a name"),
        (["mail"], '"mail" was stored with the kind step, but is now event'),
    ],
)
def test_invalid_events_are_final(start, scheduled_db, events, message):
    async def flow(job):
        await job.astep("mail", list)
        await job.await_for_any("answer", events, timeout="1d")

    handle = start(flow)
    scheduled_db.advance(raise_errors=False)
    with pytest.raises(JobFailedError, match=message):
        handle.result()


def test_an_event_may_have_the_name_of_a_call(start, scheduled_db):
    async def flow(job):
        first = await job.await_for_any("answer", ["paid"], timeout="1d")
        return [first.event, (await job.await_for_any("answer", ["answer"], timeout="1d")).event]

    handle = start(flow)
    scheduled_db.advance()
    handle.send_event("answer")
    handle.send_event("paid")
    assert handle.result() == ["paid", "answer"]


def test_a_step_with_the_name_of_an_event_can_be_renamed(start, scheduled_db, app):
    name = "voided"

    async def flow(job):
        await job.await_for_any("answer", ["paid", "voided"], timeout="1d")
        return await job.astep(name, lambda: "done")

    handle = start(flow)
    handle.send_event("voided")
    scheduled_db.advance(raise_errors=False)
    with pytest.raises(JobFailedError, match='the event "voided"; rename the step'):
        handle.result()
    name = "void"
    app.executions.redeliver(execution_of(app, handle)["execution_id"])
    scheduled_db.advance()
    assert execution_of(app, handle)["result"] == "done"


def test_it_is_refused_inside_a_step(run):
    with pytest.raises(JobFailedError, match='the wait "answer" is inside the step "outer"'):
        run(lambda job: job.step("outer", job.wait_for_any, "answer", ["paid"], timeout="1d"))


def test_each_wait_consumes_one_of_the_events_that_have_an_id(app, start, scheduled_db, steps_of):
    async def flow(job):
        values = [(await job.await_for_any("next", ["paid"], timeout="1d")).value]
        values.append(await job.await_for_event("paid", timeout="1d"))
        values += [(await job.await_for_any("next", ["paid"], timeout="1d")).value for _ in range(2)]
        await job.asleep("rest", "1d")
        return values

    handle = start(flow)
    assert [handle.send_event("paid", number, id=f"p{number}") for number in (1, 2, 1)] == [True, True, False]
    scheduled_db.advance()
    assert app.jobs.send_event(handle.id, "paid", 3, id="p3")
    scheduled_db.advance("25h")
    decisions = [each["result"] for each in steps_of(handle) if each["name"] == "next (decision)"]
    assert decisions == [{"event": "paid"}, {"event": "paid", "use": 3}, {"event": None}]
    scheduled_db.advance("1d")
    assert handle.result() == [1, 2, 3, None]
    assert not app.executions.send_event(execution_of(app, handle)["execution_id"], "paid", 3, id="p3")


def test_a_loop_fails_if_its_event_has_no_id(start, scheduled_db, effect):
    async def flow(job):
        while (await job.await_for_any("next", ["paid"], timeout="1d")).event:
            await job.astep("mail", effect, "mail")

    handle = start(flow)
    handle.send_event("paid")
    with pytest.raises(JobFailedError, match="a wait was rejected"):
        handle.result()
    assert effect == ["mail"]
