"""A Scheduled-DB worker that uses only the standard library. It runs one job at a time."""

import http.client
import json
import os
import signal
import socket
import sys
import threading
import time
import urllib.error
import urllib.request
import uuid
from typing import Any, Callable

Json = dict[str, Any]

NODES = os.environ.get("SCHEDULED_DB_URL", "http://localhost:8080").split(",")
KEY = os.environ.get("SCHEDULED_DB_KEY")
HEARTBEAT_SECONDS = 1.5  # less than a third of the shortest heartbeat_timeout
WAIT_SECONDS = 5  # also the longest time that an idle worker takes to stop

stopping = threading.Event()


class Rejected(Exception):
    """The server rejected a request, so repeating it wouldn't help."""


def post(path: str, body: Json, give_up: Callable[[], bool] = lambda: False, timeout: float = 3) -> Json:
    """Tries the nodes in turn until one responds. Every request of a worker is safe to repeat."""
    headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {KEY}"} if KEY else {})}
    data = json.dumps(body, allow_nan=False).encode()
    while not give_up():
        for node in list(NODES):
            try:
                request = urllib.request.Request(node.rstrip("/") + path, data, headers)
                with urllib.request.urlopen(request, timeout=timeout) as response:
                    answer: Json = json.load(response)
                NODES.sort(key=lambda each: each != node)  # Try this node first next time.
                return answer
            except urllib.error.HTTPError as error:
                if error.code < 500 and error.code != 429:
                    raise Rejected(error.read().decode()) from None
                print(f"{node}: status {error.code}", file=sys.stderr)
            except (OSError, http.client.HTTPException) as error:
                print(f"{node}: {error}", file=sys.stderr)
        time.sleep(1)
    return {}


class Job:
    """A leased job. `stop` is set when the job is cancelled or the lease has ended."""

    def __init__(self, lease: Json) -> None:
        self.data: Any = lease.get("data")
        self.checkpoint: Any = lease.get("checkpoint")
        self.stop = threading.Event()
        self._path = f"/leases/{lease['token']}"
        self._done = threading.Event()
        self._status: Json = {}

    def report(self, progress: float, checkpoint: Any = None) -> None:
        """Sets the progress and the checkpoint that the next heartbeat sends.

        An invalid value fails here, in the handler, because it would end the heartbeats:

        >>> Job({"token": "sdbl_x"}).report(0.5, checkpoint="x" * 5000)
        Traceback (most recent call last):
        ValueError: the checkpoint has 5002 bytes as JSON; the limit is 4096
        """
        if not 0 <= progress <= 1:
            raise ValueError(f"the progress is {progress}; expected a number from 0 to 1")
        encoded = json.dumps(checkpoint, allow_nan=False, ensure_ascii=False, separators=(",", ":")).encode()
        if len(encoded) > 4096:
            raise ValueError(f"the checkpoint has {len(encoded)} bytes as JSON; the limit is 4096")
        self._status = {**self._status, "progress": progress}
        if checkpoint is not None:
            self._status = {**self._status, "checkpoint": json.loads(encoded)}  # a copy that can't change

    def run(self, handler: Callable[["Job"], Any]) -> None:
        threading.Thread(target=self._send_heartbeats, daemon=True).start()
        try:
            action, report = "complete", {"result": handler(self)}
            json.dumps(report, allow_nan=False)  # A result that isn't JSON is a failure.
        except Exception as error:
            action, report = "fail", {"error": repr(error), "checkpoint": self._status.get("checkpoint")}
        try:
            post(f"{self._path}/{action}", {name: value for name, value in report.items() if value is not None})
        except Rejected as error:
            print(f"The outcome was not accepted: {error}", file=sys.stderr)
        self._done.set()

    def _send_heartbeats(self) -> None:
        try:
            while not self._done.wait(HEARTBEAT_SECONDS):
                if "stop" in post(f"{self._path}/heartbeat", self._status, self._done.is_set):
                    self.stop.set()
        except Rejected as error:
            print(f"A heartbeat was not accepted: {error}", file=sys.stderr)
            self.stop.set()


def work(queue: str, handlers: dict[str, Callable[[Job], Any]]) -> None:
    """Runs jobs until SIGTERM or Ctrl-C, and then finishes the current job."""
    for number in signal.SIGTERM, signal.SIGINT:
        signal.signal(number, lambda *_: stopping.set())
    name = f"{socket.gethostname()}-{os.getpid()}"
    poll: Json = {"worker": name, "handlers": list(handlers), "wait": f"{WAIT_SECONDS}s"}
    while not stopping.is_set():
        # If the response is lost, the repeated request has the same ID and gets the same lease.
        request = {**poll, "request_id": str(uuid.uuid4())}
        for lease in post(f"/queues/{queue}/leases", request, stopping.is_set, WAIT_SECONDS + 3).get("leases", []):
            if stopping.is_set():
                post(f"/leases/{lease['token']}/release", {})
            else:
                Job(lease).run(handlers[lease["handler"]])
