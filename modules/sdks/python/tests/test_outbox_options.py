"""Compares the outbox's checks with the server's dry run, on generated jobs."""

import json
import os
import random
import re

import pytest
from support import SOURCES, until

from scheduled_db import ApiError, App, _logs
from scheduled_db._outbox.rows import job_row
from scheduled_db.testing import TestNode

OPTIONS = json.loads((SOURCES.parents[2] / "testing/sdk/src/test/resources/job-options.json").read_text())
OPTIONS["values"] |= OPTIONS["unknown_fields"]
for name, values in OPTIONS["unknown_members"].items():
    OPTIONS["values"][name] += values
FIELDS = [field for field in OPTIONS["values"] if field != "id"]


def generate(generator):
    job, retry = dict(generator.choice(OPTIONS["jobs"])), {}
    for field in generator.choices(FIELDS, k=generator.randint(1, 3)):
        own = OPTIONS["values"][field]
        value = generator.choice(own if own and generator.randrange(5) else OPTIONS["any_field"])
        if field.startswith("retry."):
            job["retry"] = retry = retry | {field.removeprefix("retry."): value}
        else:
            job[field] = value
    return job


def as_sent(job):
    """Return the request that the relay makes for a job, with a delay instead of its time."""
    row = job_row(job, "generated", "", "", replaces=True).arguments
    return json.loads(row["job"]) | ({} if row["delay"] is None else {"delay": "1h"})


def test_the_outbox_refuses_exactly_the_jobs_that_the_server_rejects(scheduled_db_url):
    TestNode(scheduled_db_url).reset()
    app = App("mail", url=scheduled_db_url)
    app.request("POST", "/jobs", {"id": "first", "delay": "1h"})
    app.request("PUT", "/calendars/holidays", {"dates": ["2095-01-01"]})
    generator = random.Random(int(os.getenv("SEED", "1")))
    nested = [json.loads("[" * levels + "]" * levels) for levels in (31, 32)]
    payloads = [*nested, '"[' * 99, "\\n" * 87_380, "\n" * 43_690, "\n" * 43_691]
    jobs = [generate(generator) for _ in range(4000)] + [{"delay": "1h", "payload": each} for each in payloads]
    disagreements, accepted = set(), 0
    for job in jobs:
        local = server = None
        request = job
        try:
            request = as_sent(job)
        except ValueError as error:
            local = str(error)
        try:
            app.request("POST", "/jobs", request, query={"dry_run": "true"})
            accepted += 1
        except ApiError as error:
            server = str(error)
        details = f"{server}{json.dumps(job, separators=(',', ':'))}"
        if bool(local) != bool(server) and not any(re.search(each, details) for each in OPTIONS["needs_server"]):
            disagreements.add(f"server: {server}; outbox: {local}")
    assert not disagreements, "\n".join(sorted(disagreements))
    assert 500 < accepted < 3500


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"delivery": "exactly_once"}, "delivery is 'exactly_once'; expected one of at_least_once, at_most_once"),
        ({"retry": {"on": ["ConnectionError"]}}, "retry.on is 'ConnectionError'; expected .* connection_error"),
        ({"retry": {"maxAttempts": 3}}, "'retry.maxAttempts'; expected one of max_attempts"),
        ({"eta": 1}, "'eta'; expected one of after, "),
        ({"status": "active"}, "unknown field 'status'"),
    ],
)
def test_the_message_of_an_enqueue_names_what_is_allowed(fields, message):
    with pytest.raises(ValueError, match=message):
        job_row({"delay": "1h"} | fields, "a", "", "", replaces=False)


def test_a_replacement_can_be_a_copy_of_a_job(scheduled_db):
    app = App("mail")
    app.request("PUT", "/jobs/generated", {"queue": "mail", "handler": "remind", "cron_expression": "@daily"})
    copy = as_sent(app.request("GET", "/jobs/generated") | {"priority": 7})
    assert app.request("PUT", "/jobs/generated", copy)["priority"] == 7


def test_an_enqueue_warns_that_it_does_not_debounce(caplog):
    job_row({"delay": "1h", "max_delay": "2h"}, "a", "", "", replaces=False)
    until(_logs.flush)
    assert "enqueue ignores max_delay" in caplog.text
