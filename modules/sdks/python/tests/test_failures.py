"""A handler sees a step's error only when it is final, and nothing proceeds after an undo."""

import itertools
from contextlib import contextmanager, suppress
from functools import partial

import pytest
from simulation import Execution
from support import as_handler, execution_of

from scheduled_db import JobFailedError, JobFailure, StepFailedError, current_job


def decline(effect, name, times=1):
    effect(name)
    if effect.count(name) <= times:
        raise JobFailure("declined", final=True)
    return name


async def order(job, effect, fails, waits):
    await job.astep("reserve", effect, "reserve")
    try:
        await job.astep("charge", effect, "forward", fails)
    except Exception:
        if job.is_last_attempt:
            if waits:
                await job.asleep("grace", "1h")
            await job.astep("release", effect, "undo")
        raise
    await job.astep("ship", effect, "ship")


@pytest.mark.parametrize(("fails", "waits", "fault"), [(2, 0, "crash"), (3, 0, "crash"), (3, 1, "shutdown")])
def test_a_saga_survives_a_kill_at_every_point(kind, fails, waits, fault):
    for point in itertools.count(1):
        execution = Execution(faults={point: fault}, max_attempts=3)
        flow = partial(order, effect=execution.effect, fails=fails, waits=waits)
        effects = execution.run(as_handler(kind, flow)).effects
        if "undo" in effects:
            assert (execution.outcome, set(effects[effects.index("undo") :])) == ("failed", {"undo"}), point
        if point > execution.points:
            assert ("undo" in effects) == (fails > 2)
            break


def test_only_middleware_sees_an_error_that_is_retried(app, start, scheduled_db, effect):
    @app.middleware
    @contextmanager
    def report(job):
        try:
            yield
        except OSError as error:
            effect((error.errno, job.suspended))
            raise

    async def flow(job):
        try:
            return await job.astep("charge", effect, "charge", 1)
        except Exception:
            effect("caught")
        finally:
            effect(job.suspended)
            await job.astep("clean", effect, "clean")

    handle = start(flow)
    scheduled_db.advance("1h", raise_errors=False)
    assert effect == ["charge", True, (104, False), "charge", False, "clean"]
    assert execution_of(app, handle)["attempts"][0]["failed_step"] == "charge"


def test_an_undo_after_the_last_attempt_has_its_own_retries(app, run, effect):
    def flow(job):
        try:
            job.step("book", effect, "book", 9)
        except StepFailedError as error:
            job.step("undo", effect, "undo", 1)
            return [error.step, error.reason, error.__cause__, error.__context__]

    assert run(flow, max_attempts=2) == ["book", "ConnectionResetError: [Errno 104] book", None, None]
    assert effect == ["book", "book", "undo", "undo"]


@pytest.mark.parametrize("method", ["astep", "atry_step"])
@pytest.mark.parametrize("undoes", [False, True])
def test_a_redelivery_repeats_a_failed_step_unless_it_was_undone(app, scheduled_db, effect, method, undoes):
    @app.task
    async def flow():
        try:
            await getattr(current_job(), method)("book", partial(decline, effect, "book"))
        except StepFailedError as error:
            if undoes:
                await current_job().astep("undo", effect, "undo")
            raise RuntimeError("no trip") from error

    handle = flow.enqueue()
    scheduled_db.advance("1h", raise_errors=False)
    app.executions.redeliver(execution_of(app, handle)["execution_id"])
    scheduled_db.advance("1h", raise_errors=False)
    assert effect == ["book", "undo" if undoes else "book"]
    assert len(execution_of(app, handle)["attempts"]) == 2


def test_an_uncaught_failure_is_reported_as_its_original_error(kind, effect):
    execution = Execution(max_attempts=1).run(as_handler(kind, lambda job: job.astep("a", effect, "a", 1)))
    report = execution.requests[-1]
    assert (report["error"], report["step"], report["final"]) == ("ConnectionResetError: [Errno 104] a", "a", True)


