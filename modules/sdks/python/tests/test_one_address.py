"""Several nodes behind one address, of which one is frozen, slow or without a leader."""

import asyncio
import json
import socket
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from types import SimpleNamespace

import pytest
from support import PATIENCE, until

from scheduled_db import ApiError, App, UnavailableError
from scheduled_db._transport import Settings, Transport
from scheduled_db._worker.poller import Poller

JOB = {"queue": "q", "handler": "run", "delay": "0s"}


class Node:
    """Answers health checks itself. `respond` gets the number of a request, and returns a status, or None to hang."""

    def __init__(self, respond=lambda _: 200, *, is_frozen=False, retry_after=1):
        self.respond, self.is_frozen, self.retry_after = respond, is_frozen, retry_after
        self.probes, self.requests = 0, []


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self):
        with suppress(OSError):
            super().handle()

    def respond(self):
        node, is_probe = self.server.nodes[self.request], self.path == "/health/live"
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        node.probes += is_probe
        node.requests += [] if is_probe else [body]
        count = len(node.requests)
        status = None if node.is_frozen else 200 if is_probe else node.respond(count)
        if status:
            content = json.dumps({"id": "a", "count": count, "leases": [], "detail": "no", "code": "job_not_found"})
            self.send_response(status)
            self.send_header("Retry-After", str(node.retry_after))
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content.encode())

    do_GET = do_POST = do_DELETE = respond

    def log_message(self, *_):
        pass


class Service(ThreadingTCPServer):
    """Gives each new connection to the next of these nodes, and the rest to the last."""

    daemon_threads = True

    def __init__(self, order):
        super().__init__(("127.0.0.1", 0), Handler)
        self.order, self.nodes = list(order), {}
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def process_request(self, request, client_address):
        request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.nodes[request] = self.order.pop(0) if len(self.order) > 1 else self.order[0]
        super().process_request(request, client_address)


@pytest.fixture
def service():
    started = []

    def start(*order):
        started.append(Service(order))
        return f"http://127.0.0.1:{started[-1].server_address[1]}"

    yield start
    for each in started:
        each.shutdown()
        each.server_close()


def after(seconds, status=200):
    threading.Event().wait(seconds)
    return status


@pytest.mark.parametrize("is_async", [False, True])
def test_an_enqueue_is_repeated_only_on_a_connection_whose_node_has_responded(service, is_async):
    frozen, healthy = Node(is_frozen=True), Node()
    jobs = App(url=service(*[frozen] * 4, healthy, frozen), timeout=2).jobs
    for _ in range(2):
        asyncio.run(jobs.acreate(JOB)) if is_async else jobs.create(JOB)
    assert (frozen.requests, len(healthy.requests)) == (healthy.requests[:1], 2)


def test_a_request_passes_a_silent_node_twice_behind_a_proxy_that_chooses_a_node_per_request(service):
    proxy = Node(lambda count: 200 if count > 2 else None)
    assert App(url=service(proxy), timeout=2.5).request("GET", "/jobs")["count"] == 3


def test_a_slow_request_can_use_most_of_its_time_limit(service):
    slow = Node(lambda _: after(1.5))
    assert App(url=[service(slow), service(slow)], timeout=2).request("GET", "/jobs")["count"] == 1
    assert len(slow.requests) == 2


def test_a_node_without_a_leader_is_left_at_once_although_it_keeps_its_connections_open(service):
    isolated, healthy = Node(lambda _: 503), Node()
    App(url=service(*[isolated] * 5, healthy), timeout=4).jobs.create(JOB)
    assert (len(isolated.requests), len(healthy.requests)) == (5, 1)


def test_a_retry_after_of_more_than_a_second_is_honored(service):
    node = Node(lambda _: 503, retry_after=30)
    with pytest.raises(UnavailableError):
        App(url=service(node)).jobs.create(JOB)
    assert len(node.requests) == 1


def test_a_request_that_cannot_be_repeated_is_sent_once(service):
    healthy = Node()
    with pytest.raises(UnavailableError) as raised:
        App(url=service(Node(is_frozen=True), healthy), timeout=0.3).request("POST", "/jobs")
    assert raised.value.may_have_been_applied
    assert (healthy.probes, healthy.requests) == (0, [])


def test_a_delayed_change_succeeds_although_its_repeat_is_rejected_first(service):
    is_repeated = threading.Event()

    def respond(count):
        return is_repeated.wait(PATIENCE) and after(0.02) if count == 1 else is_repeated.set() or 409

    assert App(url=service(Node(respond)), timeout=3).executions.cancel("a@1")["count"] == 1


def test_a_deletion_succeeds_if_an_earlier_attempt_may_have_deleted_the_job(service):
    jobs = App(url=service(Node(lambda count: 503 if count == 1 else 404))).jobs
    jobs.delete("a")
    with pytest.raises(ApiError):
        jobs.delete("a")


def test_a_silent_request_is_repeated_while_no_thread_can_start(service, monkeypatch):
    url = service(Node(is_frozen=True), Node())
    start = threading.Thread.start

    def refuse(thread):
        if thread.name.startswith("scheduled-db"):
            raise RuntimeError("can't create new thread at interpreter shutdown")
        start(thread)

    monkeypatch.setattr(threading.Thread, "start", refuse)
    assert App(url=url, timeout=1.5).request("GET", "/jobs")["count"] == 1


def test_a_worker_repeats_a_silent_poll_on_a_connection_whose_node_has_responded(service):
    frozen, healthy = Node(is_frozen=True), Node()
    transport = Transport(Settings(service(*[frozen] * 4, healthy), timeout=2))

    async def poll():
        responses = asyncio.Queue()
        poller = Poller(
            transport, SimpleNamespace(version="1", handlers=["h"]), ["q"], lambda *_: responses.put_nowait(1)
        )
        for _ in range(2):
            poller.fill(1, 0)
            await responses.get()
            assert poller.is_connected

    asyncio.run(poll())
    assert until(lambda: frozen.probes == 3)
    assert frozen.requests == healthy.requests[:1]
    assert json.loads(healthy.requests[1])["wait"] == "4s"
