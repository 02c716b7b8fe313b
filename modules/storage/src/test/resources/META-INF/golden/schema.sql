CREATE TABLE api_key (
  id   TEXT PRIMARY KEY,
  body ANY NOT NULL
, namespace TEXT NOT NULL DEFAULT 'default', checksum INTEGER) STRICT, WITHOUT ROWID;
CREATE TABLE attempt (
  job            INTEGER NOT NULL,
  due            INTEGER NOT NULL,
  number         INTEGER NOT NULL,
  node           TEXT NOT NULL,
  fence          INTEGER NOT NULL,
  lateness_ms    INTEGER NOT NULL,
  started_at     INTEGER NOT NULL,
  ended_at       INTEGER NOT NULL,
  http_status    INTEGER NOT NULL,
  excerpt        ANY,
  error_type     INTEGER,
  error_message  ANY,
  waited_ms      INTEGER,
  retry_after_ms INTEGER,
  checksum       INTEGER,
  PRIMARY KEY (job, due, number)
) STRICT, WITHOUT ROWID;
CREATE TABLE audit (
  number  INTEGER PRIMARY KEY,
  at      INTEGER NOT NULL,
  actor   TEXT NOT NULL,
  key     TEXT,
  address TEXT NOT NULL,
  action  TEXT NOT NULL,
  subject TEXT,
  result  INTEGER NOT NULL,
  count   INTEGER NOT NULL,
  hash    BLOB NOT NULL
) STRICT;
CREATE TABLE audit_settings (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  new_cluster INTEGER NOT NULL,
  mode        TEXT NOT NULL
) STRICT;
CREATE TABLE audit_summary (
  minute  INTEGER NOT NULL,
  actor   TEXT NOT NULL,
  key     TEXT NOT NULL,
  address TEXT NOT NULL,
  action  TEXT NOT NULL,
  count   INTEGER NOT NULL,
  PRIMARY KEY (minute, actor, key, address, action)
) STRICT, WITHOUT ROWID;
CREATE TABLE backlog_report (
  queue    TEXT NOT NULL,
  limit_ms INTEGER NOT NULL,
  until    INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (queue, limit_ms)
) STRICT, WITHOUT ROWID;
CREATE TABLE backup_label (
  cluster      TEXT NOT NULL,
  cluster_name TEXT NOT NULL,
  slot_gap     INTEGER NOT NULL,
  node         TEXT NOT NULL,
  created_at   INTEGER NOT NULL,
  digest       TEXT
) STRICT;
CREATE TABLE calendar (
  name        TEXT PRIMARY KEY,
  exclusions  TEXT NOT NULL,
  description TEXT,
  revision    INTEGER NOT NULL,
  created_at  INTEGER NOT NULL,
  updated_at  INTEGER NOT NULL
, checksum INTEGER) STRICT;
CREATE TABLE calendar_change (
  calendar TEXT PRIMARY KEY,
  revision INTEGER NOT NULL,
  through  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE call_claim (
  slot     INTEGER NOT NULL,
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  attempt  INTEGER NOT NULL,
  fence    INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (slot, job, due, attempt)
) STRICT, WITHOUT ROWID;
CREATE TABLE deleted_job (
  number INTEGER PRIMARY KEY
) STRICT;
CREATE TABLE delivery_state (
  one           INTEGER PRIMARY KEY CHECK (one = 1),
  paused        INTEGER NOT NULL,
  since         INTEGER,
  reason        TEXT,
  term          INTEGER,
  started_until INTEGER
, checksum INTEGER) STRICT;
CREATE TABLE dependency (
  job         INTEGER NOT NULL,
  name        TEXT    NOT NULL,
  predecessor INTEGER NOT NULL,
  closed      INTEGER NOT NULL,
  checksum    INTEGER,
  PRIMARY KEY (job, name)
) STRICT, WITHOUT ROWID;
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
CREATE TABLE execution_input (
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  name     TEXT    NOT NULL,
  outcome  INTEGER,
  content  ANY,
  checksum INTEGER,
  PRIMARY KEY (job, due, name)
) STRICT, WITHOUT ROWID;
CREATE TABLE graph_mark (
  job      INTEGER NOT NULL,
  kind     INTEGER NOT NULL,
  at       INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (job, kind)
) STRICT, WITHOUT ROWID;
CREATE TABLE graph_node (
  job      INTEGER PRIMARY KEY,
  root     INTEGER NOT NULL,
  depth    INTEGER NOT NULL,
  version  INTEGER NOT NULL,
  checksum INTEGER
) STRICT;
CREATE TABLE handler_rollup (
  namespace INTEGER NOT NULL,
  span_ms   INTEGER NOT NULL,
  start     INTEGER NOT NULL,
  queue     TEXT NOT NULL,
  handler   TEXT NOT NULL,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (namespace, span_ms, start, queue, handler)
) STRICT, WITHOUT ROWID;
CREATE TABLE idempotency_key (
  key         TEXT PRIMARY KEY,
  job         INTEGER NOT NULL,
  fingerprint TEXT,
  used_at     INTEGER NOT NULL
, due INTEGER, checksum INTEGER) STRICT, WITHOUT ROWID;
CREATE TABLE incident (
  id        TEXT NOT NULL,
  recipient TEXT NOT NULL,
  queued    INTEGER,
  number    INTEGER,
  carrier   INTEGER NOT NULL,
  over_in   TEXT,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (id, recipient)
) STRICT, WITHOUT ROWID;
CREATE TABLE job (
  number      INTEGER PRIMARY KEY,
  id          TEXT NOT NULL UNIQUE,
  status      INTEGER NOT NULL,
  recurring   INTEGER NOT NULL,
  next_due    INTEGER,
  occurrences INTEGER NOT NULL,
  created_at  INTEGER NOT NULL,
  updated_at  INTEGER NOT NULL,
  revision    INTEGER NOT NULL,
  reason      TEXT
, zone_data TEXT, pause_until INTEGER, pause_misfire INTEGER, last_outcome INTEGER, failures INTEGER NOT NULL DEFAULT 0, told INTEGER NOT NULL DEFAULT 0, checksum INTEGER,
  health BLOB,
  stall TEXT,
  overdue_after_ms INTEGER,
  declaration INTEGER) STRICT;
CREATE TABLE job_behind (
  job INTEGER PRIMARY KEY
) STRICT;
CREATE TABLE job_calendar (
  calendar TEXT NOT NULL,
  job      INTEGER NOT NULL, checksum INTEGER,
  PRIMARY KEY (calendar, job)
) STRICT, WITHOUT ROWID;
CREATE TABLE job_label (
  key   TEXT NOT NULL,
  value TEXT NOT NULL,
  job   INTEGER NOT NULL, checksum INTEGER,
  PRIMARY KEY (key, value, job)
) STRICT, WITHOUT ROWID;
CREATE TABLE job_upgrade (
  one INTEGER PRIMARY KEY CHECK (one = 1),
  through INTEGER NOT NULL
) STRICT;
CREATE TABLE key_limit (
  queue      TEXT NOT NULL,
  key        TEXT NOT NULL,
  rate       INTEGER NOT NULL,
  next_start INTEGER NOT NULL,
  held_until INTEGER NOT NULL,
  check_at   INTEGER NOT NULL,
  checksum   INTEGER,
  PRIMARY KEY (queue, key)
) STRICT, WITHOUT ROWID;
CREATE TABLE lease_key (
  one      INTEGER PRIMARY KEY CHECK (one = 1),
  key      TEXT NOT NULL,
  checksum INTEGER
) STRICT;
CREATE TABLE lease_rate (
  namespace  TEXT NOT NULL PRIMARY KEY,
  next_start INTEGER NOT NULL,
  checksum   INTEGER
) STRICT, WITHOUT ROWID;
CREATE TABLE ledger (
  job         INTEGER NOT NULL,
  due         INTEGER NOT NULL,
  outcome     INTEGER NOT NULL,
  recorded_at INTEGER NOT NULL,
  reason      ANY, origin INTEGER NOT NULL DEFAULT 0, checksum INTEGER,
  number INTEGER,
  node TEXT,
  fence INTEGER,
  lateness_ms INTEGER,
  started_before_ms INTEGER,
  ended_before_ms INTEGER,
  http_status INTEGER,
  excerpt ANY,
  error_type INTEGER,
  error_message ANY,
  waited_ms INTEGER,
  retry_after_ms INTEGER,
  PRIMARY KEY (job, due)
) STRICT, WITHOUT ROWID;
CREATE TABLE long_value (
  address INTEGER PRIMARY KEY,
  uses    INTEGER NOT NULL,
  part    BLOB NOT NULL
) STRICT;
CREATE TABLE meta (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  term        INTEGER NOT NULL,
  idx         INTEGER NOT NULL,
  next_number INTEGER NOT NULL
, next_namespace INTEGER NOT NULL DEFAULT 1, checksum INTEGER) STRICT;
CREATE TABLE namespace (
  name             TEXT PRIMARY KEY,
  number           INTEGER NOT NULL,
  next_job         INTEGER NOT NULL,
  next_create      INTEGER NOT NULL,
  max_jobs         INTEGER NOT NULL,
  create_starts    INTEGER,
  create_period_ms INTEGER,
  call_starts      INTEGER,
  call_period_ms   INTEGER,
  concurrency      INTEGER NOT NULL,
  deleting         INTEGER NOT NULL,
  created_at       INTEGER NOT NULL,
  updated_at       INTEGER NOT NULL
, max_bytes INTEGER NOT NULL DEFAULT 0, checksum INTEGER, on_failure TEXT, on_success TEXT) STRICT, WITHOUT ROWID;
CREATE TABLE namespace_usage (
  namespace INTEGER NOT NULL,
  kind      INTEGER NOT NULL,
  items     INTEGER NOT NULL,
  bytes     INTEGER NOT NULL,
  PRIMARY KEY (namespace, kind)
) STRICT, WITHOUT ROWID;
CREATE TABLE new_cluster (
  one INTEGER PRIMARY KEY CHECK (one = 1)
) STRICT;
CREATE TABLE notice (
  url      TEXT NOT NULL,
  alarm    INTEGER NOT NULL,
  idx      INTEGER NOT NULL,
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  kind     INTEGER NOT NULL,
  outcome  INTEGER NOT NULL,
  failures INTEGER NOT NULL,
  at       INTEGER NOT NULL, checksum INTEGER,
  PRIMARY KEY (url, alarm, idx, job, due)
) STRICT, WITHOUT ROWID;
CREATE TABLE notice_default (
  one        INTEGER PRIMARY KEY CHECK (one = 1),
  on_failure TEXT,
  on_success TEXT
, checksum INTEGER) STRICT;
CREATE TABLE outcome_signal (
  graph     INTEGER NOT NULL,
  due       INTEGER NOT NULL,
  job       INTEGER NOT NULL,
  idx       INTEGER NOT NULL,
  reached   INTEGER NOT NULL,
  outcome   INTEGER,
  result    ANY,
  origin    INTEGER,
  abandoned INTEGER,
  checksum  INTEGER,
  PRIMARY KEY (graph, due, job)
) STRICT, WITHOUT ROWID;
CREATE TABLE past_spec (
  job         INTEGER NOT NULL,
  until_index INTEGER NOT NULL,
  replaced_at INTEGER NOT NULL,
  known_from  INTEGER NOT NULL,
  body        ANY NOT NULL,
  checksum    INTEGER,
  PRIMARY KEY (job, until_index)
) STRICT, WITHOUT ROWID;
CREATE TABLE past_spec_start (
  one INTEGER PRIMARY KEY CHECK (one = 1),
  idx INTEGER NOT NULL
) STRICT;
CREATE TABLE purge_mark (
  key     INTEGER PRIMARY KEY,
  through INTEGER NOT NULL
) STRICT;
CREATE TABLE queue (
  name            TEXT PRIMARY KEY,
  starts          INTEGER,
  period_ms       INTEGER,
  concurrency     INTEGER,
  key_concurrency INTEGER NOT NULL,
  paused          INTEGER NOT NULL,
  reason          ANY,
  next_start      INTEGER NOT NULL DEFAULT 0
, signing_secret TEXT, on_failure ANY, on_success ANY, checksum INTEGER, oauth2 ANY, burst INTEGER, fair INTEGER, strict_priority INTEGER, key_starts INTEGER, key_period_ms INTEGER, key_burst INTEGER, keep_completed_ms INTEGER, releases_keys INTEGER, key_overrides ANY) STRICT, WITHOUT ROWID;
CREATE TABLE queue_hold (
  queue TEXT PRIMARY KEY,
  until INTEGER NOT NULL
, checksum INTEGER) STRICT, WITHOUT ROWID;
CREATE TABLE queue_state (
  queue        TEXT PRIMARY KEY,
  last_turn    INTEGER NOT NULL,
  limited_keys INTEGER NOT NULL,
  stage        INTEGER,
  level        INTEGER,
  rank         INTEGER,
  job          INTEGER,
  due          INTEGER,
  checksum     INTEGER
, resumed_key TEXT) STRICT, WITHOUT ROWID;
CREATE TABLE quota_wait (
  namespace  TEXT NOT NULL,
  number     INTEGER NOT NULL,
  queue      TEXT NOT NULL,
  offered_at INTEGER,
  checksum   INTEGER,
  PRIMARY KEY (namespace, number)
) STRICT, WITHOUT ROWID;
CREATE TABLE record_total (
  namespace TEXT PRIMARY KEY,
  bytes     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE record_usage (
  namespace TEXT NOT NULL,
  kind      TEXT NOT NULL,
  minute    INTEGER NOT NULL,
  bytes     INTEGER NOT NULL,
  PRIMARY KEY (namespace, kind, minute)
) STRICT, WITHOUT ROWID;
CREATE TABLE retry_mark (
  key        INTEGER PRIMARY KEY,
  through    INTEGER NOT NULL,
  expires_at INTEGER NOT NULL
) STRICT;
CREATE TABLE rollup (
  namespace INTEGER NOT NULL,
  span_ms   INTEGER NOT NULL,
  start     INTEGER NOT NULL,
  body      BLOB NOT NULL,
  checksum  INTEGER,
  PRIMARY KEY (namespace, span_ms, start)
) STRICT, WITHOUT ROWID;
CREATE TABLE secret (
  name TEXT PRIMARY KEY,
  body ANY NOT NULL
, checksum INTEGER) STRICT, WITHOUT ROWID;
CREATE TABLE slot_entry (
  slot    INTEGER NOT NULL,
  at      INTEGER NOT NULL,
  job     INTEGER NOT NULL,
  due     INTEGER NOT NULL,
  attempt INTEGER NOT NULL, origin INTEGER NOT NULL DEFAULT 0, wanted_overlap INTEGER, tried INTEGER NOT NULL DEFAULT 0, wanted_reason ANY, checksum INTEGER,
  queue TEXT,
  key TEXT,
  priority INTEGER,
  since INTEGER,
  asked INTEGER,
  stage INTEGER,
  maybe_called INTEGER,
  rank INTEGER,
  handler TEXT,
  deadline INTEGER,
  level INTEGER,
  lease ANY,
  lease_queue TEXT,
  request_id TEXT,
  lease_kind INTEGER,
  expires_at INTEGER,
  PRIMARY KEY (slot, at, job, due)
) STRICT, WITHOUT ROWID;
CREATE TABLE slot_grant (
  slot            INTEGER PRIMARY KEY,
  epoch           INTEGER NOT NULL,
  owners          TEXT NOT NULL,
  fence           INTEGER NOT NULL,
  uncertain_until INTEGER
, checksum INTEGER, claims_after INTEGER) STRICT;
CREATE TABLE spec (
  number      INTEGER PRIMARY KEY,
  checksum    INTEGER,
  size        INTEGER NOT NULL,
  fingerprint BLOB,
  trace       TEXT,
  zone        TEXT,
  queue       TEXT,
  name        TEXT,
  url         ANY,
  handler     TEXT,
  body        ANY NOT NULL
) STRICT;
CREATE TABLE status_count (
  namespace INTEGER NOT NULL,
  status    INTEGER NOT NULL,
  jobs      INTEGER NOT NULL,
  PRIMARY KEY (namespace, status)
) STRICT, WITHOUT ROWID;
CREATE TABLE unique_key (
  job        INTEGER PRIMARY KEY,
  key        TEXT NOT NULL UNIQUE,
  window_end INTEGER NOT NULL,
  checksum   INTEGER
) STRICT;
CREATE TABLE wait_deadline (
  job      INTEGER NOT NULL,
  due      INTEGER NOT NULL,
  at       INTEGER NOT NULL,
  checksum INTEGER,
  PRIMARY KEY (job, due)
) STRICT, WITHOUT ROWID;
CREATE TABLE write_budget (
  one          INTEGER PRIMARY KEY CHECK (one = 1),
  stage        INTEGER NOT NULL,
  start_bytes  INTEGER NOT NULL,
  step_bytes   INTEGER NOT NULL,
  resume_bytes INTEGER NOT NULL,
  held_since   INTEGER,
  held_until   INTEGER,
  checksum     INTEGER
) STRICT;
CREATE TABLE zone_data (
  one     INTEGER PRIMARY KEY CHECK (one = 1),
  version TEXT
) STRICT;
CREATE INDEX api_key_by_namespace ON api_key (namespace, id);
CREATE INDEX attempt_failed ON attempt (ended_at) WHERE error_type IS NOT NULL;
CREATE INDEX audit_by_subject ON audit (subject) WHERE subject IS NOT NULL;
CREATE INDEX backlog_report_by_age ON backlog_report (until);
CREATE INDEX calendar_by_revision ON calendar (revision);
CREATE INDEX dependency_by_predecessor ON dependency (predecessor, job, closed);
CREATE INDEX dependency_open ON dependency (job) WHERE closed = 0;
CREATE INDEX dependent_run_by_graph ON dependent_run (graph, due, state, depth, job) WHERE state < 2;
CREATE INDEX dependent_run_open ON dependent_run (job, due) WHERE state < 2;
CREATE INDEX execution_input_checkpoint ON execution_input (job) WHERE name = '!checkpoint';
CREATE INDEX handler_rollup_by_age ON handler_rollup (span_ms, start);
CREATE INDEX idempotency_key_by_age ON idempotency_key (used_at);
CREATE INDEX incident_by_carrier ON incident (carrier);
CREATE INDEX incident_over ON incident (over_in) WHERE over_in IS NOT NULL;
CREATE INDEX incident_queued ON incident (recipient, queued, number) WHERE queued IS NOT NULL;
CREATE INDEX job_by_last_outcome ON job (last_outcome) WHERE last_outcome IS NOT NULL;
CREATE INDEX job_by_state ON job (status, recurring);
CREATE INDEX job_finished ON job (updated_at) WHERE status >= 10 AND declaration IS NOT 2;
CREATE INDEX job_pause_end ON job (pause_until) WHERE status = 2 AND pause_until IS NOT NULL;
CREATE INDEX job_unhealthy ON job (number) WHERE failures > 0 OR stall IS NOT NULL;
CREATE INDEX key_limit_by_check ON key_limit (queue, check_at);
CREATE INDEX lease_by_expiry ON slot_entry (expires_at, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_by_kind ON slot_entry (lease_kind, job, due) WHERE lease_kind IS NOT NULL;
CREATE INDEX lease_by_queue ON slot_entry (lease_queue, request_id, job, due) WHERE expires_at IS NOT NULL;
CREATE INDEX lease_of_retry ON slot_entry (job, due) WHERE lease_kind = 1 AND attempt > 1;
CREATE INDEX ledger_by_age ON ledger (recorded_at);
CREATE INDEX ledger_by_job_outcome ON ledger (job, outcome, recorded_at) WHERE outcome <> 0;
CREATE INDEX ledger_by_outcome ON ledger (outcome, recorded_at) WHERE outcome <> 0;
CREATE INDEX ledger_failed ON ledger (recorded_at) WHERE error_type IS NOT NULL;
CREATE INDEX outcome_signal_by_age ON outcome_signal (idx);
CREATE INDEX purge_mark_by_age ON purge_mark (through);
CREATE INDEX record_usage_by_age ON record_usage (kind, minute);
CREATE INDEX retry_mark_by_expiry ON retry_mark (expires_at);
CREATE INDEX rollup_by_age ON rollup (span_ms, start);
CREATE UNIQUE INDEX slot_entry_by_occurrence ON slot_entry (job, due);
CREATE INDEX slot_entry_repair ON slot_entry (job, at, due) WHERE origin >= 2;
CREATE INDEX slot_entry_retry ON slot_entry (job, at) WHERE attempt > tried + 1;
CREATE INDEX spec_by_queue ON spec (queue) WHERE queue IS NOT NULL;
CREATE INDEX ticket_by_deadline ON slot_entry (deadline, job, due) WHERE deadline IS NOT NULL;
CREATE INDEX ticket_by_handler ON slot_entry (queue, key, handler, level, since, job, due)
  WHERE stage IN (1, 7) AND key >= char(1);
CREATE INDEX ticket_by_key ON slot_entry (queue, key, stage, level, since, job, due) WHERE key IS NOT NULL;
CREATE INDEX ticket_by_stage ON slot_entry (stage, queue, level, rank, job, due) WHERE stage IS NOT NULL;
CREATE INDEX ticket_ready ON slot_entry (queue, handler, level, rank, job, due) WHERE stage = 5;
CREATE INDEX wait_deadline_by_time ON wait_deadline (at, job, due);
