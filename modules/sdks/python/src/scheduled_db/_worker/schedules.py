"""Compares the declared schedules with the stored jobs.

Versions of an application have no order, since a rollback makes the older one current. So a differing job is replaced
in two cases: at startup, by a declaration that the job hasn't had before; and when the version that stored it no longer
runs. Workers have their version in their names. Every update is conditional on the job's revision.

An application is identified by its queue. It takes over a job with the same ID and task from another queue once no
worker there offers that task.
"""

from collections.abc import Sequence

from .._errors import ApiError, is_temporary
from .._logs import info, warn_once
from .._transport import Transport
from .._wire import Json, route
from .manifest import Manifest, digest_of

# A worker that stops polls for this handler, because it would otherwise count as running for another minute.
STOPPED = "--stopped"
_OWNER, _VERSION, _DIGEST, _REPLACED = "python-application", "python-version", "python-declaration", "python-replaced"
_MAX_REPLACED = 8
# This tells our pause from an operator's. It is stored, so it must not change.
_DISABLED = "its schedule is disabled in the application"


def _history(job: Json) -> list[str]:
    """Return the digests of a job's declarations, newest first."""
    return [job["labels"].get(_DIGEST, ""), *job["labels"].get(_REPLACED, "").split(".")]


class Schedules:
    def __init__(self, transport: Transport, manifest: Manifest, queues: Sequence[str]) -> None:
        self._transport = transport
        self._manifest = manifest
        self._version = manifest.version
        self.declared = {job_id: job for job_id, job in manifest.schedules.items() if job["queue"] in queues}
        self._compared: set[str] = set()
        self._orphaned: set[str] = set()
        self._orphaned_before: set[str] = set()

    def synchronize(self) -> list[str]:
        """Make one comparison, and return the problems of the schedules that can't be stored."""
        self._orphaned_before, self._orphaned = self._orphaned, set()
        listed = self._read("/jobs", label=f"{_OWNER}:{self._manifest.owner}", limit=200).get("jobs", ())
        stored = {job["id"]: job for job in listed}
        problems = []
        for job_id, declared in self.declared.items():
            try:
                job = stored.get(job_id) or self._read(route("jobs", job_id))
                owner = job.get("labels", {}).get(_OWNER) if job else self._manifest.owner
                if owner != self._manifest.owner and not (owner and job.get("handler") == declared["handler"]):
                    problems.append(f'The job "{job_id}" exists, but this application did not declare it')
                elif owner != self._manifest.owner and job.get("queue") != declared["queue"]:
                    self._take_over(declared, job)
                elif job_id not in self._manifest.disabled:
                    self._store(declared, job)
                elif job:
                    self._disable(job)
                self._compared.add(job_id)
            except ApiError as error:
                if is_temporary(error):
                    raise
                if error.status != 412:  # Otherwise another worker was first.
                    problems.append(f'The schedule "{job_id}" was rejected: {error}')
        for job_id in stored.keys() - self._manifest.schedules.keys():
            warn_once(f'The job "{job_id}" is not declared in this version. Delete it unless another one needs it')
            self._disable_if_renamed(stored[job_id])
        return problems

    def _labeled(self, declared: Json, job: Json) -> Json:
        labels = {_OWNER: self._manifest.owner, _VERSION: self._version, _DIGEST: digest_of(declared)}
        if job:
            labels[_REPLACED] = ".".join([each for each in dict.fromkeys(_history(job)) if each][:_MAX_REPLACED])
        return declared | {"labels": declared.get("labels", {}) | labels}

    def _store(self, declared: Json, job: Json) -> None:
        if not job:
            # Unlike POST, PUT accepts a schedule that has ended.
            path = route("jobs", declared["id"])
            self._transport.send("PUT", path, self._labeled(declared, job), headers={"If-None-Match": "*"})
            return
        digest, history = digest_of(declared), _history(job)
        if history[0] != digest and self._may_replace(declared, job, is_new=digest not in history):
            job = self._change("PUT", job, "", self._labeled(declared, job))
            info(f'Updated the job "{job["id"]}", because its declaration has changed')
        if job["status"] == "cancelled":
            warn_once(f'The scheduled job "{job["id"]}" was cancelled. To run it again, resume it')
        elif job["paused"] and job.get("reason") == _DISABLED:
            self._change("POST", job, "/resume", {})

    def _may_replace(self, declared: Json, job: Json, *, is_new: bool) -> bool:
        is_startup = job["id"] not in self._compared
        if is_startup and is_new:
            return True
        if self._is_running(job.get("queue") or declared["queue"], job["labels"].get(_VERSION)):
            warn_once(f'The job "{job["id"]}" keeps the schedule of another version until that version has stopped')
            return False
        return self._may_replace_stopped(declared, job)

    def _may_replace_stopped(self, declared: Json, job: Json) -> bool:
        # Only a deployment revives a cancelled job. Two versions that can't poll must not take each other for stopped.
        return job["id"] not in self._compared or (
            job["status"] != "cancelled" and self._is_running(declared["queue"], self._version) and self._confirm(job)
        )

    def _take_over(self, declared: Json, job: Json) -> None:
        queue = job["queue"]
        # A key that may not read the old queue must fail here, instead of finding no workers.
        is_offered = any(job["handler"] in each["handlers"] for each in self._workers(queue, ignored=(404,)))
        if is_offered or self._is_running(queue, job["labels"].get(_VERSION)):
            warn_once(f'The job "{job["id"]}" stays in the queue "{queue}" until the workers there have stopped')
        elif self._may_replace_stopped(declared, job):
            self._change("PUT", job, "", self._labeled(declared, job))
            info(f'Moved the job "{job["id"]}" from the queue "{queue}" to "{declared["queue"]}"')

    def _disable_if_renamed(self, job: Json) -> None:
        """Keep a former name from collecting an execution, which a rollback would run a second time."""
        names = {"id": job["id"], "handler": job.get("handler")}
        if any(digest_of(declared | names) == _history(job)[0] for declared in self.declared.values()):
            try:
                self._disable(job)
            except ApiError as error:
                if error.status != 412:  # Otherwise another worker was first.
                    raise

    def _disable(self, job: Json) -> None:
        if job["status"] not in ("pending", "in_progress"):
            return
        workers = self._workers(job["queue"])
        others = [each for each in workers if not each.get("worker", "").endswith(f"@{self._version}")]
        if workers and not any(job["handler"] in each["handlers"] for each in others) and self._confirm(job):
            self._change("POST", job, "/pause", {"misfire_policy": "skip", "reason": _DISABLED})
            info(f'Paused the job "{job["id"]}", because {_DISABLED}')
            for each in self._read("/executions", job=job["id"], status="waiting,retrying").get("executions", ()):
                self._transport.send("POST", route("executions", each["execution_id"], "cancel"), {"reason": _DISABLED})

    def _confirm(self, job: Json) -> bool:
        """Require two rounds in a row, because a node that has just started knows no workers yet."""
        self._orphaned.add(job["id"])
        return job["id"] in self._orphaned_before

    def _workers(self, queue: str, ignored: Sequence[int] = (403, 404)) -> list[Json]:
        workers = self._read(route("queues", queue), ignored).get("workers", ())
        return [each for each in workers if STOPPED not in each["handlers"]]

    def _is_running(self, queue: str, version: str | None) -> bool:
        return any(each.get("worker", "").endswith(f"@{version}") for each in self._workers(queue))

    def _change(self, method: str, job: Json, action: str, body: Json) -> Json:
        headers = {"If-Match": f'"{job["revision"]}"'}
        return dict(self._transport.send(method, route("jobs", job["id"]) + action, body, headers=headers))

    def _read(self, path: str, ignored: Sequence[int] = (403, 404), **query: object) -> Json:
        try:
            return dict(self._transport.send("GET", path, query=query))
        except ApiError as error:
            if error.status not in ignored:
                raise
            return {}
