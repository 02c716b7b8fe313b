import asyncio
import base64
import os
import re
import subprocess
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from opentelemetry import trace
from sqlalchemy.orm import Session
from support import PATIENCE, python

from scheduled_db import ApiError, App, UnavailableError, WebhookVerificationError, WebhookVerifier, current_job
from scheduled_db._channel import Request
from scheduled_db._connections import Connections
from scheduled_db.testing import TestNode

JOB = {"queue": "shop", "handler": "note", "delay": "1h"}


class Relay(BaseHTTPRequestHandler):
    """Records requests, forwards them to the node, and loses the first responses. It can refuse dry runs."""

    def do_POST(self):
        relay, body = self.server, self.rfile.read(int(self.headers["Content-Length"]))
        relay.requests.append((self.headers, body))
        if relay.dry_run_status and "dry_run" in self.path:
            self.send_response(relay.dry_run_status)
            self.send_header("Retry-After", "3600")
            self.end_headers()
            return
        with closing(relay.node.take(may_reuse=False)) as channel:
            request = Request("POST", re.sub("^http://[^/]+", "", self.path), dict(self.headers), body)
            response = channel.send(request, PATIENCE)
        if len(relay.requests) > relay.losses:
            self.send_response(response.status)
            self.end_headers()
            self.wfile.write(response.body)


@pytest.fixture
def relay(scheduled_db_url):
    TestNode(scheduled_db_url).reset()
    with ThreadingHTTPServer(("127.0.0.1", 0), Relay) as server:
        server.node, server.requests, server.losses = Connections(scheduled_db_url, None), [], 0
        server.dry_run_status = None
        server.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize("fields", [{}, {"unique_key": "7"}])
def test_a_lost_response_creates_one_job(relay, scheduled_db_url, fields):
    relay.losses = 2
    handle = App(url=relay.url).jobs.create(JOB | fields)
    assert not handle.duplicate
    assert [job["id"] for job in App(url=scheduled_db_url).jobs.list()] == [handle.id]


def test_an_outage_delays_only_the_first_job_of_a_transaction(relay):
    relay.losses = 1000
    with Session() as session:
        session.begin()
        note = App(url=relay.url).task(name="note")(lambda text: None).using(session=session)
        note.enqueue("first")
        note.enqueue("second")
    assert {b"first" in body for _, body in relay.requests} == {True}


def test_a_certain_rejection_is_raised_before_the_commit(relay, monkeypatch):
    monkeypatch.setattr("scheduled_db._dry_runs._TIMEOUT_SECONDS", PATIENCE)
    with Session() as session:
        session.begin()
        note, misplaced = (
            App(url=relay.url, namespace=namespace).task(name="note")(lambda: None).using(session=session)
            for namespace in ("default", "absent")
        )
        note.using(delay=10, max_delay=60).enqueue()
        with pytest.raises(ApiError, match="max_delay"):
            note.using(delay=90, max_delay=60).enqueue()
        with pytest.raises(ApiError, match="absent"):
            misplaced.enqueue()


@pytest.mark.parametrize("status", [401, 403])
def test_a_refused_key_fails_every_job_before_the_commit(relay, scheduled_db_url, monkeypatch, status):
    monkeypatch.setattr("scheduled_db._dry_runs._TIMEOUT_SECONDS", PATIENCE)
    relay.dry_run_status = status
    with Session() as session, session.begin():
        note = App(url=relay.url).task(name="note")(lambda: None).using(session=session)
        for _ in range(2):
            with pytest.raises(ApiError) as raised:
                note.enqueue()
            assert raised.value.status == status
    assert list(App(url=scheduled_db_url).jobs.list()) == []


@pytest.mark.parametrize("status", [429, 500])
def test_a_temporary_refusal_pauses_dry_runs_and_loses_no_job(relay, scheduled_db_url, monkeypatch, status):
    monkeypatch.setattr("scheduled_db._dry_runs._TIMEOUT_SECONDS", PATIENCE)
    monkeypatch.setattr("scheduled_db._dry_runs._PAUSE_SECONDS", PATIENCE)
    relay.dry_run_status = status
    with Session() as session, session.begin():
        note = App(url=relay.url, timeout=PATIENCE).task(name="note")(lambda: None).using(session=session)
        handles = [note.enqueue(), note.using(priority=9).enqueue()]
        assert len(relay.requests) == 1
    assert {job["id"] for job in App(url=scheduled_db_url).jobs.list()} == {each.id for each in handles}


def test_an_arbitrary_post_is_not_repeated(relay):
    relay.losses = 1
    with pytest.raises(UnavailableError) as raised:
        App(url=relay.url, api_key="key\n").request("POST", "/jobs", JOB)
    assert raised.value.may_have_been_applied
    assert [headers["Authorization"] for headers, _ in relay.requests] == ["Bearer key"]


