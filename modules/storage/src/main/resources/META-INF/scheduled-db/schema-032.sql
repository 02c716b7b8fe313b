-- RowMigration has emptied these tables.
DROP TABLE turn;
DROP TABLE lease;
DROP TABLE old_attempt;
DROP TABLE old_spec;

-- The job that took each unique key last. The key begins with the namespace.
CREATE TABLE unique_key (
  job        INTEGER PRIMARY KEY,
  key        TEXT NOT NULL UNIQUE,
  window_end INTEGER NOT NULL,
  checksum   INTEGER
) STRICT;

-- The purge marks of IDs that a client library has generated.
CREATE TABLE retry_mark (
  key        INTEGER PRIMARY KEY,
  through    INTEGER NOT NULL,
  expires_at INTEGER NOT NULL
) STRICT;
CREATE INDEX retry_mark_by_expiry ON retry_mark (expires_at);

CREATE TABLE audit_settings (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  new_cluster INTEGER NOT NULL,
  mode        TEXT NOT NULL
) STRICT;

-- The summaries that aren't in the audit log yet. The key is empty if the request had none.
CREATE TABLE audit_summary (
  minute  INTEGER NOT NULL,
  actor   TEXT NOT NULL,
  key     TEXT NOT NULL,
  address TEXT NOT NULL,
  action  TEXT NOT NULL,
  count   INTEGER NOT NULL,
  PRIMARY KEY (minute, actor, key, address, action)
) STRICT, WITHOUT ROWID;

-- The size of the request records of each metered namespace, in total and by minute.
CREATE TABLE record_total (
  namespace TEXT PRIMARY KEY,
  bytes     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE record_usage (
  namespace TEXT NOT NULL,
  kind      TEXT NOT NULL,
  minute    INTEGER NOT NULL,
  bytes     INTEGER NOT NULL,
  PRIMARY KEY (namespace, kind, minute)
) STRICT, WITHOUT ROWID;
CREATE INDEX record_usage_by_age ON record_usage (kind, minute);
ALTER TABLE queue ADD COLUMN burst INTEGER;
ALTER TABLE queue ADD COLUMN fair INTEGER;
ALTER TABLE queue ADD COLUMN strict_priority INTEGER;
ALTER TABLE queue ADD COLUMN key_starts INTEGER;
ALTER TABLE queue ADD COLUMN key_period_ms INTEGER;
ALTER TABLE queue ADD COLUMN key_burst INTEGER;
ALTER TABLE queue ADD COLUMN keep_completed_ms INTEGER;

-- See TurnStore for these three tables.
CREATE TABLE queue_state (
  queue        TEXT PRIMARY KEY,
  last_turn    INTEGER NOT NULL,
  limited_keys INTEGER NOT NULL,
  stage        INTEGER,
  level        INTEGER,
  rank         INTEGER,
  job          INTEGER,
  due          INTEGER,
  checksum     INTEGER
) STRICT, WITHOUT ROWID;
CREATE TABLE key_limit (
  queue      TEXT NOT NULL,
  key        TEXT NOT NULL,
  rate       INTEGER NOT NULL,
  next_start INTEGER NOT NULL,
  held_until INTEGER NOT NULL,
  check_at   INTEGER NOT NULL,
  checksum   INTEGER,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
CREATE INDEX key_limit_by_check ON key_limit (queue, check_at);
CREATE TABLE quota_wait (
  namespace  TEXT NOT NULL,
  number     INTEGER NOT NULL,
  queue      TEXT NOT NULL,
  offered_at INTEGER,
  checksum   INTEGER,
  PRIMARY KEY (namespace, number)
) STRICT, WITHOUT ROWID;

-- Like rollup, for each queue and handler. The handler is empty for jobs without one.
CREATE TABLE handler_rollup (
  namespace INTEGER NOT NULL,
  span_ms   INTEGER NOT NULL,
  start     INTEGER NOT NULL,
  queue     TEXT NOT NULL,
  handler   TEXT NOT NULL,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (namespace, span_ms, start, queue, handler)
) STRICT, WITHOUT ROWID;
CREATE INDEX handler_rollup_by_age ON handler_rollup (span_ms, start);
