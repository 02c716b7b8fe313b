import signal
import subprocess
import threading
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from sqlalchemy.orm import Session
from support import PATIENCE, python, until

from scheduled_db import App, JobFailedError, UnavailableError, WaitTimeoutError, _send_buffer, current_job
from scheduled_db._channel import Request
from scheduled_db._connections import Connections
from scheduled_db.testing import TestNode


class Proxy(BaseHTTPRequestHandler):
    """Answers with `status` if a request contains `refused`. If `applies` is set, the node still receives it.

    A request can arrive after its sender has exited. It is `delayed` while the proxy isn't `open`.
    """

    def forward(self):
        proxy, body = self.server, self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if not proxy.open.is_set():
            proxy.delayed.append(body)
            proxy.open.wait(PATIENCE)
        is_dry_run = "dry_run" in self.path
        status = proxy.status if proxy.refused in body and not is_dry_run else None
        if not is_dry_run:
            proxy.requests.append((self.headers, body))
        if not status or proxy.applies:
            with closing(proxy.node.take(may_reuse=False)) as channel:
                response = channel.send(Request(self.command, self.path, dict(self.headers), body), PATIENCE)
        self.send_response(status or response.status)
        self.send_header("Retry-After", "3600")  # The client gives up at once.
        self.end_headers()
        self.wfile.write(b"" if status else response.body)

    do_GET = do_POST = do_PUT = forward

    def log_message(self, *_):
        pass


@pytest.fixture
def proxy(scheduled_db_url, monkeypatch):
    monkeypatch.setattr(_send_buffer, "_PAUSE_SECONDS", 0.02)
    TestNode(scheduled_db_url).reset()
    with ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as server:
        server.node, server.requests = Connections(scheduled_db_url, None), []
        server.status, server.refused, server.applies = 503, b"note", False
        server.open, server.delayed = threading.Event(), []
        server.open.set()
        server.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        yield server
        server.shutdown()


@pytest.fixture
def app(proxy):
    app = App("shop", url=proxy.url, timeout=20)
    yield app
    # Otherwise the outage continues, so that no late request of an exited process reaches the next test's node.
    if app._send_buffer._jobs:
        recover(proxy, app)


@pytest.fixture
def commit(app):
    note = app.task(name="note")(lambda text: None)

    def commit(text, put=None, **options):
        with Session() as session, session.begin():
            job = note.using(session=session, **options).job(text)
            return app.jobs.put(put, job) if put else app.jobs.create(job)

    return commit


def recover(proxy, app):
    proxy.status = None
    until(lambda: not app._send_buffer._jobs)


def notes(app):
    return sorted(job["payload"]["text"] for job in app.jobs.list(handler="note"))


def errors(caplog):
    return [each.message for each in caplog.records if each.levelname == "ERROR"]


@pytest.mark.parametrize("applies", [False, True])
def test_jobs_outlast_an_outage_in_their_order(proxy, app, commit, caplog, applies):
    proxy.applies = applies
    first = commit("first")
    commit("old", put="own")
    commit("new", put="own")
    commit("dependent", after=[first, "own"])
    holder, duplicate = commit("unique", unique_key="key"), commit("duplicate", unique_key="key")
    with pytest.raises(WaitTimeoutError, match="retried in the background"):
        first.result(0)
    proxy.status = None
    assert duplicate.id == holder.id
    recover(proxy, app)
    commit("synchronous")
    assert notes(app) == ["dependent", "first", "new", "synchronous", "unique"]
    [key] = {headers["Idempotency-Key"] for headers, body in proxy.requests if b"first" in body}
    assert key.startswith("sdb-retry.3660s.")
    assert errors(caplog) == []


def test_a_transaction_makes_no_request_during_a_known_outage(proxy, commit):
    commit("first", put="first")
    commit("second", queue="other")
    assert not any(b"second" in body for _, body in proxy.requests)


def test_a_job_that_was_purged_before_its_retry_is_not_created_again(proxy, app, commit, caplog, scheduled_db_url):
    proxy.applies = True
    App(url=scheduled_db_url).jobs.delete(commit("once").id)
    recover(proxy, app)
    assert (notes(app), errors(caplog)) == ([], [])


def test_later_calls_for_a_job_wait_behind_it(proxy, app, commit):
    handle = commit("first")
    app._send_buffer._timeout = 0
    job = {"queue": "shop", "handler": "other"}
    for call in (
        lambda: app.jobs.cancel(handle.id),
        lambda: app.jobs.delete(handle.id),
        lambda: app.jobs.put(handle.id, job | {"delay": "1h"}),
        lambda: app.jobs.create(job | {"after": [handle.id]}),
    ):
        with pytest.raises(UnavailableError, match="still waiting to be sent"):
            call()
    proxy.status = None
    assert handle.cancel()


