"""Nothing proceeds after an undo, wherever the worker is killed."""

import itertools

import pytest
from simulation import Execution
from support import as_handler, execution_of

from scheduled_db import JobFailedError, JobFailure, current_job


async def trip(job, effect, fails):
    await job.astep("hotel", effect, "hotel")
    for tries in itertools.count(1):
        try:
            return await job.astep("flight", effect, "forward", fails)
        except ConnectionError as cause:
            if tries == 3:
                await job.astep("cancel hotel", effect, "undo")
                raise JobFailure("no flight is available", final=True) from cause
            await job.asleep("backoff", "1m")


async def order(job, effect, fails, waits=False):
    await job.astep("reserve", effect, "reserve")
    try:
        await job.astep("charge", effect, "forward", fails)
    except ConnectionError:
        if job.is_last_attempt:
            if waits:
                await job.asleep("grace", "1h")
            await job.astep("release", effect, "undo")
        raise
    await job.astep("ship", effect, "ship")


async def order_with_wait(job, effect, fails):
    await order(job, effect, fails, waits=True)


@pytest.fixture(params=["function", "coroutine"])
def handler_of(request):
    return lambda saga, *args: as_handler(request.param, lambda job: saga(job, *args))


@pytest.mark.parametrize("fault", ["crash", "shutdown"])
@pytest.mark.parametrize("fails", [2, 3, 4])
@pytest.mark.parametrize("saga", [trip, order, order_with_wait])
def test_a_saga_survives_a_kill_at_every_point(handler_of, saga, fails, fault):
    for point in itertools.count(1):
        execution = Execution(faults={point: fault}, max_attempts=3)
        effects = execution.run(handler_of(saga, execution.effect, fails)).effects
        if "undo" in effects:
            assert (execution.outcome, set(effects[effects.index("undo") :])) == ("failed", {"undo"}), point
        elif saga is trip:
            assert execution.outcome == "completed" and effects.count("forward") > fails, point
        if point > execution.points:
            assert ("undo" in effects) == (fails > 2)
            break


@pytest.mark.parametrize("saga", [trip, order, order_with_wait])
def test_a_saga_retries_and_then_undoes(run, effect, handler_of, saga):
    with pytest.raises(JobFailedError):
        run(handler_of(saga, effect, 3), max_attempts=3)
    assert effect[1:] == ["forward"] * 3 + ["undo"]


def test_an_undo_that_fails_after_its_effect_is_repeated(run, effect, handler_of):
    with pytest.raises(JobFailedError, match="no flight"):
        run(handler_of(trip, lambda name, fails=0: effect(name, fails or name == "undo"), 3))
    assert effect[4:] == ["undo", "undo"]


def test_a_redelivery_runs_the_step_of_a_final_failure_again(app, scheduled_db, effect):
    @app.task
    async def book():
        return await trip(current_job(), effect, 3)

    handle = book.enqueue()
    scheduled_db.advance("1h", raise_errors=False)
    execution = execution_of(app, handle)
    assert "redeliver with restart" in str(execution)
    app.executions.redeliver(execution["execution_id"])
    assert handle.result() == "forward"


def test_a_job_that_fails_once_in_each_of_thirty_steps_completes(run, effect):
    def flow(job):
        job.log(job.is_last_attempt)
        for number in range(30):
            try:
                job.step(f"outer {number}", job.step, "inner", effect, number, fails=1)
            except ConnectionError:
                if number % 2:
                    raise
                break
        else:
            return "done"
        raise RuntimeError("an error without a cause")

    assert run(flow, max_attempts=2) == "done"


def test_steps_that_handle_an_error_do_not_reset_the_budget(run, effect):
    def flow(job):
        job.step(f"note {job.attempt}", int)
        job.step("charge", effect, "charge", fails=10)

    with pytest.raises(JobFailedError):
        run(flow, max_attempts=3)
    assert len(effect) == 3
