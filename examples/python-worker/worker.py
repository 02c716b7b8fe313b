"""A Scheduled-DB worker that uses only the standard library. It runs one job at a time."""

import http.client
import json
import os
import signal
import socket
import sys
import threading
import time
import traceback
import urllib.error
import urllib.request
import uuid
from typing import Any, Callable

Json = dict[str, Any]

NODES = os.environ.get("SCHEDULED_DB_URL", "http://localhost:8080").split(",")
KEY = os.environ.get("SCHEDULED_DB_KEY")
HEARTBEAT_SECONDS = 1.5  # less than a third of the shortest heartbeat_timeout
WAIT_SECONDS = 5  # also the longest time that an idle worker takes to stop
MAX_RESULT_BYTES = 65_536
MAX_TRACE_BYTES = 8000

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


def describe(error: BaseException) -> tuple[str, str]:
    """Returns one line and a stack trace. Each cause gets a share of the space.

    >>> error = RuntimeError("no report")
    >>> error.__cause__ = OSError("disk full")
    >>> describe(error)[0]
    "RuntimeError('no report'); caused by OSError('disk full')"
    """
    chain = [error]
    while len(chain) < 20:
        last = chain[-1]
        cause = last.__cause__ if last.__suppress_context__ else last.__context__
        if cause is None or cause in chain:
            break
        chain.append(cause)
    sections = []
    for each in chain:
        frames = "".join(reversed(traceback.format_tb(each.__traceback__)))  # innermost first
        text = f"{each!r:.1000}\n{frames}".encode(errors="replace")[: MAX_TRACE_BYTES // len(chain) - 12]
        sections.append(text.decode(errors="ignore").rstrip())
    summary = "; caused by ".join(f"{each!r:.480}" for each in [error, *chain[1:][-1:]])
    return summary, "\nCaused by: ".join(sections)


class Job:
    """A leased job. `stop` is set when the job is cancelled or the lease has ended."""

    def __init__(self, lease: Json) -> None:
        self.data: Any = lease.get("data")
        self.checkpoint: Any = lease.get("checkpoint")
        self.stop = threading.Event()
        self._path = f"/leases/{lease['token']}"
        self._done = threading.Event()
        self._status: Json = {}
        self._max_log: int = lease.get("max_log_bytes", 0)  # 0 if the server doesn't accept logs
        self._log = ""

    def log(self, line: str) -> None:
        """Adds a line to the attempt's log, of which the history keeps the end."""
        if self._max_log:
            self._log = (f"{self._log}\n{line}" if self._log else line)[-self._max_log :]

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
            encoded = json.dumps(report["result"], allow_nan=False)  # A result that isn't JSON is a failure.
            if len(encoded) > 8 * MAX_RESULT_BYTES:
                report["result"] = encoded[: MAX_RESULT_BYTES + 1]  # fits in a request, and is still flagged
        except Exception as error:
            summary, trace = describe(error)
            action, report = "fail", {"error": summary, "checkpoint": self._status.get("checkpoint")}
            report["stack_trace"] = trace if self._max_log else None
        report["log"] = self._log or None
        try:
            body = {name: value for name, value in report.items() if value is not None}
            if post(f"{self._path}/{action}", body).get("result_truncated"):
                print("The result was too large; callers and dependent jobs can't read it", file=sys.stderr)
        except Rejected as error:
            print(f"The outcome was not accepted: {error}", file=sys.stderr)
        self._done.set()

    def _send_heartbeats(self) -> None:
        sent = ""
        try:
            while not self._done.wait(HEARTBEAT_SECONDS):
                log = self._log[-4096:]
                body = self._status if log == sent else {**self._status, "log": log}
                sent = log
                if "stop" in post(f"{self._path}/heartbeat", body, self._done.is_set):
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
