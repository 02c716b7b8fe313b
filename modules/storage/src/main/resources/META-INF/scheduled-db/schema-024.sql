-- Empty in a node's own database, and not part of its content. A backup has one row. The table exists beforehand so
-- that a backup streamed from the live file differs from it in a single page. A restored backup already has it.
CREATE TABLE IF NOT EXISTS backup_label (
  cluster      TEXT NOT NULL,
  cluster_name TEXT NOT NULL,
  slot_gap     INTEGER NOT NULL,
  node         TEXT NOT NULL,
  created_at   INTEGER NOT NULL,
  digest       TEXT
) STRICT;

-- Has a row if the log reached format 18 before the first job was stored. Defaults can differ for such a cluster.
CREATE TABLE new_cluster (
  one INTEGER PRIMARY KEY CHECK (one = 1)
) STRICT;

-- Jobs whose executions up to `through` were purged early. key: a hash of the namespace's number and the job's id.
CREATE TABLE purge_mark (
  key     INTEGER PRIMARY KEY,
  through INTEGER NOT NULL
) STRICT;
CREATE INDEX purge_mark_by_age ON purge_mark (through);
