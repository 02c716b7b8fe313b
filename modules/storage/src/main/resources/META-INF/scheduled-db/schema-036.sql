-- The job number up to which the jobs of earlier releases have the defaults of 2.0. Empty until that upgrade begins.
CREATE TABLE job_upgrade (
  one INTEGER PRIMARY KEY CHECK (one = 1),
  through INTEGER NOT NULL
) STRICT;
