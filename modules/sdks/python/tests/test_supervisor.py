import json
import subprocess
import urllib.request

import pytest
import unruly
from support import PATIENCE, execution_of, free_ports, is_alive, until

from scheduled_db import JobFailedError


@pytest.fixture
def work(app, scheduled_db, start_worker):
    return lambda flags="": start_worker(scheduled_db.url, f"unruly:app --processes 1 {flags}")


@pytest.fixture
def read(tmp_path):
    return lambda name: until((tmp_path / name).exists) and (tmp_path / name).read_text()


def test_a_held_gil_stops_neither_heartbeats_nor_the_kill(app, work, read):
    work("--stop-timeout 200ms")
    handle = unruly.hold_gil.using(heartbeat_timeout="5s").enqueue()
    pids = read("pids").split()
    until(lambda: "heartbeat_at" in app.request("GET", "/leases")["leases"][0])
    handle.cancel()
    with pytest.raises(JobFailedError, match="cancelled"):
        handle.result(PATIENCE)
    assert not is_alive(pids[0])
    until(lambda: not is_alive(pids[1]))
    assert unruly.pooled.enqueue().result(PATIENCE) == [1, 2]


def test_a_timeout_interrupts_a_system_call_and_the_process_is_replaced(work, read):
    work()
    unruly.receive.using(work_timeout="2s").enqueue()
    assert int(read("cleaned")) != unruly.pid.enqueue().result(PATIENCE)


def test_a_killed_process_fails_its_attempt_with_the_signal_and_the_log(app, work):
    work("--preload")
    handle = unruly.crash.enqueue()
    with pytest.raises(JobFailedError, match="SIGKILL"):
        handle.result(PATIENCE)
    assert execution_of(app, handle)["attempts"][0]["log"] == ["last words"]
    assert is_alive(unruly.pid.enqueue().result(PATIENCE))


@pytest.mark.parametrize("flags", ["", "--preload"])
def test_a_killed_supervisor_leaves_no_process(work, read, flags):
    worker = work(flags)
    unruly.hold_gil.enqueue()
    pids = read("pids").split()
    worker.kill()
    until(lambda: not any(map(is_alive, pids)))


def test_processes_are_recycled_by_jobs_and_by_memory(work):
    work("--preload --max-jobs-per-process 3 --max-memory 100MiB")
    pids = [unruly.pid.enqueue(megabytes).result(PATIENCE) for megabytes in (0, 0, 0, 100, 0)]
    assert [pids.index(each) for each in pids] == [0, 0, 0, 3, 4]


def test_a_stuck_thread_is_killed_only_after_the_other_handlers_of_its_process(work, read, tmp_path):
    work("--concurrency 3 --stop-timeout 100ms --preload")
    first = unruly.pid.enqueue().result(PATIENCE)
    healthy = unruly.await_file.enqueue("go")
    read("awaiting-go")
    unruly.receive.using(work_timeout="1s").enqueue()
    until(lambda: unruly.pid.enqueue().result(PATIENCE) != first)
    (tmp_path / "go").touch()
    assert healthy.result(PATIENCE) == first
    until(lambda: not is_alive(first))


def test_a_shutdown_cancels_coroutines(work, read, tmp_path):
    [port] = free_ports(1)
    worker = work(f"--shutdown-timeout 0s --health-port {port}")
    unruly.forever.enqueue()
    read("started")
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
        f"http://127.0.0.1:{port}/health/ready"
    ) as probe:
        assert json.load(probe)["running"] == 1
    worker.terminate()
    assert worker.wait(PATIENCE) == 0
    assert (tmp_path / "cleaned").exists()


def test_a_shutdown_lets_steps_continue_in_their_transaction(scheduled_db, start_worker, read, tmp_path):
    worker = start_worker(scheduled_db.url, "unruly:app --processes 1", stderr=subprocess.PIPE, text=True)
    handle = unruly.insert_rows.enqueue()
    read("awaiting-go")
    worker.terminate()
    next(line for line in worker.stderr if "Shutting down" in line)
    (tmp_path / "go").touch()
    assert handle.result(PATIENCE) == 6


@pytest.mark.parametrize("task", [unruly.swallow, unruly.aswallow])
def test_a_job_that_swallows_the_interrupt_of_a_shutdown_returns_to_the_queue(scheduled_db, work, read, task):
    worker = work("--shutdown-timeout 0s")
    handle = task.enqueue()
    read("started")
    worker.terminate()
    worker.wait(PATIENCE)
    scheduled_db.advance("1m")
    work()
    assert handle.result(PATIENCE) == "finished"


def test_sets_keep_their_order_in_processes_with_different_hash_seeds(work, monkeypatch):
    monkeypatch.setenv("PYTHONHASHSEED", "random")
    work("--max-jobs-per-process 1")
    users = ["ann", "bob", "cy", "dee", "eve", "fay"]
    first, second = unruly.list_sets.enqueue(set(users)).result(PATIENCE)
    assert first[0] != second[0]
    assert first[1:] == second[1:] == [users] * 4


def test_a_killed_process_uses_no_try_and_revives_none(app, scheduled_db, work):
    work("--preload")
    handle = unruly.crash_in_saga.enqueue()
    until(lambda: scheduled_db.advance("1s") or app.jobs.get(handle.id)["status"] in ("completed", "failed"))
    assert handle.result(PATIENCE) == ["flight"] * 3 + ["undo"] * 2 + ["close"] * 2


def test_a_job_whose_process_dies_once_in_each_step_completes(app, scheduled_db, work):
    work("--preload")
    handle = unruly.crash_in_steps.enqueue()
    until(lambda: scheduled_db.advance("1s") or app.jobs.get(handle.id)["status"] in ("completed", "failed"))
    assert handle.result(PATIENCE) == "finished"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("absent:app", "No module named 'absent'"),
        ("unruly:ap --preload", "expected MODULE:NAME"),
        ("unruly:app --max-memory 500", "'500' is not a size"),
        ("unruly:app --reload --preload", "can't be combined"),
    ],
)
def test_a_worker_that_cannot_start_exits(start_worker, scheduled_db_url, arguments, message):
    worker = start_worker(scheduled_db_url, arguments, stderr=subprocess.PIPE, text=True)
    assert worker.communicate(timeout=PATIENCE)[1].count(message) == 1
    assert worker.returncode != 0
