import inspect

import pytest
from postgres import postgres_server, postgres_url  # noqa: F401
from support import as_handler, execution_of, python, until

from scheduled_db import App, _logs, current_job


class Effects(list):
    def __call__(self, name, fails=0):
        self.append(name)
        if self.count(name) <= fails:
            raise ConnectionResetError(104, name)
        return name


@pytest.fixture(autouse=True)
def written_log():
    """Keep the records that another thread has yet to write out of the next test's log."""
    yield
    until(_logs.flush)


@pytest.fixture
def effect():
    return Effects()


def enqueue(app, function, **options):
    async def call():
        return await function(current_job())

    handler = call if inspect.iscoroutinefunction(function) else lambda: function(current_job())
    return app.task(name="flow", **options)(handler).enqueue()


@pytest.fixture(params=["function", "coroutine"])
def kind(request):
    return request.param


@pytest.fixture
def start(app, kind):
    """Enqueue a flow that is written with the asynchronous methods, as each kind of handler."""
    return lambda flow: enqueue(app, as_handler(kind, flow))


@pytest.fixture
def steps_of(app):
    return lambda handle: app.executions.steps(execution_of(app, handle)["execution_id"])


@pytest.fixture
def run(app, scheduled_db):
    def run(function, max_attempts=4):
        handle = enqueue(app, function, retry={"max_attempts": max_attempts})
        scheduled_db.advance("10d", raise_errors=False)
        return handle.result()

    return run


@pytest.fixture
def app(scheduled_db):
    scheduled_db.apps = [App("shop")]
    return scheduled_db.apps[0]


@pytest.fixture
def start_worker(tmp_path):
    started = []

    def start(url, arguments, **options):
        started.append(python("-m", "scheduled_db", "worker", *arguments.split(), url=url, cwd=tmp_path, **options))
        return started[-1]

    yield start
    for worker in started:
        worker.kill()
        worker.wait()
