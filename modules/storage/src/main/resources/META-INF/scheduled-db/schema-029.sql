-- For an occurrence that is queued for a worker: its handler, and when it exceeds misfire_max_age.
ALTER TABLE turn ADD COLUMN handler TEXT;
ALTER TABLE turn ADD COLUMN deadline INTEGER;
CREATE INDEX turn_ready ON turn (queue, handler, rank) WHERE stage = 5;
CREATE INDEX turn_by_deadline ON turn (deadline) WHERE deadline IS NOT NULL;

-- The latest lease of an open occurrence. body: see LeaseCodec. expires_at: NULL once the lease has ended.
CREATE TABLE lease (
  job        INTEGER NOT NULL,
  due        INTEGER NOT NULL,
  queue      TEXT NOT NULL,
  request_id TEXT,
  of_worker  INTEGER NOT NULL,
  expires_at INTEGER,
  body       BLOB NOT NULL,
  checksum   INTEGER,
  PRIMARY KEY (job, due)
) STRICT, WITHOUT ROWID;
CREATE INDEX lease_by_expiry ON lease (expires_at) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_queue ON lease (queue, request_id) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_of_worker ON lease (job) WHERE expires_at IS NOT NULL AND of_worker;

-- The key that authenticates lease tokens. Empty until the first token is needed.
CREATE TABLE lease_key (
  one      INTEGER PRIMARY KEY CHECK (one = 1),
  key      TEXT NOT NULL,
  checksum INTEGER
) STRICT;

-- When a namespace's call rate next allows a lease, in microseconds.
CREATE TABLE lease_rate (
  namespace  TEXT NOT NULL PRIMARY KEY,
  next_start INTEGER NOT NULL,
  checksum   INTEGER
) STRICT, WITHOUT ROWID;
