import os
import signal
import subprocess
from contextlib import suppress

import documents
import pytest
from support import PATIENCE, free_ports, until

from scheduled_db import App, ScheduledDbError


@pytest.fixture
def cluster(tmp_path):
    """Three nodes with the real clock, by URL."""
    ports = free_ports(6)
    shared = {
        "HTTP_HOST": "127.0.0.1",
        "RAFT_HOST": "127.0.0.1",
        "RAFT_ADVERTISE_HOST": "127.0.0.1",
        "DISCOVERY_STRATEGY": "static",
        "PEERS": ",".join(f"127.0.0.1:{port}" for port in ports[:3]),
        "BOOTSTRAP_EXPECT": "3",
        "JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1",
    }
    nodes = {}
    for http, raft in zip(ports[:3], ports[3:], strict=True):
        own = {"NODE_ID": f"n{http}", "HTTP_PORT": str(http), "RAFT_PORT": str(raft), "DATA_DIR": f"{tmp_path}/{http}"}
        nodes[f"http://127.0.0.1:{http}"] = subprocess.Popen(os.environ["SCHEDULED_DB"], env=os.environ | shared | own)
    yield nodes
    for node in nodes.values():
        node.kill()
        node.wait()


def state_of(url):
    with suppress(ScheduledDbError):
        app = App(url=url)
        app.request("GET", "/health/ready")
        return app.request("GET", "/debug/cluster")["raft_state"].lower()


def test_a_client_moves_from_a_frozen_leader_to_its_successor_and_creates_each_job_once(cluster):
    until(lambda: all(map(state_of, cluster)))
    app = App(url=list(cluster), timeout=15)
    task = app.task(name="nothing")(lambda: None)
    ids = []

    def responding_leader():
        ids.append(task.enqueue().id)
        health = app.request("GET", "/health")
        return health["role"] == "leader" and health["node_id"]

    old = until(responding_leader)
    cluster[f"http://127.0.0.1:{old.removeprefix('n')}"].send_signal(signal.SIGSTOP)

    assert until(responding_leader) != old
    assert sorted(job["id"] for job in app.request("GET", "/jobs", query={"limit": 1000})["jobs"]) == sorted(ids)


def test_a_pipeline_loses_and_repeats_no_stored_step_while_workers_and_the_leader_are_killed(
    cluster, start_worker, tmp_path
):
    until(lambda: all(map(state_of, cluster)))
    runs = tmp_path / "runs"
    runs.touch()
    app = App(url=list(cluster), timeout=PATIENCE)
    handles = app.enqueue_many(documents.ingest.job(name, 12) for name in "abc")

    def work_until(count):
        worker = start_worker(",".join(cluster), "documents:app --processes 2 --concurrency 2 --preload")
        until(lambda: runs.read_text().count("\n") >= count)
        return worker

    work_until(12).kill()
    worker = work_until(25)
    cluster[until(lambda: next((url for url in cluster if state_of(url) == "leader"), None))].kill()
    work_until(50)
    worker.kill()

    assert [each.result(PATIENCE) for each in handles] == [" ".join(f"{name}{n}" for n in range(12)) for name in "abc"]
    assert "repeated" not in runs.read_text()
    assert len(set(runs.read_text().splitlines())) == 3 * (2 + 12 * 2)
