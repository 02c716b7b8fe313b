-- RowMigration has emptied these tables.
DROP TABLE turn;
DROP TABLE lease;
DROP TABLE old_attempt;
DROP TABLE old_spec;
