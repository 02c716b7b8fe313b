import asyncio
import decimal
from collections import defaultdict
from contextlib import asynccontextmanager
from contextvars import ContextVar

import flask
import pytest
from support import PATIENCE

from scheduled_db import _contexts, current_job

tenant = ContextVar("tenant", default="none")


@pytest.fixture
def rounding(app):
    with decimal.localcontext(rounding=decimal.ROUND_HALF_UP):
        yield


@pytest.mark.parametrize("mode", ["advance", "aadvance", "embedded"])
def test_a_handler_sees_the_setup_but_neither_its_caller_nor_an_earlier_job(app, rounding, mode):
    seen = ContextVar("seen")

    @app.on_process_start
    async def start():
        seen.set(["hook"])

    @app.task
    def read():
        seen.get().append("job")
        found = [decimal.getcontext().rounding, tenant.get(), *seen.get()]
        decimal.getcontext().rounding = decimal.ROUND_DOWN
        tenant.set("job")
        return found

    @app.task
    async def aread():
        return read()

    async def call():
        tenant.set("caller")
        return [await each.enqueue().aresult(PATIENCE) for each in [read, aread] * 2]

    if mode == "advance":
        token = tenant.set("caller")
        results = [each.enqueue().result() for each in [read, aread] * 2]
        tenant.reset(token)
    elif mode == "aadvance":
        results = asyncio.run(call())
    else:
        with app.worker():
            results = asyncio.run(call())
    assert results == [[decimal.ROUND_HALF_UP, "none", "hook", "job"]] * 4


def test_each_job_has_its_own_copy_of_a_pushed_flask_context(app):
    site, torn_down = flask.Flask("site"), []
    site.teardown_appcontext(lambda _: torn_down.append(list(flask.g)))
    with site.app_context():
        flask.g.pool = "shared"
        task = app.task(name="visit")(lambda user: [flask.g.pool, flask.g.setdefault("user", user)])
        assert [task.enqueue(each).result() for each in "ab"] == [["shared", "a"], ["shared", "b"]]
        assert torn_down == [["user"]] * 2


def test_middleware_shares_the_task_of_a_coroutine_and_outlasts_its_suspension(app, run):
    tasks, ends = [], []

    @app.middleware
    @asynccontextmanager
    async def commit(job):
        yield
        await asyncio.sleep(0)
        ends.append((asyncio.current_task(), asyncio.current_task().cancelling()))

    async def flow(job):
        tasks.append(asyncio.current_task())
        await job.asleep("alone", "1h")
        await job.aall([lambda: job.asleep("branch", "1h"), lambda: job.astep("step", int)])

    run(flow)
    assert len(tasks) == 3
    assert ends == [(each, 0) for each in tasks]


def test_asynchronous_middleware_around_a_function_stays_in_one_task(app):
    seen = []

    @app.middleware
    @asynccontextmanager
    async def scoped(job):
        task = asyncio.current_task()
        yield
        seen.append((asyncio.current_task() is task, tenant.get()))

    @app.task
    def work():
        tenant.set(current_job().queue)

    work.enqueue().result()
    assert seen == [(True, "shop")]


def test_each_job_has_its_own_nested_containers_but_shares_other_objects():
    variable, pool = ContextVar("state"), object()
    state = {"tags": ([],), "groups": defaultdict(set, a=set()), "pool": pool}
    state["self"] = state
    first, second = (_contexts.for_job({variable: state})[variable] for _ in range(2))
    first["tags"][0].append(1)
    first["groups"]["a"].add(1)
    assert (second["tags"], second["groups"], second["pool"]) == (([],), {"a": set()}, pool)
    assert second["self"] is second


@pytest.mark.filterwarnings("error")
def test_the_deprecated_hub_of_sentry_is_not_copied():
    variable, hub = ContextVar("hub"), pytest.importorskip("sentry_sdk.hub").GLOBAL_HUB
    assert _contexts.for_job({variable: hub})[variable] is hub
