-- The byte quota of a namespace; 0: no limit.
ALTER TABLE namespace ADD COLUMN max_bytes INTEGER NOT NULL DEFAULT 0;

-- How many items of each kind a namespace stores, and their logical size (StoredSize). A kind without items has no row.
-- namespace: its number, so that the remaining history of a deleted namespace doesn't count for one with the same name.
-- UsageMigration fills the table, and api_key.namespace.
CREATE TABLE namespace_usage (
  namespace INTEGER NOT NULL,
  kind      INTEGER NOT NULL,
  items     INTEGER NOT NULL,
  bytes     INTEGER NOT NULL,
  PRIMARY KEY (namespace, kind)
) STRICT, WITHOUT ROWID;

-- The name of the namespace that the key belongs to.
ALTER TABLE api_key ADD COLUMN namespace TEXT NOT NULL DEFAULT 'default';
CREATE INDEX api_key_by_namespace ON api_key (namespace, id);
