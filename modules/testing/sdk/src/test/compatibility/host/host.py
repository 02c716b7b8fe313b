"""Runs workers on command, as HostProcess describes. It must work with 1.5 and later."""

import sys
import threading
from collections.abc import Callable
from urllib.error import HTTPError
from urllib.request import ProxyHandler, build_opener

from scheduled_db import App, Worker, current_job

HTTP = build_opener(ProxyHandler({}))


class Unavailable(Exception):
    pass


def call(url: str, effect: str) -> None:
    """Call the test's EffectService."""
    try:
        HTTP.open(url, effect.encode()).close()
    except HTTPError:
        raise Unavailable(f"{effect} is unavailable") from None


def step(url: str, effect: str) -> None:
    """Call the service in a step that is named after its effect."""
    current_job().step(effect, call, url, effect)


def serve(add_tasks: Callable[[App], None]) -> None:
    workers: dict[str, Worker] = {}
    for line in sys.stdin:
        match line.split():
            case ["start", queue, seconds, prefetch]:
                app = App(queue)
                add_tasks(app)
                ahead = {} if prefetch == "0" else {"concurrency": 1, "prefetch": int(prefetch)}
                workers[queue] = app.worker(shutdown_timeout=int(seconds), **ahead).__enter__()
            case ["stop", queue]:
                stop(queue, workers.pop(queue))


def stop(queue: str, worker: Worker) -> None:
    def close() -> None:
        worker.__exit__()
        print(f"[stopped {queue}]", flush=True)

    closing = threading.Thread(target=close)
    closing.start()
    # Nothing public shows that the shutdown has begun.
    while (runner := worker._runner) and not runner.dispatcher._is_stopping:
        closing.join(0.001)
    print(f"[stopping {queue}]", flush=True)
