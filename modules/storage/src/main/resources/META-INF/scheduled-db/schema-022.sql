-- The cluster-wide delivery pause. since: when deliveries were paused, or resumed.
CREATE TABLE delivery_state (
  one           INTEGER PRIMARY KEY CHECK (one = 1),
  paused        INTEGER NOT NULL,
  since         INTEGER,
  reason        TEXT,
  term          INTEGER,
  started_until INTEGER
) STRICT;

-- Pending retries. First attempts, which are nearly all entries, aren't in this index.
CREATE INDEX slot_entry_retry ON slot_entry (job, at) WHERE attempt > tried + 1;
