"""Sends the jobs of committed transactions, and retries them in the background after a temporary failure.

A job stays behind the unsent jobs that share one of its `order_keys`, or its queue. One queue's exceeded limit thus
doesn't delay the others. During an outage, all jobs join the buffer without a request.

An exit reports the unsent jobs, but leaves them in the buffer. Jobs that are committed later in the exit thus join them
and are reported at once, instead of each waiting for the outage until the process is killed.
"""

import atexit
import multiprocessing.util
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from contextvars import ContextVar

from . import _hooks, _uvicorn
from ._creates import Create, Creator
from ._errors import ApiError, UnavailableError, is_temporary
from ._logs import logger
from ._threads import PerProcess

RETRY_SECONDS = 3600
_MAX_JOBS = 10_000
_MAX_BYTES = 64 << 20
_BATCH_JOBS = 100
_PAUSE_SECONDS = 0.5

# The jobs that one handler has left in a buffer.
Sends = list[tuple["SendBuffer", Create]]
handler_sends: ContextVar[Sends | None] = ContextVar("scheduled_db.sends", default=None)
# A handler's own threads may lack its context. In a process that runs only handlers, all of them wait for such jobs.
sends_of_all_handlers: Callable[[], list[Sends]] = list


def _keys(create: Create) -> set[str]:
    return {*create.order_keys, f"queue {create.queue}"}


def is_unsent(create: Create) -> bool:
    return not create.receipt and (create.error is None or is_temporary(create.error))


