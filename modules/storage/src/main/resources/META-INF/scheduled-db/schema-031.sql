-- Begins the move to the row layouts of schema 32. RowMigration empties the old tables, and no node runs on this schema.

-- execution_input also has the notes of executions, whose names begin with "!".
CREATE INDEX execution_input_checkpoint ON execution_input (job) WHERE name = '!checkpoint';

-- Dropped first, so that the new rows can use their pages.
DROP INDEX turn_by_deadline;
DROP INDEX turn_by_key;
DROP INDEX turn_by_stage;
DROP INDEX turn_ready;
DROP INDEX lease_by_expiry;
DROP INDEX lease_by_queue;
DROP INDEX lease_of_worker;
DROP INDEX spec_by_queue;

-- The row of a slot entry also has the execution's queue ticket and its latest lease; see ExecutionRow.
-- The columns are appended to the table's definition, because each ADD COLUMN would read the whole STRICT table.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'checksum INTEGER,', 'checksum INTEGER,
  queue TEXT,
  key TEXT,
  priority INTEGER,
  since INTEGER,
  asked INTEGER,
  stage INTEGER,
  maybe_called INTEGER,
  rank INTEGER,
  handler TEXT,
  deadline INTEGER,
  level INTEGER,
  lease BLOB,
  lease_queue TEXT,
  request_id TEXT,
  lease_kind INTEGER,
  expires_at INTEGER,') WHERE name = 'slot_entry';
PRAGMA writable_schema = RESET;
CREATE INDEX ticket_by_deadline ON slot_entry (deadline, job, due) WHERE deadline IS NOT NULL;
CREATE INDEX ticket_by_key ON slot_entry (queue, key, stage, level, since, job, due) WHERE key IS NOT NULL;
CREATE INDEX ticket_by_stage ON slot_entry (stage, queue, level, rank, job, due) WHERE stage IS NOT NULL;
CREATE INDEX ticket_ready ON slot_entry (queue, handler, level, rank, job, due) WHERE stage = 5;
CREATE INDEX lease_by_expiry ON slot_entry (expires_at, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_queue ON slot_entry (lease_queue, request_id, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_kind ON slot_entry (lease_kind, job, due) WHERE lease_kind IS NOT NULL;

-- The row of an outcome also has the execution's final attempt; see AttemptTable.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'checksum INTEGER,', 'checksum INTEGER,
  number INTEGER,
  node TEXT,
  fence INTEGER,
  lateness_ms INTEGER,
  started_before_ms INTEGER,
  ended_before_ms INTEGER,
  http_status INTEGER,
  excerpt TEXT,
  error_type INTEGER,
  error_message TEXT,
  waited_ms INTEGER,
  retry_after_ms INTEGER,') WHERE name = 'ledger';
PRAGMA writable_schema = RESET;

-- The earlier attempts move to a new table, because deleting some rows of a page wouldn't free it.
ALTER TABLE attempt RENAME TO old_attempt;
CREATE TABLE attempt (
  job            INTEGER NOT NULL,
  due            INTEGER NOT NULL,
  number         INTEGER NOT NULL,
  node           TEXT NOT NULL,
  fence          INTEGER NOT NULL,
  lateness_ms    INTEGER NOT NULL,
  started_at     INTEGER NOT NULL,
  ended_at       INTEGER NOT NULL,
  http_status    INTEGER NOT NULL,
  excerpt        TEXT,
  error_type     INTEGER,
  error_message  TEXT,
  waited_ms      INTEGER,
  retry_after_ms INTEGER,
  checksum       INTEGER,
  PRIMARY KEY (job, due, number)
) STRICT, WITHOUT ROWID;

-- body lacks the job's ID, URL and handler; size is its length with them. See SpecTable.
ALTER TABLE spec RENAME TO old_spec;
CREATE TABLE spec (
  number      INTEGER PRIMARY KEY,
  checksum    INTEGER,
  size        INTEGER NOT NULL,
  fingerprint BLOB,
  trace       TEXT,
  zone        TEXT,
  queue       TEXT,
  name        TEXT,
  url         TEXT,
  handler     TEXT,
  body        BLOB NOT NULL
) STRICT;
CREATE INDEX spec_by_queue ON spec (queue) WHERE queue IS NOT NULL;
