"""What is specific to Python. ResumableContractIT runs the scenarios that all SDKs share."""

import asyncio
import json
import subprocess
import urllib.error
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal
from random import Random
from types import SimpleNamespace
from uuid import uuid4

import pytest
from support import until

from scheduled_db import JobFailedError, _logs, current_job
from scheduled_db._steps.stored_errors import recreated, stored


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


def test_a_step_in_finally_does_not_make_a_failure_permanent(run, effect):
    def flow(job):
        try:
            return job.step("work", effect, "work", fails=2)
        finally:
            job.step("clean", effect, "clean")

    assert run(flow) == "work"
    assert effect == ["work", "clean", "work", "work"]


def test_a_fallback_stays_chosen_when_a_later_step_fails(run, effect):
    def flow(job):
        try:
            job.step("card", effect, "card", fails=1)
        except ConnectionError as error:
            job.step("invoice", effect, "invoice")
            job.step("mail", effect, "mail", fails=1)
            return error.errno

    assert run(flow) == 104
    assert effect == ["card", "invoice", "mail", "mail"]


def test_a_summary_of_caught_failures_retries_them(run, effect):
    def flow(job):
        done = []
        for name in "ab":
            with suppress(OSError):
                done.append(job.step(name, effect, name, fails=name == "a"))
        assert done == ["a", "b"]

    run(flow)
    assert effect == ["a", "b", "a"]


def test_a_snooze_retries_a_step_with_the_same_idempotency_key(run, effect):
    def flow(job):
        for _ in range(2):
            try:
                job.step("poll", lambda: effect(job.idempotency_key, fails=5))
            except OSError:
                job.snooze("500ms")

    run(flow)
    assert (len(effect), len(set(effect))) == (12, 2)


def test_nested_threaded_and_long_names_stay_apart(run, effect):
    def flow(job):
        def send(text):
            return job.step("send", effect, text)

        values = [job.step("outer", send, "a"), job.step("outer", send, "b"), send("c")]
        with ThreadPoolExecutor() as pool:
            values += pool.map(lambda text: job.step("x" * 200 + text, effect, text), "def")
        job.sleep("rest", "1h")
        return values

    assert run(flow) == sorted(effect) == list("abcdef")


@pytest.mark.parametrize(
    ("misuse", "message"),
    [
        (lambda job: job.step("a", object), 'value of the step "a"'),
        (lambda job: job.step("a", job.sleep, "b", 1), "wait between steps"),
        (lambda job: job.step("a", asyncio.sleep, 0), "returned a coroutine"),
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


async def in_task_group(branches):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(each) for each in branches]
    return [each.result() for each in tasks]


async def awaited_later(branches):
    return [await task for task in [asyncio.create_task(each) for each in branches]]


async def as_completed(branches):
    return [await each for each in asyncio.as_completed(branches)]


async def with_exceptions(branches):
    return await asyncio.gather(*branches, return_exceptions=True)


@pytest.mark.parametrize("join", [in_task_group, awaited_later, as_completed, with_exceptions])
def test_branches_advance_independently_despite_work_outside_steps(run, effect, join, caplog):
    async def flow(job):
        async def branch(name, hours, read_seconds):
            await asyncio.sleep(read_seconds)
            await job.asleep(f"wait {name}", hours * 3600)
            return await job.astep(name, effect, name)

        effect(sorted(await join([branch("late", 5, 0), branch("early", 1, 0.05)])))

    run(flow)
    assert effect == ["early", "late", ["early", "late"]]
    until(_logs.flush)
    assert "outside steps" not in caplog.text


@pytest.mark.parametrize("seed", range(6))
def test_a_race_of_steps_has_one_winner_in_all_passes(run, effect, seed):
    random, winners = Random(seed), set()

    async def flow(job):
        async def branch(name):
            await asyncio.sleep(random.random() / 50)
            return await job.astep(name, asyncio.sleep, random.random() / 50, name)

        tasks = [asyncio.create_task(branch(name)) for name in "abc"]
        [winner], losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        winners.add(winner.result())
        for loser in losers if seed % 2 else ():
            loser.cancel()
        for _ in range(2):
            await job.asleep("rest", "1h")

    run(flow)
    assert len(winners) == 1


def test_a_branch_that_fails_during_a_wait_is_retried(run, effect):
    async def flow(job):
        mail = asyncio.create_task(job.astep("mail", effect, "mail", fails=1))
        await job.asleep("rest", "1h")
        return await mail

    assert run(flow) == "mail"


@pytest.mark.parametrize(
    "error",
    [
        KeyError("price"),
        FileNotFoundError(2, "No such file", "scan.pdf"),
        json.JSONDecodeError("Expecting value", "", 0),
        UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid start byte"),
        subprocess.CalledProcessError(3, ["ocr"]),
        urllib.error.HTTPError("http://localhost/", 402, "Payment Required", {}, None),
        ExceptionGroup("both", [KeyError(1), ValueError("x")]),
    ],
)
def test_a_stored_error_keeps_its_class_and_message(error):
    copy = recreated(json.loads(json.dumps(stored(error))))
    assert isinstance(copy, type(error))
    assert str(copy) == str(error)


def test_a_stored_error_has_no_credentials_and_imports_nothing():
    pydantic = pytest.importorskip("pydantic")
    error = pydantic.ValidationError.from_exception_data("Order", [])
    assert isinstance(recreated(stored(error)), pydantic.ValidationError)
    error = OSError()
    vars(error).update(status=401, request={"Authorization": "Bearer x"})
    assert stored(error)["fields"] == {"status": 401}
    assert type(recreated(stored(error) | {"classes": ["ftplib.Error", "os.system"]})) is Exception


def test_a_counter_stays_a_counter(run):
    assert run(lambda job: job.step("count", lambda: Counter("aa"))["b"]) == 0


def test_a_timeout_of_asyncio_around_a_wait_is_reported(run, app):
    async def flow(job):
        await asyncio.wait_for(job.asleep("pause", "1h"), 600)
        return job.execution_id

    assert "inside a timeout of asyncio" in json.dumps(app.executions.get(run(flow)))


def test_a_caught_error_keeps_its_output_and_the_status_of_its_response():
    error = subprocess.CalledProcessError(1, "convert", stderr=b"\xffno such file")
    error.response = SimpleNamespace(status_code=404, text="private")
    replayed = recreated(json.loads(json.dumps(stored(error))))
    assert replayed.stderr == error.stderr
    assert vars(replayed.response) == {"status_code": 404}
