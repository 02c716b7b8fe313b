-- The calls and outcomes of one namespace in one minute or hour, as ExecutionTotals encodes them.
-- Namespace -1 is the sum of all namespaces except the default one.
CREATE TABLE rollup (
  namespace INTEGER NOT NULL,
  span_ms   INTEGER NOT NULL,
  start     INTEGER NOT NULL,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (namespace, span_ms, start)
) STRICT, WITHOUT ROWID;
CREATE INDEX rollup_by_age ON rollup (span_ms, start);

-- The spec that a job had until it was replaced at the log index until_index.
CREATE TABLE past_spec (
  job         INTEGER NOT NULL,
  until_index INTEGER NOT NULL,
  replaced_at INTEGER NOT NULL,
  known_from  INTEGER NOT NULL,
  body        BLOB NOT NULL,
  checksum    INTEGER,
  PRIMARY KEY (job, until_index)
) STRICT, WITHOUT ROWID;

-- The log index from which replaced specs are kept.
CREATE TABLE past_spec_start (
  one INTEGER PRIMARY KEY CHECK (one = 1),
  idx INTEGER NOT NULL
) STRICT;
