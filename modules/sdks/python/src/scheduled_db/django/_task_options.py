"""Stores the options of a `django.tasks` call in its job, and reads them back.

What a job's fields can't hold is in labels, because a worker rejects unknown fields in the payload.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import fields
from datetime import datetime
from typing import Any

from django.utils import timezone

from .._wire import Json

_PRIORITY_LABEL = "django.priority"
_RUN_AFTER_LABEL = "django.run_after"
_DEFAULT_PRIORITY = 5


def _job_priority(priority: int) -> int:
    # Rounding away from zero keeps every priority apart from the default.
    return int(_DEFAULT_PRIORITY + (priority // 20 if priority < 0 else -(-priority // 25)))


def options_of(task: Any, defaults: Mapping[str, Any]) -> Json:
    options = {**defaults, "queue": task.queue_name, "priority": _job_priority(task.priority)}
    labels = {_PRIORITY_LABEL: str(int(task.priority))} if task.priority else {}
    if run_after := task.run_after:
        options["timestamp"] = run_after if timezone.is_aware(run_after) else timezone.make_aware(run_after)
        labels[_RUN_AFTER_LABEL] = run_after.isoformat()
    return options | {"labels": {**options.get("labels", {}), **labels}} if labels else options


def task_of(declared: Any, job: Json, backend: str) -> Any:
    """Return a task with the options of a job or a lease. A lease has no labels."""
    labels, level = job.get("labels", {}), job.get("priority", _DEFAULT_PRIORITY)
    priority, run_after = declared.priority, None
    with suppress(KeyError, ValueError):
        priority = int(labels[_PRIORITY_LABEL])
    with suppress(KeyError, ValueError):
        run_after = datetime.fromisoformat(labels[_RUN_AFTER_LABEL])
    if _job_priority(priority) != level:
        priority = (level - _DEFAULT_PRIORITY) * (20 if level < _DEFAULT_PRIORITY else 25)
    # `using` would reject a queue that the settings no longer list, and `copy` would import the task by its name.
    task = object.__new__(type(declared))
    state = {field.name: getattr(declared, field.name) for field in fields(declared)}
    options = {"priority": priority, "queue_name": job["queue"], "run_after": run_after, "backend": backend}
    for name, value in (getattr(declared, "__dict__", {}) | state | options).items():
        object.__setattr__(task, name, value)
    return task
