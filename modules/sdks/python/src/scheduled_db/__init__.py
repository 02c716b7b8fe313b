"""Typed background jobs, schedules and resumable workflows on Scheduled-DB. Start with `App`."""

from ._app import App
from ._errors import (
    ApiError,
    BatchError,
    ConversionError,
    JobFailedError,
    JobFailure,
    JobStopped,
    JobSuspension,
    ResultTooLargeError,
    ScheduledDbError,
    StepFailedError,
    StopReason,
    UnavailableError,
    WaitTimeoutError,
    WebhookVerificationError,
)
from ._handle import JobHandle
from ._job import Job, current_job
from ._options import JobOptions, Retry, ScheduleOptions, TaskOptions
from ._queues import KeyLimits, QueueLimits, Queues, Rate
from ._resources import Executions, Jobs
from ._steps.any_event import AnyEvent
from ._steps.groups import ChildGroup, ChildrenFailedError, JobOutcome
from ._task import AsyncTask, NewJob, Task
from ._webhooks import WebhookCall, WebhookVerifier
from ._wire import Duration
from ._worker.embedded import Worker

__version__ = "1.5.0"
__all__ = [
    "AnyEvent",
    "ApiError",
    "App",
    "AsyncTask",
    "BatchError",
    "ChildGroup",
    "ChildrenFailedError",
    "ConversionError",
    "Duration",
    "Executions",
    "Job",
    "JobFailedError",
    "JobFailure",
    "JobHandle",
    "JobOptions",
    "JobOutcome",
    "JobStopped",
    "JobSuspension",
    "Jobs",
    "KeyLimits",
    "NewJob",
    "QueueLimits",
    "Queues",
    "Rate",
    "ResultTooLargeError",
    "Retry",
    "ScheduleOptions",
    "ScheduledDbError",
    "StepFailedError",
    "StopReason",
    "Task",
    "TaskOptions",
    "UnavailableError",
    "WaitTimeoutError",
    "WebhookCall",
    "WebhookVerificationError",
    "WebhookVerifier",
    "Worker",
    "current_job",
]
