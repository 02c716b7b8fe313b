"""The dispatcher's record of a lease whose handler is running."""

import functools
import math

from .._clock import monotonic
from .._errors import StopReason
from .._lease import MAX_LOG_CHARACTERS
from .._wire import Json, parse_iso_duration, present

_HEARTBEAT_SECONDS = 5
_BRIEF_LOG_CHARACTERS = 4096
_MAX_ABANDONED_PER_JOB = 3
_MAX_POSTPONEMENT_SECONDS = 30


@functools.lru_cache(maxsize=256)
def _seconds(duration: str) -> float:
    return parse_iso_duration(duration).total_seconds()


class Attempt:
    """Times are from `monotonic`, and are infinite while they don't apply."""

    def __init__(self, lease: Json, received_at: float) -> None:
        self.lease = lease
        self.received_at = received_at
        # A job with a concurrency key holds up the next one until it is reported. A held lease has no such limit.
        self.holds_key = "concurrency_key" in lease and "start_by" not in lease
        self.token: str = lease["token"]
        self.job_id: str = lease["job_id"]
        self.execution_id: str = lease["execution_id"]
        self.started_at = monotonic()
        self.deadline = self.started_at + _seconds(lease["work_timeout"])
        self.heartbeat_interval = min(_HEARTBEAT_SECONDS, _seconds(lease.get("heartbeat_timeout", "PT1M")) / 3)
        self.heartbeat_at = self.started_at + self.heartbeat_interval
        self.is_beating = False
        self.is_lost = False
        self.is_job_deleted = False
        self.has_timed_out = False
        # Whether a try has been stored as failed while it still runs, and whether its suspension has been reported.
        self.has_hung_try = self.is_reported = False
        self.stop_reason: StopReason | None = None
        self.stopped_at = math.inf
        self.abandoned_at = math.inf
        # Whether no handler of the job has ended in time since this one was abandoned.
        self.is_job_hanging = True
        self.running_step: str | None = None
        self.status: Json = {}
        self.log = ""
        self.sent_log = ""

    @property
    def is_abandoned(self) -> bool:
        return self.abandoned_at < math.inf

    def beat_within(self, seconds: float) -> None:
        self.heartbeat_at = min(self.heartbeat_at, monotonic() + seconds)

    def add_log(self, line: str) -> None:
        self.log = f"{self.log}\n{line}"[-MAX_LOG_CHARACTERS:] if self.log else line

    def heartbeat(self) -> Json:
        log = self.log[-_BRIEF_LOG_CHARACTERS:] if self.log != self.sent_log else None
        return present(token=self.token, action="heartbeat", log=log, **self.status)

    def completed_report(self, report: Json) -> Json:
        """Add what only the dispatcher knows to a handler's outcome."""
        report["token"] = self.token
        is_failure = report["action"] == "fail"
        if self.log:
            report["log"] = self.log if is_failure else self.log[-_BRIEF_LOG_CHARACTERS:]
        if is_failure and self.stop_reason == "shutdown" and not report.get("final") and "retry_after" not in report:
            report["error"] = f"the worker shut down: {report['error']}"
            if self.lease.get("shutdown_returns"):
                report["shutdown"] = True
        return report

    def refusal(self, delay: float = 1) -> Json:
        """Return the report for another lease that this handler keeps from starting."""
        if monotonic() - self.abandoned_at >= _MAX_POSTPONEMENT_SECONDS:
            return {"action": "fail", "error": "not started: an abandoned handler of this job is still running"}
        return _postponement(delay)


def _postponement(delay: float) -> Json:
    return {"action": "release", "delay": f"{int(max(1, min(delay, _MAX_POSTPONEMENT_SECONDS)))}s"}


def refusal_at_limit(of_job: list[Attempt]) -> Json | None:
    """Return the report that declines a lease if its job has too many handlers that hang, or may hang."""
    abandoned = [each for each in of_job if each.is_abandoned]
    counted = of_job if any(each.is_job_hanging for each in abandoned) else abandoned
    if len(counted) < _MAX_ABANDONED_PER_JOB:
        return None
    # A released execution keeps its place in the queue. The delay grows, so that a backlog stays out of the way.
    delay = monotonic() - abandoned[-1].abandoned_at
    return _postponement(delay) if len(abandoned) < _MAX_ABANDONED_PER_JOB else abandoned[0].refusal(delay)
