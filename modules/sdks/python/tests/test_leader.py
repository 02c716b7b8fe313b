import asyncio
import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from support import PATIENCE, until

from scheduled_db import _leader
from scheduled_db._transport import Settings, Transport
from scheduled_db._worker.poller import Poller


class Handler(BaseHTTPRequestHandler):
    def respond(self):
        node, is_probe = self.server, self.path == "/health/ready"
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        node.probes += is_probe
        node.requests += not is_probe
        leases = []
        if body:
            node.waits.append(json.loads(body)["wait"])
            leases, node.leases = node.leases, []
        node.awake.wait()
        self.send_response(200 if is_probe else node.status)
        if node.claim:
            self.send_header("Scheduled-Db-Leader", node.claim)
        self.end_headers()
        self.wfile.write(json.dumps({"port": node.server_port, "leases": leases}).encode())

    do_GET = do_POST = respond

    def log_message(self, *_):
        pass


class FakeNode(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.claim, self.status, self.probes, self.requests, self.waits, self.leases = "false", 200, 0, 0, [], []
        self.awake = threading.Event()
        self.awake.set()
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def handle_error(self, *_):
        """Ignore a client that has given up on a frozen node."""


class FakeCluster:
    """A client and three followers."""

    def __init__(self):
        self.nodes = {node.server_port: node for node in (FakeNode(), FakeNode(), FakeNode())}
        self.transport = Transport(Settings(",".join(f"http://127.0.0.1:{n}" for n in self.nodes), timeout=PATIENCE))
        self.own = self.served()
        self.first, self.second = (node for node in self.nodes.values() if node is not self.own)

    def served(self, method="GET", **options):
        return self.nodes[self.transport.send(method, "/jobs", **options)["port"]]

    def elect(self, node):
        node.claim = "true"
        until(lambda: self.served() is node)

    def stays_on(self, node):
        return all(self.served() is node for _ in range(50))


@pytest.fixture
def fake():
    cluster = FakeCluster()
    yield cluster
    for node in cluster.nodes.values():
        node.awake.set()
        node.shutdown()
        node.server_close()


def test_finds_the_leader_past_a_frozen_node_which_gets_no_request(fake):
    fake.first.awake.clear()
    fake.elect(fake.second)
    assert fake.stays_on(fake.second)
    assert (fake.first.probes, fake.first.requests, fake.second.probes) == (1, 0, 1)


def test_keeps_requests_that_wait_or_cannot_be_repeated_on_its_own_node(fake):
    fake.elect(fake.first)
    assert fake.served("POST", repeatable=False) is fake.own
    assert fake.served(wait=5) is fake.own
    assert fake.served() is fake.first


def test_probes_each_url_once_if_none_reaches_the_leader(fake):
    assert fake.stays_on(fake.own)
    until(lambda: fake.second.probes)
    assert fake.stays_on(fake.own)
    assert (fake.own.probes, fake.first.probes, fake.second.probes) == (0, 1, 1)


def test_probes_nothing_while_its_node_has_release_1_4(fake):
    fake.own.claim, fake.first.claim = None, "true"
    assert fake.stays_on(fake.own)
    assert fake.first.probes + fake.second.probes == 0


def test_returns_to_its_own_node_when_a_url_no_longer_reaches_the_leader(fake):
    fake.elect(fake.first)
    fake.first.claim = "false"
    assert fake.served() is fake.first
    assert fake.stays_on(fake.own)


def test_does_not_return_to_a_leader_that_fails_requests_but_passes_its_health_check(fake, monkeypatch):
    monkeypatch.setattr(_leader, "_SEARCH_INTERVAL_SECONDS", 0)
    fake.elect(fake.first)
    fake.first.status, fake.first.requests, fake.second.probes = 503, 0, 0
    until(lambda: fake.served() and fake.second.probes)
    assert fake.stays_on(fake.own)
    assert fake.first.requests == 1


def test_a_worker_polls_the_leader_only_while_it_gets_jobs(fake):
    fake.elect(fake.first)
    fake.own.leases = [{"token": "t"}]

    async def poll_three_times():
        responses = asyncio.Queue()
        manifest = SimpleNamespace(version="1", handlers=["h"])
        poller = Poller(fake.transport, manifest, ["q"], lambda leases, *_: responses.put_nowait(leases))
        for _ in range(3):
            poller.fill(1, 0)
            await responses.get()

    asyncio.run(poll_three_times())
    assert (fake.own.waits, fake.first.waits) == (["0s", "4s"], ["1s"])
