-- Row checksums; CheckedTables lists the columns that they cover. They are not part of the content hash.
ALTER TABLE meta ADD COLUMN checksum INTEGER;
ALTER TABLE job ADD COLUMN checksum INTEGER;
ALTER TABLE spec ADD COLUMN checksum INTEGER;
ALTER TABLE job_label ADD COLUMN checksum INTEGER;
ALTER TABLE slot_entry ADD COLUMN checksum INTEGER;
ALTER TABLE slot_grant ADD COLUMN checksum INTEGER;
ALTER TABLE turn ADD COLUMN checksum INTEGER;
ALTER TABLE queue ADD COLUMN checksum INTEGER;
ALTER TABLE queue_hold ADD COLUMN checksum INTEGER;
ALTER TABLE calendar ADD COLUMN checksum INTEGER;
ALTER TABLE job_calendar ADD COLUMN checksum INTEGER;
ALTER TABLE namespace ADD COLUMN checksum INTEGER;
ALTER TABLE secret ADD COLUMN checksum INTEGER;
ALTER TABLE api_key ADD COLUMN checksum INTEGER;
ALTER TABLE notice ADD COLUMN checksum INTEGER;
ALTER TABLE notice_default ADD COLUMN checksum INTEGER;
ALTER TABLE idempotency_key ADD COLUMN checksum INTEGER;
ALTER TABLE delivery_state ADD COLUMN checksum INTEGER;
ALTER TABLE ledger ADD COLUMN checksum INTEGER;
ALTER TABLE attempt ADD COLUMN checksum INTEGER;

-- Exists until the checksums of the existing rows are computed.
CREATE TABLE checksum_backfill (one INTEGER PRIMARY KEY) STRICT;
