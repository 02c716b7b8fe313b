openapi: 3.1.0
info:
  title: Scheduled-DB
  version: 1.5.0
  description: |
    A replicated job scheduler for webhooks and workers.

    **Routing and consistency.** Any node accepts any request, and forwards writes to the leader. Every response has the
    header `Scheduled-Db-Index`. If you send that value back in the same header, the node waits until it has applied the
    log up to that index, and responds with 503 if that takes more than 5 s. The response header `Scheduled-Db-Leader`
    is `true` if the node is the leader and a majority has recently confirmed that, and otherwise `false`.

    **Formats.** JSON is compact and in UTF-8. Responses give times in RFC 3339 with milliseconds and `Z`, and durations
    in ISO 8601. Requests can also use any UTC offset, Unix time in seconds (as a number or a string), and durations
    such as `30s`, `5m`, `1h30m` and `2d`. Times are rounded up to whole milliseconds. Other common notations for times,
    durations and numbers are accepted if they are unambiguous. A null field counts as omitted, except for `payload` and
    in a merge patch. Request bodies can be compressed with `Content-Encoding: gzip`. `Location` and `Link` contain
    paths, or absolute URLs behind a proxy that forwards its own address.

    **Validation.** The whole request is rejected if it has an unknown field or parameter, a duplicate name, a wrong
    type, more than 32 levels of nesting, or a parameter without a value. Only `dry_run` and `atomic` can appear without
    a value, which means true.

    **Warnings.** A successful response has `Warning` headers of the form `299 - "text"` if the request probably won't
    have the intended effect, for example because a job is cancelled or a queue is unknown. The texts are for people,
    and can change.

    **Compatibility.** Later releases may add response fields, and add values to fields whose values are listed here.
    Clients must ignore what they don't recognize.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
servers:
  - url: /
  - url: /namespaces/{namespace}
    description: |
      The jobs, queues, calendars, secrets and keys of one namespace. Returns 404 if the namespace doesn't exist.
      Requests without this prefix use `default`. In list requests, the namespace `-` selects all namespaces
    variables:
      namespace: {default: default}
