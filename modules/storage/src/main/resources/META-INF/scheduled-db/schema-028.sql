-- At-most-once attempts that were planned after this time start only after they are claimed. NULL: none are claimed.
ALTER TABLE slot_grant ADD COLUMN claims_after INTEGER;

-- The at-most-once attempts whose calls may have started. They are deleted together with the grant of their slot.
CREATE TABLE call_claim (
  slot     INTEGER NOT NULL,
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  attempt  INTEGER NOT NULL,
  fence    INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (slot, job, due, attempt)
) STRICT, WITHOUT ROWID;