def test_the_limit_of_one_queue_delays_no_other(proxy, app, commit):
    commit("limited", queue="full")
    behind = commit("behind")
    proxy.status, proxy.refused = 429, b"full"
    app.jobs.get(behind.id)
    commit("synchronous")
    assert notes(app) == ["behind", "synchronous"]


def test_a_full_send_buffer_raises_before_the_commit(proxy, app, commit, monkeypatch):
    monkeypatch.setattr(_send_buffer, "_MAX_JOBS", 2)
    commit("a")
    commit("b")
    with Session() as session, session.begin(), pytest.raises(UnavailableError, match="the limit is 2 jobs"):
        app._tasks["note"].using(session=session).enqueue("c")
    recover(proxy, app)
    assert notes(app) == ["a", "b"]


@pytest.mark.parametrize("kind", ["function", "coroutine", "step"])
@pytest.mark.parametrize("is_dropped", [False, True])
def test_a_handler_waits_for_its_sends(proxy, app, commit, scheduled_db_url, monkeypatch, caplog, kind, is_dropped):
    async def coroutine():
        return commit("follow-up").id

    handler = {
        "function": lambda: commit("follow-up").id,
        "coroutine": coroutine,
        "step": lambda: current_job().step("enqueue", commit, "follow-up").id,
    }[kind]
    parents = App("parents", url=scheduled_db_url)
    parent = parents.task(name="parent", retry={"max_attempts": 1})(handler).enqueue()
    with parents.worker():
        until(lambda: len(proxy.requests) > 2)
        [lease] = parents.request("GET", "/leases")["leases"]
        assert parents.executions.steps(lease["execution_id"]) == []
        if is_dropped:
            monkeypatch.setattr(_send_buffer, "RETRY_SECONDS", 0)
            with pytest.raises(JobFailedError, match=r"\(note\) was not sent"):
                parent.result(PATIENCE)
            assert "(note) failed" in errors(caplog)[0]
        else:
            proxy.status = None
            assert parents.jobs.get(parent.result(PATIENCE))["handler"] == "note"


THREADED = """
from concurrent.futures import ThreadPoolExecutor
from sqlalchemy.orm import Session
from scheduled_db import App, _send_buffer

_send_buffer.RETRY_SECONDS = 0
app = App("shop")
note = app.external("note")(lambda text: None)

def commit():
    with Session() as session, session.begin():
        note.using(session=session).enqueue("follow-up")

app.task(name="parent")(lambda: ThreadPoolExecutor().submit(commit).result())
"""


def test_a_supervised_handler_waits_for_the_sends_of_its_threads(proxy, app, start_worker, tmp_path):
    proxy.refused = b'"follow-up"'
    (tmp_path / "threaded.py").write_text(THREADED)
    parent = app.external("parent", retry={"max_attempts": 1})(lambda: None).enqueue()
    start_worker(proxy.url, "threaded:app --processes 1")
    with pytest.raises(JobFailedError, match="was not sent"):
        parent.result(PATIENCE)


EXITING = """
import atexit, multiprocessing, sys
from sqlalchemy.orm import Session
from scheduled_db import App

app = App("shop")
note = app.task(name="note")(lambda text: None)

def commit(job_id, patience):
    app._send_buffer._timeout = patience
    with Session() as session, session.begin():
        note.using(session=session, id=job_id).enqueue(job_id)

commit("parent", 120)
child = multiprocessing.get_context("fork").Process(target=commit, args=["child", 0])
child.start()
child.join()
atexit.register(print, "exiting", flush=True)
"""


