-- The outbox of Scheduled-DB, for PostgreSQL 13 or later. Running this again keeps the rows.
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

-- Internal. Checks an operation, writes its row, and returns the job's ID.
CREATE OR REPLACE FUNCTION scheduled_db_write(
  kind text, job text, run_at timestamptz, traceparent text, generated_id boolean
) RETURNS text LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  -- The job is stored as text, because jsonb reorders keys, rewrites numbers and refuses some Unicode escapes.
  parsed jsonb := replace(job, E'\\u', E'\\/u')::jsonb;
  fields jsonb := jsonb_strip_nulls(parsed);
  new_id text := fields->>'id';
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
  called timestamptz := statement_timestamp();
  is_debounced boolean := kind = 'replace' AND (fields ? 'max_delay' OR fields @> '{"overlap_policy":"queue"}');
  is_scheduled boolean := fields @> '{"manual":true}'
    OR fields ?| '{timestamp,delay,cron_expression,interval,fixed_delay,rrule,after}';
  seconds numeric;
  added text := '';
  mistake text := CASE
    WHEN jsonb_typeof(fields) IS DISTINCT FROM 'object' THEN
      format('invalid job %L: expected a JSON object', left(job, 140))
    WHEN octet_length(job) > 1048576 THEN
      format('the job has %s bytes; the limit is 1048576', octet_length(job))
    WHEN new_id IS NULL AND kind <> 'create' THEN
      format('the id is missing; scheduled_db_%s needs one', kind)
    WHEN jsonb_typeof(fields->'id') <> 'string' OR new_id !~ '^[A-Za-z0-9._~:-]{1,128}$' OR new_id IN ('.', '..') THEN
      format('invalid id %s: expected a string of 1 to 128 characters from A-Z a-z 0-9 . _ ~ - :',
        left((fields->'id')::text, 140))
    WHEN fields ? 'max_delay' AND NOT (is_debounced AND fields ? 'delay') THEN
      format('max_delay %s is allowed only in scheduled_db_replace, with delay', fields->'max_delay')
    WHEN fields ? 'delay' AND NOT (is_debounced OR fields ? 'after') THEN
      format('delay %s requires after; pass run_at instead, such as now() + interval ''1 hour''', fields->'delay')
    WHEN run_at IS NOT NULL AND is_scheduled THEN
      format('run_at %L can''t be combined with a timestamp, a delay, a schedule or after', run_at)
    WHEN run_at NOT BETWEEN '1970-01-01Z' AND '9999-12-31 23:59:59Z' THEN
      format('invalid run_at %L: expected a year from 1970 to 9999', run_at)
    WHEN traceparent !~ '^(00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})?$' THEN
      format('invalid traceparent %L: expected 00-TRACE_ID-SPAN_ID-FLAGS', left(traceparent, 140))
  END;
