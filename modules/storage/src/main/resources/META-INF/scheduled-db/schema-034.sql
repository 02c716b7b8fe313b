-- See HealthRecord. The other two columns repeat its reason and the job's own overdue_after, for searches.
-- The column declaration is a DeclarationState: NULL, 1 if declared, or 2 for a marker.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'checksum INTEGER', 'checksum INTEGER,
  health BLOB,
  stall TEXT,
  overdue_after_ms INTEGER,
  declaration INTEGER') WHERE name = 'job';
PRAGMA writable_schema = RESET;
CREATE INDEX job_unhealthy ON job (number) WHERE failures > 0 OR stall IS NOT NULL;
DROP INDEX job_finished;
CREATE INDEX job_finished ON job (updated_at) WHERE status >= 10 AND declaration IS NOT 2;

-- The tickets that wait for a job's concurrency key or for its turn. Shared turns begin with a NUL.
CREATE INDEX ticket_by_handler ON slot_entry (queue, key, handler, level, since, job, due)
  WHERE stage IN (1, 7) AND key >= char(1);

-- The open leases of workers that aren't first attempts. A poll reads them while the log is applied.
CREATE INDEX lease_of_retry ON slot_entry (job, due) WHERE lease_kind = 1 AND attempt > 1;

-- See IncidentTable. A pending notification has its log index in queued, and its job in number.
CREATE TABLE incident (
  id        TEXT NOT NULL,
  recipient TEXT NOT NULL,
  queued    INTEGER,
  number    INTEGER,
  carrier   INTEGER NOT NULL,
  over_in   TEXT,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (id, recipient)
) STRICT, WITHOUT ROWID;
CREATE INDEX incident_queued ON incident (recipient, queued, number) WHERE queued IS NOT NULL;
CREATE INDEX incident_by_carrier ON incident (carrier);
CREATE INDEX incident_over ON incident (over_in) WHERE over_in IS NOT NULL;

-- Until when the overdue executions of each queue have been reported.
CREATE TABLE backlog_report (
  queue    TEXT NOT NULL,
  limit_ms INTEGER NOT NULL,
  until    INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (queue, limit_ms)
) STRICT, WITHOUT ROWID;
CREATE INDEX backlog_report_by_age ON backlog_report (until);

-- See FailedAttemptSearch. A successful attempt has no entry in either index.
CREATE INDEX attempt_failed ON attempt (ended_at) WHERE error_type IS NOT NULL;
CREATE INDEX ledger_failed ON ledger (recorded_at) WHERE error_type IS NOT NULL;
