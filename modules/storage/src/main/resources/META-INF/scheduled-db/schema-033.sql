-- This script must run on a nearly full disk, so it reads and rewrites no large table.

-- The parts of long values; see LongValues.
CREATE TABLE long_value (
  address INTEGER PRIMARY KEY,
  uses    INTEGER NOT NULL,
  part    BLOB NOT NULL
) STRICT;

-- These columns now hold either a value or a reference to its parts.
PRAGMA writable_schema = ON;
UPDATE sqlite_schema SET sql = replace(sql, 'url         TEXT', 'url         ANY') WHERE name = 'spec';
UPDATE sqlite_schema SET sql = replace(sql, 'body        BLOB', 'body        ANY') WHERE name = 'spec';
UPDATE sqlite_schema SET sql = replace(sql, 'body        BLOB', 'body        ANY') WHERE name = 'past_spec';
UPDATE sqlite_schema SET sql = replace(sql, 'wanted_reason TEXT', 'wanted_reason ANY') WHERE name = 'slot_entry';
UPDATE sqlite_schema SET sql = replace(sql, 'lease BLOB', 'lease ANY') WHERE name = 'slot_entry';
UPDATE sqlite_schema SET sql = replace(sql, 'reason      TEXT', 'reason      ANY') WHERE name = 'ledger';
UPDATE sqlite_schema SET sql = replace(sql, 'excerpt TEXT', 'excerpt ANY') WHERE name = 'ledger';
UPDATE sqlite_schema SET sql = replace(sql, 'error_message TEXT', 'error_message ANY') WHERE name = 'ledger';
UPDATE sqlite_schema SET sql = replace(sql, 'excerpt        TEXT', 'excerpt        ANY') WHERE name = 'attempt';
UPDATE sqlite_schema SET sql = replace(sql, 'error_message  TEXT', 'error_message  ANY') WHERE name = 'attempt';
UPDATE sqlite_schema SET sql = replace(sql, 'content  TEXT', 'content  ANY') WHERE name = 'execution_input';
UPDATE sqlite_schema SET sql = replace(sql, 'result    TEXT', 'result    ANY') WHERE name = 'outcome_signal';
UPDATE sqlite_schema SET sql = replace(sql, 'body BLOB', 'body ANY') WHERE name IN ('secret', 'api_key');
UPDATE sqlite_schema SET sql = replace(sql, 'reason          TEXT', 'reason          ANY') WHERE name = 'queue';
UPDATE sqlite_schema SET sql = replace(sql, 'on_failure TEXT', 'on_failure ANY') WHERE name = 'queue';
UPDATE sqlite_schema SET sql = replace(sql, 'on_success TEXT', 'on_success ANY') WHERE name = 'queue';
UPDATE sqlite_schema SET sql = replace(sql, 'oauth2 TEXT', 'oauth2 ANY') WHERE name = 'queue';
PRAGMA writable_schema = RESET;

-- The last key that LongValueMigration has reached in each table. It drops this table when it is done.
CREATE TABLE long_value_migration (
  name TEXT PRIMARY KEY,
  key1 ANY,
  key2 ANY,
  key3 ANY,
  key4 ANY
) STRICT, WITHOUT ROWID;

-- The earliest deadline among the open waits of each execution that isn't suspended.
CREATE TABLE wait_deadline (
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  at       INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (job, due)
) STRICT, WITHOUT ROWID;
CREATE INDEX wait_deadline_by_time ON wait_deadline (at, job, due);

-- What accepted work may still write, and the latest storage hold. Empty until a voter first reaches its limit.
CREATE TABLE write_budget (
  one          INTEGER PRIMARY KEY CHECK (one = 1),
  stage        INTEGER NOT NULL,
  start_bytes  INTEGER NOT NULL,
  step_bytes   INTEGER NOT NULL,
  resume_bytes INTEGER NOT NULL,
  held_since   INTEGER,
  held_until   INTEGER,
  checksum     INTEGER
) STRICT;

-- See TurnStore.QueueState.
ALTER TABLE queue_state ADD COLUMN resumed_key TEXT;