class SendBuffer(PerProcess):
    def __init__(self, creator: Creator) -> None:
        self.creator = creator
        self._timeout = creator.transport.settings.timeout
        super().__init__()

    def _reset(self) -> None:
        self._changed = threading.Condition()
        # The unsent jobs in their order, each with the time of its commit.
        self._jobs: dict[Create, float] = {}
        self._key_counts: Counter[str] = Counter()
        self._bytes = 0
        self._is_retrying = False
        self._has_exit_hook = False
        self._has_exited = False
        # An exit has stopped waiting, and no job has left the buffer since.
        self._is_stalled = False
        self.outage: UnavailableError | None = None

    def __contains__(self, create: object) -> bool:
        return create in self._jobs

    def holds(self, order_keys: Iterable[str]) -> bool:
        return any(key in self._key_counts for key in order_keys)

    def require_room(self, creates: Sequence[Create]) -> None:
        """Refuse jobs before their commit. Those that open transactions already have can exceed the limits."""
        size = self._bytes + sum(len(create.body) for create in creates)
        if (len(self._jobs) + len(creates) > _MAX_JOBS or size > _MAX_BYTES) and any(map(self._must_wait, creates)):
            raise UnavailableError(
                f"{len(self._jobs)} jobs of committed transactions are waiting to be sent, and the limit is "
                f"{_MAX_JOBS} jobs or {_MAX_BYTES >> 20} MiB; use the outbox to keep enqueueing during an outage"
            )

    def wait_behind(self, order_keys: Sequence[str]) -> None:
        """Keep a direct request from overtaking an unsent job."""
        with self._changed:
            if not self._changed.wait_for(lambda: not self.holds(order_keys), self._timeout):
                key = next(key for key in order_keys if key in self._key_counts)
                raise UnavailableError(f"an earlier job with the {key} is still waiting to be sent")

    def send_committed(self, creates: Sequence[Create]) -> None:
        """Raise nothing, because that would skip the other commit hooks, and suggest a rollback."""
        committed_at = time.time()
        if not any(map(self._must_wait, creates)):
            self.creator.send(creates)
        unsent = []
        for create in creates:
            if is_unsent(create) and not _hooks.fixture:
                unsent.append(create)
            else:
                _report(create, create.error)
        if unsent:
            self._add(unsent, committed_at)

    def _must_wait(self, create: Create) -> bool:
        return self.outage is not None or self.holds(_keys(create))

    def _add(self, creates: list[Create], committed_at: float) -> None:
        for create in creates:
            # If the process is killed, this is the only record of the job.
            message = "Sending %s is retried in the background, and it is lost if this process is killed: %s"
            logger.warning(message, create.description, self._cause(create))
        own = handler_sends.get()
        for sends in sends_of_all_handlers() if own is None else [own]:
            sends.extend((self, create) for create in creates)
        with self._changed:
            for create in creates:
                self._jobs[create] = committed_at
                self._key_counts.update(_keys(create))
                self._bytes += len(create.body)
                if isinstance(create.error, UnavailableError):
                    self.outage = create.error
            has_started = self._start()
        if not has_started:
            self._drop(creates, "no thread could be started")
        elif self._has_exited or _is_in_exit_handler():
            self._flush()
        else:
            _uvicorn.run_at_shutdown(self._flush)

    def _cause(self, create: Create) -> object:
        return create.error or self.outage or "earlier jobs are unsent"

    def _start(self) -> bool:
        if not self._has_exit_hook:
            self._has_exit_hook = True
            # A late hook runs early, while logging still works. The children of multiprocessing skip atexit.
            atexit.register(self._flush_at_exit)
            multiprocessing.util.Finalize(None, self._flush_at_exit, exitpriority=100)
        if not self._is_retrying:
            try:
                threading.Thread(target=self._retry, name="scheduled-db-buffer", daemon=True).start()
            except RuntimeError:
                return False
            self._is_retrying = True
        return True

    def _retry(self) -> None:
        blocked: set[str] = set()
        while True:
            with self._changed:
                if not self._jobs:
                    self._is_retrying = False
                    return
                jobs = dict(self._jobs)
            # The keys expire by the calendar, also while this machine is suspended.
            oldest = time.time() - RETRY_SECONDS
            if expired := [create for create, committed_at in jobs.items() if committed_at < oldest]:
                self._drop(expired, f"it was retried for {RETRY_SECONDS // 60} minutes")
                continue
            batch = _next_batch(jobs, blocked)
            if batch and (failed := self._send(batch)):
                blocked |= _keys(failed)
            if self.outage or not batch:
                blocked.clear()
                time.sleep(_PAUSE_SECONDS)

    def _send(self, batch: list[Create]) -> Create | None:
        """Return the first job that has failed temporarily."""
        for create in batch:
            create.error = None
        self.creator.store(batch)
        for create in batch:
            if isinstance(create.error, ApiError) and create.error.code == "job_deleted":
                # An earlier attempt has arrived, and its job has been purged since.
                create.receipt, create.error = {"id": create.id}, None
        failed = next(filter(is_unsent, batch), None)
        settled = [create for create in batch if not is_unsent(create)]
        for create in settled:
            _report(create, create.error)
        with self._changed:
            self.outage = failed.error if failed and isinstance(failed.error, UnavailableError) else None
            self._remove(settled)
        return failed

    def _failure(self, create: Create, reason: str) -> UnavailableError:
        advice = f"A request may still arrive, so repeat the {'put' if create.replaces else 'enqueue'} with the same ID"
        return UnavailableError(f"{reason} ({self._cause(create)}). {advice}", True)

    def _drop(self, creates: list[Create], reason: str) -> None:
        for create in creates:
            create.error = self._failure(create, f"the job was dropped, because {reason}")
            _report(create, create.error)
        with self._changed:
            self._remove(creates)

    def _remove(self, creates: list[Create]) -> None:
        for create in creates:
            if self._jobs.pop(create, None) is not None:
                self._is_stalled = False
                self._bytes -= len(create.body)
                self._key_counts.subtract(_keys(create))
        self._key_counts = +self._key_counts
        if not self._jobs:
            self.outage = None
        self._changed.notify_all()

    def _flush_at_exit(self) -> None:
        with self._changed:
            self._has_exited = True
        self._flush()

    def _flush(self) -> None:
        """Report the jobs that remain once the buffer has made no progress for the time limit of a request."""
        try:
            with self._changed:
                while (count := len(self._jobs)) and not self._is_stalled:
                    self._is_stalled = not self._changed.wait_for(lambda: len(self._jobs) < count, self._timeout)
        finally:
            # Ctrl-C also ends the wait.
            with self._changed:
                left = list(self._jobs)
                self._is_stalled = bool(left)
            for create in left:
                _report(create, self._failure(create, "the process is exiting"))


def _is_in_exit_handler() -> bool:
    """An exit hook that is registered at this point would never run."""
    main = threading.main_thread()
    return threading.current_thread() is main and not main.is_alive()


def _next_batch(jobs: Iterable[Create], blocked: set[str]) -> list[Create]:
    batch: list[Create] = []
    for create in jobs:
        if not blocked.isdisjoint(keys := _keys(create)):
            blocked |= keys
        elif len(batch) < _BATCH_JOBS:
            batch.append(create)
        else:
            break
    return batch


def _report(create: Create, error: Exception | None) -> None:
    if error and not create.receipt and not create.is_reported:
        create.is_reported = True
        message = "The transaction has committed, but sending its job %s (%s) failed: %s"
        logger.error(message, create.id, create.handler, error, exc_info=error)
        if _hooks.fixture:
            _hooks.fixture._record(error)
