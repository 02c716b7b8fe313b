CREATE TABLE IF NOT EXISTS scheduled_db_outbox (
  id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  job_id    varchar(128) NOT NULL,
  operation varchar(16) NOT NULL,
  body      text,
  row_key   varchar(36) NOT NULL,
  written   bigint NOT NULL,
  problem   text,
  UNIQUE (job_id, id)
);
