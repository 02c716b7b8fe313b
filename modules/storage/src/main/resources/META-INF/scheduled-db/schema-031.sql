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
ALTER TABLE slot_entry ADD COLUMN queue TEXT;
ALTER TABLE slot_entry ADD COLUMN key TEXT;
ALTER TABLE slot_entry ADD COLUMN priority INTEGER;
ALTER TABLE slot_entry ADD COLUMN since INTEGER;
ALTER TABLE slot_entry ADD COLUMN asked INTEGER;
ALTER TABLE slot_entry ADD COLUMN stage INTEGER;
ALTER TABLE slot_entry ADD COLUMN maybe_called INTEGER;
ALTER TABLE slot_entry ADD COLUMN rank INTEGER;
ALTER TABLE slot_entry ADD COLUMN handler TEXT;
ALTER TABLE slot_entry ADD COLUMN deadline INTEGER;
ALTER TABLE slot_entry ADD COLUMN lease BLOB;
ALTER TABLE slot_entry ADD COLUMN lease_queue TEXT;
ALTER TABLE slot_entry ADD COLUMN request_id TEXT;
ALTER TABLE slot_entry ADD COLUMN lease_kind INTEGER;
ALTER TABLE slot_entry ADD COLUMN expires_at INTEGER;
CREATE INDEX ticket_by_deadline ON slot_entry (deadline, job, due) WHERE deadline IS NOT NULL;
CREATE INDEX ticket_by_key ON slot_entry (queue, key, stage, since, job, due) WHERE key IS NOT NULL;
CREATE INDEX ticket_by_stage ON slot_entry (stage, queue, rank, job, due) WHERE stage IS NOT NULL;
CREATE INDEX ticket_ready ON slot_entry (queue, handler, rank, job, due) WHERE stage = 5;
CREATE INDEX lease_by_expiry ON slot_entry (expires_at, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_queue ON slot_entry (lease_queue, request_id, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_kind ON slot_entry (lease_kind, job, due) WHERE lease_kind IS NOT NULL;

-- The row of an outcome also has the execution's final attempt; see AttemptTable.
ALTER TABLE ledger ADD COLUMN number INTEGER;
ALTER TABLE ledger ADD COLUMN node TEXT;
ALTER TABLE ledger ADD COLUMN fence INTEGER;
ALTER TABLE ledger ADD COLUMN lateness_ms INTEGER;
ALTER TABLE ledger ADD COLUMN started_before_ms INTEGER;
ALTER TABLE ledger ADD COLUMN ended_before_ms INTEGER;
ALTER TABLE ledger ADD COLUMN http_status INTEGER;
ALTER TABLE ledger ADD COLUMN excerpt TEXT;
ALTER TABLE ledger ADD COLUMN error_type INTEGER;
ALTER TABLE ledger ADD COLUMN error_message TEXT;
ALTER TABLE ledger ADD COLUMN waited_ms INTEGER;
ALTER TABLE ledger ADD COLUMN retry_after_ms INTEGER;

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