security: [{}, {apiKey: []}]
tags:
  - name: jobs
  - name: queues
  - name: leases
  - name: notifications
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
      description: |
        With the header `Prefer: return=minimal`, the response is a `JobReceipt` instead of the whole job. Generated
        clients expect a `Job`, so they shouldn't send that header.
      parameters:
        - name: dry_run
          in: query
          description: |
            Return a `Preview` of the job without storing it. Generated clients expect a `Job` here, so they should use
            `createJobs` or `simulateJob` instead
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/paused'}
        - name: Idempotency-Key
          in: header
          description: |
            Makes the request safe to retry. A structured-field string, with or without its quotes. Valid for 24 hours,
            across failovers
          schema: {type: string, minLength: 1, maxLength: 255}
        - name: traceparent
          in: header
          description: |
            W3C Trace Context, accepted on every client request. If tracing is enabled, the request continues the
            caller's trace, and the job's deliveries link to it. An invalid value is ignored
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
                summary: A job without a receiver, which completes at its scheduled time
                value: {timestamp: '2030-01-01T00:00:00Z', payload: {reminder: renew}}
              rule:
                value: {rrule: 'FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;BYHOUR=18;BYMINUTE=0;BYSECOND=0', time_zone: Europe/Madrid, webhook_url: 'https://example.com/close'}
      responses:
        '200':
          description: The request is a repeat or a duplicate (returns the job's current state), or a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
              x-dry-run: Preview
              x-minimal: JobReceipt
        '201':
          description: The job was created
          headers:
            Location: {schema: {type: string}, example: /jobs/report}
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
              x-minimal: JobReceipt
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
      callbacks:
        call:
          '{$request.body#/webhook_url}':
            post:
              summary: The call of an attempt
              description: A job can choose another method with `webhook_method`, and another body with `webhook_body`.
              parameters:
                - {name: webhook-id, in: header, required: true, description: Identifies the execution across retries, schema: {type: string}}
                - {name: webhook-timestamp, in: header, required: true, description: When the call was sent as Unix time in seconds, schema: {type: integer, format: int64}}
                - {name: webhook-signature, in: header, description: Standard Webhooks signatures if calls are signed, schema: {type: string}}
                - {name: Idempotency-Key, in: header, required: true, description: The `webhook-id` in quotes, schema: {type: string}}
                - {name: Scheduled-Time, in: header, required: true, schema: {type: string, format: date-time}}
                - {name: Scheduled-Moved-From, in: header, description: 'The excluded time that `exclude_policy` has moved to `Scheduled-Time`', schema: {type: string, format: date-time}}
                - {name: Scheduled-Attempt, in: header, required: true, schema: {type: integer, format: int32}}
                - {name: Scheduled-Fence, in: header, required: true, description: The fencing token, schema: {type: integer, format: int64}}
                - {name: Scheduled-Lease, in: header, description: 'With `completion: callback`, the URL of the lease', schema: {type: string}}
              requestBody:
                content:
                  application/json:
                    schema: {$ref: '#/components/schemas/Envelope'}
              responses:
                '2XX': {description: 'The execution is completed. With `completion: callback`, 202 opens a lease instead'}
                default: {description: The attempt failed. The job's `retry` decides whether another follows}
        notification:
          '{$request.body#/on_failure/url}':
            post:
              summary: A notification in the format `cloudevents`
              description: The URL of `on_success` gets the same request, with the event `completed`.
              parameters:
                - {name: webhook-id, in: header, required: true, description: Identifies the notification across retries, schema: {type: string}}
                - {name: webhook-timestamp, in: header, required: true, schema: {type: integer, format: int64}}
                - {name: webhook-signature, in: header, schema: {type: string}}
                - {name: ce-specversion, in: header, required: true, schema: {type: string}}
                - {name: ce-id, in: header, required: true, schema: {type: string}}
                - {name: ce-source, in: header, required: true, schema: {type: string}}
                - {name: ce-type, in: header, required: true, schema: {type: string}, example: io.scheduleddb.job.failed}
                - {name: ce-time, in: header, required: true, schema: {type: string, format: date-time}}
                - {name: ce-subject, in: header, description: The ID of the job, schema: {type: string}}
              requestBody:
                content:
                  application/json:
                    schema: {$ref: '#/components/schemas/Notification'}
              responses:
                '2XX': {description: The notification was delivered}
    get:
      tags: [jobs]
      operationId: listJobs
      summary: List jobs
      description: With `handler`, `payload` or `contains`, a page can be short or empty. The list ends when there is no `next_cursor`.
      parameters:
        - name: status
          in: query
          description: Only jobs with one of these statuses. Repeat the parameter, or separate values with commas
          schema: {type: array, items: {$ref: '#/components/schemas/Status'}}
        - name: type
          in: query
          schema: {type: string, enum: [one_time, recurring, unico, recurrente]}
        - {$ref: '#/components/parameters/parent'}
        - name: label
          in: query
          description: Only jobs with this label, as `key:value`. If repeated, a job must have all the labels
          schema: {type: array, items: {type: string}}
        - name: queue
          in: query
          schema: {type: string}
        - {name: q, in: query, description: 'Only jobs whose ID, name or URL contains this text, ignoring case', schema: {type: string}}
        - name: last_outcome
          in: query
          description: |
            Only jobs whose latest execution, ignoring skipped and cancelled ones, had one of these outcomes:
            `completed`, `failed`, `timeout`, `missed` or `unknown`. Repeat the parameter, or separate values with
            commas. For a one-time job, the outcome follows from its status
          schema: {type: array, items: {type: string}}
        - {name: retrying, in: query, description: Filter by whether an execution of the job has a failed attempt and will be retried, schema: {type: boolean}}
        - {name: after, in: query, description: Only the jobs that depend directly on the job with this ID, schema: {type: string}}
        - {name: health, in: query, description: 'Only jobs with this `health.status`. One-time and finished jobs match neither value', schema: {type: string, enum: [healthy, unhealthy]}}
        - name: sort
          in: query
          description: |
            `created`: oldest first. `-created`: newest first. `next_due`: earliest first, omitting jobs that have no
            next scheduled time. With `next_due`, a page can be short or empty and still have a `next_cursor`
          schema: {type: string, enum: [created, -created, next_due], default: created}
        - {name: due_from, in: query, description: Only jobs whose next scheduled time is at or after this time. Implies `sort=next_due`, schema: {type: string, format: date-time}}
        - {name: due_to, in: query, description: Only jobs whose next scheduled time is before this time, schema: {type: string, format: date-time}}
        - {name: count, in: query, description: 'Return the number of matching jobs as `matches`, up to 10000. The count ignores `due_from` and `due_to`', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      responses:
        '200':
          description: One page of results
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
      summary: Create up to 10,000 jobs
      description: |
        Unless `atomic` is set, each job is processed independently, and a rejected job doesn't affect the others. The
        whole body is read first, and is rejected if it isn't an array or is too large. It can be 32 times as large as a
        regular request body (32 MB by default), and each job as large as a regular body. Pointers in problems start
        with the zero-based index of the job; blank lines aren't counted. With an `Idempotency-Key`, repeating the batch
        returns the same jobs: stored jobs aren't created again, and rejected jobs are processed again.
      parameters:
        - name: atomic
          in: query
          description: |
            Store all jobs or none, in one log entry. Returns 413 if the entry would exceed 3080192 bytes; a small job
            takes about 250 with its payload
          schema: {type: boolean, default: false}
        - name: dry_run
          in: query
          description: Validate each job and return its first scheduled time, without storing anything
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/paused'}
        - name: separate
          in: query
          description: |
            For client libraries that combine concurrent calls. Send one object per line, with the fields `job` and
            `idempotency_key`. Each is processed like a single request with that key, and its result includes the job,
            unless the request has `Prefer: return=minimal`. The key is optional. At most 1,000 elements and 2 MB. The header
            `Scheduled-Traceparents` can list a `traceparent` or an empty item for each element, separated by commas
          schema: {type: boolean, default: false}
        - name: Idempotency-Key
          in: header
          description: Makes the whole batch safe to retry, as for a single job
          schema: {type: string, minLength: 1, maxLength: 255}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, minItems: 1, maxItems: 10000, items: {$ref: '#/components/schemas/JobRequest'}}
          application/x-ndjson:
            schema: {type: string, description: One job per line. Also accepted as `application/ndjson` or `application/jsonl`}
      responses:
        '200':
          description: A result for each job, in order. With `atomic`, this status means that the request is a repeat
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResult'}
        '201':
          description: All jobs of an atomic batch were created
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
  /jobs/confirm:
    post:
      tags: [jobs]
      operationId: confirmCreates
      summary: Confirm that creates from an outbox won't be repeated
      description: |
        An outbox sends a job whose ID it has generated with an `Idempotency-Key` that begins with `sdb-outbox.`, and
        confirms the key after it has committed the deletion of the row. Early purging then leaves no 30-day marker
        for that ID. Unknown keys and those of jobs that the API key doesn't cover are ignored, and so are all keys
        if `EARLY_HISTORY_PURGE` is `off`.

        After the prefix, a key has 25 hexadecimal digits: 11 for the time of the row in milliseconds, 7 that identify the
        writing process, and 7 that make it unique. A key is ignored if its job was created over an hour from that time.
        From 23 hours after it, a create gets 409 if its key and ID are unknown, and its process has confirmed that row or
        a later one of the same six hours. The row may then have returned with a restored database.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfirmRequest'}
      responses:
        '204':
          description: The keys were confirmed
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/test:
    post:
      tags: [jobs]
      operationId: testJob
      summary: Make a job's call once, without storing the job
      description: |
        Validates the job like `POST /jobs`, except that the schedule is optional, and makes one real call from this
        node, with a timeout of at most 30 seconds. Responds with 200 even if the call fails, and with 409 while
        deliveries are paused.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
      responses:
        '200':
          description: The result of the call
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestCall'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /job-schema:
    get:
      tags: [jobs]
      operationId: getJobSchema
      summary: Describe the fields of a job
      description: Lists the type, limits, default and description of each field, for programs that build forms.
      responses:
        '200':
          description: The fields
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobSchema'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/bulk:
    post:
      tags: [jobs]
      operationId: changeJobs
      summary: Apply one action to many jobs
      description: |
        Select the jobs with at least one filter parameter, or list them as `ids` in the body. Each job is changed independently: a job
        that can't be changed is reported in `refusals` and doesn't affect the others. The node logs a `bulk-action` event.
        With `reassign`, a filter without `status` leaves out completed and cancelled jobs. A filter selects notification
        jobs only if it has one of their labels, such as `notice:true`. With `resume`, a filter restarts cancelled
        recurring jobs only if its `status` includes `cancelled`.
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
        - {$ref: '#/components/parameters/parent'}
        - name: label
          in: query
          schema: {type: array, items: {type: string}}
        - name: queue
          in: query
          schema: {type: string}
        - {name: q, in: query, schema: {type: string}}
        - {name: last_outcome, in: query, schema: {type: array, items: {type: string}}}
        - {name: retrying, in: query, schema: {type: boolean}}
        - {name: after, in: query, schema: {type: string}}
        - {name: health, in: query, schema: {type: string, enum: [healthy, unhealthy]}}
        - {$ref: '#/components/parameters/cursor'}
        - {name: limit, in: query, description: The maximum number of jobs to change, schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1000}}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BulkRequest'}
      responses:
        '200':
          description: The result of the action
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
      summary: Get a job
      parameters:
        - {$ref: '#/components/parameters/consistency'}
        - name: If-None-Match
          in: header
          description: |
            One or more `ETag` values that the client has, or `*`. A job that is in progress or paused is always
            returned in full, because its `status` and `next_due` can change within a revision
          schema: {type: string}
          example: '"3"'
      responses:
        '200': {$ref: '#/components/responses/Job'}
        '304': {description: The client already has the job's current revision}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [jobs]
      operationId: replaceJob
      summary: Create or replace a job
      description: |
        A replaced job keeps its position in the creation order, its history and its execution count. If the schedule
        and its bounds are unchanged, the schedule continues and only the calls change; a finished job stays finished.
        Otherwise the new schedule applies from now on: executions that were already due are still delivered with the
        new definition, the pending execution is replaced, a finished job becomes pending again, and a paused job stays
        paused. A future time for a one-time job also moves a due execution that hasn't started; if an earlier
        execution stays open, the response has a `Warning` header.
        After the response, no call starts with the old definition, but calls in flight finish. Sending the
        stored content again changes nothing, but a `delay` counts from each request unless it repeats an
        `Idempotency-Key`. Read-only fields are ignored, so you can send back the response of a `GET`.
        A recurring schedule that has already ended is stored with a warning, unless the job still runs. Purging keeps
        the definition and status of a recurring job, so the request can be repeated at any later time.
      parameters:
        - name: dry_run
          in: query
          description: Return a `Preview` of the job without storing it, as for `POST /jobs`
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/paused'}
        - {$ref: '#/components/parameters/ifMatch'}
        - name: If-None-Match
          in: header
          description: With `*`, create the job only if it doesn't exist
          schema: {type: string, enum: ['*']}
        - {$ref: '#/components/parameters/replacementKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
      responses:
        '200':
          description: The job, or its preview in a dry run
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
              x-dry-run: Preview
        '201':
          description: The job didn't exist and was created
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
        '422': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    patch:
      tags: [jobs]
      operationId: patchJob
      summary: Update fields of a job
      description: |
        Applies a JSON merge patch (RFC 7396) to the job as `GET` returns it, without its read-only fields and without
        `type`, which is inferred from the schedule. The result is processed like the body of a `PUT`. `payload` is also
        merged; use `PUT` to replace it. A patch with a different kind of schedule, such as `interval` for a job with a
        `cron_expression` or `delay` for a job with a `timestamp`, replaces the old schedule. `application/json` is also
        treated as a merge patch.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/replacementKey'}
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
        '422': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: deleteJob
      summary: Delete a job and its history
      description: If this ends the schedules of recurring dependent jobs, `Warning` headers name up to ten of them.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204':
          description: The job was deleted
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
      summary: Cancel a job and keep its history
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: The job was cancelled. No call or lease starts after this response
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/pause:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: pauseJob
      summary: Pause a job
      description: No execution or retry starts until the job is resumed, unless it is triggered during the pause. Pausing a paused job changes when it resumes, and keeps its policy unless the request has one.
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/resume:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: resumeJob
      summary: Resume a paused job, or restart a cancelled recurring job
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - name: dry_run
          in: query
          description: Return the unchanged job with the `catch_up_times` and `dropped_times` of a resume
          schema: {type: boolean, default: false}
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/acknowledge:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: acknowledgeJob
      summary: Acknowledge a job's failure
      description: |
        Ends the failure of a recurring or manual job that someone has handled by hand. The job becomes healthy, its
        alert is resolved with the event `acknowledged`, and its next failure is reported again. No execution changes,
        and a paused job stays paused. Responds with 409 for a one-time or cancelled job, and while a stalled execution
        is still open.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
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
  /jobs/{id}/trigger:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: triggerJob
      summary: Run a job now
      description: |
        Starts an extra execution whose scheduled time is the time of the request, without changing the schedule. It
        waits for the job's earlier executions. A one-time job runs now instead of at its scheduled time or after its
        backoff, and a finished one runs again. A paused job stays paused, and a cancelled job can't be triggered. A
        `payload` requires the scope `write`, unless the job is `manual`.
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
          description: The execution. It starts immediately, unless the overlap policy or a limit delays it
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/retry:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [jobs]
      operationId: retryJob
      summary: Start a job's pending retries now
      description: |
        Ends the backoff of every execution of the job that is waiting for a retry. The attempt keeps its `webhook-id` and counts against
        `max_attempts`. Queues, concurrency keys and a delivery pause still apply. If no execution is waiting for a retry, this ends
        the job's sleeps and snoozes instead, and the response has `sleep_ended`. 409 if it has neither. The action `retry` of
        `POST /jobs/bulk` never ends a sleep.
      parameters:
        - {name: dry_run, in: query, description: 'Return the status and `sleep_ended` that the request would have now, with the unchanged job', schema: {type: boolean, default: false}}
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/backfill:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [executions]
      operationId: backfillJob
      summary: Run a job's scheduled times in a past period
      description: |
        Delivers the scheduled times oldest first at `CATCH_UP_RATE`, one at a time unless `overlap_policy` is `allow`.
        Skips executions that have completed or are open, and times that the schedule has yet to reach. Repeating the
        request therefore runs only those again that have failed, unless it has `include_completed`. Without that
        field, times whose history has expired get 409. One request covers up to 10,000 scheduled times, and `next_from`
        is the `from` for the next request.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - name: dry_run
          in: query
          description: Return the times that would be delivered, without delivering them
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackfillRequest'}
            example: {from: '2026-06-01T00:00:00Z', to: '2026-06-08T00:00:00Z', reason: 'the report was wrong'}
      responses:
        '200':
          description: The result of a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backfilled'}
        '202':
          description: The backfill was accepted. The job's executions show its progress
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
  /jobs/{id}/executions/{occurrence}:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - {$ref: '#/components/parameters/occurrence'}
    get:
      tags: [executions]
      operationId: getExecution
      summary: Get a job's execution
      description: Like `GET /executions/{execution_id}`, but by job and scheduled time.
      parameters:
        - name: wait
          in: query
          description: |
            How long to wait for the execution to finish, at most `50s`. The response is sent as soon as there is an
            `outcome`, and otherwise when the wait ends
          schema: {type: string, example: 30s}
        - name: attempt
          in: query
          description: The attempt whose request is returned. The default is the last recorded attempt, or else the next one
          schema: {type: integer, format: int32, minimum: 1}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The execution
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/executions/{occurrence}/cancel:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - {$ref: '#/components/parameters/occurrence'}
    post:
      tags: [executions]
      operationId: cancelExecution
      summary: Cancel a job's open execution
      description: Like `POST /executions/{execution_id}/cancel`, but by job and scheduled time.
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: The execution, without `request`. If its call ended before it could be aborted, it has that call's outcome
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
        '202':
          description: The execution stays open until its holder stops, its lease expires, or a call from before a failover can no longer be in flight
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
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
  /jobs/{id}/stats:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [executions]
      operationId: getJobStatistics
      summary: Count a job's calls and outcomes over time
      description: Counts the job's history, up to its newest 10,000 executions and attempts.
      parameters:
        - {$ref: '#/components/parameters/range'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The statistics
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statistics'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/executions/{occurrence}/events:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - {$ref: '#/components/parameters/occurrence'}
    post:
      tags: [executions]
      operationId: sendEvent
      summary: Send an event to a job's execution
      description: Like `POST /executions/{execution_id}/events`, but by job and scheduled time.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EventRequest'}
      responses:
        '200':
          description: The event is stored, or was stored before
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventReceipt'}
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
  /jobs/{id}/events:
    parameters:
      - {$ref: '#/components/parameters/id'}
    post:
      tags: [executions]
      operationId: sendJobEvent
      summary: Send an event to a one-time job
      description: |
        Like sending an event to the job's execution, also while the job is delayed, paused or waits for predecessors. A
        recurring job gets 409.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EventRequest'}
      responses:
        '200':
          description: The event is stored, or was stored before
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventReceipt'}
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
  /jobs/{id}/executions/{occurrence}/steps:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - {$ref: '#/components/parameters/occurrence'}
    get:
      tags: [executions]
      operationId: listSteps
      summary: List the steps of a job's execution
      description: Like `GET /executions/{execution_id}/steps`, but by job and scheduled time.
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The steps
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionSteps'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /jobs/{id}/executions/{occurrence}/redeliver:
    parameters:
      - {$ref: '#/components/parameters/id'}
      - {$ref: '#/components/parameters/occurrence'}
    post:
      tags: [executions]
      operationId: redeliverExecution
      summary: Redeliver a job's finished execution
      description: Like `POST /executions/{execution_id}/redeliver`, but by job and scheduled time.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeliveryRequest'}
            example: {reason: repaired, resume: true}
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /executions:
    get:
      tags: [executions]
      operationId: listAllExecutions
      summary: List the executions of all jobs
      description: |
        Lists failed and timed-out executions unless other states are requested. Open executions come first, followed by
        finished ones, most recently recorded first. `from` and `to` refer to `recorded_at`, or to `scheduled_at` if the
        execution is open. A page can be short or empty; the list ends when there is no `next_cursor`.
      parameters:
        - name: status
          in: query
          description: |
            Only executions in one of these states. `waiting` stands for `queued` and `sleeping`, `open` for those,
            `running` and `retrying`, `finished` for every outcome, and `all` for everything.
            Repeat the parameter, or separate values with commas. Default: `failed,timeout`
          schema: {type: array, items: {$ref: '#/components/schemas/ExecutionStatus'}}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/ofErrorType'}
        - {$ref: '#/components/parameters/ofError'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/ofErrorGroup'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      responses:
        '200':
          description: One page of results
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
  /executions/{execution_id}:
    parameters:
      - {$ref: '#/components/parameters/executionId'}
    get:
      tags: [executions]
      operationId: getExecutionById
      summary: Get an execution, with its attempts and its request
      description: |
        Returns an execution that is open or in the history. `request` shows what was sent, even if the job was edited
        since.
      parameters:
        - name: wait
          in: query
          description: |
            How long to wait for the execution to finish, at most `50s`. The response is sent as soon as there is an
            `outcome`, and otherwise when the wait ends
          schema: {type: string, example: 30s}
        - name: attempt
          in: query
          description: The attempt whose request is returned. The default is the last recorded attempt, or else the next one
          schema: {type: integer, format: int32, minimum: 1}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The execution
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/{execution_id}/steps:
    parameters:
      - {$ref: '#/components/parameters/executionId'}
    get:
      tags: [executions]
      operationId: listStepsById
      summary: List the steps of an execution
      description: |
        Returns its steps, sleeps, groups of children and events, in the order of creation.
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The steps
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionSteps'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/{execution_id}/cancel:
    parameters:
      - {$ref: '#/components/parameters/executionId'}
    post:
      tags: [executions]
      operationId: cancelExecutionById
      summary: Cancel one open execution
      description: |
        Ends the execution as `cancelled`, and aborts its call if one is in flight. A recurring job keeps its schedule;
        a one-time job is cancelled with its last execution. Responds with 409 if the execution has finished or isn't
        due yet. If a recurring job is several scheduled times behind, cancel them oldest first.
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: The execution, without `request`. If its call ended before it could be aborted, it has that call's outcome
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
        '202':
          description: The execution stays open until its holder stops, its lease expires, or a call from before a failover can no longer be in flight
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionDetails'}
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
  /executions/{execution_id}/redeliver:
    parameters:
      - {$ref: '#/components/parameters/executionId'}
    post:
      tags: [executions]
      operationId: redeliverExecutionById
      summary: Redeliver a finished execution
      description: |
        The execution keeps its ID, its attempt numbers continue, and it gets a new outcome. It waits for the
        job's due executions, and while the job is paused.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeliveryRequest'}
            example: {reason: repaired, resume: true}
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /executions/{execution_id}/events:
    parameters:
      - {$ref: '#/components/parameters/executionId'}
    post:
      tags: [executions]
      operationId: sendEventById
      summary: Send an event to an execution
      description: |
        Stores a value for a handler that waits for this name, now or later. Events with an `id` queue up, and each wait
        consumes one. Without an `id`, only the name's first value is stored. Either way, the request is safe to repeat.
        A new event gets 409 with a `reason` if the execution has ended, or belongs to a recurring job and isn't due. So
        does one without an `id` whose wait has timed out. It needs the scope `trigger`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EventRequest'}
      responses:
        '200':
          description: The event is stored, or was stored before
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventReceipt'}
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
  /executions/stats:
    get:
      tags: [executions]
      operationId: getStatistics
      summary: Count the calls and outcomes of a namespace over time
      description: |
        The counts are replicated and kept for 31 days, regardless of the history's retention. `outcomes` leaves out
        notification jobs. A key that is restricted to queues must set `queue` or `handler`, and one that is restricted by labels gets 403.
      parameters:
        - {$ref: '#/components/parameters/range'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/countedQueue'}
        - {$ref: '#/components/parameters/handler'}
      responses:
        '200':
          description: The statistics
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statistics'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/stats/handlers:
    get:
      tags: [executions]
      operationId: getHandlerStatistics
      summary: Count the attempts and outcomes of each queue and handler
      description: |
        A key that is restricted to queues gets only those, and one that is restricted by labels gets 403.
      parameters:
        - {$ref: '#/components/parameters/range'}
        - {$ref: '#/components/parameters/countedQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The counts
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandlerStatistics'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/counts:
    get:
      tags: [executions]
      operationId: countExecutions
      summary: Count executions by state
      description: |
        Takes the filters of `GET /executions`. Each count stops at 10,000, or when its search has used up its time.
      parameters:
        - name: status
          in: query
          description: 'The outcomes that count as `failed`, separated by commas. The default is `failed,timeout`'
          schema: {type: string}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/ofErrorType'}
        - {$ref: '#/components/parameters/ofError'}
        - {$ref: '#/components/parameters/ofErrorGroup'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      responses:
        '200':
          description: The counts
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionCounts'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/errors:
    get:
      tags: [executions]
      operationId: listErrorGroups
      summary: Group executions by their error
      description: |
        Takes the filters of `GET /executions`, and ignores IDs and numbers in messages. If the response has a
        `next_cursor`, it covers only some executions: continue with it, and add up the groups that have the same `id`.
      parameters:
        - name: status
          in: query
          description: 'Default: `failed,timeout,retrying`'
          schema: {type: array, items: {$ref: '#/components/schemas/ExecutionStatus'}}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/ofErrorType'}
        - {$ref: '#/components/parameters/ofError'}
        - {$ref: '#/components/parameters/ofErrorGroup'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      responses:
        '200':
          description: The counts
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ErrorGroups'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/failed-attempts:
    get:
      tags: [executions]
      operationId: listFailedAttempts
      summary: List failed attempts
      description: |
        Newest first, including the attempts that a retry has repaired. A page can be short or empty even if it has a
        `next_cursor`.
      parameters:
        - {$ref: '#/components/parameters/attemptWorker'}
        - {$ref: '#/components/parameters/attemptError'}
        - {$ref: '#/components/parameters/attemptErrorType'}
        - {$ref: '#/components/parameters/attemptErrorGroup'}
        - {$ref: '#/components/parameters/endedFrom'}
        - {$ref: '#/components/parameters/endedTo'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: One page
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FailedAttemptPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/failed-attempts/groups:
    get:
      tags: [executions]
      operationId: listFailedAttemptGroups
      summary: Count failed attempts by error, worker and handler
      description: |
        If the response has a `next_cursor`, it covers only the newest attempts: continue with it, and add up the groups
        that have the same `namespace`, `error_group`, `worker` and `handler`.
      parameters:
        - {$ref: '#/components/parameters/attemptWorker'}
        - {$ref: '#/components/parameters/attemptError'}
        - {$ref: '#/components/parameters/attemptErrorType'}
        - {$ref: '#/components/parameters/attemptErrorGroup'}
        - {$ref: '#/components/parameters/endedFrom'}
        - {$ref: '#/components/parameters/endedTo'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The groups, largest first
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FailedAttemptGroups'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/retry:
    post:
      tags: [executions]
      operationId: retryAllExecutions
      summary: Start one page of pending retries now
      description: |
        Takes the filters of `GET /executions` for retrying executions, and starts the retries of those that match.
        The node logs a `bulk-action` event.
      parameters:
        - {name: dry_run, in: query, description: Only count the executions, schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/ofErrorType'}
        - {$ref: '#/components/parameters/ofError'}
        - {$ref: '#/components/parameters/ofErrorGroup'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - {name: limit, in: query, schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 250}}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      responses:
        '200':
          description: The counts
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RetriedExecutions'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/timeline:
    get:
      tags: [executions]
      operationId: getNamespaceTimeline
      summary: Count the upcoming executions of a namespace over time
      description: A key that is restricted to some jobs gets 403.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: to, in: query, required: true, description: 'The end of the time range, at most 62 days after `from`', schema: {type: string, format: date-time}}
        - {name: parts, in: query, description: The number of equal intervals to divide the time range into, schema: {type: integer, format: int32, minimum: 1, maximum: 500, default: 96}}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The number of executions in each interval
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/redeliver:
    post:
      tags: [executions]
      operationId: redeliverAllExecutions
      summary: Redeliver one page of finished executions
      description: |
        Takes the filters of `GET /executions` for finished executions, and redelivers each independently. Continuing with
        `next_cursor` skips executions that have failed again in the meantime. Repeating a request is safe, because open
        executions aren't redelivered twice. One-time jobs that have completed since, or are pending or running, are left out.
        So are notification jobs, unless `job` or one of their labels selects them. The node logs a `bulk-action` event.
      parameters:
        - name: dry_run
          in: query
          description: |
            Count the executions that would be redelivered now, without redelivering any. The count ignores the limit of 10,000 pending
            redeliveries per job
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/outcomes'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/parent'}
        - {$ref: '#/components/parameters/ofLabel'}
        - {$ref: '#/components/parameters/ofQueue'}
        - {$ref: '#/components/parameters/ofErrorType'}
        - {$ref: '#/components/parameters/ofError'}
        - {$ref: '#/components/parameters/recordedFrom'}
        - {$ref: '#/components/parameters/recordedTo'}
        - {$ref: '#/components/parameters/cursor'}
        - name: limit
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1000}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/payload'}
        - {$ref: '#/components/parameters/ofErrorGroup'}
        - {$ref: '#/components/parameters/contains'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BulkRedeliveryRequest'}
            example: {reason: repaired, resume: true}
      responses:
        '200':
          description: The result of a dry run
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redelivered'}
        '202':
          description: The number of executions that were accepted for redelivery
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /jobs/{id}/status:
    parameters:
      - {$ref: '#/components/parameters/id'}
    get:
      tags: [jobs]
      operationId: getJobStatus
      summary: Get the status of a job and its latest execution
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The job's status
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
      summary: List a job's executions, newest first
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: List a job's upcoming scheduled times
      parameters:
        - name: count
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 10}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The scheduled times, starting with the pending one, each with the local time in the job's zone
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
      summary: Explain why a job does or doesn't run at a given time
      parameters:
        - {$ref: '#/components/parameters/id'}
        - name: at
          in: query
          required: true
          description: The scheduled time to explain, in the past or the future
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The explanation, as a verdict, a summary and a list of reasons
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
  /jobs/{id}/graph:
    get:
      tags: [jobs]
      operationId: getJobGraph
      summary: Get a job's dependency graph and its status
      description: |
        Lists the jobs that are connected to this one by `after`, each after its predecessors, with their states in one
        run. A job without dependencies is a graph of one job. The list has at most 2500 jobs.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - name: scheduled_at
          in: query
          description: The run of a recurring graph. The default is the newest run that has begun
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The graph
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobGraph'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /simulate:
    post:
      tags: [jobs]
      operationId: simulateJob
      summary: Simulate a job, including outages and a failing receiver
      description: |
        Runs the real scheduler on a simulated clock, without storing anything or making calls. The simulation stops
        before `to` after 1000 executions, 3000 calls or 5 seconds. A node runs one simulation at a time, and other
        requests wait up to 5 seconds. The limits of the job's queue apply, but other jobs aren't simulated; see
        `shared_with_others`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SimulationRequest'}
      responses:
        '200':
          description: Each execution, with its calls and its outcome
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
      summary: List calendars, ordered by name
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - name: limit
          in: query
          schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 20}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: Get a calendar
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
      summary: Create or replace a calendar
      description: |
        The calendar's times are excluded from the schedule of every job that lists it in `exclude_calendars`. A change
        reschedules those jobs almost immediately, or within minutes for a million jobs. The body can also be an
        iCalendar file (RFC 5545). All its events are excluded, including recurring events with their exceptions and
        moved instances. An invalid file is rejected with the number of the offending line.
      parameters:
        - name: dry_run
          in: query
          description: Return the calendar without storing it
          schema: {type: boolean, default: false}
        - name: time_zone
          in: query
          description: |
            The time zone of dates and local times that the body gives no zone for; `job` uses each job's own zone.
            Overrides an iCalendar file's `X-WR-TIMEZONE`. Default: UTC, or `job` for an iCalendar file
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
          description: The calendar didn't exist and was created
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
      summary: Delete a calendar that no job uses
      responses:
        '204':
          description: The calendar was deleted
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
      summary: List the days of a year on which a calendar excludes noon
      parameters:
        - {name: year, in: query, description: 'The year. Default: the current year', schema: {type: integer, format: int32, minimum: 1, maximum: 9998}}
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
      summary: List the queues that have settings or jobs, ordered by name
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/explain'}
      responses:
        '200':
          description: One page of results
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
      summary: Get a queue's settings and backlog
      description: Any valid name refers to a queue. A queue without settings has no limits.
      parameters:
        - {$ref: '#/components/parameters/consistency'}
        - {$ref: '#/components/parameters/explain'}
      responses:
        '200':
          description: The queue
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      tags: [queues]
      operationId: putQueue
      summary: Replace a queue's settings
      parameters:
        - name: dry_run
          in: query
          description: Return the settings without storing them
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
    patch:
      tags: [queues]
      operationId: patchQueue
      summary: Change some of a queue's settings
      description: |
        Applies a JSON merge patch (RFC 7396) to the fields of `QueueRequest`. `null` restores a default. Other settings
        and the pause keep their values, even if other requests change them at the same time. The exception is a
        `key_concurrency` of 0, which becomes 1 if the queue stops being fair.
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema: {type: object}
            example: {concurrency: 5, rate: null}
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '201': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '412': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
    delete:
      tags: [queues]
      operationId: deleteQueue
      summary: Delete a queue's settings
      responses:
        '204':
          description: The settings were deleted. The queue's jobs stay in it, without limits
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
      summary: Pause a queue
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /queues/{name}/resume:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      tags: [queues]
      operationId: resumeQueue
      summary: Resume a queue
      responses:
        '200': {$ref: '#/components/responses/Queue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /queues/{name}/empty:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      tags: [queues]
      operationId: emptyQueue
      summary: Cancel the waiting executions of a queue
      description: |
        Recurring jobs keep their schedules. Executions that are running, in backoff or not yet due aren't affected.
        Repeat the request with `next_cursor` until there is none. The node logs a `bulk-action` event.
      parameters:
        - {name: dry_run, in: query, description: Only count the executions, schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/handler'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/concurrencyKey'}
        - {$ref: '#/components/parameters/uniqueKey'}
        - {$ref: '#/components/parameters/worker'}
      requestBody: {$ref: '#/components/requestBodies/Reason'}
      responses:
        '200':
          description: The counts
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmptiedQueue'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /queues/{name}/leases:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      tags: [leases]
      operationId: pollLeases
      summary: Lease executions of worker jobs
      description: |
        Responds as soon as at least one execution can be leased, or with an empty list after `wait`. Needs the scope
        `work`. A key that is restricted must cover all jobs of the queue.
      parameters:
        - name: Scheduled-Db-Prefetch
          in: header
          description: The most leases to add after the first `max`. They may wait briefly in the worker
          schema: {type: integer, format: int32, minimum: 0, maximum: 100, default: 0}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PollRequest'}
      responses:
        '200':
          description: The new leases
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GrantedLeases'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /executions/workers:
    get:
      tags: [leases]
      operationId: listWorkers
      summary: List connected workers
      description: |
        Lists the workers that hold a lease, or have polled any node in the last minute. With `consistency=local`, only
        the polls of this node count. A restricted key sees only the queues in which it covers every job.
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The workers, by name
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConnectedWorkers'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases:
    get:
      tags: [leases]
      operationId: listLeases
      summary: List open leases
      description: |
        Lists the leases of workers and callbacks with their progress, but without tokens and checkpoints.
      parameters:
        - name: queue
          in: query
          description: Only leases of jobs in this queue
          schema: {$ref: '#/components/schemas/JobId'}
        - {$ref: '#/components/parameters/ofJob'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
          headers:
            Link: {$ref: '#/components/headers/Link'}
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeasePage'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/batch:
    post:
      tags: [leases]
      operationId: reportLeases
      summary: Send several reports at once
      description: |
        The reports are applied in order, and each has its own result. Needs no API key.
      parameters:
        - name: Scheduled-Db-Deferrable
          in: header
          description: Whether the worker polls again without waiting for the response, which can then take 100 ms longer
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LeaseReports'}
      responses:
        '200':
          description: A result for each report
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseReportResults'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/heartbeat:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: heartbeatLease
      summary: Extend a lease
      description: |
        Extends the lease by `heartbeat_timeout`, up to its `work_timeout`. Omitted values stay as they are.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HeartbeatRequest'}
      responses:
        '200':
          description: The report was accepted
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseExtension'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/complete:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: completeLease
      summary: Report success
      description: |
        Completes the execution. This is accepted even after the lease has expired, until another lease begins.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CompleteRequest'}
      responses:
        '200':
          description: The report was accepted
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/fail:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: failLease
      summary: Report a failure
      description: |
        Fails the attempt with the error type `work_failed`. The retry policy decides whether another attempt follows.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FailRequest'}
      responses:
        '200':
          description: The report was accepted
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/step:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: saveStep
      summary: Store the result of a step
      description: |
        The first result for a name is kept. The request also acts as a heartbeat.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StepRequest'}
      responses:
        '200':
          description: The stored result
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StepReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /leases/{token}/wait:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: beginWaits
      summary: Begin waits, and keep the lease
      description: |
        Starts the deadlines of waits while steps are running, and returns the waits that have ended. The request also
        acts as a heartbeat. Send it only if the lease has `last_order`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WaitRequest'}
      responses:
        '200':
          description: The waits have begun
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/suspend:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: suspendLease
      summary: Suspend an execution
      description: |
        Ends the lease without using up an attempt. The execution is leased again when any of its waits is over.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SuspendRequest'}
      responses:
        '200':
          description: The report was accepted
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/children:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: createChildren
      summary: Create child jobs
      description: |
        Adds all jobs whose keys are new to a group, or none. A child whose `unique_key` is held doesn't run, and takes the
        outcome and result of the holder. It needs the scope `write` as well as the token.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChildrenRequest'}
      responses:
        '200':
          description: The children of the request
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CreatedChildren'}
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
    get:
      tags: [leases]
      operationId: listChildren
      summary: List the children of a group
      description: |
        Returns their outcomes, results and errors, in the order of creation. The lease must be open.
      parameters:
        - {name: name, in: query, required: true, description: The name of the group, schema: {type: string}}
        - {name: use, in: query, description: 'Which use of the name is meant. The default is 1', schema: {type: integer, format: int32, minimum: 1, maximum: 1000}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: One page
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChildPage'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /leases/{token}/release:
    parameters:
      - {$ref: '#/components/parameters/leaseToken'}
    post:
      tags: [leases]
      operationId: releaseLease
      summary: Return an execution to its queue
      description: |
        Ends the lease of a worker without using up an attempt.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReleaseRequest'}
      responses:
        '200':
          description: The report was accepted
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseReceipt'}
        '400': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /notifications/test:
    post:
      tags: [notifications]
      operationId: testNotification
      summary: Send a test notification
      description: |
        Sends one notification from this node, without retries, and returns the service's response. The destination is
        that of `job` or `queue`, or is given by `url`. Without any of them, it is the one that jobs inherit. Responds
        with 200 even if the service refuses the notification, and with 409 if no rule applies.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NotificationTestRequest'}
      responses:
        '200':
          description: The result of the call
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NotificationTest'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '429': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /deliveries:
    get:
      tags: [cluster]
      operationId: getDeliveries
      summary: Get the status of the cluster-wide delivery pause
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
      summary: List the namespaces that the caller can access
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: Get a namespace with its quotas and usage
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
      summary: Create a namespace or replace its quotas and notification rules
      description: A quota that the body omits is unlimited.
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
      summary: Delete a namespace
      parameters:
        - name: force
          in: query
          description: |
            Delete the namespace even if it has jobs. Its jobs, queues, calendars, secrets and keys are deleted with it
          schema: {type: boolean, default: false}
      responses:
        '202':
          description: The namespace is large, and its deletion continues in the background
          headers:
            Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
        '204':
          description: The resource was deleted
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
      summary: List API keys, without their secret values
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      description: The response contains the secret value in `key`. It can't be retrieved later.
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
        '404': {$ref: '#/components/responses/Problem'}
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
      summary: Get an API key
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
      summary: Revoke and delete an API key
      security: [{apiKey: []}]
      responses:
        '204':
          description: The resource was deleted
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
      summary: Rotate an API key
      description: |
        Replaces the key's secret value. The previous value stays valid during the `overlap` period, so that clients can
        switch one at a time.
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
        '429': {$ref: '#/components/responses/Limited'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /secrets:
    get:
      tags: [secrets]
      operationId: listSecrets
      summary: List secrets, without their values
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: Get a secret's metadata, without its value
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
      summary: Create or update a secret
      description: |
        Jobs reference a secret as `{secret:name}` in `webhook_headers` or after the host in `webhook_url`, or by name
        in `signing_secret`.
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
      summary: Delete a secret, which fails later calls that need it
      description: If jobs, queues, the namespace or the node's settings still refer to the secret, `Warning` headers name them.
      responses:
        '204':
          description: The resource was deleted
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
      summary: List audit records, newest first
      description: |
        The audit log records changes and denied requests once API keys exist. A page can be short or empty and still
        have a `next_cursor`.
      security: [{apiKey: []}]
      parameters:
        - {name: actor, in: query, description: The name or ID of a key, schema: {type: string}}
        - {name: address, in: query, schema: {type: string}}
        - {name: action, in: query, description: 'The action as it appears in records, such as `DELETE /jobs/{id}`', schema: {type: string}}
        - {name: subject, in: query, description: 'The ID of a job or key, or the name of a queue, calendar or secret', schema: {type: string}}
        - {name: result, in: query, schema: {$ref: '#/components/schemas/AuditResult'}}
        - {name: from, in: query, description: The start of the time range (inclusive), schema: {type: string, format: date-time}}
        - {name: to, in: query, description: The end of the time range (exclusive), schema: {type: string, format: date-time}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: Get the cluster's call statistics for the last hour
      responses:
        '200':
          description: The statistics. `hosts` covers only the calls since this node started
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
      summary: Count the upcoming executions of all jobs over time
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: to, in: query, required: true, description: 'The end of the time range, at most 62 days after `from`', schema: {type: string, format: date-time}}
        - {name: parts, in: query, description: The number of equal intervals to divide the time range into, schema: {type: integer, format: int32, minimum: 1, maximum: 500, default: 96}}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The number of executions in each interval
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
      summary: Get the caller's identity and permissions
      responses:
        '200': {$ref: '#/components/responses/Session'}
    post:
      tags: [keys]
      operationId: openSession
      summary: Sign in to the dashboard
      description: |
        The response sets an `HttpOnly` cookie with the key. API clients don't need a session; they send `Authorization`
        instead.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignInRequest'}
      responses:
        '200': {$ref: '#/components/responses/Session'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      tags: [keys]
      operationId: closeSession
      summary: Sign out
      responses:
        '204': {description: The session cookie was cleared}
  /session/sign-in:
    post:
      tags: [keys]
      operationId: beginSignIn
      summary: Start signing in with the identity provider
      description: |
        Used by the dashboard. The browser navigates to `url` and returns to `return_url` with `code` and `state`. Send
        those to `POST /session`, together with `memory` and the same `return_url`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeginSignInRequest'}
      responses:
        '200':
          description: The URL to redirect the browser to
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
      summary: Get the public keys for verifying calls and tokens
      parameters:
        - name: tokens
          in: query
          description: Return only the keys that can sign tokens, which are the RSA keys if there are any
          schema: {type: boolean, default: false}
      responses:
        '200':
          description: A JSON Web Key Set, which is empty if the cluster has no signing keys
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SigningKeys'}
        '400': {$ref: '#/components/responses/Problem'}
  /.well-known/openid-configuration:
    get:
      tags: [secrets]
      operationId: getOpenIdConfiguration
      summary: Get the OpenID Connect discovery document
      responses:
        '200':
          description: The metadata for verifying tokens
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OpenIdConfiguration'}
        '404': {$ref: '#/components/responses/Problem'}
  /slots:
    get:
      tags: [node]
      operationId: listSlots
      summary: Get the upcoming load per time slot
      parameters:
        - name: from
          in: query
          required: true
          schema: {type: string, format: date-time}
        - name: to
          in: query
          required: true
          description: The end of the time range, at most 7 days after `from`
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The non-empty slots. A slot is an interval of length `SLOT_GAP` that groups scheduled executions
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
      summary: Get this node's health
      responses:
        '200': {$ref: '#/components/responses/Health'}
        '503': {$ref: '#/components/responses/Health'}
  /health/live:
    get:
      tags: [node]
      operationId: getLive
      summary: Check liveness
      description: Checks that the process can do its work. Fails if the dispatcher has been stalled for two minutes.
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /health/ready:
    get:
      tags: [node]
      operationId: getReady
      summary: Check readiness to serve requests
      description: Succeeds if the node is a cluster member, has a leader, has caught up, can do its work, and isn't shutting down.
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /health/started:
    get:
      tags: [node]
      operationId: getStarted
      summary: Check that the store is open or being migrated
      responses:
        '200': {$ref: '#/components/responses/Probe'}
        '503': {$ref: '#/components/responses/Probe'}
  /metrics:
    get:
      tags: [node]
      operationId: getMetrics
      summary: Get Prometheus metrics
      responses:
        '200':
          description: |
            The Prometheus text format, or OpenMetrics if `Accept` requests it. See docs/reference/metrics.md for the metric names
          content:
            text/plain: {schema: {type: string}}
            application/openmetrics-text: {schema: {type: string}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
  /debug/cluster:
    get:
      tags: [node]
      operationId: getCluster
      summary: Get this node's view of the cluster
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
      summary: Get this node's identity, even before it has joined a cluster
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
      summary: Add a node to the cluster (internal)
      description: |
        Nodes send this request automatically, and any member forwards it to the leader. The response is sent once the
        node participates, as a voter or, if the cluster needs no further voter, as a listener.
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
      summary: Remove a member permanently
      description: |
        The removed node keeps running and reports that it was removed, but no longer participates. With an empty data
        directory, it can join as a new node.
      security: [{apiKey: []}]
      parameters:
        - name: id
          in: path
          required: true
          description: The node's name or peer ID
          schema: {type: string}
      responses:
        '204': {description: The node was removed}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/leader:
    post:
      tags: [cluster]
      operationId: handOver
      summary: Transfer leadership
      description: |
        If the member isn't a voter, or is down, far behind or short of disk space, the transfer is refused with
        status 409 before it interrupts any work. A transfer that times out also has status 409.
      security: [{apiKey: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LeaderRequest'}
      responses:
        '200':
          description: Leadership was transferred
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandedOver'}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '413': {$ref: '#/components/responses/Problem'}
        '415': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/check:
    post:
      tags: [cluster]
      operationId: checkContent
      summary: Start a consistency check of all replicas
      description: |
        Every node computes a digest of its content at the same log index, and then shows it as `content` in
        `/debug/cluster`. A node whose digest differs from the majority's exits; see docs/operations/integrity.md.
      security: [{apiKey: []}]
      responses:
        '202':
          description: The check was started
          content:
            application/json: {schema: {type: object}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /cluster/link/{topic}:
    post:
      tags: [cluster]
      operationId: link
      summary: Exchange replication messages between nodes (internal)
      security: [{apiKey: []}]
      parameters:
        - name: topic
          in: path
          required: true
          schema: {type: string, enum: [propose, read, pulse, places, reach, calls, verify, keys, workers]}
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary, maxLength: 8388608}}
      responses:
        '200':
          description: The peer's response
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
      description: |
        The node first verifies its whole store. With the header `Scheduled-Db-Verifier: receiver`, it verifies only the
        structure of the pages, and leaves the rest to the receiver.
      security: [{apiKey: []}]
      responses:
        '200':
          description: A SQLite database
          headers:
            Scheduled-Db-Position: {description: The term and index of the last log entry in the snapshot, schema: {type: string}, example: 3/4711}
            Scheduled-Db-Sha256: {description: 'The SHA-256 of the body, in hexadecimal', schema: {type: string}}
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
      summary: Download a backup as one consistent SQLite file
      description: |
        Any node can create a backup while it keeps serving, one backup at a time. By default, the backup contains every
        write that was acknowledged before the request. It includes all jobs and their secrets, so the request needs the
        scope `admin` or the cluster token. The file records its origin (in the table `backup_label`) and a hash of
        its bytes. `scheduled-db restore FILE` creates a new cluster from it. A `HEAD` request only checks whether a
        backup could be requested.
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: The backup. A body shorter than `Content-Length` is truncated
          headers:
            Scheduled-Db-Index: {description: The index of the last log entry in the backup, schema: {type: integer, format: int64}}
            Scheduled-Db-Position: {description: The term and index of the last log entry in the backup, schema: {type: string}, example: 3/4711}
            Repr-Digest: {description: The SHA-256 of the file (RFC 9530), schema: {type: string}, example: 'sha-256=:X48E9qOokqqrvdts8nOJRJN3OWDUoyWxBf7kbu9DBPE=:'}
            Content-Disposition: {description: 'A suggested file name, made of the cluster, the index and the time', schema: {type: string}, example: 'attachment; filename="scheduled-db-4711-20260601T120000Z.db"'}
          content:
            application/vnd.sqlite3: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/Problem'}
  /backup/log:
    get:
      tags: [cluster]
      operationId: getBackupLog
      summary: Download committed log entries for an archive
      description: |
        `scheduled-db backup --follow` polls this route, which needs the permissions of a backup. A response has about
        1 MiB of entries at most. The node keeps no entries for a reader, so 409 means that they have been compacted, or
        that the position isn't in this cluster's log. The audit log records each caller once per hour and node.
      security: [{apiKey: []}]
      parameters:
        - {name: after, in: query, description: 'The last entry that the archive has, as `CLUSTER_ID/TERM/INDEX`. Without it, the response has only the current position', schema: {type: string}}
        - {name: restorable, in: query, description: 'Whether the caller has just stored a backup, or has one and all entries since. Only then does the request reset `scheduled_db_backup_age_seconds`', schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The entries, in the format of an archive's log file
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/Problem'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Problem'}
        '404': {$ref: '#/components/responses/Problem'}
        '409': {$ref: '#/components/responses/Problem'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /admin/tz-impact:
    get:
      tags: [cluster]
      operationId: getZoneImpact
      summary: List jobs whose next scheduled time differs under this node's time zone data
      description: |
        Also lists jobs whose time zone this node doesn't know. Each request searches for at most one second, so a page
        can be short or empty even if more pages follow.
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/consistency'}
      responses:
        '200':
          description: One page of results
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
      summary: Reschedule one page of `/admin/tz-impact` with this node's time zone data
      security: [{apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The page, with `rescheduled` set for each job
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
      summary: Get this OpenAPI description
      responses:
        '200':
          description: The OpenAPI description
          content:
            application/yaml: {schema: {type: string}}
components:
  securitySchemes:
    apiKey:
      type: http
      scheme: bearer
      description: |
        An API key (`sdb_…`), required if the operator has set `AUTH`. Cluster operations also accept `CLUSTER_TOKEN`,
        and need no credentials if neither is set
  headers:
    Index:
      description: The index of the last log entry that this node had applied, or -1 if there is none
      schema: {type: integer, format: int64}
    ETag:
      description: |
        The job's revision. A period and a number may follow, which changes with the job's failures and its health
      schema: {type: string}
      example: '"3"'
    Link:
      description: The link to the next page, with `rel="next"`. Absent on the last page
      schema: {type: string}
  parameters:
    paused:
      name: paused
      in: query
      description: Pause each job that this request creates, before it can run. An existing job keeps its status
      schema: {type: boolean, default: false}
    secret:
      name: name
      in: path
      required: true
      schema: {$ref: '#/components/schemas/JobId'}
    key:
      name: id
      in: path
      required: true
      description: The ID of an API key. The ID isn't secret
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
      description: The job's `ETag`, or `*` for any revision. Returns 412 if it doesn't match when the change is applied
      schema: {type: string}
      example: '"3"'
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        Repeating a request with the same key has no further effect and returns the same result. Valid for 24 hours,
        across failovers
      schema: {type: string, minLength: 1, maxLength: 255}
    replacementKey:
      name: Idempotency-Key
      in: header
      description: |
        Repeating a request with the same key has no further effect, and returns the job's current state with status
        200. Valid for 24 hours, across failovers
      schema: {type: string, minLength: 1, maxLength: 255}
    outcomes:
      name: status
      in: query
      description: |
        Only executions with one of these outcomes. Repeat the parameter, or separate values with commas. Default:
        `failed,timeout`
      schema: {type: array, items: {$ref: '#/components/schemas/Outcome'}}
    executionId:
      name: execution_id
      in: path
      required: true
      description: The execution's ID, unchanged or percent-encoded. It must belong to the request's namespace
      schema: {type: string, example: nightly@1767323046006}
    occurrence:
      name: occurrence
      in: path
      required: true
      description: The execution's `scheduled_at` or `execution_id`
      schema: {type: string}
    range:
      name: range
      in: query
      description: |
        The period to cover, up to now. It is divided into intervals of 1 minute (`1h`), 5 minutes (`6h`), 15 minutes
        (`24h`), 2 hours (`7d`) or 6 hours (`30d`)
      schema: {type: string, enum: [1h, 6h, 24h, 7d, 30d], default: 1h}
    ofQueue:
      name: queue
      in: query
      description: Only executions of the jobs that are now in this queue
      schema: {type: string}
    handler:
      name: handler
      in: query
      description: Only jobs with this handler
      schema: {type: string}
    payload:
      name: payload
      in: query
      description: Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope `read`
      schema: {type: string, minLength: 1, maxLength: 500}
    concurrencyKey:
      name: concurrency_key
      in: query
      description: Only jobs with this concurrency key
      schema: {type: string, minLength: 1, maxLength: 500}
    uniqueKey:
      name: unique_key
      in: query
      description: Only jobs with this unique key
      schema: {type: string, minLength: 1, maxLength: 500}
    worker:
      name: worker
      in: query
      description: Only executions whose latest lease went to this worker. A job matches by its latest execution that has started
      schema: {type: string, minLength: 1, maxLength: 500}
    contains:
      name: contains
      in: query
      description: Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read`
      schema: {type: string, minLength: 1, maxLength: 500}
    attemptWorker:
      name: worker
      in: query
      description: Only the attempts of this worker
      schema: {type: string, minLength: 1, maxLength: 500}
    attemptError:
      name: error
      in: query
      description: Only attempts whose error contains this text, ignoring case
      schema: {type: string, maxLength: 500}
    attemptErrorType:
      name: error_type
      in: query
      description: Only attempts with one of these error types
      schema: {type: array, items: {type: string}}
    attemptErrorGroup:
      name: error_group
      in: query
      description: Only attempts in this error group
      schema: {type: string}
    endedFrom:
      name: from
      in: query
      description: Only attempts that ended at or after this time
      schema: {type: string, format: date-time}
    endedTo:
      name: to
      in: query
      description: Only attempts that ended before this time
      schema: {type: string, format: date-time}
    ofErrorGroup:
      name: error_group
      in: query
      description: Only executions in the error group with this `id`
      schema: {type: string}
    countedQueue:
      name: queue
      in: query
      description: Only attempts and outcomes in this queue
      schema: {type: string}
    explain:
      name: explain
      in: query
      description: Add `handlers` and `obstacles`, which explain why executions wait
      schema: {type: boolean, default: false}
    ofErrorType:
      name: error_type
      in: query
      description: Only executions whose last attempt has one of these error types. Repeat the parameter, or separate values with commas
      schema: {type: array, items: {type: string}}
    ofError:
      name: error
      in: query
      description: Only executions that contain this text in their `reason` or their last attempt's `error_message`, ignoring case. The last 1 KB of output of a failed command is searched too
      schema: {type: string, maxLength: 500}
    leaseToken:
      name: token
      in: path
      required: true
      description: The lease's token, which replaces the API key
      schema: {type: string}
    ofJob:
      name: job
      in: query
      description: Only executions of the job with this ID
      schema: {$ref: '#/components/schemas/JobId'}
    parent:
      name: parent
      in: query
      description: Only the children of the execution with this `execution_id`
      schema: {type: string}
    ofLabel:
      name: label
      in: query
      description: Only executions of jobs with this label, as `key:value`. If repeated, a job must have all the labels
      schema: {type: array, items: {type: string}}
    recordedFrom:
      name: from
      in: query
      description: Only executions recorded at or after this time
      schema: {type: string, format: date-time}
    recordedTo:
      name: to
      in: query
      description: Only executions recorded before this time
      schema: {type: string, format: date-time}
    cursor:
      name: cursor
      in: query
      description: The `next_cursor` of the previous page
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
      description: The caller's identity and permissions
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Session'}
    Namespace:
      description: The namespace's settings
      headers:
        Location: {description: The path of the namespace, schema: {type: string}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/NamespaceSettings'}
    Limited:
      description: The namespace has reached the quota named in `detail`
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
      description: The key, including its secret value
      headers:
        Location: {description: The path of the key, schema: {type: string}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/IssuedKey'}
    Queue:
      description: The queue's settings
      headers:
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/QueueSettings'}
    Unauthorized:
      description: The API key or token is missing or invalid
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
      description: The request was rejected, and nothing changed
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
      description: |
        The service is temporarily unavailable. The change may have been applied; retrying with the same job ID or
        `Idempotency-Key` is safe
      headers:
        Retry-After: {schema: {type: integer, format: int32}}
        Scheduled-Db-Index: {$ref: '#/components/headers/Index'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Health:
      description: This node's health. The status is 503 if the node is unhealthy
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Health'}
    Probe:
      description: The result of each check. The status is 503 if any check fails
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Probe'}
  schemas:
    JobId: {type: string, pattern: '^[A-Za-z0-9._~:-]{1,128}$'}
    Status: {type: string, x-extensible-enum: [pending, in_progress, completed, failed, cancelled, timeout, paused], description: '`pending`, `in_progress`, `completed`, `failed`, `cancelled`, `timeout` or `paused`'}
    JobRequest:
      type: object
      properties:
        id:
          type: string
          pattern: '^[A-Za-z0-9._~:-]{1,128}$'
          description: |
            The job's ID, generated if omitted. Creating an identical job with the same ID again
            succeeds; a different job with that ID is rejected
        name: {type: string, maxLength: 200, description: 'A display name, which lists show and searches match. It doesn''t have to be unique'}
        type: {type: string, enum: [one_time, recurring, unico, recurrente], description: 'Inferred from the other fields, and required only if both `timestamp` and `cron_expression` are set'}
        timestamp:
          type: string
          format: date-time
          description: |
            The scheduled time of a one-time job. With `cron_expression` and `type: recurring`, it is
            the time of the first execution, which starts immediately if that time has passed. The
            expression then schedules the later ones, and responses return this value as `start_date`
        delay:
          type: string
          description: |
            How long after its creation a one-time job is due. With `after`, how long the job waits
            once its predecessors have ended. At most 10 years
        max_delay:
          type: string
          description: |
            Limits how long repeated requests with `delay` can postpone a job: it is due at most this
            long after the first of them. Requires `delay`, and must not be shorter. At most 10 years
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
        fixed_delay:
          type: string
          description: |
            The time from the end of one execution to the next scheduled time. The first execution is
            due at `start_date`, or immediately. Range: 1 s to 10 years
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
        after:
          type: array
          maxItems: 1000
          items: {type: string}
          x-nullable: true
          description: |
            The IDs of the jobs that this job depends on, instead of a schedule. They must be in the
            same namespace, and exist already or be in the same atomic batch. After one-time jobs, the
            job runs once; after recurring jobs, it runs once for each of their scheduled times
        after_outcome: {type: string, enum: [completed, failed, any, upstream_failed], description: 'When a job with `after` runs. `completed`: all predecessors have completed. `failed`: one has failed. `upstream_failed`: one of them or any job before them has failed. `any`: all have ended. Otherwise the execution is `skipped`. Default: `completed`'}
        manual:
          type: boolean
          description: |
            If `true`, the job has no schedule and runs only when it is triggered, any number of times.
            Its `type` is `recurring`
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
            `twice` for a cron expression whose hour field covers every hour, or begins with `*`,
            `0/` or `0-23/`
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
        exclude_policy: {type: string, enum: [skip, next_day, previous_day], description: 'What happens to a scheduled time that is excluded. `skip`: it is dropped. `next_day`: it moves to the same local time on the next day that allows it, at most 60 days later. `previous_day`: likewise, to an earlier day. The scheduled times must then be at least an hour apart. Default: `skip`'}
        misfire_policy:
          type: string
          enum: [fire_all, fire_last, skip]
          description: |
            Which overdue executions are delivered after an outage or a pause: all, only the newest,
            or none. With `fire_all`, `overlap_policy` skips none of the job's own times. The default
            is `fire_last` for a recurring job, and `fire_all` for a one-time job and with `after`
        misfire_max_age: {type: string, description: 'Misfires older than this are recorded as `missed`, regardless of `misfire_policy`. Range: 10 s to 10 years'}
        overlap_policy:
          type: string
          enum: [skip, allow, queue, replace]
          description: |
            What happens when a scheduled time is due while an earlier one is still open. `skip`: it
            is skipped. `allow`: both run. `queue`: one execution waits, and any more are skipped.
            `replace`: the earlier one ends as `cancelled`; its call is aborted, but may already have
            reached the receiver. With `skip` or `queue`, triggers and the executions of a one-time
            job all wait. Default: `skip`
        triggered_runs: {type: string, enum: [wait, skip], description: 'Whether `overlap_policy: skip` skips the triggered runs of a job with `after`, or lets them `wait` for each other. The default is `wait`'}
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
            the queue's `key_concurrency`. With a limit of one, an execution holds the key until its
            outcome. Any other limit counts only running work
        hold_key: {type: boolean, description: 'Whether an execution keeps its `concurrency_key` while it sleeps or waits, and lends it only to its own descendants. The default is `true` for a key with a limit of one. Requires `handler`'}
        unique_key: {type: string, minLength: 1, maxLength: 256, description: 'A namespace has at most one unfinished job with this key. Creating another returns the stored job with `duplicate: true`. Requires `timestamp` or `delay`, without `after`'}
        unique_for: {type: string, description: 'The job holds its `unique_key` for at least this long after its creation, even if it finishes earlier. At most the retention of the history. Range: 1 s to 10 years'}
        unique_release: {type: string, enum: [finished, started, failed], description: 'When the job frees its `unique_key`. `finished`: once it has ended and `unique_for` has passed. `failed`: the same, but at once if it fails or is cancelled. `started`: when it starts; can''t be combined with `unique_for`. Default: `finished`'}
        webhook_url:
          type: string
          maxLength: 2048
          description: |
            The http or https URL to call. It must not contain credentials or a fragment. If it is
            omitted, and the job has no `handler`, each execution is `completed` when it is due.
            Required with the other `webhook_` fields. A job in a `queue` needs it or `handler`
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
        payload: {allOf: [{$ref: '#/components/schemas/Payload'}], description: 'The data to send to the receiver, at most 262144 bytes of compact JSON'}
        payload_base64:
          type: string
          description: |
            A request body that is sent byte for byte, in base64. It replaces `payload` and implies
            `webhook_body: raw`. The `Content-Type` is `application/octet-stream` unless
            `webhook_headers` sets another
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
        oauth2: {$ref: '#/components/schemas/OAuth2Credentials'}
        timeout: {type: string, description: 'The time limit for one call, from connecting to the end of the response. Range: 1 ms to 1 h. Default: `30s`'}
        handler:
          type: string
          pattern: '^[A-Za-z0-9._~:-]{1,128}$'
          description: |
            The name by which workers fetch the job from its `queue`, which is required. It replaces
            `webhook_url` and the other settings of a call
        worker_absence: {type: string, enum: [wait, misfire], description: 'What happens to scheduled executions while no worker offers the `handler`. `wait`, the default: they wait. `misfire`: `misfire_policy: skip` drops them, as after an outage. A busy worker isn''t absent'}
        completion:
          type: string
          enum: [response, callback]
          description: |
            What ends an attempt. `response`: the response to the call. `callback`: a 202 response
            opens a lease, and the receiver reports the result later. Default: `response`
        work_timeout:
          type: string
          description: |
            The longest time that one lease lasts, `1h` by default. Requires `handler` or
            `completion: callback`. Range: 1 s to 30 days
        heartbeat_timeout:
          type: string
          description: |
            A lease expires after this long without a heartbeat. The default is `1m` with `handler`,
            and no limit with `completion: callback`. Requires one of the two. Range: 5 s to 24 h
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
        Times at which a job doesn't run. A job's own exclusions can have up to 100 entries, and their `time_zone`
        defaults to the job's
      properties:
        time_zone: {type: string, description: 'The time zone of the dates and local times; `job` uses each job''s own zone. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: |
            Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that
            whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule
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
        rrule: {type: string, description: A recurrence rule whose `FREQ` is `HOURLY` or longer}
        start: {type: string, description: 'The start of the rule, as a date or a local time. Default: 2001-01-01'}
        duration: {type: string, description: 'The length of each period, in wall-clock time. Default: `PT24H`'}
        time_zone: {type: string, description: Overrides the time zone for this rule}
        except: {type: array, items: {type: string}, description: The start times of instances that are not excluded}
    CalendarRequest:
      type: object
      properties:
        time_zone: {type: string, description: 'The time zone of the dates and local times; `job` uses each job''s own zone. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: |
            Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that
            whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule
          items: {$ref: '#/components/schemas/ExclusionRule'}
        description: {type: string, maxLength: 1024}
        name: {type: string, description: 'If set, it must match the name in the path'}
    Calendar:
      type: object
      additionalProperties: true
      required: [name, time_zone, created_at, updated_at]
      properties:
        time_zone: {type: string, description: 'The time zone of the dates and local times; `job` uses each job''s own zone. Default: `UTC`'}
        dates: {type: array, items: {type: string, format: date}}
        yearly: {type: array, items: {type: string, example: '12-25'}}
        weekdays: {type: array, items: {type: string}, example: [saturday, sunday]}
        hours:
          type: array
          description: Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from`
          items: {$ref: '#/components/schemas/ExcludedHours'}
        periods:
          type: array
          description: |
            Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that
            whole day
          items: {$ref: '#/components/schemas/ExcludedPeriod'}
        rules:
          type: array
          description: Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule
          items: {$ref: '#/components/schemas/ExclusionRule'}
        name: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        description: {type: string}
        dates_end_on: {type: string, format: date, description: 'The last day of the dates, periods and rules that end. Present only if it has passed or is within 60 days'}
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
        If no field is set, the default policy applies: 14 attempts over up to three days, with backoffs of 1 s, 3 s, 9
        s and so on up to one day, each shortened at random by up to half. A recurring job's retries then stop at its
        next scheduled time. A job whose retries hold its `concurrency_key` keeps trying for a day, with shorter
        backoffs. The fields that you omit keep their defaults
      type: object
      additionalProperties: false
      properties:
        give_up_after: {type: string, description: 'How long to keep trying after the first failure. The attempts and backoffs that you omit are chosen to last that long. The default is `1d` for a job that holds a `concurrency_key` between attempts. Range: 1 s to 365 days'}
        max_attempts: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'The maximum number of attempts, including the first. If omitted, it is raised as far as the time limit or short backoffs require. Default: `14`'}
        initial_backoff: {type: string, description: 'The delay before the first retry. At most 24 h. Default: `1s`'}
        multiplier: {type: number, format: double, minimum: 1, maximum: 100, description: 'The factor by which the backoff grows after each retry. Default: `3`'}
        max_backoff: {type: string, description: 'The maximum delay between attempts. If omitted, it is lower for a job that holds a `concurrency_key` or has a `fixed_delay`. At most 30 days. Default: `24h`'}
        jitter:
          type: string
          enum: [full, none]
          x-also-accepts: {type: boolean}
          description: |
            `full` or `true`: shorten each backoff randomly by up to half. `none` or `false`: wait
            exactly the backoff. Default: `full`
        max_age: {type: string, description: 'No retry is due later than this after the scheduled time, even if the job started late. The job keeps trying until then. With `misfire_max_age`, no retry starts later either. At most 10 years'}
        'on':
          type: array
          maxItems: 50
          items: {type: string}
          x-also-accepts: {type: [string, integer, array], items: {type: [string, integer]}}
          example: [default, '404']
          x-nullable: true
          description: |
            The failures to retry; any other failure is final. Accepts status codes (`404`), status
            classes (`5xx`), status ranges (`500-504`) and error types. `default` means `timeout`,
            `connection_error`, `dns_error`, `tls_error`, `unknown`, `lease_expired`, `work_failed`,
            408, 425, 429, `5xx`, and 404 for an hour
        until_next_execution: {type: boolean, description: 'If `true`, the default, retries stop at the job''s next scheduled time'}
        after_shutdown: {type: boolean, description: 'If `true`, an attempt that a worker stops for its shutdown is repeated even with `max_attempts: 1`. With more attempts, it always is'}
    RetryPolicy:
      type: object
      additionalProperties: true
      required: [max_attempts, initial_backoff, multiplier, max_backoff, jitter]
      properties:
        give_up_after: {type: string, example: PT30S}
        max_attempts: {type: integer, format: int32}
        initial_backoff: {type: string, example: PT30S}
        multiplier: {type: number, format: double}
        max_backoff: {type: string, example: PT30S}
        jitter: {type: string, x-extensible-enum: [none, full], description: '`none` or `full`'}
        max_age: {type: string, example: PT30S}
        'on': {type: array, items: {type: string}, description: 'Omitted if the default applies'}
        until_next_execution: {type: boolean, description: 'Omitted for the default policy'}
        after_shutdown: {type: boolean}
    Job:
      type: object
      additionalProperties: true
      required: [id, type, misfire_policy, timeout, retry, delivery, status, created_at, updated_at, revision, paused]
      properties:
        id: {type: string}
        name: {type: string}
        type: {type: string, x-extensible-enum: [one_time, recurring], description: '`one_time` or `recurring`'}
        timestamp: {type: string, format: date-time}
        delay: {type: string, example: PT30S, description: 'Present only with `after`. Otherwise, it is shown as `timestamp`'}
        max_delay: {type: string, example: PT30S}
        cron_expression: {type: string}
        cron_dialect: {type: string}
        interval: {type: string, example: PT30S}
        fixed_delay: {type: string, example: PT30S}
        rrule: {type: string, description: 'The rule in canonical form'}
        after: {type: array, items: {type: string}}
        after_outcome: {type: string}
        manual: {type: boolean}
        anchor: {type: string, format: date-time}
        time_zone: {type: string}
        dst_gap: {type: string, description: 'In lists, present only if it was set explicitly'}
        dst_overlap: {type: string, description: 'In lists, present only if it was set explicitly'}
        start_date: {type: string, format: date-time}
        last_date: {type: string, format: date-time}
        max_occurrences: {type: integer, format: int64}
        exclude_calendars: {type: array, items: {type: string}}
        exclude: {$ref: '#/components/schemas/Exclusions'}
        exclude_policy: {type: string, description: 'Omitted if the default applies'}
        misfire_policy: {type: string}
        misfire_max_age: {type: string, example: PT30S}
        overlap_policy: {type: string}
        triggered_runs: {type: string}
        jitter: {type: string, example: PT30S}
        queue: {type: string}
        priority: {type: integer, format: int32}
        concurrency_key: {type: string}
        hold_key: {type: boolean}
        unique_key: {type: string}
        unique_for: {type: string, example: PT30S}
        unique_release: {type: string, description: 'Omitted if the default applies'}
        webhook_url: {type: string, description: 'Omitted, like the other `webhook_` fields, if the job makes no call'}
        webhook_method: {type: string}
        webhook_headers: {type: object, additionalProperties: {type: string}}
        webhook_body: {type: string}
        payload: {}
        payload_base64: {type: string}
        signing_secret: {type: string}
        oidc_audience: {type: string}
        oauth2: {$ref: '#/components/schemas/OAuth2Credentials'}
        timeout: {type: string, example: PT30S, description: '`PT0S` if the job has a `handler`, because no call is made'}
        handler: {type: string}
        worker_absence: {type: string, description: 'Omitted if the default applies'}
        completion: {type: string, description: 'Omitted if the default applies'}
        work_timeout: {type: string, example: PT30S}
        heartbeat_timeout: {type: string, example: PT30S}
        retry: {$ref: '#/components/schemas/RetryPolicy'}
        delivery: {type: string}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        pause_after_failures: {type: integer, format: int32}
        labels: {type: object, additionalProperties: {type: string}}
        description: {type: string}
        cron_normalized: {type: string, description: 'The cron expression in canonical form: the same dialect, with numbers only. Omitted in lists'}
        next:
          description: |
            Up to five upcoming scheduled times of a recurring job. Returned when the job is created or replaced
          type: array
          items: {$ref: '#/components/schemas/DueInstant'}
        jitter_offset: {type: string, example: PT30S, description: How long after its scheduled time each execution starts}
        status: {$ref: '#/components/schemas/Status'}
        namespace: {type: string, description: Omitted in the default namespace}
        next_due: {type: string, format: date-time}
        last_outcome: {type: string, x-extensible-enum: [completed, failed, timeout, missed, unknown], description: 'The outcome of the latest execution, ignoring skipped and cancelled ones: `completed`, `failed`, `timeout`, `missed` or `unknown`'}
        retrying: {type: boolean, description: 'Present and true if an execution of the job has a failed attempt and will be retried'}
        next_attempt_at: {type: string, format: date-time, description: 'While `retrying`: when the backoff ends. In the past while the attempt is in flight or held back'}
        attempts_made: {type: integer, format: int32, description: 'While `retrying`: the failed attempts of that execution'}
        attempts_limit: {type: integer, format: int32, description: 'While `retrying`: `max_attempts`, or more if 429 responses have added attempts'}
        duplicate: {type: boolean, description: 'Present and true if a create returns this job because it holds the `unique_key`'}
        sleep_ended: {type: boolean, description: 'Present and true in the response to a retry that ends sleeps instead of starting a retry'}
        catch_up_times: {type: integer, format: int32, description: 'Only in the response to a resume, or to a pause with `until`: how many held scheduled times run at the resume, counted up to 1,000. Omitted if there are none'}
        dropped_times: {type: integer, format: int32, description: 'Only in the response to a pause or resume: how many scheduled times it drops, counted up to 1,000. Omitted if there are none'}
        child_key: {type: string, description: 'The key of a child in its group. Only in responses to `GET`'}
        consecutive_failures: {type: integer, format: int32, description: The number of consecutive failed executions. Omitted if the latest one didn't fail}
        health: {$ref: '#/components/schemas/JobHealth'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When the job resumes automatically}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: 'How scheduled times during the pause are handled, if the pause request set it: `fire_all`, `fire_last` or `skip`'}
        reason: {type: string}
        sleeping: {type: boolean, description: 'Present and true if the job has a sleeping execution and no running one. Only in responses to `GET`'}
        waiting_for: {type: string, description: 'What a sleeping job waits for: `sleep`, `event` or `children`. `job_paused` if a pause holds a retry'}
        resumes_at: {type: string, format: date-time, description: 'When a sleeping job wakes up at the latest'}
    JobHealth:
      type: object
      additionalProperties: true
      description: Whether the work of a recurring or manual job is being done. One-time and finished jobs have no health
      required: [status]
      properties:
        status: {type: string, x-extensible-enum: [healthy, unhealthy], description: '`healthy` or `unhealthy`'}
        reason: {type: string, x-extensible-enum: [failed, failing, no_worker, blocked, overdue, paused], description: 'Why the job is unhealthy: `failed`, `failing`, `no_worker`, `blocked`, `overdue` or `paused`'}
        since: {type: string, format: date-time, description: When the problem began}
        detail: {type: string, description: 'A human-readable description of the problem, as it was found. Omitted for `failed`'}
        last_success_at: {type: string, format: date-time, description: When an execution last completed. Omitted if none has under release 1.4 or later}
    DueInstants:
      type: object
      additionalProperties: true
      required: [job_id, time_zone, next]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        time_zone: {type: string, example: Europe/Berlin}
        retry_summary: {type: string, description: 'The attempts that the next execution would get, as in a dry run'}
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
        reason: {type: string, description: 'Why an edit of the schedule has left out the time before this one. Only in the response to a change or its dry run'}
    Preview:
      type: object
      additionalProperties: true
      required: [job, next]
      properties:
        job: {type: object, description: 'The job, without its status, timestamps and revision. For a replacement, it shows the current retry or sleep'}
        next: {type: array, items: {type: string, format: date-time}}
        retry_summary: {type: string, description: 'The attempts that the next execution would get if each failed at once, such as `5 attempts over 40 seconds`'}
    JobReceipt:
      type: object
      additionalProperties: true
      required: [id, revision]
      properties:
        id: {type: string}
        next_due: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        duplicate: {type: boolean, description: 'Present and true if a create returns this job because it holds the `unique_key`'}
        queue: {type: string, description: 'Only for a duplicate'}
        handler: {type: string, description: 'Only for a duplicate'}
    JobResult:
      type: object
      additionalProperties: true
      required: [index, status]
      properties:
        index: {type: integer, format: int32}
        status: {type: integer, format: int32, description: '201 if the job was created, 200 for a repeated request, a duplicate or a dry run, and otherwise the status of the problem'}
        id: {type: string}
        next_due: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        duplicate: {type: boolean, description: 'Present and true if a create returns this job because it holds the `unique_key`'}
        queue: {type: string, description: 'Only for a duplicate, in a minimal response with `separate`'}
        handler: {type: string, description: 'Only for a duplicate, in a minimal response with `separate`'}
        job: {$ref: '#/components/schemas/Job'}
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
        total: {type: integer, format: int64, description: The total number of jobs. Present only if there is no filter other than `status`}
        matches: {type: integer, format: int64, description: 'With `count`: the number of matching jobs, ignoring `due_from` and `due_to`. 10000 means 10000 or more'}
        next_cursor: {type: string}
        matches_complete: {type: boolean, description: 'Present and false if counting ran out of time, so that more jobs may match'}
    Cancelled:
      type: object
      additionalProperties: true
      required: [job_id, status, created_at, updated_at, revision, paused]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        status: {type: string, x-extensible-enum: [cancelled, in_flight], description: '`cancelled`, or `in_flight` if an attempt may have started, and can still complete. Its outcome will be recorded'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When the job resumes automatically}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: 'How scheduled times during the pause are handled, if the pause request set it: `fire_all`, `fire_last` or `skip`'}
        reason: {type: string}
    JobState:
      type: object
      additionalProperties: true
      required: [job_id, status, created_at, updated_at, revision, paused, attempts]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        status: {$ref: '#/components/schemas/Status'}
        next_due: {type: string, format: date-time}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        paused: {type: boolean}
        paused_until: {type: string, format: date-time, description: When the job resumes automatically}
        resume_policy: {type: string, x-extensible-enum: [fire_all, fire_last, skip], description: 'How scheduled times during the pause are handled, if the pause request set it: `fire_all`, `fire_last` or `skip`'}
        reason: {type: string}
        retrying: {type: boolean, description: 'Present and true if an execution of the job has a failed attempt and will be retried'}
        next_attempt_at: {type: string, format: date-time, description: 'While `retrying`: when the backoff ends. In the past while the attempt is in flight or held back'}
        attempts_made: {type: integer, format: int32, description: 'While `retrying`: the failed attempts of that execution'}
        attempts_limit: {type: integer, format: int32, description: 'While `retrying`: `max_attempts`, or more if 429 responses have added attempts'}
        attempts:
          type: integer
          format: int32
          description: |
            The number of attempts of the latest execution, which the following fields also describe. A cancelled
            execution is ignored if the job has continued since
        scheduled_at: {type: string, format: date-time}
        last_started_at: {type: string, format: date-time}
        last_ended_at: {type: string, format: date-time}
        outcome: {$ref: '#/components/schemas/Outcome'}
        sleeping: {type: boolean, description: 'Present and true if the job has a sleeping execution and no running one. Only in responses to `GET`'}
        waiting_for: {type: string, description: 'What a sleeping job waits for: `sleep`, `event` or `children`. `job_paused` if a pause holds a retry'}
        resumes_at: {type: string, format: date-time, description: 'When a sleeping job wakes up at the latest'}
    Outcome: {type: string, x-extensible-enum: [completed, failed, timeout, cancelled, skipped, missed, unknown], description: '`completed`, `failed`, `timeout`, `cancelled`, `skipped`, `missed` or `unknown`'}
    ExecutionPage:
      type: object
      additionalProperties: true
      required: [job_id, executions]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        executions: {type: array, items: {$ref: '#/components/schemas/Execution'}}
        next_cursor: {type: string}
    SettledExecution:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, execution_id, webhook_id, origin, attempts]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        scheduled_at: {type: string, format: date-time}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        origin: {$ref: '#/components/schemas/Origin'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        first_started_at: {type: string, format: date-time, description: 'Only in lists: when an execution with steps or suspensions first started'}
        reason: {type: string}
        attempts: {type: array, items: {$ref: '#/components/schemas/Attempt'}}
        state: {type: string, description: 'The outcome, or `running`, `retrying`, `waiting` or `scheduled` while the execution is open'}
        waiting_for: {type: string, description: '`queue`, `worker`, `sleep`, `children`, `event`, `earlier_execution`, `unique_key`, `job_paused`, `deliveries_paused` or `capacity`'}
        next_attempt_at: {type: string, format: date-time, description: When a retrying or scheduled execution starts its next attempt}
        job_name: {type: string}
        queue: {type: string}
        handler: {type: string}
        payload_preview: {type: string, description: 'The first 120 characters of the JSON payload that its latest attempt received, or that its first will receive'}
        resumes_at: {type: string, format: date-time, description: 'The deadline of a suspended execution'}
        sleeping: {type: boolean, description: 'Present and true if the execution is suspended for a sleep, an event or children'}
        concurrency_key: {type: string}
        unique_key: {type: string}
        child_key: {type: string, description: 'The key of a child in its group'}
        child_group: {type: string, description: 'The name of a child''s group'}
        child_group_use: {type: integer, format: int32, description: 'The `use` of that name, unless it is the first'}
    ExecutionStatus:
      type: string
      enum: [completed, failed, timeout, cancelled, skipped, missed, unknown, running, retrying, waiting, open, all, queued, sleeping, finished]
    ExecutionDetails:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, execution_id, webhook_id, origin, state, attempts]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        scheduled_at: {type: string, format: date-time}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        origin: {$ref: '#/components/schemas/Origin'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        reason: {type: string}
        attempts: {type: array, items: {$ref: '#/components/schemas/Attempt'}}
        state: {type: string, description: 'The outcome, or `running`, `retrying`, `waiting` or `scheduled` while the execution is open'}
        waiting_for: {type: string, description: '`queue`, `worker`, `sleep`, `children`, `event`, `earlier_execution`, `unique_key`, `job_paused`, `deliveries_paused` or `capacity`'}
        next_attempt_at: {type: string, format: date-time, description: When a retrying or scheduled execution starts its next attempt}
        attempts_limit: {type: integer, format: int32, description: The number of an open execution's last possible attempt}
        request: {$ref: '#/components/schemas/AttemptRequest'}
        input: {$ref: '#/components/schemas/AttemptInput'}
        log: {type: array, items: {type: string}, description: The last lines that the attempt in progress has reported}
        result: {description: The result that a worker or callback has completed it with}
        result_truncated: {type: boolean, description: Present instead of a `result` that was not kept}
        own_payload: {description: 'Present if its further attempts get this payload instead of the job''s: that of its trigger, or one that it keeps for its steps'}
        completed_job: {type: boolean, description: 'Present if it has completed a one-time job that hasn''t changed or run since, so that its result is the job''s'}
        resumes_at: {type: string, format: date-time, description: 'The deadline of a suspended execution'}
        parent: {$ref: '#/components/schemas/ParentExecution'}
        sleeping: {type: boolean, description: 'Present and true if the execution is suspended for a sleep, an event or children'}
        passes: {type: array, items: {$ref: '#/components/schemas/Pass'}, description: 'The first and the latest 19 leases that ended in a suspension, and then the open lease. The last pass of a finished attempt is in `attempts`'}
        passes_omitted: {type: integer, format: int64, description: 'How many passes are missing after the first'}
        trace_id: {type: string, description: 'The trace of the attempt that is leased or sleeping, if it is sampled'}
        trace_url: {type: string, description: 'The link that `TRACE_URL_TEMPLATE` defines'}
    Pass:
      type: object
      additionalProperties: true
      required: [attempt, started_at]
      properties:
        attempt: {type: integer, format: int32}
        started_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time, description: 'Omitted while the lease is open'}
    AttemptRequest:
      type: object
      additionalProperties: true
      description: |
        The request of an attempt. Credentials in headers and the URL are masked, and stored secrets appear as their
        references. Signatures, a queue's OAuth token, `User-Agent`, `traceparent` and framing headers are omitted
      required: [attempt, sent, method, url, headers]
      properties:
        attempt: {type: integer, format: int32}
        sent: {type: boolean, description: False if the attempt is in flight or yet to start}
        method: {type: string}
        url: {type: string}
        headers: {type: array, items: {$ref: '#/components/schemas/RequestHeader'}}
        body: {type: string, description: 'The body, unless it is empty or binary'}
        body_base64: {type: string, description: The body of a job with `payload_base64`}
        job_changed: {type: boolean, description: Present if the job's request was edited after the attempt}
        may_differ: {type: boolean, description: 'Present if the job may have had another request at the time, which is no longer known'}
    AttemptInput:
      type: object
      additionalProperties: true
      required: [attempt, handler, queue]
      properties:
        attempt: {type: integer, format: int32}
        handler: {type: string}
        queue: {type: string}
        payload: {description: The payload that the handler received}
        after: {type: array, items: {$ref: '#/components/schemas/Predecessor'}}
        job_changed: {type: boolean, description: True if the job was edited after the attempt}

    RequestHeader:
      type: object
      additionalProperties: true
      required: [name, value]
      properties:
        name: {type: string}
        value: {type: string}
    TestCall:
      type: object
      additionalProperties: true
      required: [delivered, execution_id, webhook_id, response_time_ms, request]
      properties:
        delivered: {type: boolean, description: Whether the receiver responded with a 2xx status}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        http_status: {type: integer, format: int32}
        retry_after_ms: {type: integer, format: int64}
        response_time_ms: {type: integer, format: int64}
        response_excerpt: {type: string}
        error_type: {type: string}
        error_message: {type: string}
        request: {$ref: '#/components/schemas/AttemptRequest'}
    Statistics:
      type: object
      additionalProperties: true
      required: [from, to, step_ms, complete, total, buckets]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: 'The end of the last interval, which is in progress'}
        step_ms: {type: integer, format: int64}
        complete: {type: boolean, description: False if a job's history was too long to be counted completely}
        total: {$ref: '#/components/schemas/StatisticsBucket'}
        buckets: {type: array, items: {$ref: '#/components/schemas/StatisticsBucket'}, description: 'Every interval, oldest first'}
    StatisticsBucket:
      type: object
      additionalProperties: true
      description: Durations are present only if there were calls. Percentiles can be up to 25% too high
      required: [calls, failed_calls, outcomes]
      properties:
        at: {type: string, format: date-time, description: The start of the interval. Omitted in `total`}
        calls: {type: integer, format: int64}
        failed_calls: {type: integer, format: int64}
        outcomes: {type: object, additionalProperties: {type: integer, format: int64}, description: The number of executions that ended with each outcome}
        response_time_mean_ms: {type: integer, format: int64}
        response_time_p50_ms: {type: integer, format: int64}
        response_time_p99_ms: {type: integer, format: int64}
        response_time_max_ms: {type: integer, format: int64}
        lateness_p50_ms: {type: integer, format: int64}
        lateness_p99_ms: {type: integer, format: int64}
        queue_wait_mean_ms: {type: integer, format: int64, description: 'The time that attempts waited in their queue. Omitted in a job''s statistics'}
        queue_wait_p50_ms: {type: integer, format: int64}
        queue_wait_p99_ms: {type: integer, format: int64}
        queue_wait_max_ms: {type: integer, format: int64}
        waiting: {type: integer, format: int64, description: 'With `queue` and without `handler`: the highest backlog that this node has sampled in the interval. Omitted without a sample'}
    HandlerStatistics:
      type: object
      additionalProperties: true
      required: [from, to, complete, handlers]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        complete: {type: boolean, description: 'False if there are too many handlers to count or list them all'}
        handlers: {type: array, items: {$ref: '#/components/schemas/HandlerTotals'}, description: 'Up to 200, busiest first'}
    HandlerTotals:
      type: object
      additionalProperties: true
      required: [queue, calls, failed_calls, outcomes]
      properties:
        queue: {type: string}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        handler: {type: string, description: 'Omitted for the jobs of the queue that have no handler'}
        calls: {type: integer, format: int64}
        failed_calls: {type: integer, format: int64}
        outcomes: {type: object, additionalProperties: {type: integer, format: int64}, description: The number of executions that ended with each outcome}
        response_time_mean_ms: {type: integer, format: int64}
        response_time_p50_ms: {type: integer, format: int64}
        response_time_p99_ms: {type: integer, format: int64}
        response_time_max_ms: {type: integer, format: int64}
        lateness_p50_ms: {type: integer, format: int64}
        lateness_p99_ms: {type: integer, format: int64}
        queue_wait_mean_ms: {type: integer, format: int64, description: 'The time that attempts waited in their queue'}
        queue_wait_p50_ms: {type: integer, format: int64}
        queue_wait_p99_ms: {type: integer, format: int64}
        queue_wait_max_ms: {type: integer, format: int64}
    ExecutionCounts:
      type: object
      additionalProperties: true
      required: [running, retrying, queued, sleeping, failed, completed, incomplete]
      properties:
        running: {type: integer, format: int64}
        retrying: {type: integer, format: int64}
        queued: {type: integer, format: int64, description: 'The waiting executions that aren''t sleeping'}
        sleeping: {type: integer, format: int64}
        failed: {type: integer, format: int64, description: 'Includes the outcome `timeout`, unless `status` selects others'}
        completed: {type: integer, format: int64}
        incomplete: {type: array, items: {type: string}, description: 'The names of the counts that are only lower bounds'}
    ErrorGroups:
      type: object
      additionalProperties: true
      required: [groups, other]
      properties:
        default_status: {type: array, items: {type: string}, description: 'The only states that are included. Present if the request has no `status`'}
        groups: {type: array, items: {$ref: '#/components/schemas/ErrorGroup'}, description: 'Up to 200, largest first'}
        other: {type: integer, format: int64, description: 'The number of executions in further groups'}
        next_cursor: {type: string}
    ErrorGroup:
      type: object
      additionalProperties: true
      required: [id, pattern, count, retrying, finished, redeliverable, first_at, last_at, handlers, queues, example]
      properties:
        id: {type: string, description: 'The value for the parameter `error_group`'}
        pattern: {type: string, description: 'The message, with `*` for IDs and numbers'}
        error_type: {type: string}
        http_status: {type: integer, format: int64}
        count: {type: integer, format: int64}
        retrying: {type: integer, format: int64, description: 'How many of the executions wait for a retry'}
        finished: {type: integer, format: int64, description: 'How many of the executions have an outcome'}
        redeliverable: {type: integer, format: int64, description: 'How many of those a bulk redelivery would take'}
        first_at: {type: string, format: date-time, description: The earliest end of these executions' last attempts}
        last_at: {type: string, format: date-time}
        handlers: {type: array, items: {type: string}, description: 'Up to five of the handlers'}
        queues: {type: array, items: {type: string}, description: 'Up to five of the queues'}
        example: {$ref: '#/components/schemas/ErrorExample'}
        host: {type: string, description: 'The host that the jobs call, with its port unless that is the default'}
        parents: {type: integer, format: int64, description: 'How many of the executions to redeliver have unsuccessful children, which only `failed_children` repeats'}
        children: {type: integer, format: int64, description: 'How many of them are children of a failed parent, which stays failed unless it is redelivered too'}
    FailedAttemptPage:
      type: object
      additionalProperties: true
      required: [attempts]
      properties:
        attempts: {type: array, items: {$ref: '#/components/schemas/FailedAttempt'}}
        next_cursor: {type: string}
    FailedAttempt:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, attempt, ended_at, error]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        scheduled_at: {type: string, format: date-time}
        attempt: {type: integer, format: int64}
        ended_at: {type: string, format: date-time}
        error: {type: string}
        queue: {type: string, description: 'The queue of the job when the attempt started'}
        handler: {type: string, description: 'The handler of the job when the attempt started'}
        worker: {type: string, description: 'Omitted for a call, and for a worker without a name'}
    FailedAttemptGroups:
      type: object
      additionalProperties: true
      required: [groups]
      properties:
        groups: {type: array, items: {$ref: '#/components/schemas/FailedAttemptGroup'}}
        next_cursor: {type: string}
    FailedAttemptGroup:
      type: object
      additionalProperties: true
      required: [error_group, pattern, count, first_at, last_at]
      properties:
        error_group: {type: string}
        pattern: {type: string, description: 'The message, with `*` for IDs and numbers'}
        host: {type: string, description: 'The host that the jobs call'}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        handler: {type: string}
        worker: {type: string, description: 'Omitted for a call, and for a worker without a name'}
        count: {type: integer, format: int64}
        first_at: {type: string, format: date-time}
        last_at: {type: string, format: date-time}
    ErrorExample:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, message]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        scheduled_at: {type: string, format: date-time}
        message: {type: string}
    JobSchema:
      type: object
      additionalProperties: true
      required: [fields, read_only]
      properties:
        fields: {type: array, items: {$ref: '#/components/schemas/JobSchemaField'}}
        read_only: {type: array, items: {type: string}, description: The members of a job that only the server sets}
    JobSchemaField:
      type: object
      additionalProperties: true
      required: [name, type, description]
      properties:
        name: {type: string}
        group: {type: string, description: The object that contains the field. Omitted at the top level}
        type: {type: string, description: 'The kind of value, such as `text`, `choice`, `integer`, `duration` or `headers`. Later releases may add kinds'}
        description: {type: string, description: Markdown text}
        default: {type: string}
        choices: {type: array, items: {type: string}}
        minimum: {description: 'A number, or an ISO 8601 duration'}
        maximum: {description: 'A number, or an ISO 8601 duration'}
        max_length: {type: integer, format: int32}
        max_items: {type: integer, format: int32}
        max_bytes: {type: integer, format: int32}
        pattern: {type: string}
        has_threshold: {type: boolean, description: Whether a notification rule accepts a number of failures}
    SettledPage:
      type: object
      additionalProperties: true
      required: [executions]
      properties:
        default_status: {type: array, items: {type: string}, description: 'The only states that are included. Present if the request has no `status`'}
        executions:
          type: array
          items: {$ref: '#/components/schemas/SettledExecution'}
        next_cursor: {type: string}
    Affected:
      type: object
      additionalProperties: true
      required: [jobs, more_jobs, hosts, more_hosts, handlers, more_handlers, parents, children]
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/AffectedName'}, description: 'The ten most frequent job IDs in this page of a dry run'}
        more_jobs: {type: integer, format: int64, description: 'How many were left out'}
        hosts: {type: array, items: {$ref: '#/components/schemas/AffectedName'}, description: 'The ten most frequent hosts in this page of a dry run'}
        more_hosts: {type: integer, format: int64, description: 'How many were left out'}
        handlers: {type: array, items: {$ref: '#/components/schemas/AffectedName'}, description: 'The ten most frequent handlers in this page of a dry run'}
        more_handlers: {type: integer, format: int64, description: 'How many were left out'}
        parents: {type: integer, format: int64, description: 'How many of the executions to redeliver have unsuccessful children, which only `failed_children` repeats'}
        children: {type: integer, format: int64, description: 'How many of them are children of a failed parent, which stays failed unless it is redelivered too'}
    AffectedName:
      type: object
      additionalProperties: true
      required: [name, count]
      properties:
        name: {type: string}
        count: {type: integer, format: int64}
    Redelivered:
      type: object
      additionalProperties: true
      required: [taken, left]
      properties:
        taken: {type: integer, format: int64, description: The number of executions accepted for redelivery}
        left: {type: integer, format: int64, description: The number of executions skipped because their state or their job's state has changed}
        dry_run: {type: boolean, description: Present and true if nothing was redelivered because the request was a dry run}
        next_cursor: {type: string, description: The `cursor` for the next request. Absent at the end of the list}
        completed_since: {type: integer, format: int64, description: 'How many of the skipped executions belong to one-time jobs that have completed since, are pending or running, or are children that a restart has replaced. Omitted if there are none'}
        paused: {type: integer, format: int64, description: 'How many of the accepted executions wait until their job is resumed. Omitted if there are none'}
        affected: {$ref: '#/components/schemas/Affected'}
    RetriedExecutions:
      type: object
      additionalProperties: true
      required: [taken, left]
      properties:
        taken: {type: integer, format: int64, description: 'The number of executions whose retry was started'}
        left: {type: integer, format: int64, description: 'The number of executions whose job refused the retry'}
        dry_run: {type: boolean}
        next_cursor: {type: string, description: 'The `cursor` for the next request. Absent at the end'}
        affected: {$ref: '#/components/schemas/Affected'}
    Backfilled:
      type: object
      additionalProperties: true
      required: [job_id, taken, left]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        taken: {type: integer, format: int64, description: The number of scheduled times accepted for delivery}
        left: {type: integer, format: int64, description: The number of scheduled times skipped}
        next_from: {type: string, format: date-time, description: The first scheduled time that didn't fit into this request. Use it as the next `from`}
        first: {type: array, items: {type: string, format: date-time}, description: 'In a dry run: the first 100 scheduled times that would be delivered'}
    Origin:
      type: string
      x-extensible-enum: [scheduled, triggered, backfilled, redelivered]
      description: |
        What started the execution: `scheduled`, `triggered` or `backfilled`, or `redelivered` if it was repeated after
        it had an outcome
    PauseRequest:
      type: object
      additionalProperties: false
      properties:
        until:
          type: string
          x-also-accepts: {type: number}
          description: |
            When to resume automatically, as a time or as a duration from now. By default, the job stays paused
        misfire_policy: {type: string, enum: [fire_all, fire_last, skip], description: 'As for `/resume`, which can override it'}
        hold_retries: {type: boolean, description: 'Whether the retries of open executions wait for the resume too. The default is `true`'}
        reason: {type: string, maxLength: 500}
    ResumeRequest:
      type: object
      additionalProperties: false
      properties:
        misfire_policy:
          type: string
          enum: [fire_all, fire_last, skip]
          description: |
            How to handle scheduled times during the pause: deliver all, deliver the newest, or record all as missed.
            Defaults to the policy of the pause request, and otherwise to the job's. A recurring job that was created paused skips them
        reason: {type: string, maxLength: 500}
    Payload: {description: 'Any JSON value. Unlike in other fields, `null` is a value here'}
    TriggerRequest:
      type: object
      additionalProperties: false
      properties:
        payload: {allOf: [{$ref: '#/components/schemas/Payload'}], description: 'Replaces the job''s payload for this execution, including its retries and redeliveries'}
        overlap_policy:
          type: string
          enum: [skip, allow, queue, replace]
          description: What happens if another execution is open. By default it waits, unless the job has `allow` or `replace`
        reason: {type: string, maxLength: 500, description: Stored with the execution}
    BackfillRequest:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: 'The end of the period (exclusive). Default: now'}
        overlap_policy: {type: string, enum: [queue, allow], description: 'Whether the executions run one at a time or concurrently. Default: the job''s policy'}
        include_completed: {type: boolean, description: Also repeat executions that have already completed}
        include_dependents: {type: boolean, description: 'Also repeat the jobs that depend on it, even if they have completed'}
        reason: {type: string, maxLength: 500, description: Stored with the executions}
    Deliveries:
      type: object
      additionalProperties: true
      required: [paused]
      properties:
        paused: {type: boolean}
        paused_at: {type: string, format: date-time}
        reason: {type: string}
        storage_hold_since: {type: string, format: date-time, description: Present while executions are held because a disk is nearly full}
    ReasonRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 500}
    RedeliveryRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 500}
        resume: {type: boolean, description: 'Continue from the last checkpoint, if there is one, instead of starting over'}
        include_dependents: {type: boolean, description: 'Also repeat the jobs that depend on it, even if they have completed'}
        restart: {type: boolean, description: Discard the stored steps}
        failed_children: {type: boolean, description: 'Redeliver the unsuccessful children of the last groups that have any, and resume after them. The execution may still be waiting'}
    BulkRedeliveryRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 500}
        resume: {type: boolean, description: 'Continue from the last checkpoint, if there is one, instead of starting over'}
        failed_children: {type: boolean, description: 'Also redeliver the unsuccessful children of the executions that have any. Needs a key that isn''t restricted to some jobs'}
    Placed:
      type: object
      additionalProperties: true
      required: [job_id, scheduled_at, execution_id, webhook_id, origin]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        scheduled_at: {type: string, format: date-time}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        origin: {$ref: '#/components/schemas/Origin'}
    QueueRate:
      type: object
      additionalProperties: true
      description: The maximum number of calls that start per period, spaced evenly. If omitted, the rate is unlimited
      required: [starts, per]
      properties:
        starts: {type: integer, format: int32, description: 'The number of calls, from 1 to 1000000'}
        per: {type: string, description: 'The period, from 1 s to 7 days', example: 1m}
        burst: {type: integer, format: int32, description: 'How many calls can start at once after an idle period, from 1 to 1000000. Only for the `rate` and `key_rate` of a queue'}
    KeyOverride:
      type: object
      additionalProperties: true
      description: The limits of one concurrency key. `concurrency` replaces the queue's `key_concurrency`, and `rate` its `key_rate`. The other keys don't need a limit
      properties:
        concurrency: {type: integer, format: int32, description: 'The maximum number of concurrent jobs with this key, from 1 to 1000'}
        rate: {$ref: '#/components/schemas/QueueRate'}
    NoticeRule:
      type: object
      additionalProperties: true
      description: Where to send notifications. A request can also give just the URL, as a string. Unless the caller has the scopes `read` and `write`, the path of the URL, the header values and the routing key are masked
      properties:
        url: {type: string, description: 'The URL to notify. `none` turns notifications off, overriding the queue, the namespace and the server. If omitted, it is inherited from them'}
        after: {type: integer, format: int32, description: 'Only in `on_failure`: the number of consecutive failed executions of a recurring job that triggers a notification, from 1 to 1000. Default: 1, or the inherited value if the rule has only `overdue_after` or `repeat_interval`'}
        overdue_after: {type: string, example: 4h, description: 'Only in `on_failure`: how long an execution may go without an outcome before the event `overdue` is sent, from 1 minute to 30 days. The execution continues. `none` turns that event off. If omitted, it is inherited'}
        repeat_interval: {type: string, example: 1d, description: 'Only in `on_failure`: how often a recurring or manual job is reported again until it is healthy or a user pauses it, from 1 hour to 30 days. `none` turns these reminders off. If omitted, it is inherited. Default: `none`'}
        format: {type: string, description: 'The service that the URL belongs to: `cloudevents`, `slack`, `teams`, `discord`, `google_chat`, and in `on_failure` also `pagerduty` or `alertmanager`. Default: `cloudevents`'}
        headers: {type: object, additionalProperties: {type: string}, description: 'Additional request headers, at most 16 with 4096 characters in total. Values can contain `{secret:NAME}`'}
        routing_key: {type: string, description: 'The integration key of a PagerDuty service, or `{secret:NAME}`. Required for `pagerduty`, and not allowed otherwise'}
        include_output: {type: boolean, description: 'Only in `on_failure`, with a `url`: quote the end of the failed attempt''s log or command output. Default: false'}
    Envelope:
      type: object
      additionalProperties: true
      description: The default body of a call
      required: [job_id, type, timestamp, scheduled_at, attempt, data]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        type: {type: string, x-extensible-enum: [one_time, recurring], description: '`one_time` or `recurring`'}
        timestamp: {type: integer, format: int64, description: 'When the call was sent, as Unix time in seconds'}
        scheduled_at: {type: string, format: date-time}
        attempt: {type: integer, format: int32, description: 'The attempt number, starting at 1'}
        data: {description: 'The job''s payload, or null'}
        checkpoint: {description: 'With `completion: callback`, the last checkpoint of an earlier attempt'}
        after: {type: array, items: {$ref: '#/components/schemas/Predecessor'}, description: 'For a job with `after`, the predecessors that had ended when it was unblocked'}
    Predecessor:
      type: object
      additionalProperties: true
      description: How a predecessor of a dependent job ended
      required: [job_id, outcome]
      properties:
        job_id: {type: string}
        outcome: {$ref: '#/components/schemas/Outcome'}
        result: {description: 'The stored response body or result of its last attempt: a JSON value if it is valid JSON, and otherwise a string'}
        result_omitted: {type: boolean, description: Present instead of `result` once the results exceed their total limit}
        error: {type: string, description: 'Why it failed or, with `after_outcome: upstream_failed`, why a job before it did. Omitted once the errors exceed 64 KiB in total'}
        failed_job_id: {type: string, description: 'The job that `error` belongs to, if that is further upstream'}
        result_truncated: {type: boolean, description: 'True if the result was too large. For a response body, `result` then has its start as a string'}
    JobGraph:
      type: object
      additionalProperties: true
      required: [jobs, truncated]
      properties:
        scheduled_at: {type: string, format: date-time, description: 'The run. Omitted for one-time jobs, and for a manual job that hasn''t run'}
        jobs: {type: array, items: {$ref: '#/components/schemas/GraphJob'}, description: Each job after its predecessors}
        truncated: {type: boolean, description: Whether the graph has more jobs than are listed}
    GraphJob:
      type: object
      additionalProperties: true
      required: [id, state]
      properties:
        id: {type: string}
        name: {type: string}
        after: {type: array, items: {type: string}, description: 'Its predecessors, including those that were deleted or aren''t listed'}
        after_outcome: {type: string, x-extensible-enum: [completed, failed, any, upstream_failed], description: '`completed`, `failed`, `any` or `upstream_failed`'}
        state:
          type: string
          x-extensible-enum: [idle, waiting, scheduled, running, retrying, completed, failed, timeout, cancelled, skipped, missed, unknown]
          description: |
            `idle` if the job has no execution in the run. Otherwise `waiting`, `scheduled`, `running`, `retrying`, or the
            outcome: `completed`, `failed`, `timeout`, `cancelled`, `skipped`, `missed` or `unknown`
        scheduled_at: {type: string, format: date-time, description: The scheduled time of its execution}
        waiting_for: {type: array, items: {type: string}, description: The predecessors that haven't ended}
        reason: {type: string}
    Notification:
      type: object
      additionalProperties: true
      description: The body of a notification in the format `cloudevents`. A `test` has no fields about a job. Neither has a `digest`, unless it reports a backlog of overdue executions and describes the oldest
      required: [text, event]
      properties:
        text: {type: string, description: A human-readable summary. The job's name in it isn't escaped}
        event: {type: string, x-extensible-enum: [failed, missed, recovered, paused, completed, digest, test, overdue, acknowledged], description: '`failed`, `missed`, `overdue`, `recovered`, `acknowledged`, `paused`, `completed`, `digest` or `test`. An overdue execution has no `outcome`'}
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace and in a `digest` of notifications}
        name: {type: string}
        scheduled_at: {type: string, format: date-time}
        outcome: {$ref: '#/components/schemas/Outcome'}
        state: {type: string, description: 'The `state` of an overdue execution, as in the list of executions'}
        waiting_for: {type: string, description: 'What an overdue execution waits for, as in the list of executions, or `predecessors`'}
        consecutive_failures: {type: integer, format: int32}
        reason: {type: string}
        attempts: {type: integer, format: int32}
        http_status: {type: integer, format: int32, description: The response status of the last attempt}
        error: {type: string, description: The error message of the last attempt}
        handler: {type: string}
        worker: {type: string, description: The worker of the last attempt}
        output: {type: string, description: 'With `include_output`: the last 10 lines of the last attempt''s log'}
        next_due: {type: string, format: date-time}
        queue: {type: string}
        labels: {type: object, additionalProperties: {type: string}}
        link: {type: string, description: 'The related page of the dashboard, if `PUBLIC_URL` is set'}
        count: {type: integer, format: int64, description: 'For `missed`: the number of scheduled times, of which `scheduled_at` is the oldest. In a `digest`: the number of notifications that it combines, or of overdue executions'}
        from: {type: string, format: date-time, description: 'In a `digest`: the time of the first notification, or the scheduled time of the oldest overdue execution'}
    NotificationTestRequest:
      type: object
      properties:
        job: {type: string, description: The ID of the job whose rule is tested}
        queue: {type: string, description: The name of the queue whose rule is tested}
        event: {type: string, enum: [failed, recovered, completed], description: '`failed` and `recovered` use `on_failure`, and open and resolve a test alert. `completed` uses `on_success`. Default: `failed`'}
        url: {type: string, description: 'A URL to test without storing it'}
        format: {type: string, description: 'With `url`: as in a notification rule'}
        headers: {type: object, additionalProperties: {type: string}, description: 'With `url`: as in a notification rule'}
        routing_key: {type: string, description: 'With `url`: as in a notification rule'}
    NotificationTest:
      type: object
      additionalProperties: true
      required: [delivered, format, response_time_ms]
      properties:
        delivered: {type: boolean, description: Whether the service responded with a 2xx status}
        format: {type: string}
        url: {type: string, description: 'The URL, with its path masked. It is omitted, like `response_excerpt` and `error_message`, if a namespace other than `default` has inherited it from the server'}
        http_status: {type: integer, format: int32, description: Omitted if there was no response}
        response_excerpt: {type: string, description: The first 1024 bytes of the response body}
        error_type: {type: string, description: As in an attempt}
        error_message: {type: string}
        response_time_ms: {type: integer, format: int64}
    OAuth2Credentials:
      type: object
      additionalProperties: true
      description: The OAuth 2.0 client credentials with which calls get an access token
      required: [token_url, client_id, client_secret]
      properties:
        token_url: {type: string, description: The URL of the token endpoint}
        client_id: {type: string, description: 'The client ID, of at most 1,024 characters'}
        client_secret: {type: string, description: 'A reference to the stored secret that holds the client secret, as `{secret:NAME}`'}
        client_auth: {type: string, description: '`basic` sends the client ID and secret in the `Authorization` header, and `post` in the form. Default: `basic`'}
        scope: {type: string, description: 'The space-separated scopes to request. At most 1,024 characters'}
        audience: {type: string, description: 'The `audience` parameter, which Auth0 requires. At most 1,024 characters'}
        resource: {type: string, description: 'The `resource` parameter of RFC 8707. At most 1,024 characters'}
        origin: {type: string, description: 'Required for a queue, and not allowed for a job: the only scheme, host and port that get the token'}
    QueueRequest:
      type: object
      properties:
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'The maximum number of concurrent calls. Unlimited if omitted'}
        key_concurrency: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0, which means no limit'}
        key_rate: {$ref: '#/components/schemas/QueueRate'}
        key_backoff: {type: string, enum: [hold, release], description: 'Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is held, and any other is released'}
        key_overrides: {type: object, additionalProperties: {$ref: '#/components/schemas/KeyOverride'}, description: 'The limits of up to 100 concurrency keys, by key'}
        order: {type: string, enum: [oldest, fair], description: '`fair` serves concurrency keys in turn. `oldest` if omitted'}
        strict_priority: {type: boolean, description: 'Whether a higher priority starts first, however long other jobs have waited'}
        keep_completed: {type: string, example: 1h, description: 'How long successful jobs are kept, from 1 minute to the retention of the cluster'}
        oauth2: {$ref: '#/components/schemas/OAuth2Credentials'}
        signing_secret: {type: string, pattern: '^[A-Za-z0-9._~-]{1,128}$', description: 'The name of the secret that signs the calls of jobs that don''t set their own'}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        paused: {type: boolean, description: Whether the queue is paused. Unchanged if omitted}
        name: {type: string, description: 'If set, it must match the name in the path'}
    QueueSettings:
      type: object
      additionalProperties: true
      required: [name, key_concurrency, paused]
      properties:
        name: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: 'The maximum number of concurrent calls. Unlimited if omitted'}
        key_concurrency: {type: integer, format: int32, description: 'The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0, which means no limit'}
        key_rate: {$ref: '#/components/schemas/QueueRate'}
        key_backoff: {type: string, description: 'Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is held, and any other is released'}
        key_overrides: {type: object, additionalProperties: {$ref: '#/components/schemas/KeyOverride'}, description: 'The limits of up to 100 concurrency keys, by key'}
        order: {type: string, description: '`fair` serves concurrency keys in turn. `oldest` if omitted'}
        strict_priority: {type: boolean, description: 'Whether a higher priority starts first, however long other jobs have waited'}
        keep_completed: {type: string, description: 'How long successful jobs are kept, from 1 minute to the retention of the cluster'}
        oauth2: {$ref: '#/components/schemas/OAuth2Credentials'}
        signing_secret: {type: string, description: 'The name of the secret that signs the calls of jobs that don''t set their own'}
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
        namespace: {type: string, description: Omitted in the default namespace}
        rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: 'The maximum number of concurrent calls. Unlimited if omitted'}
        key_concurrency: {type: integer, format: int32, description: 'The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0, which means no limit'}
        key_rate: {$ref: '#/components/schemas/QueueRate'}
        key_backoff: {type: string, description: 'Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is held, and any other is released'}
        key_overrides: {type: object, additionalProperties: {$ref: '#/components/schemas/KeyOverride'}, description: 'The limits of up to 100 concurrency keys, by key'}
        order: {type: string, description: '`fair` serves concurrency keys in turn. `oldest` if omitted'}
        strict_priority: {type: boolean, description: 'Whether a higher priority starts first, however long other jobs have waited'}
        keep_completed: {type: string, description: 'How long successful jobs are kept, from 1 minute to the retention of the cluster'}
        oauth2: {$ref: '#/components/schemas/OAuth2Credentials'}
        signing_secret: {type: string, description: 'The name of the secret that signs the calls of jobs that don''t set their own'}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        paused: {type: boolean}
        reason: {type: string}
        waiting: {type: integer, format: int64, description: 'The number of due executions that are waiting for the queue or for a concurrency key, counted up to 100,000'}
        waiting_since:
          type: string
          format: date-time
          description: |
            When the execution at the head of the queue started waiting. Omitted if none is waiting. With priorities,
            another execution may have waited up to 90 s longer
        held_until:
          type: string
          format: date-time
          description: |
            No call starts before this time, because a receiver sent `Retry-After`. Resuming the queue clears it
        in_flight: {type: integer, format: int64, description: 'The number of attempts that the queue has admitted. Omitted for a queue without limits, whose calls aren''t counted'}
        leased: {type: integer, format: int64, description: 'The number of open leases. Omitted if there is none'}
        workers:
          type: array
          description: Up to 100 workers that hold a lease or have polled any node in the last minute. Omitted if there is none
          items: {$ref: '#/components/schemas/QueueWorker'}
        handlers: {type: array, items: {$ref: '#/components/schemas/WaitingHandler'}, description: 'With `explain`: up to 100 handlers that have waiting executions'}
        obstacles: {type: array, items: {$ref: '#/components/schemas/QueueObstacle'}, description: 'With `explain`: why executions wait'}
        sleeping: {type: integer, format: int64, description: 'The number of suspended executions, counted up to 100,000. Only with `explain`. Omitted if there is none'}
        retrying: {type: integer, format: int64, description: 'The number of executions that wait for the time of their next attempt. Only with `explain`. Omitted if there is none'}
        retrying_complete: {type: boolean, description: 'Present and false if `retrying` is a lower bound, because counting stopped at 50,000 retries in all queues'}
        keys: {type: array, items: {$ref: '#/components/schemas/WaitingKey'}, description: 'With `explain`, for a single queue: the ten concurrency keys with the most waiting executions'}
        keys_complete: {type: boolean, description: 'False if the queue is too long to examine all of its keys'}
    ConnectedWorkers:
      type: object
      additionalProperties: true
      required: [workers, complete]
      properties:
        workers: {type: array, items: {$ref: '#/components/schemas/ConnectedWorker'}}
        complete: {type: boolean, description: 'False if workers or leases may be missing, because a node didn''t respond or a limit was reached: 1,000 workers, 1,000 queues, or 100 workers or 2,000 leases in one queue'}
    ConnectedWorker:
      type: object
      additionalProperties: true
      required: [queues, handlers, leased, last_seen]
      properties:
        worker: {type: string, description: 'Omitted in the one entry for all workers without a name'}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        queues: {type: array, items: {type: string}}
        handlers: {type: array, items: {type: string}}
        leased: {type: integer, format: int64}
        last_seen: {type: string, format: date-time}
    WaitingKey:
      type: object
      additionalProperties: true
      required: [key, waiting, waiting_since]
      properties:
        key: {type: string}
        waiting: {type: integer, format: int64, description: 'Counted up to 100,000'}
        waiting_since: {type: string, format: date-time}
        held_until: {type: string, format: date-time, description: 'The end of a reported rate limit that holds the key'}
    WaitingHandler:
      type: object
      additionalProperties: true
      required: [handler, waiting, workers]
      properties:
        handler: {type: string}
        waiting: {type: integer, format: int64, description: 'A lower bound if the backlog is large'}
        workers: {type: integer, format: int64, description: 'The number of workers that offer the handler'}
    QueueObstacle:
      type: object
      additionalProperties: true
      required: [code, text]
      properties:
        code: {type: string, description: '`unknown_queue`, `no_worker`, `paused`, `deliveries_paused`, `storage_hold`, `held`, `concurrency`, `rate`, `keys`, `quota` or `workers_busy`'}
        text: {type: string}
        handler: {type: string}
        waiting: {type: integer, format: int64, description: 'The number of executions, unless the obstacle concerns the whole queue'}
    EmptiedQueue:
      type: object
      additionalProperties: true
      required: [cancelled, recurring, left]
      properties:
        cancelled: {type: integer, format: int64}
        recurring: {type: integer, format: int64, description: 'How many of the cancelled executions belong to jobs that keep their schedule'}
        left: {type: integer, format: int64, description: 'The number of executions that stopped waiting during the request'}
        dry_run: {type: boolean}
        next_cursor: {type: string, description: 'The `cursor` for the next request. Absent at the end'}
        affected: {$ref: '#/components/schemas/Affected'}
    PollRequest:
      type: object
      additionalProperties: false
      required: [handlers]
      properties:
        handlers: {type: array, minItems: 1, maxItems: 100, items: {type: string}, description: The handlers that the worker can run}
        worker: {type: string, maxLength: 128, description: 'The name under which the worker is shown'}
        max: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'The most leases to return. The default is 1'}
        wait: {type: string, description: 'How long to wait for work, at most 50 s. The default is 10 s'}
        request_id: {type: string, minLength: 1, maxLength: 128, description: 'A repeated request with this ID gets the same leases while they are open, and ends the original if it is still waiting on the same node'}
        resumable: {type: boolean, description: Whether the worker skips stored steps. Only then does it get executions that have any}
      example: {worker: host-1, handlers: [resize], max: 10, wait: 10s, request_id: r-123}
    GrantedLeases:
      type: object
      additionalProperties: true
      required: [leases]
      properties:
        leases: {type: array, items: {$ref: '#/components/schemas/GrantedLease'}}
    GrantedLease:
      type: object
      additionalProperties: true
      required: [token, job_id, execution_id, webhook_id, scheduled_at, attempt, handler, fence, expires_at, work_timeout]
      properties:
        token: {type: string, description: 'The only credential for reports on this lease'}
        job_id: {type: string}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        scheduled_at: {type: string, format: date-time}
        moved_from: {type: string, format: date-time, description: 'The excluded time that `exclude_policy` has moved to `scheduled_at`, if any'}
        attempt: {type: integer, format: int32}
        fence: {type: integer, format: int64, description: 'The fencing token, which is greater for every later lease of the execution'}
        handler: {type: string}
        data: {description: 'The job''s payload, or null'}
        checkpoint: {description: 'The last checkpoint of an earlier attempt, or null'}
        expires_at: {type: string, format: date-time}
        heartbeat_timeout: {type: string, description: 'Send a heartbeat after a third of this duration'}
        work_timeout: {type: string}
        shutdown_returns: {type: integer, format: int32, description: 'How often a failure with `shutdown` can still return the execution to its queue without using up an attempt'}
        after: {type: array, items: {$ref: '#/components/schemas/Predecessor'}, description: 'The outcomes and results of the predecessors of a dependent job, as in `Envelope`'}
        traceparent: {type: string, description: 'The W3C trace context of the attempt, if it is traced'}
        max_log_bytes: {type: integer, format: int32, description: 'How much of `log` and `stack_trace` a failure keeps. Omitted while a node rejects those fields'}
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}, description: 'Present if the poll was `resumable` and all nodes support steps'}
        restarts: {type: integer, format: int32, description: 'How often a redelivery has discarded the steps'}
        failures: {type: integer, format: int32, description: 'How many earlier attempts count toward `max_attempts`. Progress resets it'}
        last_order: {type: integer, format: int32, description: 'The highest `order` so far. Present once all nodes support several waits, events and `use`'}
        marks: {type: array, items: {type: string}, description: 'What earlier leases have recorded about concurrent calls, in no particular order. Present once all nodes support it, and `use` for events'}
        failed_step: {type: string, description: 'The first step that has failed an attempt, and has stored no result or failure since'}
        last_attempt: {type: boolean, description: 'Present and true if the retry policy allows no further attempt. `retry.max_age` or the next execution of a recurring job can also end the retries without this notice'}
        at_most_once: {type: boolean, description: 'Present and true if the job has this `delivery`, which rules out steps and waits'}
        priority: {type: integer, format: int32, description: 'The priority of the job. Its children inherit it'}
        concurrency_key: {type: string, description: 'The concurrency key of the job, if it has one'}
    LeasePage:
      type: object
      additionalProperties: true
      required: [leases]
      properties:
        leases: {type: array, items: {$ref: '#/components/schemas/Lease'}}
        next_cursor: {type: string}
    Lease:
      type: object
      additionalProperties: true
      required: [job_id, execution_id, webhook_id, scheduled_at, attempt, fence, leased_at, expires_at]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: 'Omitted in the default namespace'}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        scheduled_at: {type: string, format: date-time}
        attempt: {type: integer, format: int32}
        fence: {type: integer, format: int64, description: 'The fencing token, which is greater for every later lease of the execution'}
        queue: {type: string}
        handler: {type: string, description: 'Omitted for a callback'}
        worker: {type: string}
        leased_at: {type: string, format: date-time}
        heartbeat_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        progress: {type: number, format: double}
        message: {type: string}
        stop: {type: string, x-extensible-enum: [cancelled, replaced], description: 'Why the holder should stop: `cancelled` or `replaced`'}
    HeartbeatRequest:
      type: object
      additionalProperties: false
      properties:
        progress: {type: number, format: double, minimum: 0, maximum: 1, description: 'The fraction of the work that is done'}
        message: {type: string, maxLength: 1024, description: 'Describes the progress'}
        checkpoint: {description: 'Any JSON value of at most 4,096 bytes. The next attempt receives the last checkpoint'}
        log: {type: string, description: 'The last lines of the log of this lease, which replace any earlier ones. Send it only if the lease has `max_log_bytes`'}
        stack_trace: {type: string, description: 'The error that is ending the process. The lease is then not extended, and its attempt shows the error once it has expired'}
      example: {progress: 0.4, message: 400 of 1000 rows, checkpoint: {row: 400}}
    CompleteRequest:
      type: object
      additionalProperties: false
      properties:
        result: {description: 'Any JSON value. It is kept if it has at most 65,536 bytes'}
        log: {type: string, description: 'The last lines of the log of this lease, which replace any earlier ones. Send it only if the lease has `max_log_bytes`'}
        result_truncated: {type: boolean, description: 'Replaces a `result` that is too large to send'}
    FailRequest:
      type: object
      additionalProperties: false
      properties:
        error: {type: string, description: 'Its first 1,024 bytes are kept in the history'}
        final: {type: boolean, description: 'Whether to skip the remaining attempts'}
        shutdown: {type: boolean, description: 'The worker stopped the handler in order to shut down. Set it only if the lease''s `shutdown_returns` is above 0'}
        rate_limited: {type: boolean, description: 'Another service has rate limited the work. The failure uses up no attempt, and holds the queue or key. Requires `retry_after`'}
        whole_queue: {type: boolean, description: 'Holds the queue even if it is fair or has a `key_rate`, where the default is to hold only the key of the job. Requires `rate_limited`'}
        retry_after: {type: string, description: 'The least time until the next attempt, at most 30 days'}
        result: {description: 'Any JSON value. It is kept if it has at most 65,536 bytes'}
        checkpoint: {description: 'Any JSON value of at most 4,096 bytes. The next attempt receives the last checkpoint'}
        log: {type: string, description: 'The last lines of the log of this lease, which replace any earlier ones. Send it only if the lease has `max_log_bytes`'}
        stack_trace: {type: string, description: 'Send it only if the lease has `max_log_bytes`'}
        result_truncated: {type: boolean, description: 'Replaces a `result` that is too large to send'}
        step: {type: string, description: 'The name of the step whose error has failed the attempt. Send it only if the lease has `last_order`'}
    ReleaseRequest:
      type: object
      additionalProperties: false
      properties:
        delay: {type: string, description: 'How long to wait before the execution is leased again, at most 30 days. The default is 0'}
        checkpoint: {description: 'Any JSON value of at most 4,096 bytes. The next attempt receives the last checkpoint'}
    LeaseExtension:
      type: object
      additionalProperties: true
      required: [expires_at]
      properties:
        expires_at: {type: string, format: date-time}
        stop: {type: string, x-extensible-enum: [cancelled, replaced], description: 'Why the holder should stop: `cancelled` or `replaced`'}
    LeaseReceipt:
      type: object
      additionalProperties: true
      required: [applied]
      properties:
        applied: {type: boolean, description: 'False if the report repeats an earlier one and changed nothing'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        next_attempt_at: {type: string, format: date-time, description: 'When a failed execution is retried'}
        result_truncated: {type: boolean, description: 'True if `result` was too large, or storage was short. Only its excerpt was kept'}
    LeaseReports:
      type: object
      additionalProperties: false
      required: [reports]
      properties:
        reports: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/LeaseReport'}}
    LeaseReport:
      type: object
      additionalProperties: false
      required: [token, action]
      properties:
        token: {type: string}
        action: {type: string, enum: [heartbeat, complete, fail, release, step, wait, suspend], description: 'Each action accepts the fields of its own route'}
        failure: {type: boolean, description: 'Whether the step threw an error, which `result` describes. It gets the kind `failure`'}
        progress: {type: number, format: double, minimum: 0, maximum: 1, description: 'The fraction of the work that is done'}
        message: {type: string, maxLength: 1024, description: 'Describes the progress'}
        checkpoint: {description: 'Any JSON value of at most 4,096 bytes. The next attempt receives the last checkpoint'}
        result: {description: 'Any JSON value. It is kept if it has at most 65,536 bytes'}
        error: {type: string, description: 'Its first 1,024 bytes are kept in the history'}
        final: {type: boolean, description: 'Whether to skip the remaining attempts'}
        shutdown: {type: boolean, description: 'The worker stopped the handler in order to shut down. Set it only if the lease''s `shutdown_returns` is above 0'}
        rate_limited: {type: boolean, description: 'Another service has rate limited the work. The failure uses up no attempt, and holds the queue or key. Requires `retry_after`'}
        whole_queue: {type: boolean, description: 'Holds the queue even if it is fair or has a `key_rate`, where the default is to hold only the key of the job. Requires `rate_limited`'}
        retry_after: {type: string, description: 'The least time until the next attempt, at most 30 days'}
        delay: {type: string, description: 'How long to wait before the execution is leased again, at most 30 days. The default is 0'}
        log: {type: string, description: 'The last lines of the log of this lease, which replace any earlier ones. Send it only if the lease has `max_log_bytes`'}
        stack_trace: {type: string, description: 'Send it only if the lease has `max_log_bytes`'}
        result_truncated: {type: boolean, description: 'Replaces a `result` that is too large to send'}
        name: {type: string, minLength: 1, maxLength: 128, description: 'The name of the step or sleep'}
        use: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Which use of the name is meant, for a name in a loop. The default is 1'}
        event: {type: string, minLength: 1, maxLength: 128, description: 'The name of the event to wait for. Requires `timeout`'}
        waits: {type: array, maxItems: 1000, x-nullable: true, items: {$ref: '#/components/schemas/Wait'}, description: 'Waits that begin together, unless they have begun before'}
        after: {type: integer, format: int32, minimum: 0, description: 'Asks for the waits that have ended with a higher `order`'}
        marks: {type: array, maxItems: 4000, x-nullable: true, items: {type: string, minLength: 1, maxLength: 64}, description: 'Texts of printable ASCII that are added to the `marks` of later leases. Send it only if the lease has `marks`'}
        until: {type: string, format: date-time, description: 'The end of a sleep, instead of `delay`'}
        children: {type: string, minLength: 1, maxLength: 128, description: 'The name of the group to wait for'}
        timeout: {type: string, description: 'How long to wait for the group or event. By default, the wait for a group ends only if its children have been inactive for 24 hours'}
        step: {type: string, description: 'The name of the step whose error has failed the attempt. Send it only if the lease has `last_order`'}
    LeaseReportResults:
      type: object
      additionalProperties: true
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/LeaseReportResult'}}
    LeaseReportResult:
      type: object
      additionalProperties: true
      required: [index, status]
      properties:
        index: {type: integer, format: int32}
        status: {type: integer, format: int32, description: 'The HTTP status that the report would have had on its own'}
        expires_at: {type: string, format: date-time}
        stop: {type: string, x-extensible-enum: [cancelled, replaced], description: 'Why the holder should stop: `cancelled` or `replaced`'}
        applied: {type: boolean, description: 'False if the report repeats an earlier one and changed nothing'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        next_attempt_at: {type: string, format: date-time, description: 'When a failed execution is retried'}
        result_truncated: {type: boolean, description: 'True if `result` was too large, or storage was short. Only its excerpt was kept'}
        order: {type: integer, format: int32, description: 'The position of the step in the order of finishing'}
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}, description: 'The sleeps, groups and events that `after` asks for'}
        budget_reset: {type: boolean, description: 'With `after`, whether progress has reset the retry budget in this attempt. Present if the lease has `marks`'}
        check_after_ms: {type: integer, format: int64, description: 'When to ask again which waits have ended. Omitted if none is open'}
        problem: {$ref: '#/components/schemas/Problem'}
        result: {description: The stored result of a step}
    StepRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 128}
        use: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Which use of the name is meant, for a name in a loop. The default is 1'}
        after: {type: integer, format: int32, minimum: 0, description: 'Asks for the waits that have ended with a higher `order`'}
        marks: {type: array, maxItems: 4000, x-nullable: true, items: {type: string, minLength: 1, maxLength: 64}, description: 'Texts of printable ASCII that are added to the `marks` of later leases. Send it only if the lease has `marks`'}
        result: {description: Any JSON value of at most 256 KB}
        failure: {type: boolean, description: 'Whether the step threw an error, which `result` describes. It gets the kind `failure`'}

    StepReceipt:
      type: object
      additionalProperties: true
      required: [applied, expires_at]
      properties:
        applied: {type: boolean, description: False if the step already had a result}
        result: {description: The stored result}
        order: {type: integer, format: int32, description: 'The position of the step in the order of finishing'}
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}, description: 'The sleeps, groups and events that `after` asks for'}
        budget_reset: {type: boolean, description: 'With `after`, whether progress has reset the retry budget in this attempt. Present if the lease has `marks`'}
        expires_at: {type: string, format: date-time}
        stop: {type: string, x-extensible-enum: [cancelled, replaced], description: 'Why the holder should stop: `cancelled` or `replaced`'}

    Wait:
      type: object
      additionalProperties: false
      description: 'A sleep has `name` with `delay` or `until`, a group has `children`, and an event has `event` and `timeout`'
      properties:
        name: {type: string, minLength: 1, maxLength: 128, description: 'The name of a sleep'}
        delay: {type: string, description: 'The length of a sleep'}
        until: {type: string, format: date-time, description: 'The end of a sleep, instead of `delay`'}
        children: {type: string, minLength: 1, maxLength: 128, description: 'The name of the group to wait for'}
        event: {type: string, minLength: 1, maxLength: 128, description: 'The name of the event to wait for. Requires `timeout`'}
        use: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Which use of the name is meant, for a name in a loop. The default is 1'}
        timeout: {type: string, description: 'How long to wait for the group or event'}

    WaitRequest:
      type: object
      additionalProperties: false
      properties:
        waits: {type: array, maxItems: 1000, x-nullable: true, items: {$ref: '#/components/schemas/Wait'}, description: 'Waits that begin together, unless they have begun before'}
        after: {type: integer, format: int32, minimum: 0, description: 'Asks for the waits that have ended with a higher `order`'}
        marks: {type: array, maxItems: 4000, x-nullable: true, items: {type: string, minLength: 1, maxLength: 64}, description: 'Texts of printable ASCII that are added to the `marks` of later leases. Send it only if the lease has `marks`'}

    WaitReceipt:
      type: object
      additionalProperties: true
      required: [expires_at]
      properties:
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}, description: 'The sleeps, groups and events that `after` asks for'}
        budget_reset: {type: boolean, description: 'With `after`, whether progress has reset the retry budget in this attempt. Present if the lease has `marks`'}
        check_after_ms: {type: integer, format: int64, description: 'When to ask again which waits have ended. Omitted if none is open'}
        expires_at: {type: string, format: date-time}
        stop: {type: string, x-extensible-enum: [cancelled, replaced], description: 'Why the holder should stop: `cancelled` or `replaced`'}

    ConfirmRequest:
      type: object
      additionalProperties: false
      required: [idempotency_keys]
      properties:
        idempotency_keys:
          type: array
          maxItems: 1000
          items: {type: string, pattern: '^sdb-outbox\.[0-9a-f]{25}$'}

    EventRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 128}
        value: {description: Any JSON value of at most 256 KB. The default is null}
        id: {type: string, minLength: 1, maxLength: 128, description: 'Identifies the event among those with its name. Events with an ID queue up, and a known ID changes nothing. Without one, only the first value of the name is stored'}

    EventReceipt:
      type: object
      additionalProperties: true
      required: [applied]
      properties:
        applied: {type: boolean, description: 'False if nothing was stored, because the `id` is known or, without one, the name already had a value'}
        value: {description: 'The value that is stored for the `id`, or else the first one of the name. Omitted once the execution has completed, or if it differs from the one sent and the key lacks the scope `read`'}

    SuspendRequest:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 128, description: 'The name of the step or sleep'}
        use: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Which use of the name is meant, for a name in a loop. The default is 1'}
        event: {type: string, minLength: 1, maxLength: 128, description: 'The name of the event to wait for. Requires `timeout`'}
        waits: {type: array, maxItems: 1000, x-nullable: true, items: {$ref: '#/components/schemas/Wait'}, description: 'Waits that begin together, unless they have begun before'}
        until: {type: string, format: date-time, description: 'The end of a sleep, instead of `delay`'}
        children: {type: string, minLength: 1, maxLength: 128, description: 'The name of the group to wait for'}
        timeout: {type: string, description: 'How long to wait for the group or event. By default, the wait for a group ends only if its children have been inactive for 24 hours'}
        delay: {type: string, description: 'The length of a sleep or, without `name`, of a snooze. With `waits`, it can be 0'}
        checkpoint: {description: The checkpoint of a snooze}
        marks: {type: array, maxItems: 4000, x-nullable: true, items: {type: string, minLength: 1, maxLength: 64}, description: 'Texts of printable ASCII that are added to the `marks` of later leases. Send it only if the lease has `marks`'}
        log: {type: string, description: 'The last lines of the log of this lease'}

    ChildrenRequest:
      type: object
      additionalProperties: false
      required: [name, jobs]
      properties:
        name: {type: string, minLength: 1, maxLength: 128}
        use: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Which use of the name is meant, for a name in a loop. The default is 1'}
        jobs: {type: array, maxItems: 1000, items: {type: object, additionalProperties: true}, description: 'One-time jobs, each with a `key` instead of an `id`. A job without a time is due now'}

    CreatedChildren:
      type: object
      additionalProperties: true
      required: [jobs, total]
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/CreatedChild'}}
        total: {type: integer, format: int32, description: 'The size of the group'}

    CreatedChild:
      type: object
      additionalProperties: true
      required: [key, id, created]
      properties:
        key: {type: string}
        id: {type: string}
        created: {type: boolean, description: False if the group already had the key}

    ChildPage:
      type: object
      additionalProperties: true
      required: [children]
      properties:
        children: {type: array, items: {$ref: '#/components/schemas/Child'}}
        next_cursor: {type: string}

    Child:
      type: object
      additionalProperties: true
      required: [key, job_id]
      properties:
        key: {type: string}
        job_id: {type: string}
        outcome: {$ref: '#/components/schemas/Outcome'}
        error: {type: string, description: Why the child didn't complete}
        result: {description: The result of a completed child or of a failure}
        result_truncated: {type: boolean, description: Present instead of a `result` that was too large}
        result_omitted: {type: boolean, description: Present instead of `result` once the results exceed their total limit}

    ExecutionSteps:
      type: object
      additionalProperties: true
      required: [steps, restarts]
      properties:
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}}
        restarts: {type: integer, format: int32, description: 'How often a redelivery has discarded the steps'}

    Step:
      type: object
      additionalProperties: true
      required: [name, kind, done, attempt, started_at]
      properties:
        name: {type: string}
        use: {type: integer, format: int32, description: 'From 2, if the handler has used the name before'}
        kind: {type: string, x-extensible-enum: [step, sleep, children, event, failure], description: '`step`, `sleep`, `children`, `event`, or `failure` for a step whose final failure the handler has caught'}
        done: {type: boolean, description: False until its wait is over}
        order: {type: integer, format: int32, description: 'Its position in the order of finishing, once it is done'}
        failures: {type: array, items: {$ref: '#/components/schemas/Child'}, description: 'The first three unsuccessful children of a group, with the start of their errors'}
        attempt: {type: integer, format: int32}
        started_at: {type: string, format: date-time, description: 'For the kind `step`, the end of the previous step or the start of the lease'}
        ended_at: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'The deadline of its wait'}
        result: {description: The value of a step or event. It is deleted when the execution completes}
        sealed: {type: boolean, description: Whether the group has been awaited and so accepts no new keys}
        timed_out: {type: boolean}
        total: {type: integer, format: int32}
        open: {type: integer, format: int32}
        completed: {type: integer, format: int32}
        failed: {type: integer, format: int32}
        timeout: {type: integer, format: int32}
        cancelled: {type: integer, format: int32}
        skipped: {type: integer, format: int32}
        missed: {type: integer, format: int32}
        unknown: {type: integer, format: int32}

    ParentExecution:
      type: object
      additionalProperties: true
      required: [job_id, execution_id, webhook_id, scheduled_at, group, key]
      properties:
        job_id: {type: string}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        scheduled_at: {type: string, format: date-time}
        group: {type: string}
        use: {type: integer, format: int32, description: 'From 2, if the parent has used the name of the group before'}
        key: {type: string}

    QueueWorker:
      type: object
      additionalProperties: true
      required: [handlers, leased, last_seen]
      properties:
        worker: {type: string, description: 'Omitted for the workers that give no name'}
        handlers: {type: array, items: {type: string}}
        leased: {type: integer, format: int64}
        last_seen: {type: string, format: date-time, description: 'The time of its latest poll, lease or heartbeat'}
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
        namespace: {type: string, description: Omitted in the default namespace}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        previous_valid_until: {type: string, format: date-time, description: 'Until this time, calls are also signed with the previous value'}
    AuditResult: {type: string, x-extensible-enum: [done, unauthorized, forbidden], description: '`done`, `unauthorized` or `forbidden`'}
    AuditRecord:
      type: object
      additionalProperties: true
      required: [number, at, actor, address, action, result, count, hash]
      properties:
        number: {type: integer, format: int64}
        at: {type: string, format: date-time}
        actor: {type: string, description: 'The name of a key, `administrator` or `anyone`'}
        key: {type: string, description: The ID of the key}
        address: {type: string, description: The client's address}
        action: {type: string, example: 'DELETE /jobs/{id}'}
        subject: {type: string, description: The resource that the request targeted}
        result: {$ref: '#/components/schemas/AuditResult'}
        count: {type: integer, format: int64, description: 'The number of items changed, or the number of similar requests that were denied'}
        hash: {type: string, description: The SHA-256 of the previous record's hash and this record}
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
        since: {type: string, format: date-time, description: 'The start of the period: an hour ago, or when the node started if that is later'}
        minutes:
          type: array
          description: The minutes in which there were calls
          items: {$ref: '#/components/schemas/ActivityMinute'}
        hosts:
          type: array
          description: The 20 most frequently called hosts
          items: {$ref: '#/components/schemas/ActivityHost'}
    ActivityMinute:
      type: object
      additionalProperties: true
      required: [at, calls, failed, lateness_p50_ms, lateness_p99_ms]
      properties:
        at: {type: string, format: date-time}
        calls: {type: integer, format: int64}
        failed: {type: integer, format: int64}
        lateness_p50_ms: {type: integer, format: int64, description: 'An upper bound on the median lateness, as a power of two'}
        lateness_p99_ms: {type: integer, format: int64, description: 'An upper bound on the 99th percentile of lateness, as a power of two'}
    ActivityHost:
      type: object
      additionalProperties: true
      required: [host, calls, failed, response_time_ms]
      properties:
        host: {type: string, description: The host. An empty value stands for all other hosts}
        calls: {type: integer, format: int64}
        failed: {type: integer, format: int64}
        response_time_ms: {type: integer, format: int64, description: The mean response time}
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
        runs: {type: array, items: {type: integer, format: int64}, description: 'The number of executions per interval, excluding those in `frequent`'}
        frequent: {type: array, items: {type: integer, format: int64}, description: The number of executions per interval of jobs that are due in most intervals}
        complete: {type: boolean, description: False if there were too many recurring jobs to count them all}
    BulkRequest:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [pause, resume, trigger, retry, cancel, delete, move, reassign]}
        reason: {type: string, maxLength: 500}
        by: {type: string, description: 'With `move`: the duration by which to postpone one-time jobs. A negative value moves them earlier', example: 1h}
        handler: {type: string, description: 'With `reassign`, which needs this or `queue`: the new handler. Jobs without a handler are refused'}
        queue: {type: string, description: 'With `reassign`: the new queue'}
        hold_retries: {type: boolean, description: 'With `pause`: whether retries wait for the resume too, as for a single job'}
        misfire_policy: {type: string, enum: [fire_all, fire_last, skip], description: 'With `pause` or `resume`: how to handle scheduled times during the pause, as for a single job'}
        ids:
          type: array
          maxItems: 1000
          x-nullable: true
          description: The jobs to change. Can't be combined with a filter, `cursor` or `limit`
          items: {type: string}
    Refusal:
      type: object
      additionalProperties: true
      required: [job_id, detail]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        code: {type: string, description: 'The `code` of the problem that a request for this job alone would get'}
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
          description: The first 20 jobs that couldn't be changed
          items: {$ref: '#/components/schemas/Refusal'}
        dry_run: {type: boolean, description: Present and true if no job was changed because the request was a dry run}
        job_ids: {type: array, items: {type: string}, description: 'In a dry run: the first 20 jobs that the action would apply to'}
        next_cursor: {type: string, description: Present if more jobs match. Repeat the request with it as `cursor`}
        recurring: {type: integer, format: int64, description: 'In a dry run: how many of the jobs in `done` aren''t one-time jobs'}
        affected: {$ref: '#/components/schemas/Affected'}
        sleeping: {type: integer, format: int64, description: 'In a dry run: how many of the jobs in `done` are sleeping. Omitted if there are none'}
        catch_up_times: {type: integer, format: int32, description: 'How many held scheduled times a resume runs, counted up to 1,000. Omitted if there are none'}
        dropped_times: {type: integer, format: int32, description: 'How many scheduled times a pause or resume drops, counted up to 1,000. Omitted if there are none, and in the dry run of a pause'}
        in_flight: {type: integer, format: int64, description: 'How many of the cancelled jobs in `done` have an attempt that may have started, and can still complete. Omitted if there are none, and in a dry run'}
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
        crv: {type: string, description: The curve. Only EdDSA keys have `crv` and `x`, example: Ed25519}
        x: {type: string}
        whpk: {type: string, description: An EdDSA key in the form of Standard Webhooks}
        n: {type: string, description: The modulus. Only RSA keys have `n` and `e`}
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
        claims_supported: {type: array, items: {type: string}}
    NamespaceName: {type: string, pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$'}
    NamespaceRequest:
      type: object
      additionalProperties: false
      properties:
        max_jobs: {type: integer, format: int64, minimum: 1, description: The maximum number of jobs}
        max_bytes: {type: integer, format: int64, minimum: 1, maximum: 1125899906842624, description: 'The maximum total size in bytes of the namespace''s jobs, history, calendars, secrets, queues and keys'}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 1000, description: The maximum number of concurrent calls}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
    NamespaceSettings:
      type: object
      additionalProperties: true
      required: [name, created_at, updated_at]
      properties:
        name: {type: string}
        max_jobs: {type: integer, format: int64, description: The maximum number of jobs}
        max_bytes: {type: integer, format: int64, description: The storage quota in bytes}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: The maximum number of concurrent calls}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    Namespace:
      type: object
      additionalProperties: true
      required: [name, jobs]
      properties:
        name: {type: string}
        max_jobs: {type: integer, format: int64, description: The maximum number of jobs}
        max_bytes: {type: integer, format: int64, description: The storage quota in bytes}
        create_rate: {$ref: '#/components/schemas/QueueRate'}
        call_rate: {$ref: '#/components/schemas/QueueRate'}
        concurrency: {type: integer, format: int32, description: The maximum number of concurrent calls}
        on_failure: {$ref: '#/components/schemas/NoticeRule'}
        on_success: {$ref: '#/components/schemas/NoticeRule'}
        jobs: {type: integer, format: int64, description: The number of jobs}
        bytes: {type: integer, format: int64, description: The number of bytes that count toward `max_bytes`}
        record_bytes: {type: integer, format: int64, description: 'The size of the idempotency keys, audit records and purge markers, if `max_bytes` limits them'}
        bytes_by_kind:
          type: object
          description: '`bytes`, broken down into jobs, history, calendars, secrets, queues and keys'
          additionalProperties: {type: integer, format: int64}
        deleting: {type: boolean, description: Present and true while the namespace is being deleted}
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
        name: {type: string, maxLength: 200, description: A name that describes the key's purpose}
        scopes:
          type: array
          minItems: 1
          maxItems: 4
          items: {$ref: '#/components/schemas/Scope'}
        role: {type: string, enum: [admin, editor, operator, viewer], description: 'A predefined set of scopes, as an alternative to `scopes`'}
        queues: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/JobId'}, description: 'Restricts the key to jobs in these queues. If omitted, it covers jobs with any queue or none'}
        labels: {type: object, maxProperties: 32, additionalProperties: {type: string, maxLength: 256}, description: Restricts the key to jobs that have all of these labels}
        namespaces:
          type: array
          maxItems: 100
          items: {type: string}
          description: |
            The namespaces in which the key is valid, or `*` for all. If omitted, it is valid in `default`, or
            everywhere with the scope `admin`. A key created within a namespace is valid only there
        expires_at: {type: string, format: date-time, description: 'When the key expires, at the latest together with the requesting key. If omitted, it expires with that key, or never'}
    Scope: {type: string, x-extensible-enum: [read, write, trigger, work, admin], description: '`read`, `write`, `trigger`, `work` or `admin`. `trigger` allows starting calls outside the schedule, `work` allows leasing executions, and `admin` allows everything'}
    Key:
      type: object
      additionalProperties: true
      required: [id, name, prefix, scopes, queues, labels, created_at]
      properties:
        id: {type: string}
        name: {type: string}
        prefix: {type: string, description: 'The first characters of the secret value, for identifying the key in a client''s configuration'}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        queues: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        namespaces: {type: array, items: {type: string}, description: Omitted if the key lists no namespaces}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_at: {type: string, format: date-time, description: 'When the key was last used, accurate to about an hour. Absent before its first use'}
        previous_valid_until: {type: string, format: date-time, description: 'After a rotation: when the previous secret value expires'}
    IssuedKey:
      type: object
      additionalProperties: true
      required: [key, id, name, prefix, scopes, queues, labels, created_at]
      properties:
        key: {type: string, description: 'The secret value, which clients send as `Authorization: Bearer sdb_…`'}
        id: {type: string}
        name: {type: string}
        prefix: {type: string, description: 'The first characters of the secret value, for identifying the key in a client''s configuration'}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
        queues: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        namespaces: {type: array, items: {type: string}, description: Omitted if the key lists no namespaces}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_at: {type: string, format: date-time, description: 'When the key was last used, accurate to about an hour. Absent before its first use'}
        previous_valid_until: {type: string, format: date-time, description: 'After a rotation: when the previous secret value expires'}
    RotationRequest:
      type: object
      additionalProperties: false
      properties:
        overlap: {type: string, description: 'How long the previous secret value stays valid, at most 30 days. `PT0S` revokes it immediately. Default: `P1D`'}
    SignInRequest:
      type: object
      description: Either `key`, or the other four fields, which complete a sign-in with the identity provider
      additionalProperties: false
      properties:
        key: {type: string, description: An API key}
        code: {type: string}
        state: {type: string}
        memory: {type: string, description: The `memory` that `POST /session/sign-in` returned}
        return_url: {type: string, format: uri, description: The `return_url` that was sent to `POST /session/sign-in`}
    BeginSignInRequest:
      type: object
      additionalProperties: false
      required: [return_url]
      properties:
        return_url: {type: string, format: uri, description: 'The dashboard''s URL, as registered with the identity provider'}
    BegunSignIn:
      type: object
      additionalProperties: true
      required: [url, memory]
      properties:
        url: {type: string, format: uri}
        memory: {type: string, description: 'The sign-in state, which the browser must keep and not disclose'}
    IdentityProvider:
      type: object
      description: The provider that signs users in. API clients can send its tokens in the same way as API keys
      additionalProperties: true
      required: [issuer, client_id]
      properties:
        issuer: {type: string, format: uri}
        client_id: {type: string, description: This cluster's client ID at the provider}
        scope: {type: string, description: The space-separated scopes that a sign-in requests}
        cli_client_id: {type: string, description: The CLI's client ID at the provider}
        cli_client_secret: {type: string, description: 'The CLI''s client secret, if the provider requires one. It is not confidential'}
    Session:
      type: object
      additionalProperties: true
      required: [node_id, version, auth, signed_in]
      properties:
        node_id: {type: string}
        version: {type: string}
        auth: {type: string, x-extensible-enum: ['off', optional, required], description: '`off`, `optional` or `required`'}
        identity_provider: {$ref: '#/components/schemas/IdentityProvider'}
        open_to_network: {type: boolean, description: True if the node listens beyond loopback and requires neither an API key nor a client certificate. Omitted otherwise}
        signed_in: {type: boolean}
        name: {type: string, description: The name of the key or the user}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}, description: The caller's scopes. Omitted if the caller must sign in first}
        bound: {type: boolean, description: Whether the key is restricted to a subset of jobs}
        namespaces: {type: array, items: {type: string}, description: 'The namespaces that the caller can access, or `*` for all'}
        sees_cluster: {type: boolean, description: 'Whether the caller can read cluster-wide data, such as `/activity` and `/timeline`'}
        manages_cluster: {type: boolean, description: Whether the caller can change nodes and namespaces}
        no_role_reason: {type: string, description: Why the user's token grants no role. Omitted if it grants one}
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
      required: [scheduled_at, execution_id, webhook_id, origin, attempts]
      properties:
        scheduled_at: {type: string, format: date-time}
        execution_id: {type: string, description: 'Identifies the execution, and is the same for all its attempts'}
        webhook_id: {type: string, description: The older name of `execution_id`}
        origin: {$ref: '#/components/schemas/Origin'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        first_started_at: {type: string, format: date-time, description: 'Only in lists: when an execution with steps or suspensions first started'}
        reason: {type: string}
        attempts: {type: array, items: {$ref: '#/components/schemas/Attempt'}}
    Explanation:
      type: object
      description: If the job isn't due at the requested time, `before` and `after` are the nearest scheduled times
      additionalProperties: true
      required: [job_id, at, local_time, verdict, summary, reasons]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        at: {type: string, format: date-time}
        local_time: {type: string, description: The requested time in the job's time zone}
        verdict:
          type: string
          x-extensible-enum: [ran, failed, open, will_run, will_not_run, did_not_run, not_due, unknown]
          description: |
            `ran`, `failed`, `will_run`, `will_not_run`, `did_not_run`, `not_due`, `open` (due, but without an outcome
            yet) or `unknown` (the result can't be determined, or is no longer in the history)
        summary: {type: string, description: The explanation in one sentence}
        due: {type: boolean, description: Whether the job's current schedule includes the time. Absent if this node can't determine that}
        reasons:
          type: array
          description: The reasons in order, from the schedule to the execution's outcome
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
                              concurrency_key, unique_key, dependency, overlap, misfire, cancelled, paused, deliveries_paused, storage_hold, over, uncertain, retry,
                              grant, under_way, worker, lease, sleep, children, event, scheduled, ahead, reckoned_otherwise, creation, no_record]
          description: |
            One of `schedule`, `field`, `interval`, `rule`, `timestamp`, `clock_forward`, `clock_back`, `start`, `end`,
            `excluded`, `max_occurrences`, `zone_unknown`, `jitter`, `requested`, `earlier_schedule`, `attempt`, `outcome`,
            `queue`, `concurrency_key`, `unique_key`, `overlap`, `misfire`, `cancelled`, `paused`, `deliveries_paused`, `over`, `uncertain`,
            `retry`, `grant`, `under_way`, `scheduled`, `ahead`, `reckoned_otherwise`, `creation`, `no_record`, `worker`,
            `sleep`, `children`, `event`, `lease`, `dependency`, `storage_hold`
        text: {type: string}
        parameters: {type: object, description: 'The values in `text` in machine-readable form: strings, numbers and times'}
    SimulationRequest:
      allOf:
        - {$ref: '#/components/schemas/JobRequest'}
        - type: object
          required: [to]
          properties:
            from: {type: string, format: date-time, description: 'When the job is created. Default: now'}
            to: {type: string, format: date-time, description: 'When the simulation ends, at most 3660 days after `from`'}
            outages:
              type: array
              maxItems: 100
              description: Periods in which the cluster is down, in order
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
        response_time: {type: string, description: 'How long the receiver takes to respond. Default: 100ms'}
        status: {type: integer, format: int32, minimum: 200, maximum: 599, description: 'The status of its responses. Default: 200'}
        failures: {type: integer, format: int32, minimum: 0, maximum: 10000, description: The number of initial calls that get a 503}
    Simulation:
      type: object
      additionalProperties: true
      required: [job, from, until, end, occurrences]
      properties:
        job: {type: object, description: The job as it would be stored at the end}
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: The time that the simulation reached}
        end:
          type: string
          x-extensible-enum: [complete, over, most_occurrences, most_calls, time]
          description: |
            Why the simulation stopped: `complete` (it reached `to`), `over` (the job finished), or one of the limits
            `most_occurrences`, `most_calls` and `time`
        shared_with_others:
          type: array
          items: {type: string, x-extensible-enum: [queue, concurrency_key], description: '`queue` or `concurrency_key`'}
          description: |
            The limits that the job shares with other jobs. Those jobs aren't simulated, so the real job may start later
            than shown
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
        called_at: {type: array, items: {type: string, format: date-time}, description: 'The start time of each call, including calls that an outage interrupted'}
        outcome: {$ref: '#/components/schemas/Outcome'}
        recorded_at: {type: string, format: date-time}
        reason: {type: string}
    ZoneImpact:
      type: object
      additionalProperties: true
      required: [zone_data, jobs]
      properties:
        zone_data: {type: string, description: The version of this node's time zone data, example: 2026a}
        jobs:
          type: array
          items: {$ref: '#/components/schemas/ZoneImpactJob'}
        next_cursor: {type: string}
    ZoneImpactJob:
      type: object
      description: |
        `next_due` is the stored time, and `due_here` is the time that this node computes. `due_here` is absent if the
        job is never due again or its zone is unknown
      additionalProperties: true
      required: [job_id, status, time_zone, zone_known]
      properties:
        job_id: {type: string}
        namespace: {type: string, description: Omitted in the default namespace}
        status: {$ref: '#/components/schemas/Status'}
        time_zone: {type: string}
        zone_known: {type: boolean, description: Whether this node's time zone data includes the job's zone}
        reckoned_by: {type: string, description: The version of the time zone data that was used to compute `next_due`. Absent if it wasn't recorded}
        next_due: {$ref: '#/components/schemas/DueInstant'}
        due_here: {$ref: '#/components/schemas/DueInstant'}
        rescheduled: {type: boolean, description: 'Only in the response of `apply`. False if the job was already due, or its zone is unknown'}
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
        lateness_ms: {type: integer, format: int64, description: The delay between the attempt's planned start and its actual start}
        queued_ms: {type: integer, format: int64, description: How long the attempt waited for its queue or its `concurrency_key` before its planned start}
        http_status: {type: integer, format: int32}
        retry_after_ms: {type: integer, format: int64, description: The delay that the receiver requested with `Retry-After`}
        response_time_ms: {type: integer, format: int64}
        response_excerpt: {type: string}
        error_type: {type: string, x-extensible-enum: [timeout, connection_error, dns_error, tls_error, http_error, blocked, cancelled, unknown, lease_expired, work_failed], description: '`timeout`, `connection_error`, `dns_error`, `tls_error`, `http_error`, `blocked`, `cancelled`, `unknown`, `lease_expired` or `work_failed`'}
        error_message: {type: string}
        worker: {type: string, description: The name of the worker that held the lease}
        handler: {type: string, description: This and the following fields appear only in the response for a single execution}
        stack_trace: {type: array, items: {type: string}, description: The lines of the reported stack trace}
        log: {type: array, items: {type: string}, description: The last lines of the reported log}
        result: {description: The reported result}
        result_truncated: {type: boolean, description: Present instead of a `result` that was not kept}
        log_url: {type: string, description: The link that `LOG_URL_TEMPLATE` defines}
        details_omitted: {type: boolean, description: 'True if the details are available only with `?attempt=`'}
        failed_step: {type: string, description: 'The name of the step whose error failed the attempt'}
        unreached_step: {type: string, description: 'For a successful attempt, a step that failed an earlier one and was not reached again, so its work may be missing'}
        trace_id: {type: string, description: 'The attempt''s trace, if it was sampled'}
        trace_url: {type: string, description: 'The link that `TRACE_URL_TEMPLATE` defines'}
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
        waiting_for: {type: string, description: What this node is waiting for before it can join or form a cluster. Also reports the progress of a store migration}
        role: {$ref: '#/components/schemas/Role'}
        leader: {type: string, description: The leader's name}
        trouble: {type: string}
        jobs: {type: object, description: The number of jobs with each status, additionalProperties: {type: integer, format: int64}}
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
        zone_data: {type: string, description: The version of this node's time zone data, example: 2026a}
        node_id: {type: string}
        peer_id: {type: string, description: The ID of this node and its data directory}
        is_leader: {type: boolean}
        leader: {type: string}
        raft_state: {$ref: '#/components/schemas/Role'}
        term: {type: integer, format: int64}
        commit_index: {type: integer, format: int64, description: The commit index that the leader last reported to this node}
        applied_index: {type: integer, format: int64}
        servers:
          type: array
          items: {$ref: '#/components/schemas/ClusterMember'}
        failure_tolerance: {type: integer, format: int32, description: 'How many more voters can fail before the cluster stops. Only voters that are `up` count. Absent while the status of a voter is `unknown`'}
        job_count: {type: integer, format: int64}
        content: {$ref: '#/components/schemas/ContentDigest'}
        storage: {$ref: '#/components/schemas/NodeStorage'}
        certificates: {type: array, items: {$ref: '#/components/schemas/NodeCertificate'}, description: The TLS certificates that this node uses}
    NodeStorage:
      type: object
      additionalProperties: true
      required: [bytes, wal_bytes, disk_used, disk_limit, full]
      properties:
        bytes: {type: integer, format: int64, description: 'The size of this node''s store, including its write-ahead log'}
        wal_bytes: {type: integer, format: int64}
        disk_used: {type: number, format: double, description: The fraction of the disk that is in use}
        disk_limit: {type: number, format: double, description: The fraction at which new jobs are rejected}
        full: {type: boolean}
    NodeCertificate:
      type: object
      additionalProperties: true
      required: [role, subject, not_before, not_after]
      properties:
        role: {type: string, description: '`node`, `ca` or `client_ca`'}
        subject: {type: string}
        not_before: {type: string, format: date-time}
        not_after: {type: string, format: date-time}
    ClusterMember:
      type: object
      additionalProperties: true
      required: [id, peer_id, address, role]
      properties:
        id: {type: string, description: The node's name}
        peer_id: {type: string}
        address: {type: string, description: The node's Raft address}
        http_address: {type: string, description: The address of the node's HTTP API}
        role: {$ref: '#/components/schemas/Role'}
        status: {type: string, x-extensible-enum: [up, behind, low_disk, down, unknown], description: '`up`, `behind`, `low_disk`, `down` or `unknown`, as the leader last determined it; see docs/operations/cluster.md'}
        match_index: {type: integer, format: int64}
        last_contact: {type: string, example: PT30S}
    ContentDigest:
      type: object
      additionalProperties: true
      description: The latest digest of this node's content. All nodes have the same digest at the same index
      required: [index, hash]
      properties:
        index: {type: integer, format: int64}
        hash: {type: string}
    LeaderRequest:
      type: object
      additionalProperties: false
      properties:
        node_id: {type: string, description: 'The name or peer ID of the node to make leader. Default: any healthy node'}
    HandedOver:
      type: object
      additionalProperties: true
      properties:
        leader: {type: string, description: The leader's name}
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
        cluster_id: {type: string, format: uuid, description: Absent until the node belongs to a cluster}
        slot_gap: {type: string, example: PT30S}
        stage: {type: string, x-extensible-enum: [forming, member, removed], description: '`forming`, `member` or `removed`'}
        endorses: {type: string, description: The peer ID of the node that this node supports as the cluster's founder}
        leader: {type: string, description: The HTTP address of the leader}
        members: {type: array, items: {type: string}}
        member_addresses: {type: array, items: {type: string}, description: The HTTP addresses of the members}
        time: {type: string, format: date-time}
        log_format: {type: integer, format: int32, description: The newest log format that the node can read}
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
        slot_gap: {type: string, description: 'The node''s `SLOT_GAP`, in ISO 8601 or a form such as `1h30m`', example: 30s}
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
            - /problems/lease-not-found
            - /problems/lease-ended
            - /problems/dependency-cycle
          description: |
            One of `/problems/invalid-request`, `/problems/unauthorized`, `/problems/forbidden`, `/problems/not-found`,
            `/problems/method-not-allowed`, `/problems/conflict`, `/problems/precondition-failed`, `/problems/too-large`,
            `/problems/unsupported-media-type`, `/problems/key-reused`, `/problems/limited`, `/problems/internal`, `/problems/unavailable`,
            `/problems/not-upgraded`, `/problems/capacity`, `/problems/lease-not-found`, `/problems/lease-ended`,
            `/problems/dependency-cycle`
        code:
          type: string
          x-extensible-enum: [api_keys_disabled, scope_missing, namespace_not_allowed, host_not_allowed, job_not_found,
                              namespace_not_found, job_exists, job_finished, job_purged, job_deleted, unique_key_held,
                              too_many_open_executions, max_jobs_reached, max_bytes_reached, create_rate_reached,
                              invalid_request, unauthorized, forbidden, not_found, method_not_allowed, conflict,
                              precondition_failed, too_large, unsupported_media_type, key_reused, limited, internal,
                              unavailable, not_upgraded, capacity, lease_not_found, lease_ended, dependency_cycle]
          description: |
            Identifies the problem for programs. The specific codes are `api_keys_disabled`,
            `scope_missing`, `namespace_not_allowed`, `host_not_allowed`, `job_not_found`, `namespace_not_found`,
            `job_exists`, `job_finished`, `job_purged`, `job_deleted`, `unique_key_held`, `too_many_open_executions`,
            `max_jobs_reached`, `max_bytes_reached`, `create_rate_reached`. Any other problem has the general code of
            its type, until a later release gives it a specific one: `invalid_request`, `unauthorized`, `forbidden`,
            `not_found`, `method_not_allowed`, `conflict`, `precondition_failed`, `too_large`, `unsupported_media_type`,
            `key_reused`, `limited`, `internal`, `unavailable`, `not_upgraded`, `capacity`, `lease_not_found`,
            `lease_ended`, `dependency_cycle`
        title: {type: string}
        status: {type: integer, format: int32}
        detail: {type: string, description: An explanation for people. Its wording can change in any release}
        instance: {type: string}
        reason:
          type: string
          x-extensible-enum: [not_yet, too_late, wrong_recipient, cannot_wait]
          description: |
            Why an event got 409: `not_yet` if the same request may succeed later, `too_late` if the execution has
            ended, `wrong_recipient` if the request doesn't identify one execution, or `cannot_wait` if the job can't
            wait for this event
        outcome: {type: string, description: 'For `/problems/lease-ended`, the outcome of the execution if it has one'}
        errors:
          type: array
          items: {$ref: '#/components/schemas/ProblemError'}
      example:
        type: /problems/invalid-request
        code: invalid_request
        title: The request is not valid
        status: 400
        detail: /webhook_url is required for a job in a queue
        instance: /jobs
        errors:
          - {pointer: /webhook_url, detail: is required for a job in a queue}
    ProblemError:
      type: object
      additionalProperties: true
      required: [pointer, detail]
      properties:
        pointer: {type: string, description: 'A JSON Pointer into the request body, or `?name` for a query parameter'}
        detail: {type: string}