def test_a_process_sends_or_reports_only_its_own_jobs_at_exit(proxy, app):
    with python("-c", EXITING, url=proxy.url, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdout.readline() == "exiting\n"
        proxy.refused = b'"child"'
        _, log = process.communicate(timeout=PATIENCE)
    assert notes(app) == ["parent"]
    assert "sending its job child (note) failed" in log
    assert "sending its job parent" not in log


def test_a_job_is_reported_at_exit_although_its_retry_begins_meanwhile(proxy, app, commit, caplog, monkeypatch):
    handle, report = commit("late"), _send_buffer._report

    def report_once_a_retry_has_begun(*arguments):
        monkeypatch.setattr(_send_buffer, "_report", report)
        sent = len(proxy.requests)
        until(lambda: len(proxy.requests) > sent)
        proxy.open.clear()
        until(lambda: proxy.delayed)
        report(*arguments)

    monkeypatch.setattr(_send_buffer, "_report", report_once_a_retry_has_begun)
    app._send_buffer._timeout = 0
    app._send_buffer._flush_at_exit()
    proxy.open.set()
    [error] = errors(caplog)
    assert f"sending its job {handle.id} (note) failed: the process is exiting" in error


@pytest.mark.parametrize(("put", "call"), [(None, "enqueue"), ("own", "put")])
def test_the_advice_at_exit_stores_a_job_once_despite_a_late_request(
    proxy, app, commit, caplog, scheduled_db_url, put, call
):
    handle = commit("late", put=put, delay="1h")
    proxy.open.clear()
    until(lambda: proxy.delayed)
    app._send_buffer._timeout = 0
    app._send_buffer._flush_at_exit()
    assert f"repeat the {call} with the same ID" in errors(caplog)[0]
    operator = App("shop", url=scheduled_db_url)
    job = operator.task(name="note")(lambda text: None).using(id=handle.id, delay="1h").job("late")
    operator.jobs.put(put, job) if put else operator.jobs.create(job)
    proxy.status = None
    proxy.open.set()
    recover(proxy, app)
    assert (notes(app), len(errors(caplog))) == (["late"], 1)


def test_an_exit_waits_for_an_outage_only_once(proxy, app, commit, caplog, monkeypatch):
    commit("first")
    app._send_buffer._timeout = 0
    app._send_buffer._flush_at_exit()
    monkeypatch.setattr(app._send_buffer._changed, "wait_for", lambda *_: pytest.fail("the exit waits again"))
    monkeypatch.setattr(app._creator, "send", lambda _: pytest.fail("the commit waits for a request"))
    later = commit("later")
    assert later.id in errors(caplog)[1]
    recover(proxy, app)
    assert (notes(app), len(errors(caplog))) == (["first", "later"], 2)


def test_an_interrupted_exit_reports_its_jobs(app, commit, caplog, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    handle = commit("unsent")
    monkeypatch.setattr(app._send_buffer._changed, "wait_for", interrupt)
    with pytest.raises(KeyboardInterrupt):
        app._send_buffer._flush_at_exit()
    assert handle.id in errors(caplog)[0]


EXIT_HANDLER = """
import atexit
atexit.register(lambda: commit())

from sqlalchemy.orm import Session
from scheduled_db import App

app = App("shop")
app._send_buffer._timeout = 0
note = app.task(name="note")(lambda text: None)

def commit():
    with Session() as session, session.begin():
        for job_id in ("first", "second"):
            note.using(session=session, id=job_id).enqueue(job_id)
"""


def test_the_jobs_of_an_exit_handler_are_reported(proxy):
    with python("-c", EXIT_HANDLER, url=proxy.url, stderr=subprocess.PIPE, text=True) as process:
        _, log = process.communicate(timeout=PATIENCE)
    assert [log.count(f"sending its job {job_id} (note) failed") for job_id in ("first", "second")] == [1, 1]


SERVING = """
import signal, sys, uvicorn
from sqlalchemy.orm import Session
from scheduled_db import App

app = App("shop")
app._send_buffer._timeout = int(sys.argv[2])
note = app.task(name="note")(lambda text: None)

async def lifespan(scope, receive, send):
    for phase in ("startup", "shutdown"):
        await receive()
        if phase == sys.argv[1]:
            with Session() as session, session.begin():
                note.using(session=session, id="unsent").enqueue("unsent")
        await send({"type": f"lifespan.{phase}.complete"})
    print("stopped", flush=True)

async def terminate():
    signal.raise_signal(signal.SIGTERM)

uvicorn.Server(uvicorn.Config(lifespan, port=0, callback_notify=terminate)).run()
"""


@pytest.mark.parametrize(("phase", "recovers"), [("startup", True), ("startup", False), ("shutdown", False)])
def test_uvicorn_sends_or_reports_its_jobs_and_still_ends_by_the_signal(proxy, app, phase, recovers):
    arguments = "-c", SERVING, phase, "120" if recovers else "0"
    with python(*arguments, url=proxy.url, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdout.readline() == "stopped\n"
        if recovers:
            proxy.status = None
        _, log = process.communicate(timeout=PATIENCE)
    assert process.returncode == -signal.SIGTERM
    assert notes(app) == (["unsent"] if recovers else [])
    assert ("sending its job unsent (note) failed" in log) != recovers
