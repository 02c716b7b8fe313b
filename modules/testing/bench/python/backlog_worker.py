"""Runs the commands `queues`, `drain` and `stop` of EverydayWorkload. Arguments: URL API_KEY"""

import sys
import threading
from contextlib import ExitStack

from scheduled_db import App

TIMEOUT_SECONDS = 120


def drain(app: App, jobs: int, concurrency: int, workers: ExitStack) -> None:
    """Start a worker, which runs until `workers` is closed, and wait for its last handler."""
    lock = threading.Lock()
    drained = threading.Event()
    left = jobs

    @app.task(name="backlog")
    def handle(**payload: object) -> None:
        nonlocal left
        with lock:
            left -= 1
            if left == 0:
                drained.set()

    workers.enter_context(app.worker(concurrency=concurrency))
    if not drained.wait(TIMEOUT_SECONDS):
        raise TimeoutError(f"{left} of {jobs} jobs weren't handled")


def main() -> None:
    workers = ExitStack()
    for line in sys.stdin:
        match line.split():
            case ["queues", number]:
                app = App(f"backlog-{number}", url=sys.argv[1], api_key=sys.argv[2], timeout=60)
            case ["drain", jobs, concurrency, "0"]:
                drain(app, int(jobs), int(concurrency), workers)
            case ["stop"]:
                threading.Thread(target=workers.pop_all().close).start()
            case _:
                raise ValueError(f"the command is {line!r}; expected queues, drain or stop")
        print(flush=True)


if __name__ == "__main__":
    main()