def test_concurrent_calls_share_requests_and_keep_their_own_trace_contexts(relay):
    app = App(url=relay.url, timeout=PATIENCE)

    async def create(number):
        with trace.use_span(trace.NonRecordingSpan(trace.SpanContext(number, number, is_remote=False))):
            await app.jobs.acreate(JOB)

    async def main():
        await asyncio.gather(*map(create, range(1, 251)))

    asyncio.run(main())
    contexts = ",".join(headers["Scheduled-Traceparents"] or headers["traceparent"] for headers, _ in relay.requests)
    assert contexts.split(",") == [f"00-{number:032x}-{number:016x}-00" for number in range(1, 251)]
    assert len(relay.requests) < 50


def test_an_invalid_namespace_is_named(monkeypatch, scheduled_db_url):
    monkeypatch.setenv("SCHEDULED_DB_NAMESPACE", "Billing_EU")
    with pytest.raises(ValueError, match="SCHEDULED_DB_NAMESPACE, is 'Billing_EU'; expected 1 to 63 lowercase"):
        App(url=scheduled_db_url).request("GET", "/jobs")


def test_a_namespace_has_its_own_jobs_and_children(relay, scheduled_db_url):
    App(url=scheduled_db_url).request("PUT", "/namespaces/team", {})
    app = App(url=scheduled_db_url, namespace="team")
    child = app.task(name="child")(lambda: current_job().execution_id)
    parent = app.task(name="parent")(lambda: current_job().call("child", child.job()))
    with app.worker():
        execution_id = parent.using(id="a.b:c").enqueue().result(PATIENCE)
    assert app.executions.get(execution_id)["namespace"] == "team"


@pytest.mark.filterwarnings("ignore:.*fork")
def test_forked_processes_share_no_connections_threads_or_ids(app):
    def create():
        for _ in range(10):
            for handle in (app.jobs.create(JOB), asyncio.run(asyncio.wait_for(app.jobs.acreate(JOB), PATIENCE))):
                assert app.jobs.get(handle.id)["id"] == handle.id

    create()
    if not (child := os.fork()):
        try:
            create()
            os._exit(0)
        finally:
            os._exit(1)
    create()
    assert os.waitpid(child, 0)[1] == 0
    assert len(list(app.jobs.list())) == 60


WARNED = """
import logging, multiprocessing, sys, time
from scheduled_db import App

logging.getLogger("scheduled_db").addFilter(lambda _: time.sleep(0.1) or True)

def create():
    App().jobs.create({"queue": "shop", "handler": "note", "timestamp": "2001-01-01T00:00:00Z"})

create() if sys.argv[1] == "parent" else multiprocessing.get_context("fork").Process(target=create).start()
"""


@pytest.mark.parametrize("caller", ["parent", "child"])
def test_a_process_that_exits_at_once_still_logs_its_warning(scheduled_db_url, caller):
    with python("-c", WARNED, caller, url=scheduled_db_url, stderr=subprocess.PIPE, text=True) as process:
        _, log = process.communicate(timeout=PATIENCE)
    assert "Traceback" not in log
    assert "in the past" in log


def test_a_call_from_a_node_is_verified(app, relay, scheduled_db):
    secret, other = (f"whsec_{base64.b64encode(os.urandom(32)).decode()}" for _ in range(2))
    app.request("PUT", "/secrets/signing", {"value": secret})
    app.jobs.create({"delay": "1s", "webhook_url": relay.url, "signing_secret": "signing", "payload": "é"})
    scheduled_db.advance("1s")
    headers, body = relay.requests[0]
    assert WebhookVerifier(other, secret).verify(body, headers).json()["data"] == "é"
    for change in ({"webhook-id": "x"}, {"webhook-timestamp": "1"}, {"webhook-signature": "v1,é"}, {"webhook-id": ""}):
        with pytest.raises(WebhookVerificationError):
            WebhookVerifier(secret).verify(body, dict(headers) | change)


def test_a_public_key_verifies_only_the_signed_body():
    key, now = Ed25519PrivateKey.generate(), int(time.time())
    signature = base64.b64encode(key.sign(b"id.%d.1" % now)).decode()
    headers = {"Webhook-Id": "id", "Webhook-Timestamp": str(now), "Webhook-Signature": f"v1a,{signature}"}
    verifier = WebhookVerifier(f"whpk_{base64.b64encode(key.public_key().public_bytes_raw()).decode()}")
    assert verifier.verify(b"1", headers).id == "id"
    with pytest.raises(WebhookVerificationError):
        verifier.verify(b"2", headers)


def test_a_proxy_from_the_environment_is_used(relay, monkeypatch):
    monkeypatch.setenv("http_proxy", relay.url.replace("//", "//user:p%40ss@"))
    monkeypatch.setenv("no_proxy", "")
    address = f"127.0.0.2:{relay.server_port}"
    App(url=f"http://{address}").jobs.create(JOB)
    headers, _ = relay.requests[0]
    assert (headers["Host"], headers["Proxy-Authorization"]) == (address, "Basic dXNlcjpwQHNz")
