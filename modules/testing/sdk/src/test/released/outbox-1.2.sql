-- The rows that the outbox of release 1.2 wrote at 2027-03-01T00:00:00Z.
INSERT INTO scheduled_db_outbox (job_id, operation, body, row_key, written, problem) VALUES
  ('created', 'create', '{"delay":null,"id":"created","queue":"q","handler":"h","payload":{"order":42},"timestamp":"2027-03-01T23:59:59.999913599Z"}', '999414f8-113f-434a-b4a5-7aca4c7bdbec', 1803859200000, NULL),
  ('cancelled', 'create', '{"delay":null,"id":"cancelled","queue":"q","handler":"h","timestamp":"2027-03-01T23:59:59.999913599Z"}', '463bc358-4a74-43aa-b73f-2bebca2b145e', 1803859200000, NULL),
  ('cancelled', 'cancel', NULL, '297286bf-6534-42a6-bcc3-0cc7e94ae10d', 1803859200000, NULL),
  ('replaced', 'replace', '{"outbox_job":{"delay":null,"id":"replaced","queue":"q","handler":"h","timestamp":"2027-03-01T00:59:59.999996399Z"}}', '88083c70-6740-402e-9131-11a200202f0e', 1803859200000, 'waiting for an outbox newer than 1.1; do not discard'),
  ('replaced', 'replace', '{"outbox_job":{"delay":null,"id":"replaced","queue":"q","handler":"h","timestamp":"2027-03-01T01:59:59.999992799Z"}}', '761977f2-e6e8-4992-a75c-568093bf27f9', 1803859200000, 'waiting for an outbox newer than 1.1; do not discard'),
  ('kept', 'create_if_absent', '{"outbox_job":{"delay":null,"id":"kept","queue":"q","handler":"h","timestamp":"2027-03-01T02:59:59.999989199Z"}}', 'a9051b47-5466-48d8-810f-21f7ec42b9c7', 1803859200000, 'waiting for an outbox newer than 1.1; do not discard'),
  ('kept', 'create_if_absent', '{"outbox_job":{"delay":null,"id":"kept","queue":"q","handler":"h","timestamp":"2027-03-01T03:59:59.999985599Z"}}', 'c36e5561-2b4b-4d1b-8060-67c9379b5df5', 1803859200000, 'waiting for an outbox newer than 1.1; do not discard'),
  ('dependent', 'create_dependent', '{"outbox_job":{"after":["replaced"],"id":"dependent","queue":"q","handler":"h"}}', 'ebaaebe8-1938-433a-8e4b-89d28ba181c4', 1803859200000, 'waiting for an outbox newer than 1.1; do not discard');