def test_a_read_that_fails_after_a_caught_failure_is_retried_without_the_step(kind, effect):
    async def flow(job):
        with suppress(StepFailedError):
            await job.astep("card", decline, effect, "card")
        effect("read", 1)

    assert (Execution().run(as_handler(kind, flow)).outcome, effect) == ("completed", ["card", "read", "read"])


def test_a_rate_limit_is_not_final_in_the_last_attempt(effect):
    def call():
        raise JobFailure("429", rate_limited=True)

    def flow(job):
        with suppress(StepFailedError):
            job.step("call", call)

    assert Execution(max_attempts=1).run(flow).requests[-1]["rate_limited"]


def test_a_snooze_tries_a_failed_step_again_but_a_new_call_gets_a_new_key(effect):
    keys = []

    def flow(job):
        def charge():
            keys.append(job.idempotency_key)
            decline(effect, "charge", 2)

        try:
            job.step("charge", charge)
        except StepFailedError:
            job.snooze(1) if len(keys) == 1 else job.step("charge", charge)

    assert Execution().run(flow).outcome == "completed"
    assert keys[0] == keys[1] != keys[2]


def test_a_final_failure_is_stored_in_a_form_that_release_1_5_replays(effect):
    def flow(job):
        with suppress(StepFailedError):
            job.step("a", decline, effect, "a")

    steps = Execution().run(flow).steps
    assert {key: each["kind"] for key, each in steps.items()} == {("a", 1): "failure", ("a (failed)", 1): "step"}
    assert steps["a", 1]["result"] == {
        "reason": "declined",
        "last": True,
        "name": "StepFailedError",
        "message": 'the step "a" failed: declined',
        "classes": ["scheduled_db._errors.StepFailedError"],
        "args": [],
        "fields": {"step": "a", "reason": "declined", "final": True},
    }


@pytest.mark.parametrize("is_revoked", [False, True])
def test_an_error_that_release_1_5_has_copied_stops_the_execution_unless_it_is_revoked(effect, is_revoked):
    execution = Execution(max_attempts=2)
    records = {("a", 1): {"name": "OSError"}, ("(retried steps)", 1000): {"retried": [{"name": "a"}]}}
    for (name, use), record in list(records.items())[: 1 + is_revoked]:
        execution.order += 1
        entry = {"name": name, "use": use, "kind": "failure", "done": True, "order": execution.order, "result": record}
        execution.steps[name, use] = entry
    execution.run(lambda job: job.step("a", effect, "a"))
    assert effect == ["a"] * is_revoked
    assert ["let a 1.5 worker finish" in each for each in execution.errors] == ([] if is_revoked else [True, True])


def test_an_error_outside_steps_is_final_after_an_undo_in_the_last_attempt(effect):
    def flow(job):
        try:
            effect("check", 9)
        except ConnectionError:
            if job.is_last_attempt:
                job.step("undo", effect, "undo")
            raise

    assert Execution(max_attempts=2).run(flow).requests[-1]["final"]


def test_the_error_of_a_nested_step_reaches_the_outer_work_as_it_is(effect):
    def flow(job):
        def outer():
            with suppress(ConnectionError):
                job.step("inner", effect, "inner", 1)
            return job.step("inner", effect, "inner")

        return job.step("outer", outer)

    execution = Execution().run(flow)
    assert (execution.result, execution.errors, execution.log) == ("inner", [], [])


def test_a_job_that_fails_once_in_each_nested_step_completes(run, effect):
    def flow(job):
        job.log(job.is_last_attempt)
        return job.step("outer", lambda: [job.step(f"inner {each}", effect, each, 1) for each in range(4)])

    assert run(flow, max_attempts=2) == [0, 1, 2, 3]


def test_other_new_steps_do_not_renew_the_budget(run, effect):
    def flow(job):
        job.step(f"note {job.attempt}", int)
        job.step("charge", effect, "charge", fails=10)

    with pytest.raises(JobFailedError):
        run(flow, max_attempts=3)
    assert len(effect) == 3
