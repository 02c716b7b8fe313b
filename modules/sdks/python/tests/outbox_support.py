import json
import os
import subprocess

import psycopg
from support import PATIENCE, SOURCES

SCHEMA = SOURCES / "scheduled_db/django/outbox/migrations/0001_initial.sql"


def query(url, sql):
    with psycopg.connect(url, autocommit=True) as connection:
        cursor = connection.execute(sql)
        return cursor.fetchall() if cursor.description else None


def committed(url):
    """Return the text argument of each committed job, or "cancel ID"."""
    rows = query(url, "SELECT job_id, body FROM scheduled_db_outbox ORDER BY id")
    jobs = [(job_id, body and json.loads(body)) for job_id, body in rows]
    return [job.get("outbox_job", job)["payload"]["text"] if job else f"cancel {job_id}" for job_id, job in jobs]


def relay_once(database_url, node_url):
    environment = os.environ | {"SCHEDULED_DB_OUTBOX_URL": database_url, "SCHEDULED_DB_URL": node_url}
    program = os.getenv("RELAY_PROGRAM") or os.environ["SCHEDULED_DB"]
    return subprocess.run([program, "relay", "--once"], env=environment, timeout=PATIENCE).returncode
