CREATE TABLE IF NOT EXISTS scheduled_db_outbox (
  id        bigint AUTO_INCREMENT PRIMARY KEY,
  job_id    varchar(128) NOT NULL,
  operation varchar(16) NOT NULL,
  body      mediumtext,
  row_key   varchar(36) NOT NULL,
  written   bigint NOT NULL,
  problem   text,
  UNIQUE (job_id, id)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
