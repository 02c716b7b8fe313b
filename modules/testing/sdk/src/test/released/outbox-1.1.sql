-- The rows that the outbox of release 1.1 wrote at 2027-03-01T00:00:00Z.
INSERT INTO scheduled_db_outbox (job_id, operation, body, row_key, written, problem) VALUES
  ('created', 'create', '{"delay":null,"id":"created","queue":"q","handler":"h","payload":{"order":42},"timestamp":"2027-03-02T00:00:00Z"}', 'd8a9194f-7bd6-4f83-910d-d0389eb2d65d', 1803859200000, NULL),
  ('cancelled', 'create', '{"delay":null,"id":"cancelled","queue":"q","handler":"h","timestamp":"2027-03-02T00:00:00Z"}', 'f0b9326f-deec-4bf4-9651-61d15ebd7c04', 1803859200000, NULL),
  ('cancelled', 'cancel', NULL, 'ba680bdf-7e95-4884-b8d6-9dab75dec9e4', 1803859200000, NULL);
