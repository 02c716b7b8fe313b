"""One pass of a handler through its steps: what synchronous and asynchronous handlers share.

A handler can catch anything, so a suspension or a misuse is recorded here before it is raised. From then on, no step
starts, and the record decides the outcome.

A failure that the handler has caught is stored before the next step's work or wait begins, so that later passes take
the same path.
"""

import hashlib
import itertools
import math
import threading
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, TypeVar

from .. import _hooks, _open_writes
from .._errors import ApiError, ConversionError, JobFailure, JobStopped, JobSuspension, WaitTimeoutError, summary_of
from .._lease import Lease
from .._logs import warn_once
from .._task import MAX_VALUE_BYTES
from .._wire import Json, dumps, present
from . import step_values, stored_errors, unstored_value
from .calls import DECISION, FAILED_TRY, GIVEN_UP, Call, FailedTry, Scope, failed_try_in, running_step, stored_name
from .journal import MAX_STEPS, NESTING, Journal, Key, rank_of
from .marks import id_of

E = TypeVar("E", bound=BaseException)
_MAX_REPEATED_MARKS = 16
_MAX_CONCURRENT_REPORTS = 32


class HandlerPass:
    def __init__(self, lease: Lease) -> None:
        self.lease = lease
        self.journal = Journal(lease.granted)
        self.suspension: list[Call] = []
        self.fatal: BaseException | None = None
        self.has_progress = False
        self.has_ended = False
        # The number of branches that are reading the results of children.
        self.reads = 0
        self._scope = Scope()
        self.keys = set(self.journal.entries)
        # The waits that `wait_for_event` has used, which keep their timeouts if `wait_for_any` shares them.
        self.event_timeouts: dict[Key, str] = {}
        # The steps whose failures the handler has seen, those that no call has followed, and those that one has.
        self.failures: list[Call] = []
        self.unhandled: list[Call] = []
        self.unstored: list[Call] = []
        self.settled_errors: list[BaseException] = []
        self.interrupted_step: str | None = None
        self.has_run_failed_step = False
        self._last_failure_rank = 0.0
        self._changed_names: set[str] = set()
        self._is_budget_reset = False
        # Counts failures, starts of steps and reads of `is_last_attempt`, to tell which came first.
        self._moments = itertools.count(1)
        self._started_at = self._read_true_at = 0
        self._last_read = False
        self._lock = threading.Lock()
        self._report_slots = threading.Semaphore(_MAX_CONCURRENT_REPORTS)
        self._marks_lock = threading.Lock()

    @property
    def _is_budget_spent(self) -> bool:
        granted = self.lease.granted
        return bool(granted.get("last_attempt") and not (self._is_budget_reset and granted.get("failures")))

    def read_is_last_attempt(self) -> bool:
        """Return whether a failure is final. That stays so while the handler undoes a last attempt's failure."""
        self._last_read = self._is_budget_spent or bool(self.failures and self.failures[-1].is_last)
        if self._last_read:
            self._read_true_at = next(self._moments)
        return self._last_read

    def has_acted_on_last_attempt(self, cause: Call | None) -> bool:
        if cause and self._read_true_at > cause.failed_at:
            return True
        return self._last_read and self._started_at > max(self._read_true_at, cause.failed_at if cause else 0)

    def idempotency_key(self, identity: str) -> str:
        granted = self.lease.granted
        return hashlib.sha256(dumps([granted["execution_id"], granted.get("restarts", 0), identity])).hexdigest()[:32]

    def fail(self, error: E) -> E:
        """Fail the attempt, even if the handler catches the returned error."""
        self.fatal = self.fatal or error
        return error

    def reject(self, message: str) -> JobFailure:
        return self.fail(JobFailure(message, final=True))

    def settled(self, error: E) -> E:
        """Mark an error that every retry would get again, so that it is final unless the handler catches it."""
        self.settled_errors.append(error)
        return error

    def warn(self, predicate: str) -> None:
        self.lease.log(f"The handler {predicate}")
        warn_once(f"The handler {self.lease.granted['handler']} {predicate}")

    def refuse_transaction(self, subject: str) -> None:
        if _hooks.framework.in_transaction():
            raise self.reject(
                f"{subject} is inside atomic(), so a rollback could undo work that is stored as finished; "
                "end the transaction first, or begin it inside a step"
            )

    @property
    def is_active(self) -> bool:
        return not (self.suspension or self.fatal or self.has_ended or self.lease.stop_reason)

    def require_active(self) -> None:
        if self.fatal:
            # Unlike the error itself, this also ends a loop with `except Exception`.
            raise JobSuspension
        if (self.suspension or self.has_ended) and not running_step.get():
            raise JobSuspension
        if self.lease.stop_reason:
            self.fail(JobStopped(self.lease.stop_reason))
            self.lease.raise_if_stopped()

    def _check(self, kind: str, name: str, outer: Call | None) -> None:
        self.require_active()
        if self.lease.granted.get("at_most_once"):
            raise self.reject("a job with delivery at_most_once can't use steps or waits, because they repeat its code")
        if not isinstance(name, str) or not name or "\0" in name:
            raise self.reject(f"the step name is {name!r}; expected a string that isn't empty and has no NUL")
        if outer and kind != "step":
            raise self.reject(f'the wait "{name}" is inside the step "{outer.key[0]}"; wait between steps')
        self.refuse_transaction(f'the {kind} "{name}"')

    @contextmanager
    def call(self, kind: str, name: str) -> Iterator[Call]:
        """Give a call the next use of its name."""
        outer = running_step.get()
        self._check(kind, name, outer)
        _open_writes.listen()  # The handler may have imported SQLAlchemy just now.
        if kind == "snooze":
            yield Call(kind, ("", 0), failures_before=len(self.failures))
            return
        name = name if kind == "event" else stored_name(name + DECISION if kind == "wait" else name, outer)
        with self._lock:
            scope = outer.inner if outer else self._scope
            key = self._next_key(kind, name, scope)
        identity = f"{name} {NESTING}{scope.successes[name] + 1}" if scope.successes[name] else name
        call = Call(kind, key, id_of(*key), identity, outer, len(self.failures))
        try:
            yield call
            # All tries of one call have the same identity.
            scope.successes[name] += not call.failed_try or call.failed_try["last"]
            if self.failures and self.failures[-1].key[0] == name:
                self.failures[-1].is_last = False
        except BaseException as error:
            if kind == "event":
                # Only a timeout ends a use. Until then, all waits for the event share it.
                if isinstance(error, WaitTimeoutError):
                    scope.uses[name] = key[1]
                else:
                    scope.cancelled.add(key)
            elif (outer or call.is_withdrawn) and scope.uses[name] == key[1]:  # Neither is stored.
                scope.uses[name] -= 1
            raise
        finally:
            scope.pending.discard(name)

    def _next_key(self, kind: str, name: str, scope: Scope) -> Key:
        if kind == "event" and scope.successes[name]:
            raise self.reject(f'the event "{name}" is awaited twice, but has one value; use a name such as "{name}-2"')
        if name in scope.pending and kind in ("step", "children", "wait"):
            raise self.reject(f'the step name "{name}" is used twice at the same time; add an ID to the name')
        key = (name, scope.uses[name] + 1)
        while key in self.journal.revoked:
            key = (name, key[1] + 1)
        if kind != "event":
            scope.uses[name] = key[1]
        elif key[1] > 1 and not self.journal.entries.get((name, 1), {}).get("timed_out"):
            key = (name, 1)
        self.claim(key, "step" if kind == "wait" else kind, scope.uses[name])
        scope.pending.add(name)
        return key

    def claim(self, key: Key, kind: str, uses: int = 0) -> None:
        """Count a step or a wait toward the limit, and check that its name has kept its kind."""
        name = key[0]
        stored_kind = self.journal.entries.get(key, {}).get("kind", kind)
        if stored_kind == "event" and kind == "step":
            raise self.reject(f'the step "{name}" has the name of the event "{name}"; rename the step, and redeliver')
        if stored_kind.replace("failure", "step") != kind:
            raise self.reject(
                f'"{name}" was stored with the kind {stored_kind}, but is now {kind}; choose another name'
            )
        self.keys.add(key)
        if len(self.keys) > MAX_STEPS or uses > MAX_STEPS:
            raise self.reject(f'the step "{name}" exceeds the limit of {MAX_STEPS} steps; use children for more work')

    def next_event_key(self, name: str) -> Key:
        return name, self._scope.uses[name] + 1

    def is_cancelled_wait(self, key: Key) -> bool:
        return key in self._scope.cancelled and key[0] not in self._scope.pending

    def end_use(self, key: Key) -> None:
        self._scope.uses[key[0]] = key[1]

    @contextmanager
    def after_try(self, key: Key, next_name: str) -> Iterator[None]:
        """Keep other branches from using a step's name, and give the next call the use of the failed try."""
        self.end_use((stored_name(next_name, None), key[1] - 1))
        self._scope.pending.add(key[0])
        try:
            yield
        finally:
            self._scope.pending.discard(key[0])

    def describe(self, call: Call, work: partial[Any]) -> None:
        """Read a step's return hint, and warn if the uses of its name have moved to other items."""
        call.hint = step_values.hint_of(work)
        name, marks = call.key[0], self.journal.marks
        if digest := step_values.digest_of(work):
            if call.key not in self.journal.entries:
                marks.add("arguments", call.id, digest, into=call.marks)
            elif digest != marks["arguments"].get(call.id, digest):
                self._changed_names.add(name)
        is_repeated = self._scope.successes[name] or ((name, 2) in self.journal.entries and not call.is_try)
        if name in self._changed_names and is_repeated:
            self._changed_names.discard(name)
            self.warn(
                f'repeats the step "{name}" with other arguments than in an earlier pass, so it may skip or repeat '
                "items; put each item's ID in the name"
            )

    @contextmanager
    def working(self, call: Call) -> Iterator[None]:
        self._started_at = next(self._moments)
        self.has_run_failed_step |= call.key[0].replace("\n", " ") == self.lease.granted.get("failed_step")
        if call.outer and f" {NESTING} " not in call.key[0]:  # A shortened name doesn't show its nesting.
            self.journal.marks.add("void", call.id)
        if call.outer and (caught := call.outer.failed_inner) and caught.key != call.key:
            self.warn(
                "continues after a step inside another has failed. That failure isn't stored, so a retry can take "
                "another path; catch the error inside the inner step, and return a value"
            )
        self.lease.note_step(call.key[0])
        token = running_step.set(call)
        try:
            yield
            if call.outer:
                call.outer.failed_inner = None
        except BaseException as error:
            if self.lease.stop_reason:
                # The step was interrupted, so the handler must not continue as if it had failed.
                self.fail(error)
                self.interrupted_step = self.interrupted_step or call.key[0]
            elif call.outer:
                call.error, call.outer.failed_inner = error, call
            elif isinstance(error, Exception):
                self.lease.log(f'The step "{call.key[0]}" failed: {summary_of(error)}')
            raise
        finally:
            running_step.reset(token)
            self.lease.note_step(call.outer.key[0] if call.outer else None)

    def rank_failure(self, call: Call) -> None:
        if call.rank == math.inf:
            call.rank = self._last_failure_rank = max(self.journal.cursor, self._last_failure_rank) + 1 / (
                MAX_STEPS + 1
            )

    def note_failure(self, call: Call, error: E) -> E:
        """Record a failure that the handler is about to see."""
        call.error, call.failed_at, call.is_last = error, next(self._moments), self._is_budget_spent
        if entry := self.journal.entries.get(call.key):
            call.rank = rank_of(entry)
            call.is_last |= entry["result"].get("last", False)
        else:
            self.rank_failure(call)
            self.unhandled.append(call)
        self.failures.append(call)
        return error

    def handle_failures(self, call: Call, excluded: Collection[Call] = ()) -> None:
        """Note that the handler has continued after its failures, so that they must be stored."""
        if self.unhandled and call.kind != "snooze" and not call.outer:
            with self._lock:
                for each in self.failures[: call.failures_before]:
                    if each in self.unhandled and each not in excluded:
                        self.unstored.append(each)
                        self.unhandled.remove(each)

    def cancellation_of(self, call: Call) -> Json | None:
        entry = self.journal.entries.get(call.key)
        return entry["result"].get("cancelled") if entry and entry["kind"] == "failure" else None

    def encoded(self, call: Call, value: object) -> Any:
        """Convert a step's value. A failure is final, because each retry would repeat the work."""
        if call.failed_try:
            return {FAILED_TRY: call.failed_try}
        if _open_writes.exist() and not call.key[0].endswith(GIVEN_UP):
            self.warn(
                "finishes a step while a SQLAlchemy transaction has uncommitted writes, so a rollback could undo work "
                "that is stored as finished; commit inside the step"
            )
        subject = f'the value of the step "{call.key[0]}"'
        try:
            data = step_values.stored(value, call.hint, subject, self.lease.app)
        except ConversionError as error:
            if not unstored_value.can_replace(value):
                raise self.reject(str(error)) from None
            return unstored_value.record_of(value, str(error))
        if call.is_try and isinstance(data, dict) and FAILED_TRY in data:
            raise self.reject(f'{subject} has the key "{FAILED_TRY}", which marks a failed try; use another key')
        if (size := len(dumps(data))) > MAX_VALUE_BYTES:
            raise self.reject(
                f"{subject} has {size} bytes; the limit is {MAX_VALUE_BYTES}, so return a reference to it"
            )
        return data

    def store(self, call: Call, data: object) -> None:
        self.store_entry(call, data, "step")
        self.has_progress = True

    def store_decision(self, call: Call) -> None:
        self.store_failures(self.unstored)
        self.store(call, call.decision)

    def value_of(self, call: Call) -> Any:
        """Return a finished step's value, or raise its failure. The first pass gets the same copy as later ones."""
        if call.error:
            raise self.note_failure(call, call.error)
        entry = self.journal.entries[call.key]
        if entry["kind"] == "failure":
            raise self.note_failure(call, stored_errors.recreated(entry["result"]))
        if record := failed_try_in(entry.get("result")):
            if not call.is_try:
                raise self.reject(
                    f'"{call.key[0]}" is stored as a failed try, but is now a plain step; '
                    "use try_step, or redeliver with restart"
                )
            call.failed_try = record
            return FailedTry(call.key, record)
        if unstored_value.is_record(entry.get("result")):
            return unstored_value.UnstoredValue(entry["result"], self.reject)
        try:
            return step_values.restored(
                entry.get("result"), call.hint, f'the stored value of the step "{call.key[0]}"', self.lease.app
            )
        except ConversionError as error:
            self.fail(error)
            raise

    def store_entry(self, call: Call, data: object, kind: str) -> None:
        fields = {"name": call.key[0], "use": call.key[1], "result": data}
        response = self._report(
            f'the step "{call.key[0]}"', fields | {"action": "step", "failure": kind == "failure"}, call.marks
        )
        self.journal.add(
            fields | {"kind": kind, "done": True, "order": response["order"], "result": response.get("result")}
        )

    def flush(self) -> None:
        """Store the caught failures and the marks."""
        self.store_failures(self.unstored)
        if self.journal.marks.unsent:
            self.begin_waits([])

    def begin_waits(self, waits: list[Json]) -> Json:
        self.store_failures(self.unstored)
        return self._report("a wait", {"action": "wait", "waits": waits})

    def _report(self, subject: str, fields: Json, own_marks: Collection[str] = ()) -> Json:
        with self.requesting(subject), self._report_slots:
            # Concurrent reports repeat a few unconfirmed marks, but wait for the report that carries many.
            with self._marks_lock:
                if len(marks := self.journal.marks.unsent.union(own_marks)) > _MAX_REPEATED_MARKS:
                    return self._send(fields, marks)
            return self._send(fields, marks)

    def _send(self, fields: Json, marks: set[str]) -> Json:
        response = self.lease.report(fields | present(after=self.journal.cursor, marks=sorted(marks) or None))
        self.journal.marks.unsent -= marks
        self._is_budget_reset |= response.get("budget_reset", False)
        for entry in response.get("steps", ()):
            self.journal.add(entry)
        return response

    @contextmanager
    def requesting(self, subject: str) -> Iterator[None]:
        """Keep the handler from mistaking a failed request for a failure of its own work."""
        try:
            yield
        except ApiError as error:
            raise self.fail(JobFailure(f"{subject} was rejected: {error}", final=error.status != 401)) from None
        except BaseException as error:
            self.fail(error)
            raise

    def store_failures(self, failures: list[Call], *, provisional: bool = True) -> None:
        for call in list(failures):
            if call.key not in self.journal.entries:
                error = (
                    call.error if isinstance(call.error, Exception) else TimeoutError("the handler cancelled the step")
                )
                record = stored_errors.stored(error)
                if lost := stored_errors.lost_parts(error, record):
                    self.warn(
                        f"catches a {record['name']} from a step, which later passes get without {', '.join(lost)}; "
                        "if it depends on that, use try_step, or catch the error inside the step and return a value"
                    )
                record |= present(
                    rank=call.rank, provisional=provisional, last=call.is_last or None, cancelled=call.cancellation
                )
                self.store_entry(call, record, "failure")
            with suppress(ValueError):
                self.unstored.remove(call)