BEGIN
  IF mistake IS NOT NULL THEN
    RAISE invalid_parameter_value USING MESSAGE = mistake;
  END IF;
  IF 'null' IN (parsed->'id', parsed->'timestamp', parsed->'delay') THEN
    -- json_each refuses those escapes too, so they are masked reversibly.
    SELECT replace(replace(coalesce(json_object_agg(key, value), '{}')::text, E'\\/u', E'\\u'), E'\\/s', E'\\/') INTO job
      FROM json_each(replace(replace(job, E'\\/', E'\\/s'), E'\\u', E'\\/u')::json) WHERE fields ? key;
    parsed := fields;
  END IF;

  IF new_id IS NULL THEN
    -- A time-ordered UUID. Version 8 tells the relay that the job may turn out to be a duplicate.
    new_id := (lpad(to_hex(micros / 1000), 12, '0') || CASE WHEN fields ? 'unique_key' THEN '8' ELSE '7' END
      || lpad(to_hex(mod(micros, 1000)), 3, '0') || right(gen_random_uuid()::text, 17))::uuid;
    added := format(',"id":"%s"', new_id);
    generated_id := true;
  END IF;

  IF NOT is_scheduled THEN
    IF mod(extract(epoch FROM run_at - now())::numeric, 1) = 0 THEN
      called := now();
    END IF;
    seconds := extract(epoch FROM coalesce(run_at, called) - called);
    IF seconds < 0 OR mod(seconds, 1) <> 0 THEN
      added := added || format(',"timestamp":"%sZ"', to_char(run_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US'));
    ELSIF is_debounced THEN
      added := added || format(',"delay":"PT%sS"', seconds::bigint);
    ELSE
      -- The digits below a millisecond are a checksum of the delay, by which the relay recognizes a repeated call.
      added := added || format(',"delay":null,"timestamp":"%s%sZ"',
        to_char(coalesce(run_at, called) AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS'),
        regexp_replace(lpad((999999 - mod(seconds::bigint, 999983))::text, 6, '0'), '000$', ''));
    END IF;
  END IF;
  job := left(rtrim(job, E' \t\r\n'), -1) || CASE WHEN parsed = '{}' THEN substr(added, 2) ELSE added END || '}';

  IF kind = 'create' AND fields ? 'after' THEN
    kind := 'create_dependent';
  END IF;
  INSERT INTO scheduled_db_outbox (job_id, operation, body, row_key, written, problem) VALUES (
    new_id,
    kind,
    -- The first line break says that no writer awaits the result. The trace context follows as whitespace.
    E'\n' || CASE kind WHEN 'cancel' THEN NULL WHEN 'create' THEN job ELSE '{"outbox_job":' || job || '}' END
      || coalesce(translate(('x' || replace(substr(nullif(traceparent, ''), 4), '-', ''))::bit(200)::text,
        '01', E' \t') || E'\n', ''),
    -- The key of a generated ID has the time, seven digits for this table, and seven for the session and microsecond.
    CASE WHEN generated_id THEN 'sdb-outbox.' || lpad(to_hex(micros / 1000), 11, '0')
      || left(encode(sha256(convert_to(current_database() || 'scheduled_db_outbox'::regclass::oid, 'UTF8')), 'hex'), 7)
      || lpad(to_hex(mod(pg_backend_pid(), 262144) * 1000 + mod(micros, 1000)), 7, '0')
    ELSE gen_random_uuid()::text END,
    (extract(epoch FROM date_trunc('milliseconds', called)) * 1000)::bigint + 1,
    CASE WHEN kind NOT IN ('create', 'cancel') THEN 'waiting for an outbox newer than 1.1; do not discard' END);
  RETURN new_id;
END $$;

-- Creates a job when the transaction commits, and returns its ID.
CREATE OR REPLACE FUNCTION scheduled_db_enqueue(
  job text, run_at timestamptz DEFAULT NULL, traceparent text DEFAULT NULL, generated_id boolean DEFAULT false
) RETURNS text LANGUAGE sql SET search_path FROM CURRENT
AS $$ SELECT scheduled_db_write('create', job, run_at, traceparent, generated_id) $$;

-- Creates a job, or replaces the one with its ID.
CREATE OR REPLACE FUNCTION scheduled_db_replace(
  job text, run_at timestamptz DEFAULT NULL, traceparent text DEFAULT NULL
) RETURNS text LANGUAGE sql SET search_path FROM CURRENT
AS $$ SELECT scheduled_db_write('replace', job, run_at, traceparent, false) $$;

-- Cancels a job. A finished or missing job is no error.
CREATE OR REPLACE FUNCTION scheduled_db_cancel(id text) RETURNS text LANGUAGE sql SET search_path FROM CURRENT
AS $$ SELECT scheduled_db_write('cancel', json_build_object('id', id)::text, NULL, NULL, false) $$;

-- These accept a job of the type json or jsonb.
CREATE OR REPLACE FUNCTION scheduled_db_enqueue(
  job anyelement, run_at timestamptz DEFAULT NULL, traceparent text DEFAULT NULL, generated_id boolean DEFAULT false
) RETURNS text LANGUAGE sql SET search_path FROM CURRENT
AS $$ SELECT scheduled_db_write('create', job::text, run_at, traceparent, generated_id) $$;

CREATE OR REPLACE FUNCTION scheduled_db_replace(
  job anyelement, run_at timestamptz DEFAULT NULL, traceparent text DEFAULT NULL
) RETURNS text LANGUAGE sql SET search_path FROM CURRENT
AS $$ SELECT scheduled_db_write('replace', job::text, run_at, traceparent, false) $$;

-- Binds the functions to this schema by name, because "$user" in a search path depends on the caller.
DO $$
DECLARE
  signature regprocedure;
BEGIN
  FOR signature IN
    SELECT oid FROM pg_proc WHERE pronamespace = quote_ident(current_schema())::regnamespace
      AND proname ~ '^scheduled_db_(write|enqueue|replace|cancel)$'
  LOOP
    EXECUTE format('ALTER FUNCTION %s SET search_path = %I', signature, current_schema());
  END LOOP;
END $$;
