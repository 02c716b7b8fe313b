-- An edge from a job to one of its predecessors. closed: the predecessor has finished or was deleted.
CREATE TABLE dependency (
  job         INTEGER NOT NULL,
  name        TEXT    NOT NULL,
  predecessor INTEGER NOT NULL,
  closed      INTEGER NOT NULL,
  checksum    INTEGER,
  PRIMARY KEY (job, name)
) STRICT, WITHOUT ROWID;
CREATE INDEX dependency_by_predecessor ON dependency (predecessor, job, closed);
CREATE INDEX dependency_open ON dependency (job) WHERE closed = 0;

-- The position of a job that has or had predecessors. Any other job is its own root, at depth 0.
CREATE TABLE graph_node (
  job      INTEGER PRIMARY KEY,
  root     INTEGER NOT NULL,
  depth    INTEGER NOT NULL,
  version  INTEGER NOT NULL,
  checksum INTEGER
) STRICT;

-- See DependencyStore.Mark.
CREATE TABLE graph_mark (
  job      INTEGER NOT NULL,
  kind     INTEGER NOT NULL,
  at       INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (job, kind)
) STRICT, WITHOUT ROWID;

-- What a dependent job knows about one run of its predecessors. due is 0 for one-time jobs.
CREATE TABLE dependent_run (
  job        INTEGER NOT NULL,
  due        INTEGER NOT NULL,
  state      INTEGER NOT NULL,
  graph      INTEGER NOT NULL,
  depth      INTEGER NOT NULL,
  version    INTEGER NOT NULL,
  skipped_at INTEGER,
  ended      INTEGER NOT NULL,
  completed  INTEGER NOT NULL,
  failed     INTEGER NOT NULL,
  checksum   INTEGER,
  PRIMARY KEY (job, due)
) STRICT, WITHOUT ROWID;
CREATE INDEX dependent_run_open ON dependent_run (job, due) WHERE state < 2;
CREATE INDEX dependent_run_by_graph ON dependent_run (graph, due, state, depth, job) WHERE state < 2;

-- Outcomes that haven't reached all dependents of their job yet.
CREATE TABLE outcome_signal (
  graph     INTEGER NOT NULL,
  due       INTEGER NOT NULL,
  job       INTEGER NOT NULL,
  idx       INTEGER NOT NULL,
  reached   INTEGER NOT NULL,
  outcome   INTEGER,
  result    TEXT,
  origin    INTEGER,
  abandoned INTEGER,
  checksum  INTEGER,
  PRIMARY KEY (graph, due, job)
) STRICT, WITHOUT ROWID;
CREATE INDEX outcome_signal_by_age ON outcome_signal (idx);

-- The result of the predecessor `name` for an execution, or under the empty name the payload of its trigger.
CREATE TABLE execution_input (
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  name     TEXT    NOT NULL,
  outcome  INTEGER,
  content  TEXT,
  checksum INTEGER,
  PRIMARY KEY (job, due, name)
) STRICT, WITHOUT ROWID;
