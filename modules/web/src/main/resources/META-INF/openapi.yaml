openapi: 3.1.0
info:
  title: Scheduled-DB
  version: 1.0.0
  description: |
    A replicated scheduler of HTTP calls.

    Any node answers any request; what changes something is passed on to the leader. A request with the header
    `Scheduled-Db-Index: N` is answered by a node that has applied the log up to N, the value of that header in an earlier
    reply of any node; 503 when that takes longer than 5 s. JSON is compact and in UTF-8. Instants are RFC 3339 with milliseconds and `Z` on
    output; on input any offset, or seconds since 1970 as a number or a string; finer than a millisecond is rounded up.
    Durations are ISO 8601 on output; on input also `30s`, `5m`, `1h30m`, `2d`.
    A field of a request that is null is as good as left out, but for `payload`, and in a merge patch. Other usual ways of writing times,
    durations and numbers are read, too, where they can mean one thing only.
    What isn't understood is refused as a whole: unknown fields and parameters, names that appear twice, wrong types,
    more than 32 levels of nesting, parameters without a value. Only `dry_run` and `atomic` may stand alone, which means true. Bodies may be
    compressed, with `Content-Encoding: gzip`. `Location` and `Link` are paths, or whole addresses behind a proxy that tells its own. Every reply carries `Scheduled-Db-Index`.
    Later releases may answer with further fields, and with further values in fields that list theirs here: clients pass over what they don't know.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
servers:
  - url: /
  - url: /namespaces/{namespace}
    description: |
      Everything about jobs, queues, calendars, secrets and keys, in one namespace; 404 when there is none of this name. Without, it is about `default`.
      Lists can be asked for in all namespaces at once: that is `-`
    variables:
      namespace: {default: default}
security: [{}, {apiKey: []}]
tags:
  - name: jobs
  - name: queues
  - name: executions
  - name: calendars
  - name: keys
  - name: secrets
  - name: namespaces
  - name: node
  - name: cluster
paths:
  /jobs:
    post:
      tags: [jobs]
      operationId: createJob
      summary: Create a job
      parameters:
        - name: dry_run
          in: query
          description: |
            Store nothing, and answer with a `Preview` of what would be stored. Generated clients expect a `Job` here: they ask `createJobs`
            or `simulateJob` instead
          schema: {type: boolean, default: false}
        - name: Idempotency-Key
          in: header
          description: A structured-field string or the same without quotes; kept for 24 hours, over failovers
          schema: {type: string, minLength: 1, maxLength: 255}
        - name: traceparent
          in: header
          description: |
            W3C Trace Context, on every request of a client. Of use when the node has traces: the request goes on with the caller's, and the
            job's deliveries are linked to it. What can't be understood is passed over
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
            examples:
              once:
                value: {timestamp: '2030-01-01T00:00:00Z', webhook_url: 'https://example.com/hook', payload: {order: 1}}
              recurring:
                value: {id: report, cron_expression: '0 9 * * MON-FRI', time_zone: Europe/Berlin, webhook_url: 'https://example.com/report'}
              interval:
                value: {interval: PT15M, webhook_url: 'https://example.com/poll', webhook_method: GET}
              mark:
                summary: Calls nobody; completed at its instant
                value: {timestamp: '2030-01-01T00:00:00Z', payload: {reminder: renew}}
              rule:
                value: {rrule: 'FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;BYHOUR=18;BYMINUTE=0;BYSECOND=0', time_zone: Europe/Madrid, webhook_url: 'https://example.com/close'}
      responses:
        '200':
          description: The same request has been answered before (the job as it stands now), or it was a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
              x-dry-run: Preview
        '201':
          description: The job is stored
          headers:
            Location: {schema: {type: string}, example: /jobs/report}
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '422': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    get:
      tags: [jobs]
      operationId: listJobs
      summary: List jobs in the order of their creation
      parameters:
        - name: status
          in: query
          description: Any of these; repeated, or separated by commas
          schema: {type: array, items: {$ref: '#/components/schemas/Status'}}
        - name: type
          in: query
          schema: {type: string, enum: [one_time, recurring, unico, recurrente]}
        - name: label
          in: query
          description: '`key:value`; repeated: all of them'
          schema: {type: array, items: {type: string}}
        - name: queue
          in: query
          schema: {type: string}
        - {name: q, in: query, description: 'Text in the id, the name or the URL, in capitals or not', schema: {type: string}}
        - name: last_outcome
          in: query
          description: |
            How their last occurrence ended, of those that were neither skipped nor cancelled: any of `completed`, `failed`, `timeout`, `missed`
            and `unknown`, repeated or separated by commas. Of a one-time job its status tells it
          schema: {type: array, items: {type: string}}
        - {name: retrying, in: query, description: 'Whether an execution of the job has a failed attempt and will be retried', schema: {type: boolean}}
        - name: sort
          in: query
          description: |
            By creation, the oldest first; `-created`: the newest first; `next_due`: only jobs that are due some time, the first first. A page
            in that order may have fewer jobs than asked for, or none, and a `next_cursor` all the same
          schema: {type: string, enum: [created, -created, next_due], default: created}
        - {name: due_from, in: query, description: Only jobs that are due next at this instant or later; they come as with `sort=next_due`, schema: {type: string, format: date-time}}
        - {name: due_to, in: query, description: Only jobs that are due next before this instant, schema: {type: string, format: date-time}}
        - {name: count, in: query, description: 'Answer how many jobs match, as `matches`. Dates aside; counted to 10000', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/batch:
    post:
      tags: [jobs]
      operationId: createJobs
      summary: Create up to 10 000 jobs
      description: |
        One by one unless `atomic`: then a refused job leaves the others alone. The body is read whole first; one that is no array, or too large, is
        refused as a whole. It may have 32 times the bytes of an ordinary body (32 MB), and each job as many as an ordinary body.
        Pointers in problems begin with the index of the job, from 0; lines that are blank aren't counted.
        With an Idempotency-Key the same batch is answered with the same jobs: those that were stored before aren't stored again, those that were
        refused left no trace and are tried again.
      parameters:
        - name: atomic
          in: query
          description: |
            All or nothing, in one entry of the log: refused with 413 when that would have more than 3080192 bytes, some 250 for a small job and its
            payload
          schema: {type: boolean, default: false}
        - name: dry_run
          in: query
          description: Answer for each job whether its fields are right and when it would be due first, and store nothing
          schema: {type: boolean, default: false}
        - name: Idempotency-Key
          in: header
          description: For the batch as a whole, as for a single job
          schema: {type: string, minLength: 1, maxLength: 255}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, minItems: 1, maxItems: 10000, items: {$ref: '#/components/schemas/JobRequest'}}
          application/x-ndjson:
            schema: {type: string, description: 'One job a line; also as `application/ndjson` or `application/jsonl`'}
      responses:
        '200':
          description: A result for each job, in order; atomic, it has been answered before
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResult'}
        '201':
          description: Atomic, all jobs are stored
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResult'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '422': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/bulk:
    post:
      tags: [jobs]
      operationId: changeJobs
      summary: Apply one action to many jobs
      description: |
        Select the jobs with at least one filter parameter, or list them as `ids` in the body. Each job is changed independently: a job
        that can't be changed is reported in `refusals` and doesn't affect the others. The node logs a `bulk-action` event.
      parameters:
        - name: dry_run
          in: query
          description: Return the result that the request would have now, without changing any job
          schema: {type: boolean, default: false}
        - name: status
          in: query
          schema: {type: array, items: {$ref: '#/components/schemas/Status'}}
        - name: type
          in: query
          schema: {type: string, enum: [one_time, recurring]}
        - name: label
          in: query
          schema: {type: array, items: {type: string}}
        - name: queue
          in: query
          schema: {type: string}
        - {name: q, in: query, schema: {type: string}}
        - {name: last_outcome, in: query, schema: {type: array, items: {type: string}}}
        - {name: retrying, in: query, schema: {type: boolean}}
        - {$ref: '#/components/parameters/cursor'}
        - {name: limit, in: query, description: How many jobs at most, schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1000}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BulkRequest'}
      responses:
        '200':
          description: What was done
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [jobs]
      operationId: getJob
      summary: Show a job
      parameters:
        - {$ref: '#/components/parameters/consistency'}
        - name: If-None-Match
          in: header
          description: |
            The `ETag` that the client has, one or several, or `*`. A job in progress, or paused, is always answered in full: its `status` and
            `next_due` change within a revision
          schema: {type: string}
          example: '"3"'
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '304': {description: The job has a revision that the client has}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [jobs]
      operationId: replaceJob
      summary: Create a job with this id, or replace it
      description: |
        A replaced job keeps its number, its history and its count of occurrences. With the schedule and bounds that it had, it goes on as
        before and only its calls are other ones; a job that is over stays over. With others, the new schedule holds from now on: what was
        due already is still delivered, as the new job has it; the pending occurrence makes room; a job that is over is pending again; a
        paused one stays paused. No call starts as the old job had it once this is answered; calls under way end as they began. The
        content that is stored already is no change. The fields that only answers have are passed over, so that it takes what `GET` answered.
      parameters:
        - name: dry_run
          in: query
          description: Store nothing, and answer with a `Preview` of what would be stored, as `POST /jobs` does
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/ifMatch'}
        - name: If-None-Match
          in: header
          description: '`*`: only create'
          schema: {type: string, enum: ['*']}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
      responses:
        '200':
          description: The job, or what it would be when it was a dry run
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
              x-dry-run: Preview
        '201':
          description: The job is stored; there was none
          headers:
            Location: {schema: {type: string}, example: /jobs/report}
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    patch:
      tags: [jobs]
      operationId: patchJob
      summary: Change some fields of a job
      description: |
        RFC 7396 over the job as it is shown, without what can't be set and without `type`, which follows from the schedule. The result is
        taken as `PUT` takes a body. `payload` is merged, too; `PUT` replaces it as a whole. A patch that names another schedule
        (`delay` of a job with a `timestamp`, `interval` of one with a `cron_expression`) puts it in the place of the old one.
        `application/json` is taken for the same.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema: {type: object}
            example: {webhook_url: 'https://example.com/other', labels: {team: null}}
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: deleteJob
      summary: Remove a job and its history
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204':
          description: The job is gone
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/cancel:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: cancelJob
      summary: End a job and keep its history
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: No call begins after this
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cancelled'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/pause:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: pauseJob
      summary: Make no calls until the job goes on
      description: Of a paused job, this changes when and how it goes on.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PauseRequest'}
            example: {until: 2h, misfire_policy: fire_last, reason: maintenance}
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/resume:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: resumeJob
      summary: Let a paused job go on
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResumeRequest'}
            example: {misfire_policy: fire_last}
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/trigger:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: triggerJob
      summary: Deliver a job now, beside its schedule
      description: |
        The occurrence is one of its own, due at the moment of the request; the schedule goes on as before. A one-time job that still waits
        is delivered now instead; one that is over, again; a paused job stays paused. A cancelled one is refused. A one-time job that is
        waiting for a retry gets a second execution with another `webhook-id`; use `/jobs/{id}/retry` to start the retry instead.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TriggerRequest'}
            example: {reason: 'rerun after the fix', overlap_policy: allow}
      responses:
        '202':
          description: The occurrence. It starts at once, unless the overlap policy or a limit has it wait
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Placed'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '422': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/retry:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: retryJob
      summary: Start a job's pending retries now
      description: |
        Ends the backoff of every execution of the job that is waiting for a retry. The attempt keeps its `webhook-id` and counts against
        `max_attempts`. Queues, concurrency keys and a delivery pause still apply. 409 if no execution is waiting for a retry.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '422': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/backfill:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [executions]
      operationId: backfillJob
      summary: Deliver the instants that the schedule of a job has in a past span
      description: |
        The oldest first, one after the other unless `overlap_policy` is `allow`, at the rate at which an outage is caught up with. Left
        alone are instants that were delivered before, those that are open, and those that the schedule is still to come to by itself.
        Asking again takes nothing twice. One request takes 10 000 instants, and `next_from` says where the next one goes on.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - name: dry_run
          in: query
          description: Answer what would be delivered, and deliver nothing
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackfillRequest'}
            example: {from: '2026-06-01T00:00:00Z', to: '2026-06-08T00:00:00Z', reason: 'the report was wrong'}
      responses:
        '200':
          description: It was a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backfilled'}
        '202':
          description: The instants are taken; the executions of the job show how far it has come
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backfilled'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/executions/{occurrence}/redeliver:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - name: occurrence
        in: path
        required: true
        description: Its `scheduled_at`, or its `webhook_id`
        schema: {type: string}
    post:
      tags: [executions]
      operationId: redeliverExecution
      summary: Try an execution that is over once more
      description: |
        Under the same webhook-id; its attempts are numbered on, and its outcome is recorded anew. It waits for whatever of its job is due,
        and while the job is paused.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '202':
          description: The execution
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Placed'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '422': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions:
    get:
      tags: [executions]
      operationId: listAllExecutions
      summary: List what is over, over all jobs; what failed, unless another outcome is asked for
      description: |
        The newest record first. `from` and `to` are about `recorded_at`. A page may have fewer executions than its limit, or none, and be
        followed by others: the list ends where there is no `next_cursor`.
      parameters:
        - {$ref: '#/components/parameters/outcomes'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SettledPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/redeliver:
    post:
      tags: [executions]
      operationId: redeliverAllExecutions
      summary: Try what such a list shows once more, a page at a time
      description: |
        Each as if it were asked for by itself. Going on with `next_cursor` comes to nothing that failed anew meanwhile. Asking again with
        the same parameters is safe: what is open isn't taken twice. The node logs a `bulk-action` event.
      parameters:
        - name: dry_run
          in: query
          description: |
            Count the executions that would be redelivered now, without redelivering any. The count ignores the limit of 10,000 pending
            redeliveries per job
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/outcomes'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - name: limit
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1000}
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: The result of a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redelivered'}
        '202':
          description: How many were taken
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redelivered'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/status:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [jobs]
      operationId: getJobStatus
      summary: Show the state of a job and what its newest occurrence came to
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The state
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobState'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/executions:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [executions]
      operationId: listExecutions
      summary: Show the ledger of a job, newest first
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/next:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [jobs]
      operationId: listNext
      summary: Show the coming due instants, from the pending one on
      parameters:
        - name: count
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 10}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: Due instants with the local time in the zone of the job
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DueInstants'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/explain:
    get:
      tags: [jobs]
      operationId: explainJob
      summary: Say why a job did, didn't, will or won't run at an instant
      parameters:
        - {$ref: '#/components/parameters/id'}
        - name: at
          in: query
          required: true
          description: The instant that the job was, or would be, due at
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The answer in a word, in a sentence, and in its reasons
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Explanation'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /simulate:
    post:
      tags: [jobs]
      operationId: simulateJob
      summary: Play what a job would do, through outages, changes of the clock and a failing receiver
      description: |
        The scheduler that delivers plays it, with a clock of its own: nothing is stored and nobody is called. It ends before `to` after
        1000 occurrences, 3000 calls or 5 seconds. One simulation at a time; others wait for 5 seconds. The limits of the job's queue hold;
        other jobs aren't played: see `shared_with_others`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SimulationRequest'}
      responses:
        '200':
          description: Each occurrence, with its calls and its end
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Simulation'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /calendars:
    get:
      tags: [calendars]
      operationId: listCalendars
      summary: List calendars by name
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - name: limit
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 20}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CalendarPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /calendars/{name}:
    parameters:
      - name: name
        in: path
        required: true
        schema: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$'}
    get:
      tags: [calendars]
      operationId: getCalendar
      summary: Show a calendar
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200': {$ref: '#/components/responses/Calendar'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [calendars]
      operationId: putCalendar
      summary: Create a calendar, or replace it
      description: |
        What a calendar names is left out of the schedule of every job that has it in `exclude_calendars`. After a change jobs follow
        within moments, a million of them within minutes. An iCalendar file (RFC 5545) is read as exclusions too: its events, whatever
        they are about, series with their exceptions and moved instances. What can't be understood is refused with its line.
      parameters:
        - name: dry_run
          in: query
          description: Answer what would be stored, and store nothing
          schema: {type: boolean, default: false}
        - name: time_zone
          in: query
          description: |
            Where days and local times are when the body doesn't say it; `job`: in the zone of each job. An iCalendar file says it by
            `X-WR-TIMEZONE`, which this overrides. Default: UTC, for an iCalendar file `job`
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CalendarRequest'}
            example: {time_zone: Europe/Berlin, weekdays: [saturday, sunday], yearly: ['12-25', '12-26'], dates: ['2026-05-14']}
          text/calendar:
            schema: {type: string}
      responses:
        '200': {$ref: '#/components/responses/Calendar'}
        '201':
          description: The calendar is stored; there was none
          headers:
            Location: {schema: {type: string}, example: /calendars/holidays}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Calendar'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [calendars]
      operationId: deleteCalendar
      summary: Remove a calendar that no job uses
      responses:
        '204':
          description: The calendar is gone
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /calendars/{name}/days:
    parameters:
      - name: name
        in: path
        required: true
        schema: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$'}
    get:
      tags: [calendars]
      operationId: listExcludedDays
      summary: Show the days of a year at whose noon a calendar lets no job run
      parameters:
        - {name: year, in: query, description: 'Default: this one', schema: {type: integer, format: int32, minimum: 1, maximum: 9998}}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The days, in order
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExcludedDays'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /queues:
    get:
      tags: [queues]
      operationId: listQueues
      summary: List queues by name, those with settings and those that jobs are in
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueuePage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /queues/{name}:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      tags: [queues]
      operationId: getQueue
      summary: Show what is set for a queue, and how full it is
      description: Every name is that of a queue; one that nobody has set anything for has no limits.
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The queue
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [queues]
      operationId: putQueue
      summary: Set the limits of a queue, in place of those that it has
      parameters:
        - name: dry_run
          in: query
          description: Answer what would be set, and set nothing
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueRequest'}
            example: {rate: {starts: 100, per: 1m}, concurrency: 10}
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '201': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [queues]
      operationId: deleteQueue
      summary: Forget what is set for a queue; its jobs stay in it, without limits
      responses:
        '204':
          description: It has no limits any more
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /queues/{name}/pause:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      tags: [queues]
      operationId: pauseQueue
      summary: Start nothing of a queue until it is resumed
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /queues/{name}/resume:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      tags: [queues]
      operationId: resumeQueue
      summary: Go on with a queue
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /deliveries:
    get:
      tags: [cluster]
      operationId: getDeliveries
      summary: Show whether all deliveries are paused
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200': {$ref: '#/components/responses/Deliveries'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /deliveries/pause:
    post:
      tags: [cluster]
      operationId: pauseDeliveries
      summary: Pause all deliveries of the cluster
      description: |
        No attempt starts after the response; attempts in flight finish. Jobs can still be created and changed. Repeating the request
        changes only the reason.
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200': {$ref: '#/components/responses/Deliveries'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /deliveries/resume:
    post:
      tags: [cluster]
      operationId: resumeDeliveries
      summary: Resume deliveries
      description: Executions that became due during the pause follow their jobs' misfire policies, as after an outage.
      responses:
        '200': {$ref: '#/components/responses/Deliveries'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /namespaces:
    get:
      tags: [namespaces]
      operationId: listNamespaces
      summary: List the namespaces that the key may enter
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamespacePage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /namespaces/{name}:
    parameters:
      - {$ref: '#/components/parameters/namespace'}
    get:
      tags: [namespaces]
      operationId: getNamespace
      summary: Show a namespace, its limits, and how many jobs it has
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The namespace
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Namespace'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [namespaces]
      operationId: putNamespace
      summary: Make a namespace, or set other limits for it
      description: What the body doesn't name has no limit.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NamespaceRequest'}
            example: {max_jobs: 100000, create_rate: {starts: 100, per: 1s}}
      responses:
        '200': {$ref: '#/components/responses/Namespace'}
        '201': {$ref: '#/components/responses/Namespace'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [namespaces]
      operationId: deleteNamespace
      summary: Remove a namespace
      parameters:
        - name: force
          in: query
          description: Also when it has jobs; they go, and its queues, calendars, secrets and keys
          schema: {type: boolean, default: false}
      responses:
        '202':
          description: It has much, and is being removed
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
        '204':
          description: It is gone
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /keys:
    get:
      tags: [keys]
      operationId: listKeys
      summary: List API keys, without what clients send
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      tags: [keys]
      operationId: createKey
      summary: Create an API key
      description: The answer has what clients send, in `key`. It isn't shown again.
      security: [{apiKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyRequest'}
            example: {name: billing, scopes: [read, write], labels: {team: billing}}
      responses:
        '201': {$ref: '#/components/responses/IssuedKey'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /keys/{id}:
    parameters:
      - {$ref: '#/components/parameters/key'}
    get:
      tags: [keys]
      operationId: getKey
      summary: Show an API key
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The key
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      tags: [keys]
      operationId: deleteKey
      summary: Delete an API key; it is refused from then on
      security: [{apiKey: []}]
      responses:
        '204':
          description: It is gone
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /keys/{id}/rotate:
    parameters:
      - {$ref: '#/components/parameters/key'}
    post:
      tags: [keys]
      operationId: rotateKey
      summary: Replace what clients send for an API key
      description: What they sent before is taken for a while, so that they can change over one after the other.
      security: [{apiKey: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RotationRequest'}
      responses:
        '200': {$ref: '#/components/responses/IssuedKey'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /secrets:
    get:
      tags: [secrets]
      operationId: listSecrets
      summary: List secrets by name, without their values
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /secrets/{name}:
    parameters:
      - {$ref: '#/components/parameters/secret'}
    get:
      tags: [secrets]
      operationId: getSecret
      summary: Show when a secret was changed; its value is shown to nobody
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200': {$ref: '#/components/responses/Secret'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [secrets]
      operationId: putSecret
      summary: Store a secret, or give it another value
      description: Jobs use it as `{secret:name}` in `webhook_headers` and behind the host of `webhook_url`, or by `signing_secret`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecretRequest'}
            example: {value: Bearer 4f9a}
      responses:
        '200': {$ref: '#/components/responses/Secret'}
        '201': {$ref: '#/components/responses/Secret'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [secrets]
      operationId: deleteSecret
      summary: Remove a secret; calls that need it fail from then on
      responses:
        '204':
          description: It is gone
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /audit:
    get:
      tags: [keys]
      operationId: listAuditRecords
      summary: Show who changed what, and who was refused, the newest first
      description: Kept as soon as there are API keys. A page may have fewer records than asked for, or none, and a `next_cursor` all the same.
      security: [{apiKey: []}]
      parameters:
        - {name: actor, in: query, description: The name or the id of a key, schema: {type: string}}
        - {name: address, in: query, schema: {type: string}}
        - {name: action, in: query, description: 'As records have it: `DELETE /jobs/{id}`', schema: {type: string}}
        - {name: subject, in: query, description: 'The id of a job or key, or the name of a queue, calendar or secret', schema: {type: string}}
        - {name: result, in: query, schema: {$ref: '#/components/schemas/AuditResult'}}
        - {name: from, in: query, description: The first instant, schema: {type: string, format: date-time}}
        - {name: to, in: query, description: The first instant behind the last one, schema: {type: string, format: date-time}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /activity:
    get:
      tags: [node]
      operationId: getActivity
      summary: Show what the calls of the last hour came to, on all nodes
      responses:
        '200':
          description: As this node has seen it
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Activity'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /timeline:
    get:
      tags: [node]
      operationId: getTimeline
      summary: Show how many runs there will be, over all jobs
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: to, in: query, required: true, description: At most 62 days later, schema: {type: string, format: date-time}}
        - {name: parts, in: query, description: Into how many the time is divided, schema: {type: integer, format: int32, minimum: 1, maximum: 500, default: 96}}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The number of runs in each part
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /session:
    get:
      tags: [keys]
      operationId: getSession
      summary: Show who asks, and what they may do
      responses:
        '200': {$ref: '#/components/responses/Session'}
    post:
      tags: [keys]
      operationId: openSession
      summary: Sign in to the dashboard
      description: The reply has a cookie with the key, which scripts can't read. Programs send `Authorization` and need none.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignInRequest'}
      responses:
        '200': {$ref: '#/components/responses/Session'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      tags: [keys]
      operationId: closeSession
      summary: Sign out
      responses:
        '204': {description: The cookie is gone}
  /session/sign-in:
    post:
      tags: [keys]
      operationId: beginSignIn
      summary: Begin to sign in with the identity provider
      description: >-
        For the dashboard. The browser goes to `url` and comes back to `return_url` with `code` and `state`, which are sent to
        `POST /session` with `memory` and the same `return_url`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeginSignInRequest'}
      responses:
        '200':
          description: Where the browser has to go
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BegunSignIn'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /signing-keys:
    get:
      tags: [secrets]
      operationId: listSigningKeys
      summary: Show the public keys by which receivers check calls and tokens
      responses:
        '200':
          description: A JSON Web Key Set; empty when the nodes have no keys
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SigningKeys'}
  /.well-known/openid-configuration:
    get:
      tags: [secrets]
      operationId: getOpenIdConfiguration
      summary: Tell libraries for OpenID Connect where the keys are
      responses:
        '200':
          description: What tokens are checked by
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OpenIdConfiguration'}
        '404': {$ref: '#/components/responses/Problem'}
  /slots:
    get:
      tags: [node]
      operationId: listSlots
      summary: Show the load ahead
      parameters:
        - name: from
          in: query
          required: true
          schema: {type: string, format: date-time}
        - name: to
          in: query
          required: true
          description: At most 7 days after `from`
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The slots that have entries
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SlotLoads'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /health:
    get:
      tags: [node]
      operationId: getHealth
      summary: Show how this node does
      responses:
        '200': {$ref: '#/components/responses/Health'}
        '503': {$ref: '#/components/responses/Health'}
  /health/live:
    get:
      tags: [node]
      operationId: getLive
      summary: Can the process work?
      description: Fails when the dispatcher has been stalled for two minutes.
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /health/ready:
    get:
      tags: [node]
      operationId: getReady
      summary: Member of a cluster, with a leader, caught up, able to work, and not about to stop?
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /health/started:
    get:
      tags: [node]
      operationId: getStarted
      summary: Store open?
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /metrics:
    get:
      tags: [node]
      operationId: getMetrics
      summary: Show what is counted
      responses:
        '200':
          description: Prometheus text; OpenMetrics when `Accept` asks for it. docs/metrics.md has the names
          content:
            text/plain: {schema: {type: string}}
            application/openmetrics-text: {schema: {type: string}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
  /debug/cluster:
    get:
      tags: [node]
      operationId: getCluster
      summary: Show the cluster as this node sees it
      responses:
        '200':
          description: The cluster
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/self:
    get:
      tags: [cluster]
      operationId: getSelf
      summary: Show who this node is; also before it belongs to a cluster
      responses:
        '200':
          description: This node
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeIdentity'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /join:
    post:
      tags: [cluster]
      operationId: join
      summary: Add a node to the cluster; what nodes ask by themselves
      description: Any member passes it on to the leader. Answers when the node takes part, as a voter or, beyond five voters, as a listener.
      security: [{apiKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JoinRequest'}
      responses:
        '200':
          description: The node is a member
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Joined'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/nodes/{id}:
    delete:
      tags: [cluster]
      operationId: removeNode
      summary: Remove a member for good
      description: It stays up, says so, and takes no part. With an empty data directory it can join as a new node.
      security: [{apiKey: []}]
      parameters:
        - name: id
          in: path
          required: true
          description: The name of the node, or its peer id
          schema: {type: string}
      responses:
        '204': {description: It is no member any more}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/leader:
    post:
      tags: [cluster]
      operationId: handOver
      summary: Hand the leadership over
      security: [{apiKey: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LeaderRequest'}
      responses:
        '200':
          description: It has been handed over
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandedOver'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/check:
    post:
      tags: [cluster]
      operationId: checkContent
      summary: Have all nodes work out a digest of their content, at one index of the log
      description: The digest is in `content` of `/debug/cluster` of each node when it is done. A node whose digest differs from that of most ends its process.
      security: [{apiKey: []}]
      responses:
        '202':
          description: It will be done
          content:
            application/json: {schema: {type: object}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/link/{topic}:
    post:
      tags: [cluster]
      operationId: link
      summary: The protocol between the nodes' logs
      security: [{apiKey: []}]
      parameters:
        - name: topic
          in: path
          required: true
          schema: {type: string, enum: [propose, read, pulse, places, reach, calls, verify, keys]}
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary, maxLength: 8388608}}
      responses:
        '200':
          description: The answer
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/snapshot:
    get:
      tags: [cluster]
      operationId: getSnapshot
      summary: Download a consistent copy of this node's store
      security: [{apiKey: []}]
      responses:
        '200':
          description: A SQLite database
          headers:
            Scheduled-Db-Position: {description: Term and index of the log that it holds, schema: {type: string}, example: 3/4711}
            Scheduled-Db-Sha256: {description: 'Of the body, in hexadecimal', schema: {type: string}}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /backup:
    get:
      tags: [cluster]
      operationId: getBackup
      summary: Download a backup, one consistent SQLite file
      description: |
        Any node makes it, beside its work. By default it holds everything that was acknowledged before the request.
        It has the jobs with all their secrets, so it needs the cluster's token. It says itself where it comes from
        (table `backup_label`), and has a digest of its content. `scheduled-db restore FILE` makes a new cluster from it.
        One at a time. A `HEAD` makes none, and says only whether one could be asked for.
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The backup; shorter than `Content-Length` when it was cut off
          headers:
            Scheduled-Db-Index: {description: The index of the last log entry that it holds, schema: {type: integer, format: int64}}
            Scheduled-Db-Position: {description: The same with its term before it, schema: {type: string}, example: 3/4711}
            Repr-Digest: {description: SHA-256 of the file (RFC 9530), schema: {type: string}, example: 'sha-256=:X48E9qOokqqrvdts8nOJRJN3OWDUoyWxBf7kbu9DBPE=:'}
            Content-Disposition: {description: 'A name for it: cluster, index, time', schema: {type: string}, example: 'attachment; filename="scheduled-db-4711-20260601T120000Z.db"'}
          content:
            application/vnd.sqlite3: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /admin/tz-impact:
    get:
      tags: [cluster]
      operationId: getZoneImpact
      summary: List jobs that this node's time-zone data has due at another instant than is stored
      description: |
        Also those whose time zone it doesn't know. A page may hold fewer jobs than `limit`, or none, while others follow: it is looked for a second.
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZoneImpact'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /admin/tz-impact/apply:
    post:
      tags: [cluster]
      operationId: applyZoneImpact
      summary: Reschedule the jobs of one page of `/admin/tz-impact` as this node reckons
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The page, each job with `rescheduled`
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZoneImpact'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /openapi.yaml:
    get:
      tags: [node]
      operationId: getContract
      summary: Show this file
      responses:
        '200':
          description: This file
          content:
            application/yaml: {schema: {type: string}}
components:
  securitySchemes:
    apiKey:
      type: http
      scheme: bearer
      description: |
        An API key, `sdb_…`; asked for where the operator has set `AUTH`. What is about the cluster takes `CLUSTER_TOKEN` as well, and asks
        for nothing where neither is set
  headers:
    Index:
      description: The index of the last log entry that this node had applied; -1 before there is one
      schema: {type: integer, format: int64}
    ETag:
      description: The revision of the job; behind a full stop, how many occurrences in a row have failed, if any
      schema: {type: string}
      example: '"3"'
    Link:
      description: Where the next page is, with `rel="next"`; absent on the last
      schema: {type: string}
  parameters:
    secret:
      name: name
      in: path
      required: true
      schema: {$ref: '#/components/schemas/JobId'}
    key:
      name: id
      in: path
      required: true
      description: The id of an API key, which is no secret
      schema: {type: string}
    namespace:
      name: name
      in: path
      required: true
      schema: {$ref: '#/components/schemas/NamespaceName'}
    queue:
      name: name
      in: path
      required: true
      schema: {$ref: '#/components/schemas/JobId'}
    id:
      name: id
      in: path
      required: true
      schema: {$ref: '#/components/schemas/JobId'}
    ifMatch:
      name: If-Match
      in: header
      description: The `ETag` of the job, or `*` for any; 412 when the job isn't so at the moment of the change
      schema: {type: string}
      example: '"3"'
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        The same request with the same key is done once, and answered alike; kept for 24 hours, over failovers
      schema: {type: string, minLength: 1, maxLength: 255}
    outcomes:
      name: status
      in: query
      description: 'Any of these; repeated, or separated by commas; default: `failed,timeout`'
      schema: {type: array, items: {$ref: '#/components/schemas/Outcome'}}
    ofJob:
      name: job
      in: query
      description: The id of the job
      schema: {$ref: '#/components/schemas/JobId'}
    ofLabel:
      name: label
      in: query
      description: '`key:value` of the job; repeated: all of them'
      schema: {type: array, items: {type: string}}
    recordedFrom:
      name: from
      in: query
      description: Recorded at this instant or later
      schema: {type: string, format: date-time}
    recordedTo:
      name: to
      in: query
      description: Recorded before this instant
      schema: {type: string, format: date-time}
    cursor:
      name: cursor
      in: query
      description: The `next_cursor` of the page before
      schema: {type: string}
    limit:
      name: limit
      in: query
      schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}
    consistency:
      name: consistency
      in: query
      schema: {type: string, enum: [linearizable, leader, local], default: linearizable}
  requestBodies:
    Reason:
      required: false
      content:
        application/json:
          schema: {$ref: '#/components/schemas/ReasonRequest'}
          example: {reason: maintenance}
  responses:
    Deliveries:
      description: Whether deliveries are paused
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Deliveries'}
    Session:
      description: Who asks
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Session'}
    Namespace:
      description: What is set for the namespace
      headers:
        Location: {description: The path of the namespace, schema: {type: string}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/NamespaceSettings'}
    Limited:
      description: A limit of the namespace is reached, which `detail` names
      headers:
        Retry-After: {schema: {type: integer, format: int32}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Secret:
      description: The secret, without its value
      headers:
        Location: {description: The path of the secret, schema: {type: string}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Secret'}
    IssuedKey:
      description: The key, with what clients send
      headers:
        Location: {description: The path of the key, schema: {type: string}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/IssuedKey'}
    Queue:
      description: What is set for the queue
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/QueueSettings'}
    Unauthorized:
      description: The cluster's token is missing or wrong
      headers:
        WWW-Authenticate: {schema: {type: string}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Job:
      description: The job
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Job'}
    Problem:
      description: The request is refused and changed nothing
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Calendar:
      description: The calendar
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Calendar'}
    Unavailable:
      description: Not now. A change may have taken effect; asking again with the same id or Idempotency-Key is safe
      headers:
        Retry-After: {schema: {type: integer, format: int32}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Health:
      description: The health of this node; 503 when it can't do its work
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Health'}
    Probe:
      description: Whether each check holds; 503 when one doesn't
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Probe'}
  schemas:
    JobId: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$'}
    Status: {type: string, x-extensible-enum: [pending, in_progress, completed, failed, cancelled, timeout, paused], description: '`pending`, `in_progress`, `completed`, `failed`, `cancelled`, `timeout` or `paused`'}
    JobRequest:
      type: object
      properties:
        id:
          type: string
          pattern: '^[A-Za-z0-9._~-]{1,128}$'
          description: |
            The job's ID, generated if omitted. Creating an identical job with the same ID again
            succeeds; a different job with that ID is rejected
        name: {type: string, maxLength: 200, description: 'A display name, which lists show and searches match. It doesn''t have to be unique'}
        type:
          type: string
          enum: [one_time, recurring, unico, recurrente]
          description: |
            Inferred from the other fields, and required only if both `timestamp` and
            `cron_expression` are set. `unico` and `recurrente` are accepted aliases of `one_time`
            and `recurring`, from the original Go implementation. With an alias, empty strings count
            as omitted, times without an offset (`2030-01-01 09:00:00`) are in UTC, and a one-time
            job's `cron_expression` and `last_date` are ignored
        timestamp:
          type: string
          format: date-time
          description: |
            The scheduled time of a one-time job. With `cron_expression` and `type: recurring`, it is
            the time of the first execution, which starts immediately if that time has passed. The
            expression then schedules the later ones, and responses return this value as `start_date`
        delay: {type: string, description: 'How long after its creation a one-time job is due. At most 10 years'}
        cron_expression:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            A cron expression in the syntax of `cron_dialect`. `unix`: five fields or a macro;
            supports names, `L W #`, and `~` for a random value derived from the job's ID. `quartz`:
            six fields starting with seconds, and an optional year; exactly one day field must be
            `?`; Sunday is 1. `spring`: six fields starting with seconds, or a macro; Sunday is 0 or
            7
        cron_dialect: {type: string, enum: [unix, quartz, spring], description: 'The syntax and semantics of `cron_expression`. Default: `unix`'}
        interval:
          type: string
          maxLength: 64
          description: |
            The time between executions. `PT15M` or `15m` is an exact duration. `P1D` and `P1M` are
            calendar intervals, which keep the time of day in `time_zone`
        rrule:
          type: string
          minLength: 1
          maxLength: 1024
          description: |
            An RFC 5545 recurrence rule, with or without the `RRULE:` prefix, evaluated in
            `time_zone`. The rule starts at `anchor` or at a `DTSTART` given on the preceding line;
            the default is `start_date`, or the creation time if that is not set. The start is a
            scheduled time only if it matches the rule. `COUNT` is limited to 10000 and `INTERVAL` to
            1000000
        anchor:
          type: string
          format: date-time
          description: |
            The first scheduled time of an `interval`, or the start of an `rrule` (in whole seconds).
            Defaults to `start_date`, or to the creation time if that is not set
        time_zone:
          type: string
          minLength: 1
          maxLength: 64
          description: |
            An IANA time zone name, or an offset such as `+02:00`. Ignored if the schedule doesn't
            depend on a time zone. Default: `UTC`
        dst_gap:
          type: string
          enum: [run_after, skip]
          description: |
            How a cron expression or calendar interval handles local times that a daylight saving
            time transition skips. `run_after`: one execution runs at the moment of the transition.
            `skip`: none runs. Default: `run_after`
        dst_overlap:
          type: string
          enum: [once, twice]
          description: |
            Whether a cron expression or calendar interval runs once (the first time) or twice for a
            local time that a daylight saving time transition repeats. The default is `once`, or
            `twice` for a `unix` expression whose hour field begins with `*`
        start_date: {type: string, format: date-time, description: 'The earliest time for which an execution is scheduled'}
        last_date:
          type: string
          format: date-time
          description: |
            The latest time for which an execution is scheduled. A date without a time means the end
            of that day
        max_occurrences: {type: integer, format: int64, minimum: 1, maximum: 9007199254740992, description: 'The number of executions after which the job ends. Missed executions don''t count'}
        exclude_calendars: {type: array, maxItems: 16, items: {type: string}, description: 'Calendars whose excluded times are removed from the schedule. Recurring jobs only'}
        exclude: {$ref: '#/components/schemas/Exclusions'}
        misfire_policy:
          type: string
          enum: [fire_all, fire_last, skip]
          description: |
            Which overdue executions are delivered after an outage: all, only the newest, or none.
            The default is `fire_last` for a recurring job and `fire_all` for a one-time job
        misfire_max_age: {type: string, description: 'Misfires older than this are recorded as `missed`, regardless of `misfire_policy`. Range: 10 s to 10 years'}
        overlap_policy:
          type: string
          enum: [skip, allow, queue, replace]
          description: |
            What happens when an execution is due or triggered while an earlier one is still open.
            `skip`: it is skipped. `allow`: both run. `queue`: one execution waits, and any more are
            skipped. `replace`: the earlier one ends as `cancelled`; its call is aborted, but may
            already have reached the receiver. Default: `skip`
        jitter:
          type: string
          description: |
            Spreads out jobs that are due at the same time. Each execution is delayed by a fraction
            of this duration that is constant for the job; `scheduled_at` doesn't change. Must be
            shorter than the time between executions. Range: 1 ms to 24 h
        queue: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$', description: 'The queue whose limits apply to the job. It doesn''t have to be created first'}
        priority:
          type: integer
          format: int32
          minimum: 0
          maximum: 9
          description: |
            Among the jobs that are waiting in a queue, those with a higher priority start first. One
            level is equivalent to ten seconds of waiting. Default: `5`
        concurrency_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            Jobs with the same queue and key run in order of scheduled time, one at a time or up to
            the queue's `key_concurrency`. A failing job blocks the others until its last attempt
        webhook_url:
          type: string
          maxLength: 2048
          description: |
            The http or https URL to call. It must not contain credentials or a fragment. If it is
            omitted, no call is made and each execution is `completed` when it is due. Required if
            `queue` or another `webhook_` field is set
        webhook_method: {type: string, description: 'The HTTP method (case-insensitive): `GET`, `POST`, `PUT`, `PATCH`, `DELETE` or `HEAD`. Default: `POST`'}
        webhook_headers:
          type: object
          maxProperties: 64
          additionalProperties: {type: string, maxLength: 4096}
          description: |
            Additional request headers. Headers that the server sets itself are rejected, including
            `traceparent`, which it sends when tracing is enabled
        webhook_body:
          type: string
          enum: [envelope, raw]
          description: |
            The format of the request body. `envelope`: the payload is wrapped in a JSON object that
            describes the execution. `raw`: only the payload is sent. If a raw payload is a string
            and `webhook_headers` sets a `Content-Type` other than JSON, it is sent without quotes,
            for example as a form, XML or plain text. Default: `envelope`
        payload: {description: 'The data to send to the receiver, at most 262144 bytes of compact JSON'}
        signing_secret:
          type: string
          pattern: '^[A-Za-z0-9._~-]{1,128}$'
          description: |
            The name of the secret used to sign the calls. Defaults to the signing secret of the
            queue or the server, if there is one
        oidc_audience:
          type: string
          minLength: 1
          maxLength: 1024
          description: |
            If set, each call carries an OpenID Connect token for this audience in
            `Authorization: Bearer`. Usually the receiver's URL
        timeout: {type: string, description: 'The time limit for one attempt, from connecting to the end of the response. Range: 1 ms to 1 h. Default: `30s`'}
        retry: {$ref: '#/components/schemas/RetryRequest'}
        delivery:
          type: string
          enum: [at_least_once, at_most_once]
          description: |
            The delivery guarantee. With `at_most_once`, an attempt is retried only if no byte of its
            request was sent. Default: `at_least_once`
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        pause_after_failures: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Pauses a recurring job after this many consecutive failed executions'}
        labels: {type: object, maxProperties: 32, additionalProperties: {type: string, maxLength: 256}, description: 'Key-value pairs for selecting jobs in lists and bulk operations. Keys have 1 to 63 characters from `A-Z a-z 0-9 . _ / -`'}
        description: {type: string, maxLength: 1024, description: 'A free-form description of the job'}
    Exclusions:
      type: object
      additionalProperties: true
      description: |
        Times at which jobs don't run. A job may have 100 times and rules of its own; their `time_zone` is the job's unless it is said
      properties:
        time_zone: {type: string, description: 'Whose clock says the days and local times; `job`: that of each job. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: A part of each day, over midnight when `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: Between two instants, or two local times; `to` is free again. A date alone is that whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: At most 200 spans that begin where a recurrence rule of RFC 5545 is due
          items: {$ref: '#/components/schemas/ExclusionRule'}
    ExcludedHours:
      type: object
      additionalProperties: true
      required: [from, to]
      properties:
        from: {type: string, example: '22:00'}
        to: {type: string, example: '06:00'}
    ExcludedPeriod:
      type: object
      additionalProperties: true
      required: [from, to]
      properties:
        from: {type: string, example: '2026-07-27'}
        to: {type: string, example: '2026-08-14'}
    ExclusionRule:
      type: object
      additionalProperties: true
      required: [rrule]
      properties:
        rrule: {type: string, description: '`FREQ` from `HOURLY` on'}
        start: {type: string, description: 'A date or a local time; default: 2001-01-01'}
        duration: {type: string, description: 'By the clock on the wall; default: `PT24H`'}
        time_zone: {type: string, description: In place of that of the others}
        except: {type: array, items: {type: string}, description: Beginnings that there are not}
    CalendarRequest:
      type: object
      properties:
        time_zone: {type: string, description: 'Whose clock says the days and local times; `job`: that of each job. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: A part of each day, over midnight when `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: Between two instants, or two local times; `to` is free again. A date alone is that whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: At most 200 spans that begin where a recurrence rule of RFC 5545 is due
          items: {$ref: '#/components/schemas/ExclusionRule'}
        description: {type: string, maxLength: 1024}
        name: {type: string, description: That in the path}
    Calendar:
      type: object
      additionalProperties: true
      required: [name, time_zone, created_at, updated_at]
      properties:
        time_zone: {type: string, description: 'Whose clock says the days and local times; `job`: that of each job. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: A part of each day, over midnight when `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: Between two instants, or two local times; `to` is free again. A date alone is that whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: At most 200 spans that begin where a recurrence rule of RFC 5545 is due
          items: {$ref: '#/components/schemas/ExclusionRule'}
        name: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        description: {type: string}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    CalendarPage:
      type: object
      additionalProperties: true
      required: [calendars]
      properties:
        calendars:
          type: array
          items: {$ref: '#/components/schemas/Calendar'}
        next_cursor: {type: string}
    ExcludedDays:
      type: object
      additionalProperties: true
      required: [year, days]
      properties:
        year: {type: integer, format: int32}
        days: {type: array, items: {type: string, format: date}}
    RetryRequest:
      description: |
        Without any of these fields: 14 attempts in three days, after 1 s, 3 s, 9 s and so on up to a day, half of each pause at random; those of a recurring
        job end when its next occurrence is due. Five attempts within seconds for a job with a `concurrency_key`. As soon as one of the fields is named, the
        others are as they say here
      type: object
      additionalProperties: false
      properties:
        max_attempts: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'The maximum number of attempts, including the first. Default: `5`'}
        initial_backoff: {type: string, description: 'The delay before the first retry. At most 24 h. Default: `1s`'}
        multiplier: {type: number, format: double, minimum: 1, maximum: 100, description: 'The factor by which the backoff grows after each retry. Default: `2`'}
        max_backoff: {type: string, description: 'The maximum delay between attempts. At most 30 days. Default: `5m`'}
        jitter:
          type: string
          enum: [full, none]
          x-also-accepts: {type: boolean}
          description: |
            `full` or `true`: wait a random time between zero and the backoff. `none` or `false`:
            wait exactly the backoff. Default: `full`
        max_age: {type: string, description: 'No retry starts later than this after the scheduled time. At most 10 years'}
        'on':
          type: array
          maxItems: 50
          items: {type: string}
          x-also-accepts: {type: [string, integer, array], items: {type: [string, integer]}}
          example: [default, '404']
          description: |
            The failures to retry; any other failure is final. Accepts status codes (`404`), status
            classes (`5xx`), status ranges (`500-504`) and error types. `default` means `timeout`,
            `connection_error`, `dns_error`, `tls_error`, `unknown`, 408, 425, 429 and `5xx`
    RetryPolicy:
      type: object
      additionalProperties: true
      required: [max_attempts, initial_backoff, multiplier, max_backoff, jitter]
      properties:
        max_attempts: {type: integer, format: int32}
        initial_backoff: {type: string, example: PT30S}
        multiplier: {type: number, format: double}
        max_backoff: {type: string, example: PT30S}
        jitter: {type: string, x-extensible-enum: [none, full], description: '`none` or `full`'}
        max_age: {type: string, example: PT30S}
        'on': {type: array, items: {type: string}, description: 'Omitted if the default applies'}
    Job:
      type: object
      additionalProperties: true
      required: [id, type, misfire_policy, timeout, retry, delivery, status, created_at, updated_at, revision, paused]
      properties:
        id: {type: string}
        name: {type: string}
        type: {type: string, x-extensible-enum: [one_time, recurring], description: '`one_time` or `recurring`'}
        timestamp: {type: string, format: date-time}
        cron_expression: {type: string}
        cron_dialect: {type: string}
        interval: {type: string, example: PT30S}
        rrule: {type: string, description: 'The rule in canonical form'}
        anchor: {type: string, format: date-time}
        time_zone: {type: string}
        dst_gap: {type: string, description: 'In lists, present only if it was set explicitly'}
        dst_overlap: {type: string, description: 'In lists, present only if it was set explicitly'}
        start_date: {type: string, format: date-time}
        last_date: {type: string, format: date-time}
        max_occurrences: {type: integer, format: int64}
        exclude_calendars: {type: array, items: {type: string}}
        exclude: {$ref: '#/components/schemas/Exclusions'}
        misfire_policy: {type: string}
        misfire_max_age: {type: string, example: PT30S}
        overlap_policy: {type: string}
        jitter: {type: string, example: PT30S}
        queue: {type: string}
        priority: {type: integer, format: int32}
        concurrency_key: {type: string}
        webhook_url: {type: string, description: 'Omitted, like the other `webhook_` fields, if the job makes no call'}
        webhook_method: {type: string}
        webhook_headers: {type: object, additionalProperties: {type: string}}
        webhook_body: {type: string}
        payload: {}
        signing_secret: {type: string}
        oidc_audience: {type: string}
        timeout: {type: string, example: PT30S}
        retry: {$ref: '#/components/schemas/RetryPolicy'}
        delivery: {type: string}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        pause_after_failures: {type: integer, format: int32}
        labels: {type: object, additionalProperties: {type: string}}
        description: {type: string}
        cron_normalized: {type: string, description: 'The expression in canonical form, in its dialect: numbers only. Not in lists'}
        next:
          description: The next due instants of a recurring job, five at most; when it was created or replaced
          type: array
          items: {$ref: '#/components/schemas/DueInstant'}
        jitter_offset: {type: string, example: PT30S, description: By how much its occurrences start later than they are due}
        status: {$ref: '#/components/schemas/Status'}
        namespace: {type: string, description: Left out in the default namespace}
        next_due: {type: string, format: date-time}
        last_outcome: {type: string, x-extensible-enum: [completed, failed, timeout, missed, unknown], description: '`completed`, `failed`, `timeout`, `missed` or `unknown`: how its last occurrence ended, of those that were neither skipped nor cancelled'}
        retrying: {type: boolean, description: 'Present and true if an execution of the job has a failed attempt and will be retried'}
        next_attempt_at: {type: string, format: date-time, description: 'While `retrying`: when the backoff ends. In the past while the attempt is in flight or held back'}
        attempts_made: {type: integer, format: int32, description: 'While `retrying`: the failed attempts of that execution'}
        attempts_limit: {type: integer, format: int32, description: 'While `retrying`: `max_attempts`, or more if 429 responses have added attempts'}
        consecutive_failures: {type: integer, format: int32, description: 'How many occurrences in a row have failed; left out when the last one hasn''t'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When it goes on by itself}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: '`fire_all`, `fire_last` or `skip`. What becomes of what is due meanwhile, if the pause named it'}
        reason: {type: string}
    DueInstants:
      type: object
      additionalProperties: true
      required: [job_id, time_zone, next]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        time_zone: {type: string, example: Europe/Berlin}
        next:
          type: array
          items: {$ref: '#/components/schemas/DueInstant'}
    DueInstant:
      type: object
      additionalProperties: true
      required: [scheduled_at, local_time]
      properties:
        scheduled_at: {type: string, format: date-time}
        local_time: {type: string, example: '2030-01-01T09:00:00.000+01:00'}
    Preview:
      type: object
      additionalProperties: true
      required: [job, next]
      properties:
        job: {type: object, description: The fields of a job that don't depend on its being stored}
        next: {type: array, items: {type: string, format: date-time}}
    JobResult:
      type: object
      additionalProperties: true
      required: [index, status]
      properties:
        index: {type: integer, format: int32}
        status: {type: integer, format: int32, description: '201 created, 200 answered before or a dry run, else that of the problem'}
        id: {type: string}
        next_due: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        problem: {$ref: '#/components/schemas/Problem'}
    BatchResult:
      type: object
      additionalProperties: true
      required: [results, created, existing, refused]
      properties:
        results:
          type: array
          items: {$ref: '#/components/schemas/JobResult'}
        created: {type: integer, format: int64}
        existing: {type: integer, format: int64}
        refused: {type: integer, format: int64}
    JobPage:
      type: object
      additionalProperties: true
      required: [jobs]
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/Job'}}
        total: {type: integer, format: int64, description: 'Only when nothing, or the status alone, is asked for'}
        matches: {type: integer, format: int64, description: 'With `count`: how many jobs match, dates aside; 10000 stands for more, too'}
        next_cursor: {type: string}
    Cancelled:
      type: object
      additionalProperties: true
      required: [job_id, status, created_at, updated_at, revision, paused]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        status: {type: string, x-extensible-enum: [cancelled, in_flight], description: '`cancelled` or `in_flight`. in_flight: a call had begun, and its outcome will be recorded'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When it goes on by itself}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: '`fire_all`, `fire_last` or `skip`. What becomes of what is due meanwhile, if the pause named it'}
        reason: {type: string}
    JobState:
      type: object
      additionalProperties: true
      required: [job_id, status, created_at, updated_at, revision, paused, attempts]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        status: {$ref: '#/components/schemas/Status'}
        next_due: {type: string, format: date-time}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When it goes on by itself}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: '`fire_all`, `fire_last` or `skip`. What becomes of what is due meanwhile, if the pause named it'}
        reason: {type: string}
        retrying: {type: boolean, description: 'Present and true if an execution of the job has a failed attempt and will be retried'}
        next_attempt_at: {type: string, format: date-time, description: 'While `retrying`: when the backoff ends. In the past while the attempt is in flight or held back'}
        attempts_made: {type: integer, format: int32, description: 'While `retrying`: the failed attempts of that execution'}
        attempts_limit: {type: integer, format: int32, description: 'While `retrying`: `max_attempts`, or more if 429 responses have added attempts'}
        attempts:
          type: integer
          format: int32
          description: |
            Attempts of the newest occurrence, which the next fields are about, too. One that a cancel ended says nothing of a job that has gone on since
        scheduled_at: {type: string, format: date-time}
        last_started_at: {type: string, format: date-time}
        last_ended_at: {type: string, format: date-time}
        outcome: {$ref: '#/components/schemas/Outcome'}
    Outcome: {type: string, x-extensible-enum: [completed, failed, timeout, cancelled, skipped, missed, unknown], description: '`completed`, `failed`, `timeout`, `cancelled`, `skipped`, `missed` or `unknown`'}
    ExecutionPage:
      type: object
      additionalProperties: true
      required: [job_id, executions]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        executions: {type: array, items: {$ref: '#/components/schemas/Execution'}}
        next_cursor: {type: string}
    SettledExecution:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, webhook_id, origin, attempts]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        scheduled_at: {type: string, format: date-time}
        webhook_id: {type: string}
        origin: {$ref: '#/components/schemas/Origin'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        reason: {type: string}
        attempts: {type: array, items: {$ref: '#/components/schemas/Attempt'}}
    SettledPage:
      type: object
      additionalProperties: true
      required: [executions]
      properties:
        executions:
          type: array
          items: {$ref: '#/components/schemas/SettledExecution'}
        next_cursor: {type: string}
    Redelivered:
      type: object
      additionalProperties: true
      required: [taken, left]
      properties:
        taken: {type: integer, format: int64, description: How many are tried again}
        left: {type: integer, format: int64, description: 'How many aren''t, because of what has become of them or of their job meanwhile'}
        dry_run: {type: boolean, description: Present and true if nothing was redelivered because the request was a dry run}
        next_cursor: {type: string, description: Where the next request goes on; missing at the end of the list}
    Backfilled:
      type: object
      additionalProperties: true
      required: [job_id, taken, left]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        taken: {type: integer, format: int64, description: How many instants are delivered}
        left: {type: integer, format: int64, description: How many instants of the schedule are left alone}
        next_from: {type: string, format: date-time, description: The first instant that was too many for one request}
        first: {type: array, items: {type: string, format: date-time}, description: 'Of a dry run: the first 100 instants that would be delivered'}
    Origin:
      type: string
      x-extensible-enum: [scheduled, triggered, backfilled, redelivered]
      description: |
        Where an occurrence comes from: `scheduled`, `triggered` or `backfilled`; `redelivered` once it had an outcome and was to be tried
        again
    PauseRequest:
      type: object
      additionalProperties: false
      properties:
        until:
          type: string
          x-also-accepts: {type: number}
          description: 'An instant, or a duration from now on, after which it goes on by itself; default: it doesn''t'
        misfire_policy: {type: string, enum: [fire_all, fire_last, skip], description: 'As in `/resume`, which may still name another'}
        reason: {type: string, maxLength: 500}
    ResumeRequest:
      type: object
      additionalProperties: false
      properties:
        misfire_policy:
          type: string
          enum: [fire_all, fire_last, skip]
          description: |
            What becomes of what was due during the pause: all of it is delivered, or the last, or all of it is recorded as missed. Default: what the
            pause named; else `skip`, and `fire_all` for a one-time job
        reason: {type: string, maxLength: 500}
    TriggerRequest:
      type: object
      additionalProperties: false
      properties:
        overlap_policy:
          type: string
          enum: [skip, allow, queue, replace]
          description: For this occurrence, in place of the job's
        reason: {type: string, maxLength: 500, description: Kept with the execution}
    BackfillRequest:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: 'Up to this instant, without it; default: now'}
        overlap_policy: {type: string, enum: [queue, allow], description: 'One after the other, or many at once; default: as the job has it'}
        include_completed: {type: boolean, description: Also what was delivered before}
        reason: {type: string, maxLength: 500, description: Kept with the executions}
    Deliveries:
      type: object
      additionalProperties: true
      required: [paused]
      properties:
        paused: {type: boolean}
        paused_at: {type: string, format: date-time}
        reason: {type: string}
    ReasonRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 500}
    Placed:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, webhook_id, origin]
      properties:
        retry_pending: {type: boolean, description: 'Present and true if a one-time job was triggered while it waits for a retry, which will be delivered as well'}
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        scheduled_at: {type: string, format: date-time}
        webhook_id: {type: string}
        origin: {$ref: '#/components/schemas/Origin'}
    QueueRate:
      type: object
      additionalProperties: true
      description: So many starts in a time, spread evenly over it; without it as fast as can be
      required: [starts, per]
      properties:
        starts: {type: integer, format: int32, description: 1 to 1000000}
        per: {type: string, description: 1 s to 7 days, example: 1m}
    NoticeRule:
      type: object
      additionalProperties: true
      description: Who is told how jobs end. A request may also have the address alone, as a string
      properties:
        url: {type: string, description: 'Gets the notices. `none`: nobody is told, whatever the queue or the installation says. Left out: as these have it'}
        after: {type: integer, format: int32, description: 'Only in `on_failure`: how many occurrences of a recurring job fail in a row before somebody is told, 1 to 1000; default: 1'}
    QueueRequest:
      type: object
      properties:
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Calls under way at once; without it there is no limit}
        key_concurrency: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Jobs with the same concurrency_key that run at once; default: 1'}
        signing_secret: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$', description: 'The name of the secret that signs the calls of its jobs that name none'}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        paused: {type: boolean, description: 'Left out, it stays as it is'}
        name: {type: string, description: That in the path}
    QueueSettings:
      type: object
      additionalProperties: true
      required: [name, key_concurrency, paused]
      properties:
        name: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32}
        key_concurrency: {type: integer, format: int32}
        signing_secret: {type: string}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        paused: {type: boolean}
        reason: {type: string}
    Queue:
      type: object
      additionalProperties: true
      required: [name, key_concurrency, paused, waiting]
      properties:
        name: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32}
        key_concurrency: {type: integer, format: int32}
        signing_secret: {type: string}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        paused: {type: boolean}
        reason: {type: string}
        waiting: {type: integer, format: int64, description: 'Occurrences that are due and wait for the queue or their key; counted up to 100 000'}
        waiting_since:
          type: string
          format: date-time
          description: |
            Since when the first of them has been waiting; left out when nobody waits. With priorities, another may have waited for up to 90 s longer
        held_until:
          type: string
          format: date-time
          description: Nothing of the queue starts before, because a receiver asked for it by `Retry-After`; resuming the queue ends it
        in_flight: {type: integer, format: int64, description: 'Attempts that have their turn; left out for a queue without limits, whose calls nobody counts'}
    SecretRequest:
      type: object
      additionalProperties: false
      required: [value]
      properties:
        value: {type: string, maxLength: 4096, description: 'Visible ASCII characters; to sign calls: `whsec_` and base64'}
        overlap: {type: string, description: 'How long earlier values may still sign calls, at most 30 days. If omitted, a new value ends them immediately, and an unchanged value keeps them'}
    Secret:
      type: object
      additionalProperties: true
      required: [name, created_at, updated_at]
      properties:
        name: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        previous_valid_until: {type: string, format: date-time, description: Until then the value before signs calls as well}
    AuditResult: {type: string, x-extensible-enum: [done, unauthorized, forbidden], description: '`done`, `unauthorized` or `forbidden`'}
    AuditRecord:
      type: object
      additionalProperties: true
      required: [number, at, actor, address, action, result, count, hash]
      properties:
        number: {type: integer, format: int64}
        at: {type: string, format: date-time}
        actor: {type: string, description: 'The name of a key, `administrator` or `anyone`'}
        key: {type: string, description: The id of the key}
        address: {type: string, description: Where the request came from}
        action: {type: string, example: 'DELETE /jobs/{id}'}
        subject: {type: string, description: What the request was about}
        result: {$ref: '#/components/schemas/AuditResult'}
        count: {type: integer, format: int64, description: 'How many things were changed, or how many such requests were refused'}
        hash: {type: string, description: 'SHA-256 over the hash of the record before and this one'}
    AuditPage:
      type: object
      additionalProperties: true
      required: [records]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/AuditRecord'}}
        next_cursor: {type: string}
    Activity:
      type: object
      additionalProperties: true
      required: [since, minutes, hosts]
      properties:
        since: {type: string, format: date-time, description: 'An hour ago, or when the node was started'}
        minutes:
          type: array
          description: Those in which there were calls
          items: {$ref: '#/components/schemas/ActivityMinute'}
        hosts:
          type: array
          description: The 20 that were called most
          items: {$ref: '#/components/schemas/ActivityHost'}
    ActivityMinute:
      type: object
      additionalProperties: true
      required: [at, calls, failed, lateness_p50_ms, lateness_p99_ms]
      properties:
        at: {type: string, format: date-time}
        calls: {type: integer, format: int64}
        failed: {type: integer, format: int64}
        lateness_p50_ms: {type: integer, format: int64, description: 'Half of the calls started less late than this; a power of two'}
        lateness_p99_ms: {type: integer, format: int64, description: The same for 99 of 100}
    ActivityHost:
      type: object
      additionalProperties: true
      required: [host, calls, failed, response_time_ms]
      properties:
        host: {type: string, description: 'Empty: all others'}
        calls: {type: integer, format: int64}
        failed: {type: integer, format: int64}
        response_time_ms: {type: integer, format: int64, description: On average}
        last_error: {type: string}
    SlotLoad:
      type: object
      additionalProperties: true
      required: [start, end, entries]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        entries: {type: integer, format: int64}
    SlotLoads:
      type: object
      additionalProperties: true
      required: [slots]
      properties:
        slots:
          type: array
          items: {$ref: '#/components/schemas/SlotLoad'}
    Timeline:
      type: object
      additionalProperties: true
      required: [from, step_ms, runs, frequent, complete]
      properties:
        from: {type: string, format: date-time}
        step_ms: {type: integer, format: int64}
        runs: {type: array, items: {type: integer, format: int64}, description: Without those of frequent jobs}
        frequent: {type: array, items: {type: integer, format: int64}, description: 'Those of jobs that are due in most of the parts'}
        complete: {type: boolean, description: 'false: there are more recurring jobs than could be counted'}
    BulkRequest:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [pause, resume, trigger, retry, cancel, delete, move]}
        reason: {type: string, maxLength: 500}
        by: {type: string, description: 'With `move`, for one-time jobs: how much later, or earlier with a minus sign', example: 1h}
        ids:
          type: array
          maxItems: 1000
          description: The jobs to change. Can't be combined with a filter, `cursor` or `limit`
          items: {type: string}
    Refusal:
      type: object
      additionalProperties: true
      required: [job_id, detail]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        detail: {type: string}
    BulkResult:
      type: object
      additionalProperties: true
      required: [done, refused, refusals]
      properties:
        done: {type: integer, format: int64}
        refused: {type: integer, format: int64}
        refusals:
          type: array
          description: The first 20
          items: {$ref: '#/components/schemas/Refusal'}
        dry_run: {type: boolean, description: Present and true if no job was changed because the request was a dry run}
        job_ids: {type: array, items: {type: string}, description: 'In a dry run: the first 20 jobs that the action would apply to'}
        next_cursor: {type: string, description: 'There are more: ask again with it'}
    SigningKey:
      type: object
      additionalProperties: true
      description: A JSON Web Key (RFC 7517)
      required: [kty, kid, alg, use]
      properties:
        kty: {type: string, example: OKP}
        kid: {type: string}
        alg: {type: string, example: EdDSA}
        use: {type: string, example: sig}
        crv: {type: string, description: 'Of a key for EdDSA, as `x`', example: Ed25519}
        x: {type: string}
        n: {type: string, description: 'Of an RSA key, as `e`'}
        e: {type: string}
    SigningKeys:
      type: object
      additionalProperties: true
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: '#/components/schemas/SigningKey'}}
    OpenIdConfiguration:
      type: object
      additionalProperties: true
      required: [issuer, jwks_uri]
      properties:
        issuer: {type: string}
        jwks_uri: {type: string}
    NamespaceName: {type: string, pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$'}
    NamespaceRequest:
      type: object
      additionalProperties: false
      properties:
        max_jobs: {type: integer, format: int64, minimum: 1, description: How many jobs it may have}
        max_bytes: {type: integer, format: int64, minimum: 1, maximum: 1125899906842624, description: 'The limit for the bytes of its jobs, history, calendars, secrets, queues and keys'}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 1000, description: How many of its calls are under way at once}
    NamespaceSettings:
      type: object
      additionalProperties: true
      required: [name, created_at, updated_at]
      properties:
        name: {type: string}
        max_jobs: {type: integer, format: int64, description: How many jobs it may have}
        max_bytes: {type: integer, format: int64, description: The limit for its stored bytes}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: How many of its calls are under way at once}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    Namespace:
      type: object
      additionalProperties: true
      required: [name, jobs]
      properties:
        name: {type: string}
        max_jobs: {type: integer, format: int64, description: How many jobs it may have}
        max_bytes: {type: integer, format: int64, description: The limit for its stored bytes}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: How many of its calls are under way at once}
        jobs: {type: integer, format: int64, description: How many jobs it has}
        bytes: {type: integer, format: int64, description: The bytes that count toward max_bytes}
        bytes_by_kind:
          type: object
          description: The same for jobs, history, calendars, secrets, queues and keys
          additionalProperties: {type: integer, format: int64}
        deleting: {type: boolean, description: 'True while it is being removed, else left out'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    NamespacePage:
      type: object
      additionalProperties: true
      required: [namespaces]
      properties:
        namespaces: {type: array, items: {$ref: '#/components/schemas/Namespace'}}
        next_cursor: {type: string}
    Deletion:
      type: object
      additionalProperties: true
      required: [name, deleting]
      properties:
        name: {type: string}
        deleting: {type: boolean}
    SecretPage:
      type: object
      additionalProperties: true
      required: [secrets]
      properties:
        secrets: {type: array, items: {$ref: '#/components/schemas/Secret'}}
        next_cursor: {type: string}
    KeyRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, maxLength: 200, description: What the key is for}
        scopes:
          type: array
          minItems: 1
          maxItems: 4
          items: {$ref: '#/components/schemas/Scope'}
        role: {type: string, enum: [admin, editor, operator, viewer], description: 'In place of `scopes`: a name for those that mostly go together'}
        queues: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/JobId'}, description: 'It covers jobs in these queues only; without it, jobs in any queue or none'}
        labels: {type: object, maxProperties: 32, additionalProperties: {type: string, maxLength: 256}, description: 'It covers jobs with all of these labels only'}
        namespaces:
          type: array
          maxItems: 100
          items: {type: string}
          description: |
            Where it counts; `*`: everywhere. Without: in `default`, and everywhere for `admin`. Of a key that is asked for in a namespace, that alone
        expires_at: {type: string, format: date-time, description: 'From when on it is refused; without it never'}
    Scope: {type: string, x-extensible-enum: [read, write, trigger, admin], description: '`read`, `write`, `trigger` or `admin`. `trigger` is for deliveries beside the schedule; `admin` for everything'}
    Key:
      type: object
      additionalProperties: true
      required: [id, name, prefix, scopes, queues, labels, created_at]
      properties:
        id: {type: string}
        name: {type: string}
        prefix: {type: string, description: 'With what clients send begins, to find it in their settings'}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        queues: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        namespaces: {type: array, items: {type: string}, description: 'Left out: it names none'}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_at: {type: string, format: date-time, description: 'To the hour, roughly; absent before the first use'}
        previous_valid_until: {type: string, format: date-time, description: 'After a rotation: until then clients may send what they sent before'}
    IssuedKey:
      type: object
      additionalProperties: true
      required: [key, id, name, prefix, scopes, queues, labels, created_at]
      properties:
        key: {type: string, description: 'What clients send: `Authorization: Bearer sdb_…`'}
        id: {type: string}
        name: {type: string}
        prefix: {type: string, description: 'With what clients send begins, to find it in their settings'}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        queues: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        namespaces: {type: array, items: {type: string}, description: 'Left out: it names none'}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_at: {type: string, format: date-time, description: 'To the hour, roughly; absent before the first use'}
        previous_valid_until: {type: string, format: date-time, description: 'After a rotation: until then clients may send what they sent before'}
    RotationRequest:
      type: object
      additionalProperties: false
      properties:
        overlap: {type: string, description: 'For how long what was sent before is still taken, at most 30 days; `PT0S`: no longer. Default: `P1D`'}
    SignInRequest:
      type: object
      description: 'Either `key`, or the other four: what the identity provider sent back with the browser'
      additionalProperties: false
      properties:
        key: {type: string, description: An API key}
        code: {type: string}
        state: {type: string}
        memory: {type: string, description: What `POST /session/sign-in` answered}
        return_url: {type: string, format: uri, description: The same as there}
    BeginSignInRequest:
      type: object
      additionalProperties: false
      required: [return_url]
      properties:
        return_url: {type: string, format: uri, description: 'The address of the dashboard, as the identity provider knows it'}
    BegunSignIn:
      type: object
      additionalProperties: true
      required: [url, memory]
      properties:
        url: {type: string, format: uri}
        memory: {type: string, description: 'To be kept in the browser, and shown to nobody else'}
    IdentityProvider:
      type: object
      description: Who signs people in. Programs send its tokens as they send API keys
      additionalProperties: true
      required: [issuer, client_id]
      properties:
        issuer: {type: string, format: uri}
        client_id: {type: string, description: By which it knows this cluster}
    Session:
      type: object
      additionalProperties: true
      required: [node_id, version, auth, signed_in]
      properties:
        node_id: {type: string}
        version: {type: string}
        auth: {type: string, x-extensible-enum: ['off', optional, required], description: '`off`, `optional` or `required`'}
        identity_provider: {$ref: '#/components/schemas/IdentityProvider'}
        signed_in: {type: boolean}
        name: {type: string, description: The name of the key or of the person}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}, description: 'Left out: sign in first'}
        bound: {type: boolean, description: Whether the key covers some jobs only}
        namespaces: {type: array, items: {type: string}, description: 'Where it counts; `*`: everywhere'}
        sees_cluster: {type: boolean, description: 'Whether it allows what concerns all namespaces, such as `/activity` and `/timeline`'}
        manages_cluster: {type: boolean, description: 'Whether it allows to change nodes and namespaces'}
    KeyPage:
      type: object
      additionalProperties: true
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: '#/components/schemas/Key'}}
        next_cursor: {type: string}
    QueuePage:
      type: object
      additionalProperties: true
      required: [queues]
      properties:
        queues: {type: array, items: {$ref: '#/components/schemas/Queue'}}
        next_cursor: {type: string}
    Execution:
      type: object
      additionalProperties: true
      required: [scheduled_at, webhook_id, origin, attempts]
      properties:
        scheduled_at: {type: string, format: date-time}
        webhook_id: {type: string}
        origin: {$ref: '#/components/schemas/Origin'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        reason: {type: string}
        attempts: {type: array, items: {$ref: '#/components/schemas/Attempt'}}
    Explanation:
      type: object
      description: When the job isn't due then, `before` and `after` are the due instants around it
      additionalProperties: true
      required: [job_id, at, local_time, verdict, summary, reasons]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        at: {type: string, format: date-time}
        local_time: {type: string, description: The same in the time zone of the job}
        verdict:
          type: string
          x-extensible-enum: [ran, failed, open, will_run, will_not_run, did_not_run, not_due, unknown]
          description: |
            `ran`, `failed`, `will_run`, `will_not_run`, `did_not_run`, `not_due`; `open`: its time has come, and it has no outcome yet;
            `unknown`: nobody can tell, or not any more
        summary: {type: string, description: All of it in a sentence}
        due: {type: boolean, description: 'Whether the job, as it is now, is due then; absent when this node can''t tell'}
        reasons:
          type: array
          description: From the schedule to what became of the occurrence
          items: {$ref: '#/components/schemas/ExplanationReason'}
        before: {$ref: '#/components/schemas/DueInstant'}
        after: {$ref: '#/components/schemas/DueInstant'}
        execution: {$ref: '#/components/schemas/Execution'}
    ExplanationReason:
      type: object
      additionalProperties: true
      required: [code, text, parameters]
      properties:
        code:
          type: string
          x-extensible-enum: [schedule, field, interval, rule, timestamp, clock_forward, clock_back, start, end, excluded, max_occurrences,
                              zone_unknown, jitter, requested, earlier_schedule, attempt, outcome, queue,
                              concurrency_key, overlap, misfire, cancelled, paused, deliveries_paused, over, uncertain, retry,
                              grant, under_way, scheduled, ahead, reckoned_otherwise, creation, no_record]
          description: |
            One of `schedule`, `field`, `interval`, `rule`, `timestamp`, `clock_forward`, `clock_back`, `start`, `end`,
            `excluded`, `max_occurrences`, `zone_unknown`, `jitter`, `requested`, `earlier_schedule`, `attempt`, `outcome`,
            `queue`, `concurrency_key`, `overlap`, `misfire`, `cancelled`, `paused`, `deliveries_paused`, `over`, `uncertain`,
            `retry`, `grant`, `under_way`, `scheduled`, `ahead`, `reckoned_otherwise`, `creation`, `no_record`
        text: {type: string}
        parameters: {type: object, description: 'The same for programs: text, numbers, instants'}
    SimulationRequest:
      allOf:
        - {$ref: '#/components/schemas/JobRequest'}
        - type: object
          required: [to]
          properties:
            from: {type: string, format: date-time, description: 'When the job is created; default: now'}
            to: {type: string, format: date-time, description: At most 3660 days after `from`}
            outages:
              type: array
              maxItems: 100
              description: Spans in which no node works, in order
              items: {$ref: '#/components/schemas/SimulatedOutage'}
            receiver: {$ref: '#/components/schemas/SimulatedReceiver'}
            queue_limits: {$ref: '#/components/schemas/QueueRequest'}
    SimulatedOutage:
      type: object
      required: [from, to]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
    SimulatedReceiver:
      type: object
      properties:
        response_time: {type: string, description: 'Default: 100ms'}
        status: {type: integer, format: int32, minimum: 200, maximum: 599, description: 'Default: 200'}
        failures: {type: integer, format: int32, minimum: 0, maximum: 10000, description: How many calls are answered with 503 first}
    Simulation:
      type: object
      additionalProperties: true
      required: [job, from, until, end, occurrences]
      properties:
        job: {type: object, description: The job as it would be stored at the end}
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: Up to when it was played}
        end:
          type: string
          x-extensible-enum: [complete, over, most_occurrences, most_calls, time]
          description: |
            `complete`, or `over`: the job has ended; or a limit was reached: `most_occurrences`, `most_calls` or `time`
        shared_with_others:
          type: array
          items: {type: string, x-extensible-enum: [queue, concurrency_key], description: '`queue` or `concurrency_key`'}
          description: Where other jobs take places as well. They weren't played, so the job may start later than this says
        occurrences:
          type: array
          items: {$ref: '#/components/schemas/SimulatedOccurrence'}
    SimulatedOccurrence:
      type: object
      additionalProperties: true
      required: [scheduled_at, local_time, called_at]
      properties:
        scheduled_at: {type: string, format: date-time}
        local_time: {type: string}
        called_at: {type: array, items: {type: string, format: date-time}, description: Also calls of a node that stopped amid them}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        reason: {type: string}
    ZoneImpact:
      type: object
      additionalProperties: true
      required: [zone_data, jobs]
      properties:
        zone_data: {type: string, description: The version of this node's time-zone data, example: 2026a}
        jobs:
          type: array
          items: {$ref: '#/components/schemas/ZoneImpactJob'}
        next_cursor: {type: string}
    ZoneImpactJob:
      type: object
      description: |
        `next_due` is as it is stored, and `due_here` as this node reckons: absent when the job is never due again or the zone isn't known
      additionalProperties: true
      required: [job_id, status, time_zone, zone_known]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Left out in the default namespace}
        status: {$ref: '#/components/schemas/Status'}
        time_zone: {type: string}
        zone_known: {type: boolean, description: Whether this node's data has the zone}
        reckoned_by: {type: string, description: The version of the data by which `next_due` was reckoned; absent when that wasn't noted}
        next_due: {$ref: '#/components/schemas/DueInstant'}
        due_here: {$ref: '#/components/schemas/DueInstant'}
        rescheduled: {type: boolean, description: 'Only after `apply`: false when its time had come, or the zone isn''t known'}
    Attempt:
      type: object
      additionalProperties: true
      required: [attempt, node_id, fence, started_at, ended_at, lateness_ms, response_time_ms]
      properties:
        attempt: {type: integer, format: int32}
        node_id: {type: string}
        fence: {type: integer, format: int64}
        started_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time}
        lateness_ms: {type: integer, format: int64, description: From the instant at which it was to start until it did}
        queued_ms: {type: integer, format: int64, description: How long it had waited before that instant for its queue or its concurrency_key}
        http_status: {type: integer, format: int32}
        retry_after_ms: {type: integer, format: int64, description: What the receiver asked for by `Retry-After`}
        response_time_ms: {type: integer, format: int64}
        response_excerpt: {type: string}
        error_type: {type: string, x-extensible-enum: [timeout, connection_error, dns_error, tls_error, http_error, blocked, cancelled, unknown], description: '`timeout`, `connection_error`, `dns_error`, `tls_error`, `http_error`, `blocked`, `cancelled` or `unknown`'}
        error_message: {type: string}
    Probe:
      type: object
      additionalProperties: true
      required: [status, checks]
      properties:
        status: {type: string, x-extensible-enum: [ok, unhealthy], description: '`ok` or `unhealthy`'}
        checks: {type: object, additionalProperties: {type: boolean}}
    Health:
      type: object
      additionalProperties: true
      required: [status, node_id, version]
      properties:
        status: {type: string, x-extensible-enum: [ok, degraded, unhealthy], description: '`ok`, `degraded` or `unhealthy`'}
        node_id: {type: string}
        version: {type: string}
        waiting_for: {type: string, description: What this node waits for before it belongs to a cluster}
        role: {$ref: '#/components/schemas/Role'}
        leader: {type: string, description: The name of the node that leads}
        trouble: {type: string}
        jobs: {type: object, description: How many have each status, additionalProperties: {type: integer, format: int64}}
        executions: {$ref: '#/components/schemas/HealthExecutions'}
        storage: {$ref: '#/components/schemas/HealthStorage'}
    Role: {type: string, x-extensible-enum: [leader, follower, candidate, listener, none], description: '`leader`, `follower`, `candidate`, `listener` or `none`'}
    HealthExecutions:
      type: object
      additionalProperties: true
      required: [in_flight, buffered]
      properties:
        in_flight: {type: integer, format: int64}
        buffered: {type: integer, format: int64}
        oldest_due: {type: string, format: date-time}
    HealthStorage:
      type: object
      additionalProperties: true
      required: [bytes]
      properties:
        bytes: {type: integer, format: int64}
    Cluster:
      type: object
      additionalProperties: true
      required: [node_id, peer_id, is_leader, raft_state, term, commit_index, applied_index, servers, job_count, zone_data]
      properties:
        zone_data: {type: string, description: The version of this node's time-zone data, example: 2026a}
        node_id: {type: string}
        peer_id: {type: string, description: Of this node and its disk}
        is_leader: {type: boolean}
        leader: {type: string}
        raft_state: {$ref: '#/components/schemas/Role'}
        term: {type: integer, format: int64}
        commit_index: {type: integer, format: int64, description: 'How far the log is committed, as the leader told this node last'}
        applied_index: {type: integer, format: int64}
        servers:
          type: array
          items: {$ref: '#/components/schemas/ClusterMember'}
        job_count: {type: integer, format: int64}
        content: {$ref: '#/components/schemas/ContentDigest'}
    ClusterMember:
      type: object
      additionalProperties: true
      required: [id, peer_id, address, role]
      properties:
        id: {type: string, description: The name of the node}
        peer_id: {type: string}
        address: {type: string, description: Of its log}
        http_address: {type: string, description: Of its API}
        role: {$ref: '#/components/schemas/Role'}
        match_index: {type: integer, format: int64}
        last_contact: {type: string, example: PT30S}
    ContentDigest:
      type: object
      additionalProperties: true
      description: The newest digest of this node's content; the same on every node at the same index
      required: [index, hash]
      properties:
        index: {type: integer, format: int64}
        hash: {type: string}
    LeaderRequest:
      type: object
      additionalProperties: false
      properties:
        node_id: {type: string, description: "Who is to lead, by name or peer id; left out: whoever is fit"}
    HandedOver:
      type: object
      additionalProperties: true
      properties:
        leader: {type: string, description: The name of the node that leads}
    NodeIdentity:
      type: object
      additionalProperties: true
      required: [peer_id, node_id, raft_address, http_address, cluster_name, slot_gap, stage, members, time, log_format]
      properties:
        peer_id: {type: string}
        node_id: {type: string}
        raft_address: {type: string}
        http_address: {type: string}
        cluster_name: {type: string}
        cluster_id: {type: string, format: uuid, description: Absent while the node belongs to no cluster}
        slot_gap: {type: string, example: PT30S}
        stage: {type: string, x-extensible-enum: [forming, member, removed], description: '`forming`, `member` or `removed`'}
        endorses: {type: string, description: The peer id of the founder that this node supports}
        leader: {type: string, description: The HTTP address of the leader}
        members: {type: array, items: {type: string}}
        time: {type: string, format: date-time}
        log_format: {type: integer, format: int32, description: The newest format of the log that the node reads; older versions don't tell it}
    JoinRequest:
      type: object
      additionalProperties: false
      required: [peer_id, raft_address, http_address, cluster_name, cluster_id, slot_gap]
      properties:
        peer_id: {type: string}
        raft_address: {type: string}
        http_address: {type: string}
        cluster_name: {type: string}
        cluster_id: {type: string, format: uuid}
        slot_gap: {type: string, description: ISO 8601 or `1h30m`, example: 30s}
    Joined:
      type: object
      additionalProperties: true
      properties:
        status: {type: string, example: member}
    Problem:
      type: object
      additionalProperties: true
      required: [type, title, status, detail]
      properties:
        type:
          type: string
          x-extensible-enum:
            - /problems/invalid-request
            - /problems/unauthorized
            - /problems/forbidden
            - /problems/not-found
            - /problems/method-not-allowed
            - /problems/conflict
            - /problems/precondition-failed
            - /problems/too-large
            - /problems/unsupported-media-type
            - /problems/key-reused
            - /problems/limited
            - /problems/internal
            - /problems/unavailable
            - /problems/not-upgraded
            - /problems/capacity
          description: |
            One of `/problems/invalid-request`, `/problems/unauthorized`, `/problems/forbidden`, `/problems/not-found`,
            `/problems/method-not-allowed`, `/problems/conflict`, `/problems/precondition-failed`, `/problems/too-large`,
            `/problems/unsupported-media-type`, `/problems/key-reused`, `/problems/limited`, `/problems/internal`, `/problems/unavailable`,
            `/problems/not-upgraded`, `/problems/capacity`
        title: {type: string}
        status: {type: integer, format: int32}
        detail: {type: string}
        instance: {type: string}
        errors:
          type: array
          items: {$ref: '#/components/schemas/ProblemError'}
      example:
        type: /problems/invalid-request
        title: The request is not valid
        status: 400
        detail: /webhook_url is required of a job in a queue
        instance: /jobs
        errors:
          - {pointer: /webhook_url, detail: is required of a job in a queue}
    ProblemError:
      type: object
      additionalProperties: true
      required: [pointer, detail]
      properties:
        pointer: {type: string, description: 'JSON Pointer into the body, or `?name` of a parameter'}
        detail: {type: string}
