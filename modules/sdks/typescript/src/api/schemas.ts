// Generated from openapi.yaml. To update it, run: scripts/generate

export interface Preview {
  /** The job, without its status, timestamps and revision. For a replacement, it shows the current retry or sleep */
  job: Record<string, unknown>;
  next: string[];
  /** The attempts that the next execution would get if each failed at once, such as `5 attempts over 40 seconds` */
  retry_summary?: string;
}

export interface JobReceipt {
  id: string;
  next_due?: string;
  revision: number;
  /** Present and true if a create returns this job because it holds the `unique_key` */
  duplicate?: boolean;
  /** Only for a duplicate */
  queue?: string;
  /** Only for a duplicate */
  handler?: string;
}

/** The default body of a call */
export interface Envelope {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /** `one_time` or `recurring` */
  type: 'one_time' | 'recurring' | (string & {});
  /** When the call was sent, as Unix time in seconds */
  timestamp: number;
  scheduled_at: string;
  /** The attempt number, starting at 1 */
  attempt: number;
  /** The job's payload, or null */
  data: unknown;
  /** With `completion: callback`, the last checkpoint of an earlier attempt */
  checkpoint?: unknown;
  /** For a job with `after`, the predecessors that had ended when it was unblocked */
  after?: Predecessor[];
}

/**
 * The body of a notification in the format `cloudevents`. A `test` has no fields about a job. Neither has a `digest`,
 * unless it reports a backlog of overdue executions and describes the oldest
 */
export interface Notification {
  /** A human-readable summary. The job's name in it isn't escaped */
  text: string;
  /**
   * `failed`, `missed`, `overdue`, `recovered`, `acknowledged`, `paused`, `completed`, `digest` or `test`. An overdue
   * execution has no `outcome`
   */
  event: 'failed' | 'missed' | 'recovered' | 'paused' | 'completed' | 'digest' | 'test' | 'overdue' | 'acknowledged' | (string & {});
  job_id?: string;
  /** Omitted in the default namespace and in a `digest` of notifications */
  namespace?: string;
  name?: string;
  scheduled_at?: string;
  outcome?: Outcome;
  /** The `state` of an overdue execution, as in the list of executions */
  state?: string;
  /** What an overdue execution waits for, as in the list of executions, or `predecessors` */
  waiting_for?: string;
  consecutive_failures?: number;
  reason?: string;
  attempts?: number;
  /** The response status of the last attempt */
  http_status?: number;
  /** The error message of the last attempt */
  error?: string;
  handler?: string;
  /** The worker of the last attempt */
  worker?: string;
  /** With `include_output`: the last 10 lines of the last attempt's log */
  output?: string;
  next_due?: string;
  queue?: string;
  labels?: Record<string, string>;
  /** The related page of the dashboard, if `PUBLIC_URL` is set */
  link?: string;
  /**
   * For `missed`: the number of scheduled times, of which `scheduled_at` is the oldest. In a `digest`: the number of
   * notifications that it combines, or of overdue executions
   */
  count?: number;
  /** In a `digest`: the time of the first notification, or the scheduled time of the oldest overdue execution */
  from?: string;
}

export interface PollRequest {
  /** The handlers that the worker can run */
  handlers: string[];
  /** The name under which the worker is shown */
  worker?: string;
  /** The most leases to return. The default is 1 */
  max?: number;
  /** How long to wait for work, at most 50 s. The default is 10 s */
  wait?: string;
  /**
   * A repeated request with this ID gets the same leases while they are open, and ends the original if it is still
   * waiting on the same node
   */
  request_id?: string;
  /** Whether the worker skips stored steps. Only then does it get executions that have any */
  resumable?: boolean;
}

export interface GrantedLeases {
  leases: GrantedLease[];
}

export interface LeaseReport {
  token: string;
  /** Each action accepts the fields of its own route */
  action: 'heartbeat' | 'complete' | 'fail' | 'release' | 'step' | 'wait' | 'suspend';
  /** Whether the step threw an error, which `result` describes. It gets the kind `failure` */
  failure?: boolean;
  /** The fraction of the work that is done */
  progress?: number;
  /** Describes the progress */
  message?: string;
  /** Any JSON value of at most 4,096 bytes. The next attempt receives the last checkpoint */
  checkpoint?: unknown;
  /** Any JSON value. It is kept if it has at most 65,536 bytes */
  result?: unknown;
  /** Its first 1,024 bytes are kept in the history */
  error?: string;
  /** Whether to skip the remaining attempts */
  final?: boolean;
  /** The worker stopped the handler in order to shut down. Set it only if the lease's `shutdown_returns` is above 0 */
  shutdown?: boolean;
  /**
   * Another service has rate limited the work. The failure uses up no attempt, and holds the queue or key. Requires
   * `retry_after`
   */
  rate_limited?: boolean;
  /**
   * Holds the queue even if it is fair or has a `key_rate`, where the default is to hold only the key of the job.
   * Requires `rate_limited`
   */
  whole_queue?: boolean;
  /** The least time until the next attempt, at most 30 days */
  retry_after?: string;
  /** How long to wait before the execution is leased again, at most 30 days. The default is 0 */
  delay?: string;
  /**
   * The last lines of the log of this lease, which replace any earlier ones. Send it only if the lease has
   * `max_log_bytes`
   */
  log?: string;
  /** Send it only if the lease has `max_log_bytes` */
  stack_trace?: string;
  /** Replaces a `result` that is too large to send */
  result_truncated?: boolean;
  /** The name of the step or sleep */
  name?: string;
  /** Which use of the name is meant, for a name in a loop. The default is 1 */
  use?: number;
  /** The name of the event to wait for. Requires `timeout` */
  event?: string;
  /** Waits that begin together, unless they have begun before */
  waits?: Wait[];
  /** Asks for the waits that have ended with a higher `order` */
  after?: number;
  /** Texts of printable ASCII that are added to the `marks` of later leases. Send it only if the lease has `marks` */
  marks?: string[];
  /** The end of a sleep, instead of `delay` */
  until?: string;
  /** The name of the group to wait for */
  children?: string;
  /**
   * How long to wait for the group or event. By default, the wait for a group ends only if its children have been
   * inactive for 24 hours
   */
  timeout?: string;
  /** The name of the step whose error has failed the attempt. Send it only if the lease has `last_order` */
  step?: string;
}

export interface LeaseReportResults {
  results: LeaseReportResult[];
}

export interface ChildPage {
  children: Child[];
  next_cursor?: string;
}

export interface JobRequest {
  /**
   * The job's ID, generated if omitted. Creating an identical job with the same ID again succeeds; a different job with
   * that ID is rejected
   */
  id?: string;
  /** A display name, which lists show and searches match. It doesn't have to be unique */
  name?: string;
  /** Inferred from the other fields, and required only if both `timestamp` and `cron_expression` are set */
  type?: 'one_time' | 'recurring' | 'unico' | 'recurrente';
  /**
   * The scheduled time of a one-time job. With `cron_expression` and `type: recurring`, it is the time of the first
   * execution, which starts immediately if that time has passed. The expression then schedules the later ones, and
   * responses return this value as `start_date`
   */
  timestamp?: string | Date;
  /**
   * How long after its creation a one-time job is due. With `after`, how long the job waits once its predecessors have
   * ended. At most 10 years
   */
  delay?: string;
  /**
   * Limits how long repeated requests with `delay` can postpone a job: it is due at most this long after the first of
   * them. Requires `delay`, and must not be shorter. At most 10 years
   */
  max_delay?: string;
  /**
   * A cron expression in the syntax of `cron_dialect`. `unix`: five fields or a macro; supports names, `L W #`, and `~`
   * for a random value derived from the job's ID. `quartz`: six fields starting with seconds, and an optional year;
   * exactly one day field must be `?`; Sunday is 1. `spring`: six fields starting with seconds, or a macro; Sunday is 0
   * or 7
   */
  cron_expression?: string;
  /** The syntax and semantics of `cron_expression`. Default: `unix` */
  cron_dialect?: 'unix' | 'quartz' | 'spring';
  /**
   * The time between executions. `PT15M` or `15m` is an exact duration. `P1D` and `P1M` are calendar intervals, which
   * keep the time of day in `time_zone`
   */
  interval?: string;
  /**
   * The time from the end of one execution to the next scheduled time. The first execution is due at `start_date`, or
   * immediately. Range: 1 s to 10 years
   */
  fixed_delay?: string;
  /**
   * An RFC 5545 recurrence rule, with or without the `RRULE:` prefix, evaluated in `time_zone`. The rule starts at
   * `anchor` or at a `DTSTART` given on the preceding line; the default is `start_date`, or the creation time if that
   * is not set. The start is a scheduled time only if it matches the rule. `COUNT` is limited to 10000 and `INTERVAL`
   * to 1000000
   */
  rrule?: string;
  /**
   * The IDs of the jobs that this job depends on, instead of a schedule. They must be in the same namespace, and exist
   * already or be in the same atomic batch. After one-time jobs, the job runs once; after recurring jobs, it runs once
   * for each of their scheduled times
   */
  after?: string[];
  /**
   * When a job with `after` runs. `completed`: all predecessors have completed. `failed`: one has failed.
   * `upstream_failed`: one of them or any job before them has failed. `any`: all have ended. Otherwise the execution is
   * `skipped`. Default: `completed`
   */
  after_outcome?: 'completed' | 'failed' | 'any' | 'upstream_failed';
  /**
   * If `true`, the job has no schedule and runs only when it is triggered, any number of times. Its `type` is
   * `recurring`
   */
  manual?: boolean;
  /**
   * The first scheduled time of an `interval`, or the start of an `rrule` (in whole seconds). Defaults to `start_date`,
   * or to the creation time if that is not set
   */
  anchor?: string | Date;
  /**
   * An IANA time zone name, or an offset such as `+02:00`. Ignored if the schedule doesn't depend on a time zone.
   * Default: `UTC`
   */
  time_zone?: string;
  /**
   * How a cron expression or calendar interval handles local times that a daylight saving time transition skips.
   * `run_after`: one execution runs at the moment of the transition. `skip`: none runs. Default: `run_after`
   */
  dst_gap?: 'run_after' | 'skip';
  /**
   * Whether a cron expression or calendar interval runs once (the first time) or twice for a local time that a daylight
   * saving time transition repeats. The default is `once`, or `twice` for a cron expression whose hour field covers
   * every hour, or begins with `*`, `0/` or `0-23/`
   */
  dst_overlap?: 'once' | 'twice';
  /** The earliest time for which an execution is scheduled */
  start_date?: string | Date;
  /** The latest time for which an execution is scheduled. A date without a time means the end of that day */
  last_date?: string | Date;
  /** The number of executions after which the job ends. Missed executions don't count */
  max_occurrences?: number;
  /** Calendars whose excluded times are removed from the schedule. Recurring jobs only */
  exclude_calendars?: string[];
  exclude?: Exclusions;
  /**
   * What happens to a scheduled time that is excluded. `skip`: it is dropped. `next_day`: it moves to the same local
   * time on the next day that allows it, at most 60 days later. `previous_day`: likewise, to an earlier day. The
   * scheduled times must then be at least an hour apart. Default: `skip`
   */
  exclude_policy?: 'skip' | 'next_day' | 'previous_day';
  /**
   * Which overdue executions are delivered after an outage or a pause: all, only the newest, or none. With `fire_all`,
   * `overlap_policy` skips none of the job's own times. The default is `fire_last` for a recurring job, and `fire_all`
   * for a one-time job and with `after`
   */
  misfire_policy?: 'fire_all' | 'fire_last' | 'skip';
  /** Misfires older than this are recorded as `missed`, regardless of `misfire_policy`. Range: 10 s to 10 years */
  misfire_max_age?: string;
  /**
   * What happens when a scheduled time is due while an earlier one is still open. `skip`: it is skipped. `allow`: both
   * run. `queue`: one execution waits, and any more are skipped. `replace`: the earlier one ends as `cancelled`; its
   * call is aborted, but may already have reached the receiver. With `skip` or `queue`, triggers and the executions of
   * a one-time job all wait. Default: `skip`
   */
  overlap_policy?: 'skip' | 'allow' | 'queue' | 'replace';
  /**
   * Whether `overlap_policy: skip` skips the triggered runs of a job with `after`, or lets them `wait` for each other.
   * The default is `wait`
   */
  triggered_runs?: 'wait' | 'skip';
  /**
   * Spreads out jobs that are due at the same time. Each execution is delayed by a fraction of this duration that is
   * constant for the job; `scheduled_at` doesn't change. Must be shorter than the time between executions. Range: 1 ms
   * to 24 h
   */
  jitter?: string;
  /** The queue whose limits apply to the job. It doesn't have to be created first */
  queue?: string;
  /**
   * Among the jobs that are waiting in a queue, those with a higher priority start first. One level is equivalent to
   * ten seconds of waiting. Default: `5`
   */
  priority?: number;
  /**
   * Jobs with the same queue and key run in order of scheduled time, one at a time or up to the queue's
   * `key_concurrency`. With a limit of one, an execution holds the key until its outcome. Any other limit counts only
   * running work
   */
  concurrency_key?: string;
  /**
   * Whether an execution keeps its `concurrency_key` while it sleeps or waits, and lends it only to its own
   * descendants. The default is `true` for a key with a limit of one. Requires `handler`
   */
  hold_key?: boolean;
  /**
   * A namespace has at most one unfinished job with this key. Creating another returns the stored job with `duplicate:
   * true`. Requires `timestamp` or `delay`, without `after`
   */
  unique_key?: string;
  /**
   * The job holds its `unique_key` for at least this long after its creation, even if it finishes earlier. At most the
   * retention of the history. Range: 1 s to 10 years
   */
  unique_for?: string;
  /**
   * When the job frees its `unique_key`. `finished`: once it has ended and `unique_for` has passed. `failed`: the same,
   * but at once if it fails or is cancelled. `started`: when it starts; can't be combined with `unique_for`. Default:
   * `finished`
   */
  unique_release?: 'finished' | 'started' | 'failed';
  /**
   * The http or https URL to call. It must not contain credentials or a fragment. If it is omitted, and the job has no
   * `handler`, each execution is `completed` when it is due. Required with the other `webhook_` fields. A job in a
   * `queue` needs it or `handler`
   */
  webhook_url?: string;
  /** The HTTP method (case-insensitive): `GET`, `POST`, `PUT`, `PATCH`, `DELETE` or `HEAD`. Default: `POST` */
  webhook_method?: string;
  /**
   * Additional request headers. Headers that the server sets itself are rejected, including `traceparent`, which it
   * sends when tracing is enabled
   */
  webhook_headers?: Record<string, string>;
  /**
   * The format of the request body. `envelope`: the payload is wrapped in a JSON object that describes the execution.
   * `raw`: only the payload is sent. If a raw payload is a string and `webhook_headers` sets a `Content-Type` other
   * than JSON, it is sent without quotes, for example as a form, XML or plain text. Default: `envelope`
   */
  webhook_body?: 'envelope' | 'raw';
  /** The data to send to the receiver, at most 262144 bytes of compact JSON */
  payload?: unknown;
  /**
   * A request body that is sent byte for byte, in base64. It replaces `payload` and implies `webhook_body: raw`. The
   * `Content-Type` is `application/octet-stream` unless `webhook_headers` sets another
   */
  payload_base64?: string;
  /**
   * The name of the secret used to sign the calls. Defaults to the signing secret of the queue or the server, if there
   * is one
   */
  signing_secret?: string;
  /**
   * If set, each call carries an OpenID Connect token for this audience in `Authorization: Bearer`. Usually the
   * receiver's URL
   */
  oidc_audience?: string;
  oauth2?: OAuth2Credentials;
  /** The time limit for one call, from connecting to the end of the response. Range: 1 ms to 1 h. Default: `30s` */
  timeout?: string;
  /**
   * The name by which workers fetch the job from its `queue`, which is required. It replaces `webhook_url` and the
   * other settings of a call
   */
  handler?: string;
  /**
   * What happens to scheduled executions while no worker offers the `handler`. `wait`, the default: they wait.
   * `misfire`: `misfire_policy: skip` drops them, as after an outage. A busy worker isn't absent
   */
  worker_absence?: 'wait' | 'misfire';
  /**
   * What ends an attempt. `response`: the response to the call. `callback`: a 202 response opens a lease, and the
   * receiver reports the result later. Default: `response`
   */
  completion?: 'response' | 'callback';
  /**
   * The longest time that one lease lasts, `1h` by default. Requires `handler` or `completion: callback`. Range: 1 s to
   * 30 days
   */
  work_timeout?: string;
  /**
   * A lease expires after this long without a heartbeat. The default is `1m` with `handler`, and no limit with
   * `completion: callback`. Requires one of the two. Range: 5 s to 24 h
   */
  heartbeat_timeout?: string;
  retry?: RetryRequest;
  /**
   * The delivery guarantee. With `at_most_once`, an attempt is retried only if no byte of its request was sent.
   * Default: `at_least_once`
   */
  delivery?: 'at_least_once' | 'at_most_once';
  on_failure?: NoticeRule | string;
  on_success?: NoticeRule | string;
  /** Pauses a recurring job after this many consecutive failed executions */
  pause_after_failures?: number;
  /**
   * Key-value pairs for selecting jobs in lists and bulk operations. Keys have 1 to 63 characters from `A-Z a-z 0-9 . _
   * / -`
   */
  labels?: Record<string, string>;
  /** A free-form description of the job */
  description?: string;
}

export interface Job {
  id: string;
  name?: string;
  /** `one_time` or `recurring` */
  type: 'one_time' | 'recurring' | (string & {});
  timestamp?: string;
  /** Present only with `after`. Otherwise, it is shown as `timestamp` */
  delay?: string;
  max_delay?: string;
  cron_expression?: string;
  cron_dialect?: string;
  interval?: string;
  fixed_delay?: string;
  /** The rule in canonical form */
  rrule?: string;
  after?: string[];
  after_outcome?: string;
  manual?: boolean;
  anchor?: string;
  time_zone?: string;
  /** In lists, present only if it was set explicitly */
  dst_gap?: string;
  /** In lists, present only if it was set explicitly */
  dst_overlap?: string;
  start_date?: string;
  last_date?: string;
  max_occurrences?: number;
  exclude_calendars?: string[];
  exclude?: Exclusions;
  /** Omitted if the default applies */
  exclude_policy?: string;
  misfire_policy: string;
  misfire_max_age?: string;
  overlap_policy?: string;
  triggered_runs?: string;
  jitter?: string;
  queue?: string;
  priority?: number;
  concurrency_key?: string;
  hold_key?: boolean;
  unique_key?: string;
  unique_for?: string;
  /** Omitted if the default applies */
  unique_release?: string;
  /** Omitted, like the other `webhook_` fields, if the job makes no call */
  webhook_url?: string;
  webhook_method?: string;
  webhook_headers?: Record<string, string>;
  webhook_body?: string;
  payload?: unknown;
  payload_base64?: string;
  signing_secret?: string;
  oidc_audience?: string;
  oauth2?: OAuth2Credentials;
  /** `PT0S` if the job has a `handler`, because no call is made */
  timeout: string;
  handler?: string;
  /** Omitted if the default applies */
  worker_absence?: string;
  /** Omitted if the default applies */
  completion?: string;
  work_timeout?: string;
  heartbeat_timeout?: string;
  retry: RetryPolicy;
  delivery: string;
  on_failure?: NoticeRule;
  on_success?: NoticeRule;
  pause_after_failures?: number;
  labels?: Record<string, string>;
  description?: string;
  /** The cron expression in canonical form: the same dialect, with numbers only. Omitted in lists */
  cron_normalized?: string;
  /** Up to five upcoming scheduled times of a recurring job. Returned when the job is created or replaced */
  next?: DueInstant[];
  /** How long after its scheduled time each execution starts */
  jitter_offset?: string;
  status: Status;
  /** Omitted in the default namespace */
  namespace?: string;
  next_due?: string;
  /**
   * The outcome of the latest execution, ignoring skipped and cancelled ones: `completed`, `failed`, `timeout`,
   * `missed` or `unknown`
   */
  last_outcome?: 'completed' | 'failed' | 'timeout' | 'missed' | 'unknown' | (string & {});
  /** Present and true if an execution of the job has a failed attempt and will be retried */
  retrying?: boolean;
  /** While `retrying`: when the backoff ends. In the past while the attempt is in flight or held back */
  next_attempt_at?: string;
  /** While `retrying`: the failed attempts of that execution */
  attempts_made?: number;
  /** While `retrying`: `max_attempts`, or more if 429 responses have added attempts */
  attempts_limit?: number;
  /** Present and true if a create returns this job because it holds the `unique_key` */
  duplicate?: boolean;
  /** Present and true in the response to a retry that ends sleeps instead of starting a retry */
  sleep_ended?: boolean;
  /**
   * Only in the response to a resume, or to a pause with `until`: how many held scheduled times run at the resume,
   * counted up to 1,000. Omitted if there are none
   */
  catch_up_times?: number;
  /**
   * Only in the response to a pause or resume: how many scheduled times it drops, counted up to 1,000. Omitted if there
   * are none
   */
  dropped_times?: number;
  /** The key of a child in its group. Only in responses to `GET` */
  child_key?: string;
  /** The number of consecutive failed executions. Omitted if the latest one didn't fail */
  consecutive_failures?: number;
  health?: JobHealth;
  created_at: string;
  updated_at: string;
  revision: number;
  paused: boolean;
  /** When the job resumes automatically */
  paused_until?: string;
  /**
   * How scheduled times during the pause are handled, if the pause request set it: `fire_all`, `fire_last` or `skip`
   */
  resume_policy?: 'fire_all' | 'fire_last' | 'skip' | (string & {});
  reason?: string;
  /** Present and true if the job has a sleeping execution and no running one. Only in responses to `GET` */
  sleeping?: boolean;
  /** What a sleeping job waits for: `sleep`, `event` or `children`. `job_paused` if a pause holds a retry */
  waiting_for?: string;
  /** When a sleeping job wakes up at the latest */
  resumes_at?: string;
}

export interface Problem {
  /**
   * One of `/problems/invalid-request`, `/problems/unauthorized`, `/problems/forbidden`, `/problems/not-found`,
   * `/problems/method-not-allowed`, `/problems/conflict`, `/problems/precondition-failed`, `/problems/too-large`,
   * `/problems/unsupported-media-type`, `/problems/key-reused`, `/problems/limited`, `/problems/internal`,
   * `/problems/unavailable`, `/problems/not-upgraded`, `/problems/capacity`, `/problems/lease-not-found`,
   * `/problems/lease-ended`, `/problems/dependency-cycle`
   */
  type: '/problems/invalid-request' | '/problems/unauthorized' | '/problems/forbidden' | '/problems/not-found' | '/problems/method-not-allowed' | '/problems/conflict' | '/problems/precondition-failed' | '/problems/too-large' | '/problems/unsupported-media-type' | '/problems/key-reused' | '/problems/limited' | '/problems/internal' | '/problems/unavailable' | '/problems/not-upgraded' | '/problems/capacity' | '/problems/lease-not-found' | '/problems/lease-ended' | '/problems/dependency-cycle' | (string & {});
  /**
   * Identifies the problem for programs. The specific codes are `api_keys_disabled`, `scope_missing`,
   * `namespace_not_allowed`, `host_not_allowed`, `job_not_found`, `namespace_not_found`, `job_exists`, `job_finished`,
   * `job_purged`, `job_deleted`, `unique_key_held`, `too_many_open_executions`, `max_jobs_reached`,
   * `max_bytes_reached`, `create_rate_reached`. Any other problem has the general code of its type, until a later
   * release gives it a specific one: `invalid_request`, `unauthorized`, `forbidden`, `not_found`, `method_not_allowed`,
   * `conflict`, `precondition_failed`, `too_large`, `unsupported_media_type`, `key_reused`, `limited`, `internal`,
   * `unavailable`, `not_upgraded`, `capacity`, `lease_not_found`, `lease_ended`, `dependency_cycle`
   */
  code?: 'api_keys_disabled' | 'scope_missing' | 'namespace_not_allowed' | 'host_not_allowed' | 'job_not_found' | 'namespace_not_found' | 'job_exists' | 'job_finished' | 'job_purged' | 'job_deleted' | 'unique_key_held' | 'too_many_open_executions' | 'max_jobs_reached' | 'max_bytes_reached' | 'create_rate_reached' | 'invalid_request' | 'unauthorized' | 'forbidden' | 'not_found' | 'method_not_allowed' | 'conflict' | 'precondition_failed' | 'too_large' | 'unsupported_media_type' | 'key_reused' | 'limited' | 'internal' | 'unavailable' | 'not_upgraded' | 'capacity' | 'lease_not_found' | 'lease_ended' | 'dependency_cycle' | (string & {});
  title: string;
  status: number;
  /** An explanation for people. Its wording can change in any release */
  detail: string;
  instance?: string;
  /**
   * Why an event got 409: `not_yet` if the same request may succeed later, `too_late` if the execution has ended,
   * `wrong_recipient` if the request doesn't identify one execution, or `cannot_wait` if the job can't wait for this
   * event
   */
  reason?: 'not_yet' | 'too_late' | 'wrong_recipient' | 'cannot_wait' | (string & {});
  /** For `/problems/lease-ended`, the outcome of the execution if it has one */
  outcome?: string;
  errors?: ProblemError[];
}

export interface BatchResult {
  results: JobResult[];
  created: number;
  existing: number;
  refused: number;
}

export interface JobPage {
  jobs: Job[];
  /** The total number of jobs. Present only if there is no filter other than `status` */
  total?: number;
  /** With `count`: the number of matching jobs, ignoring `due_from` and `due_to`. 10000 means 10000 or more */
  matches?: number;
  next_cursor?: string;
  /** Present and false if counting ran out of time, so that more jobs may match */
  matches_complete?: boolean;
}

export interface BulkRequest {
  action: 'pause' | 'resume' | 'trigger' | 'retry' | 'cancel' | 'delete' | 'move' | 'reassign';
  reason?: string;
  /** With `move`: the duration by which to postpone one-time jobs. A negative value moves them earlier */
  by?: string;
  /** With `reassign`, which needs this or `queue`: the new handler. Jobs without a handler are refused */
  handler?: string;
  /** With `reassign`: the new queue */
  queue?: string;
  /** With `pause`: whether retries wait for the resume too, as for a single job */
  hold_retries?: boolean;
  /** With `pause` or `resume`: how to handle scheduled times during the pause, as for a single job */
  misfire_policy?: 'fire_all' | 'fire_last' | 'skip';
  /** The jobs to change. Can't be combined with a filter, `cursor` or `limit` */
  ids?: string[];
}

export interface BulkResult {
  done: number;
  refused: number;
  /** The first 20 jobs that couldn't be changed */
  refusals: Refusal[];
  /** Present and true if no job was changed because the request was a dry run */
  dry_run?: boolean;
  /** In a dry run: the first 20 jobs that the action would apply to */
  job_ids?: string[];
  /** Present if more jobs match. Repeat the request with it as `cursor` */
  next_cursor?: string;
  /** In a dry run: how many of the jobs in `done` aren't one-time jobs */
  recurring?: number;
  affected?: Affected;
  /** In a dry run: how many of the jobs in `done` are sleeping. Omitted if there are none */
  sleeping?: number;
  /** How many held scheduled times a resume runs, counted up to 1,000. Omitted if there are none */
  catch_up_times?: number;
  /**
   * How many scheduled times a pause or resume drops, counted up to 1,000. Omitted if there are none, and in the dry
   * run of a pause
   */
  dropped_times?: number;
  /**
   * How many of the cancelled jobs in `done` have an attempt that may have started, and can still complete. Omitted if
   * there are none, and in a dry run
   */
  in_flight?: number;
}

export interface ReasonRequest {
  reason?: string;
}

export interface Cancelled {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /**
   * `cancelled`, or `in_flight` if an attempt may have started, and can still complete. Its outcome will be recorded
   */
  status: 'cancelled' | 'in_flight' | (string & {});
  created_at: string;
  updated_at: string;
  revision: number;
  paused: boolean;
  /** When the job resumes automatically */
  paused_until?: string;
  /**
   * How scheduled times during the pause are handled, if the pause request set it: `fire_all`, `fire_last` or `skip`
   */
  resume_policy?: 'fire_all' | 'fire_last' | 'skip' | (string & {});
  reason?: string;
}

export interface PauseRequest {
  /** When to resume automatically, as a time or as a duration from now. By default, the job stays paused */
  until?: string | number;
  /** As for `/resume`, which can override it */
  misfire_policy?: 'fire_all' | 'fire_last' | 'skip';
  /** Whether the retries of open executions wait for the resume too. The default is `true` */
  hold_retries?: boolean;
  reason?: string;
}

export interface ResumeRequest {
  /**
   * How to handle scheduled times during the pause: deliver all, deliver the newest, or record all as missed. Defaults
   * to the policy of the pause request, and otherwise to the job's. A recurring job that was created paused skips them
   */
  misfire_policy?: 'fire_all' | 'fire_last' | 'skip';
  reason?: string;
}

export interface TriggerRequest {
  /** Replaces the job's payload for this execution, including its retries and redeliveries */
  payload?: unknown;
  /** What happens if another execution is open. By default it waits, unless the job has `allow` or `replace` */
  overlap_policy?: 'skip' | 'allow' | 'queue' | 'replace';
  /** Stored with the execution */
  reason?: string;
}

export interface Placed {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  scheduled_at: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  origin: Origin;
}

export interface BackfillRequest {
  from: string | Date;
  /** The end of the period (exclusive). Default: now */
  to?: string | Date;
  /** Whether the executions run one at a time or concurrently. Default: the job's policy */
  overlap_policy?: 'queue' | 'allow';
  /** Also repeat executions that have already completed */
  include_completed?: boolean;
  /** Also repeat the jobs that depend on it, even if they have completed */
  include_dependents?: boolean;
  /** Stored with the executions */
  reason?: string;
}

export interface Backfilled {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /** The number of scheduled times accepted for delivery */
  taken: number;
  /** The number of scheduled times skipped */
  left: number;
  /** The first scheduled time that didn't fit into this request. Use it as the next `from` */
  next_from?: string;
  /** In a dry run: the first 100 scheduled times that would be delivered */
  first?: string[];
}

export interface DueInstants {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  time_zone: string;
  /** The attempts that the next execution would get, as in a dry run */
  retry_summary?: string;
  next: DueInstant[];
}

/** If the job isn't due at the requested time, `before` and `after` are the nearest scheduled times */
export interface Explanation {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  at: string;
  /** The requested time in the job's time zone */
  local_time: string;
  /**
   * `ran`, `failed`, `will_run`, `will_not_run`, `did_not_run`, `not_due`, `open` (due, but without an outcome yet) or
   * `unknown` (the result can't be determined, or is no longer in the history)
   */
  verdict: 'ran' | 'failed' | 'open' | 'will_run' | 'will_not_run' | 'did_not_run' | 'not_due' | 'unknown' | (string & {});
  /** The explanation in one sentence */
  summary: string;
  /** Whether the job's current schedule includes the time. Absent if this node can't determine that */
  due?: boolean;
  /** The reasons in order, from the schedule to the execution's outcome */
  reasons: ExplanationReason[];
  before?: DueInstant;
  after?: DueInstant;
  execution?: Execution;
}

export interface ExecutionPage {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  executions: Execution[];
  next_cursor?: string;
}

export interface SettledPage {
  /** The only states that are included. Present if the request has no `status` */
  default_status?: string[];
  executions: SettledExecution[];
  next_cursor?: string;
}

export interface RedeliveryRequest {
  reason?: string;
  /** Continue from the last checkpoint, if there is one, instead of starting over */
  resume?: boolean;
  /** Also repeat the jobs that depend on it, even if they have completed */
  include_dependents?: boolean;
  /** Discard the stored steps */
  restart?: boolean;
  /**
   * Redeliver the unsuccessful children of the last groups that have any, and resume after them. The execution may
   * still be waiting
   */
  failed_children?: boolean;
}

export interface SigningKeys {
  keys: SigningKey[];
}

export interface QueuePage {
  queues: Queue[];
  next_cursor?: string;
}

export interface Queue {
  name: string;
  /** Omitted in the default namespace */
  namespace?: string;
  rate?: QueueRate;
  /** The maximum number of concurrent calls. Unlimited if omitted */
  concurrency?: number;
  /**
   * The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0,
   * which means no limit
   */
  key_concurrency: number;
  key_rate?: QueueRate;
  /**
   * Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is
   * held, and any other is released
   */
  key_backoff?: string;
  /** The limits of up to 100 concurrency keys, by key */
  key_overrides?: Record<string, KeyOverride>;
  /** `fair` serves concurrency keys in turn. `oldest` if omitted */
  order?: string;
  /** Whether a higher priority starts first, however long other jobs have waited */
  strict_priority?: boolean;
  /** How long successful jobs are kept, from 1 minute to the retention of the cluster */
  keep_completed?: string;
  oauth2?: OAuth2Credentials;
  /** The name of the secret that signs the calls of jobs that don't set their own */
  signing_secret?: string;
  on_failure?: NoticeRule;
  on_success?: NoticeRule;
  paused: boolean;
  reason?: string;
  /** The number of due executions that are waiting for the queue or for a concurrency key, counted up to 100,000 */
  waiting: number;
  /**
   * When the execution at the head of the queue started waiting. Omitted if none is waiting. With priorities, another
   * execution may have waited up to 90 s longer
   */
  waiting_since?: string;
  /** No call starts before this time, because a receiver sent `Retry-After`. Resuming the queue clears it */
  held_until?: string;
  /**
   * The number of attempts that the queue has admitted. Omitted for a queue without limits, whose calls aren't counted
   */
  in_flight?: number;
  /** The number of open leases. Omitted if there is none */
  leased?: number;
  /** Up to 100 workers that hold a lease or have polled any node in the last minute. Omitted if there is none */
  workers?: QueueWorker[];
  /** With `explain`: up to 100 handlers that have waiting executions */
  handlers?: WaitingHandler[];
  /** With `explain`: why executions wait */
  obstacles?: QueueObstacle[];
  /** The number of suspended executions, counted up to 100,000. Only with `explain`. Omitted if there is none */
  sleeping?: number;
  /**
   * The number of executions that wait for the time of their next attempt. Only with `explain`. Omitted if there is
   * none
   */
  retrying?: number;
  /** Present and false if `retrying` is a lower bound, because counting stopped at 50,000 retries in all queues */
  retrying_complete?: boolean;
  /** With `explain`, for a single queue: the ten concurrency keys with the most waiting executions */
  keys?: WaitingKey[];
  /** False if the queue is too long to examine all of its keys */
  keys_complete?: boolean;
}

export interface QueueRequest {
  rate?: QueueRate;
  /** The maximum number of concurrent calls. Unlimited if omitted */
  concurrency?: number;
  /**
   * The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0,
   * which means no limit
   */
  key_concurrency?: number;
  key_rate?: QueueRate;
  /**
   * Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is
   * held, and any other is released
   */
  key_backoff?: 'hold' | 'release';
  /** The limits of up to 100 concurrency keys, by key */
  key_overrides?: Record<string, KeyOverride>;
  /** `fair` serves concurrency keys in turn. `oldest` if omitted */
  order?: 'oldest' | 'fair';
  /** Whether a higher priority starts first, however long other jobs have waited */
  strict_priority?: boolean;
  /** How long successful jobs are kept, from 1 minute to the retention of the cluster */
  keep_completed?: string;
  oauth2?: OAuth2Credentials;
  /** The name of the secret that signs the calls of jobs that don't set their own */
  signing_secret?: string;
  on_failure?: NoticeRule | string;
  on_success?: NoticeRule | string;
  /** Whether the queue is paused. Unchanged if omitted */
  paused?: boolean;
  /** If set, it must match the name in the path */
  name?: string;
}

export interface QueueSettings {
  name: string;
  /** Omitted in the default namespace */
  namespace?: string;
  rate?: QueueRate;
  /** The maximum number of concurrent calls. Unlimited if omitted */
  concurrency?: number;
  /**
   * The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0,
   * which means no limit
   */
  key_concurrency: number;
  key_rate?: QueueRate;
  /**
   * Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is
   * held, and any other is released
   */
  key_backoff?: string;
  /** The limits of up to 100 concurrency keys, by key */
  key_overrides?: Record<string, KeyOverride>;
  /** `fair` serves concurrency keys in turn. `oldest` if omitted */
  order?: string;
  /** Whether a higher priority starts first, however long other jobs have waited */
  strict_priority?: boolean;
  /** How long successful jobs are kept, from 1 minute to the retention of the cluster */
  keep_completed?: string;
  oauth2?: OAuth2Credentials;
  /** The name of the secret that signs the calls of jobs that don't set their own */
  signing_secret?: string;
  on_failure?: NoticeRule;
  on_success?: NoticeRule;
  paused: boolean;
  reason?: string;
}

export interface CalendarPage {
  calendars: Calendar[];
  next_cursor?: string;
}

export interface Calendar {
  /** The time zone of the dates and local times; `job` uses each job's own zone. Default: `UTC` */
  time_zone: string;
  dates?: string[];
  yearly?: string[];
  weekdays?: string[];
  /** Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from` */
  hours?: ExcludedHours[];
  /**
   * Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that whole
   * day
   */
  periods?: ExcludedPeriod[];
  /** Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule */
  rules?: ExclusionRule[];
  name: string;
  /** Omitted in the default namespace */
  namespace?: string;
  description?: string;
  /** The last day of the dates, periods and rules that end. Present only if it has passed or is within 60 days */
  dates_end_on?: string;
  created_at: string;
  updated_at: string;
}

export interface CalendarRequest {
  /** The time zone of the dates and local times; `job` uses each job's own zone. Default: `UTC` */
  time_zone?: string;
  dates?: string[];
  yearly?: string[];
  weekdays?: string[];
  /** Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from` */
  hours?: ExcludedHours[];
  /**
   * Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that whole
   * day
   */
  periods?: ExcludedPeriod[];
  /** Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule */
  rules?: ExclusionRule[];
  description?: string;
  /** If set, it must match the name in the path */
  name?: string;
}

export interface SecretPage {
  secrets: Secret[];
  next_cursor?: string;
}

export interface Secret {
  name: string;
  /** Omitted in the default namespace */
  namespace?: string;
  created_at: string;
  updated_at: string;
  /** Until this time, calls are also signed with the previous value */
  previous_valid_until?: string;
}

export interface SecretRequest {
  /** Visible ASCII characters; to sign calls: `whsec_` and base64 */
  value: string;
  /**
   * How long earlier values may still sign calls, at most 30 days. If omitted, a new value ends them immediately, and
   * an unchanged value keeps them
   */
  overlap?: string;
}

export interface ExecutionDetails {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  scheduled_at: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  origin: Origin;
  outcome?: Outcome;
  recorded_at?: string;
  reason?: string;
  attempts: Attempt[];
  /** The outcome, or `running`, `retrying`, `waiting` or `scheduled` while the execution is open */
  state: string;
  /**
   * `queue`, `worker`, `sleep`, `children`, `event`, `earlier_execution`, `unique_key`, `job_paused`,
   * `deliveries_paused` or `capacity`
   */
  waiting_for?: string;
  /** When a retrying or scheduled execution starts its next attempt */
  next_attempt_at?: string;
  /** The number of an open execution's last possible attempt */
  attempts_limit?: number;
  request?: AttemptRequest;
  input?: AttemptInput;
  /** The last lines that the attempt in progress has reported */
  log?: string[];
  /** The result that a worker or callback has completed it with */
  result?: unknown;
  /** Present instead of a `result` that was not kept */
  result_truncated?: boolean;
  /**
   * Present if its further attempts get this payload instead of the job's: that of its trigger, or one that it keeps
   * for its steps
   */
  own_payload?: unknown;
  /** Present if it has completed a one-time job that hasn't changed or run since, so that its result is the job's */
  completed_job?: boolean;
  /** The deadline of a suspended execution */
  resumes_at?: string;
  parent?: ParentExecution;
  /** Present and true if the execution is suspended for a sleep, an event or children */
  sleeping?: boolean;
  /**
   * The first and the latest 19 leases that ended in a suspension, and then the open lease. The last pass of a finished
   * attempt is in `attempts`
   */
  passes?: Pass[];
  /** How many passes are missing after the first */
  passes_omitted?: number;
  /** The trace of the attempt that is leased or sleeping, if it is sampled */
  trace_id?: string;
  /** The link that `TRACE_URL_TEMPLATE` defines */
  trace_url?: string;
}

export interface JobGraph {
  /** The run. Omitted for one-time jobs, and for a manual job that hasn't run */
  scheduled_at?: string;
  /** Each job after its predecessors */
  jobs: GraphJob[];
  /** Whether the graph has more jobs than are listed */
  truncated: boolean;
}

export interface LeasePage {
  leases: Lease[];
  next_cursor?: string;
}

export interface ErrorGroups {
  /** The only states that are included. Present if the request has no `status` */
  default_status?: string[];
  /** Up to 200, largest first */
  groups: ErrorGroup[];
  /** The number of executions in further groups */
  other: number;
  next_cursor?: string;
}

export interface BulkRedeliveryRequest {
  reason?: string;
  /** Continue from the last checkpoint, if there is one, instead of starting over */
  resume?: boolean;
  /**
   * Also redeliver the unsuccessful children of the executions that have any. Needs a key that isn't restricted to some
   * jobs
   */
  failed_children?: boolean;
}

export interface Redelivered {
  /** The number of executions accepted for redelivery */
  taken: number;
  /** The number of executions skipped because their state or their job's state has changed */
  left: number;
  /** Present and true if nothing was redelivered because the request was a dry run */
  dry_run?: boolean;
  /** The `cursor` for the next request. Absent at the end of the list */
  next_cursor?: string;
  /**
   * How many of the skipped executions belong to one-time jobs that have completed since, are pending or running, or
   * are children that a restart has replaced. Omitted if there are none
   */
  completed_since?: number;
  /** How many of the accepted executions wait until their job is resumed. Omitted if there are none */
  paused?: number;
  affected?: Affected;
}

export interface RetriedExecutions {
  /** The number of executions whose retry was started */
  taken: number;
  /** The number of executions whose job refused the retry */
  left: number;
  dry_run?: boolean;
  /** The `cursor` for the next request. Absent at the end */
  next_cursor?: string;
  affected?: Affected;
}

export interface EmptiedQueue {
  cancelled: number;
  /** How many of the cancelled executions belong to jobs that keep their schedule */
  recurring: number;
  /** The number of executions that stopped waiting during the request */
  left: number;
  dry_run?: boolean;
  /** The `cursor` for the next request. Absent at the end */
  next_cursor?: string;
  affected?: Affected;
}

export interface ExecutionSteps {
  steps: Step[];
  /** How often a redelivery has discarded the steps */
  restarts: number;
}

export interface EventRequest {
  name: string;
  /** Any JSON value of at most 256 KB. The default is null */
  value?: unknown;
  /**
   * Identifies the event among those with its name. Events with an ID queue up, and a known ID changes nothing. Without
   * one, only the first value of the name is stored
   */
  id?: string;
}

export interface EventReceipt {
  /** False if nothing was stored, because the `id` is known or, without one, the name already had a value */
  applied: boolean;
  /**
   * The value that is stored for the `id`, or else the first one of the name. Omitted once the execution has completed,
   * or if it differs from the one sent and the key lacks the scope `read`
   */
  value?: unknown;
}

/** `pending`, `in_progress`, `completed`, `failed`, `cancelled`, `timeout` or `paused` */
export type Status = 'pending' | 'in_progress' | 'completed' | 'failed' | 'cancelled' | 'timeout' | 'paused' | (string & {});

export type ExecutionStatus = 'completed' | 'failed' | 'timeout' | 'cancelled' | 'skipped' | 'missed' | 'unknown' | 'running' | 'retrying' | 'waiting' | 'open' | 'all' | 'queued' | 'sleeping' | 'finished';

export type JobId = string;

/** `completed`, `failed`, `timeout`, `cancelled`, `skipped`, `missed` or `unknown` */
export type Outcome = 'completed' | 'failed' | 'timeout' | 'cancelled' | 'skipped' | 'missed' | 'unknown' | (string & {});

/** How a predecessor of a dependent job ended */
export interface Predecessor {
  job_id: string;
  outcome: Outcome;
  /**
   * The stored response body or result of its last attempt: a JSON value if it is valid JSON, and otherwise a string
   */
  result?: unknown;
  /** Present instead of `result` once the results exceed their total limit */
  result_omitted?: boolean;
  /**
   * Why it failed or, with `after_outcome: upstream_failed`, why a job before it did. Omitted once the errors exceed 64
   * KiB in total
   */
  error?: string;
  /** The job that `error` belongs to, if that is further upstream */
  failed_job_id?: string;
  /** True if the result was too large. For a response body, `result` then has its start as a string */
  result_truncated?: boolean;
}

export interface GrantedLease {
  /** The only credential for reports on this lease */
  token: string;
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  scheduled_at: string;
  /** The excluded time that `exclude_policy` has moved to `scheduled_at`, if any */
  moved_from?: string;
  attempt: number;
  /** The fencing token, which is greater for every later lease of the execution */
  fence: number;
  handler: string;
  /** The job's payload, or null */
  data?: unknown;
  /** The last checkpoint of an earlier attempt, or null */
  checkpoint?: unknown;
  expires_at: string;
  /** Send a heartbeat after a third of this duration */
  heartbeat_timeout?: string;
  work_timeout: string;
  /** How often a failure with `shutdown` can still return the execution to its queue without using up an attempt */
  shutdown_returns?: number;
  /** The outcomes and results of the predecessors of a dependent job, as in `Envelope` */
  after?: Predecessor[];
  /** The W3C trace context of the attempt, if it is traced */
  traceparent?: string;
  /** How much of `log` and `stack_trace` a failure keeps. Omitted while a node rejects those fields */
  max_log_bytes?: number;
  /** Present if the poll was `resumable` and all nodes support steps */
  steps?: Step[];
  /** How often a redelivery has discarded the steps */
  restarts?: number;
  /** How many earlier attempts count toward `max_attempts`. Progress resets it */
  failures?: number;
  /** The highest `order` so far. Present once all nodes support several waits, events and `use` */
  last_order?: number;
  /**
   * What earlier leases have recorded about concurrent calls, in no particular order. Present once all nodes support
   * it, and `use` for events
   */
  marks?: string[];
  /** The first step that has failed an attempt, and has stored no result or failure since */
  failed_step?: string;
  /**
   * Present and true if the retry policy allows no further attempt. `retry.max_age` or the next execution of a
   * recurring job can also end the retries without this notice
   */
  last_attempt?: boolean;
  /** Present and true if the job has this `delivery`, which rules out steps and waits */
  at_most_once?: boolean;
  /** The priority of the job. Its children inherit it */
  priority?: number;
  /** The concurrency key of the job, if it has one */
  concurrency_key?: string;
}

/** A sleep has `name` with `delay` or `until`, a group has `children`, and an event has `event` and `timeout` */
export interface Wait {
  /** The name of a sleep */
  name?: string;
  /** The length of a sleep */
  delay?: string;
  /** The end of a sleep, instead of `delay` */
  until?: string;
  /** The name of the group to wait for */
  children?: string;
  /** The name of the event to wait for. Requires `timeout` */
  event?: string;
  /** Which use of the name is meant, for a name in a loop. The default is 1 */
  use?: number;
  /** How long to wait for the group or event */
  timeout?: string;
}

export interface LeaseReportResult {
  index: number;
  /** The HTTP status that the report would have had on its own */
  status: number;
  expires_at?: string;
  /** Why the holder should stop: `cancelled` or `replaced` */
  stop?: 'cancelled' | 'replaced' | (string & {});
  /** False if the report repeats an earlier one and changed nothing */
  applied?: boolean;
  outcome?: Outcome;
  /** When a failed execution is retried */
  next_attempt_at?: string;
  /** True if `result` was too large, or storage was short. Only its excerpt was kept */
  result_truncated?: boolean;
  /** The position of the step in the order of finishing */
  order?: number;
  /** The sleeps, groups and events that `after` asks for */
  steps?: Step[];
  /** With `after`, whether progress has reset the retry budget in this attempt. Present if the lease has `marks` */
  budget_reset?: boolean;
  /** When to ask again which waits have ended. Omitted if none is open */
  check_after_ms?: number;
  problem?: Problem;
  /** The stored result of a step */
  result?: unknown;
}

export interface Child {
  key: string;
  job_id: string;
  outcome?: Outcome;
  /** Why the child didn't complete */
  error?: string;
  /** The result of a completed child or of a failure */
  result?: unknown;
  /** Present instead of a `result` that was too large */
  result_truncated?: boolean;
  /** Present instead of `result` once the results exceed their total limit */
  result_omitted?: boolean;
}

/**
 * Times at which a job doesn't run. A job's own exclusions can have up to 100 entries, and their `time_zone` defaults
 * to the job's
 */
export interface Exclusions {
  /** The time zone of the dates and local times; `job` uses each job's own zone. Default: `UTC` */
  time_zone?: string;
  dates?: string[];
  yearly?: string[];
  weekdays?: string[];
  /** Time ranges to exclude every day. A range spans midnight if `to` isn't later than `from` */
  hours?: ExcludedHours[];
  /**
   * Periods between two absolute or two local times. `to` is exclusive, but a date without a time includes that whole
   * day
   */
  periods?: ExcludedPeriod[];
  /** Up to 200 recurring periods, each defined by an RFC 5545 recurrence rule */
  rules?: ExclusionRule[];
}

/** The OAuth 2.0 client credentials with which calls get an access token */
export interface OAuth2Credentials {
  /** The URL of the token endpoint */
  token_url: string;
  /** The client ID, of at most 1,024 characters */
  client_id: string;
  /** A reference to the stored secret that holds the client secret, as `{secret:NAME}` */
  client_secret: string;
  /** `basic` sends the client ID and secret in the `Authorization` header, and `post` in the form. Default: `basic` */
  client_auth?: string;
  /** The space-separated scopes to request. At most 1,024 characters */
  scope?: string;
  /** The `audience` parameter, which Auth0 requires. At most 1,024 characters */
  audience?: string;
  /** The `resource` parameter of RFC 8707. At most 1,024 characters */
  resource?: string;
  /** Required for a queue, and not allowed for a job: the only scheme, host and port that get the token */
  origin?: string;
}

/**
 * If no field is set, the default policy applies: 14 attempts over up to three days, with backoffs of 1 s, 3 s, 9 s and
 * so on up to one day, each shortened at random by up to half. A recurring job's retries then stop at its next
 * scheduled time. A job whose retries hold its `concurrency_key` keeps trying for a day, with shorter backoffs. The
 * fields that you omit keep their defaults
 */
export interface RetryRequest {
  /**
   * How long to keep trying after the first failure. The attempts and backoffs that you omit are chosen to last that
   * long. The default is `1d` for a job that holds a `concurrency_key` between attempts. Range: 1 s to 365 days
   */
  give_up_after?: string;
  /**
   * The maximum number of attempts, including the first. If omitted, it is raised as far as the time limit or short
   * backoffs require. Default: `14`
   */
  max_attempts?: number;
  /** The delay before the first retry. At most 24 h. Default: `1s` */
  initial_backoff?: string;
  /** The factor by which the backoff grows after each retry. Default: `3` */
  multiplier?: number;
  /**
   * The maximum delay between attempts. If omitted, it is lower for a job that holds a `concurrency_key` or has a
   * `fixed_delay`. At most 30 days. Default: `24h`
   */
  max_backoff?: string;
  /**
   * `full` or `true`: shorten each backoff randomly by up to half. `none` or `false`: wait exactly the backoff.
   * Default: `full`
   */
  jitter?: 'full' | 'none' | boolean;
  /**
   * No retry is due later than this after the scheduled time, even if the job started late. The job keeps trying until
   * then. With `misfire_max_age`, no retry starts later either. At most 10 years
   */
  max_age?: string;
  /**
   * The failures to retry; any other failure is final. Accepts status codes (`404`), status classes (`5xx`), status
   * ranges (`500-504`) and error types. `default` means `timeout`, `connection_error`, `dns_error`, `tls_error`,
   * `unknown`, `lease_expired`, `work_failed`, 408, 425, 429, `5xx`, and 404 for an hour
   */
  on?: string[] | string | number | (string | number)[];
  /** If `true`, the default, retries stop at the job's next scheduled time */
  until_next_execution?: boolean;
  /**
   * If `true`, an attempt that a worker stops for its shutdown is repeated even with `max_attempts: 1`. With more
   * attempts, it always is
   */
  after_shutdown?: boolean;
}

/**
 * Where to send notifications. A request can also give just the URL, as a string. Unless the caller has the scopes
 * `read` and `write`, the path of the URL, the header values and the routing key are masked
 */
export interface NoticeRule {
  /**
   * The URL to notify. `none` turns notifications off, overriding the queue, the namespace and the server. If omitted,
   * it is inherited from them
   */
  url?: string;
  /**
   * Only in `on_failure`: the number of consecutive failed executions of a recurring job that triggers a notification,
   * from 1 to 1000. Default: 1, or the inherited value if the rule has only `overdue_after` or `repeat_interval`
   */
  after?: number;
  /**
   * Only in `on_failure`: how long an execution may go without an outcome before the event `overdue` is sent, from 1
   * minute to 30 days. The execution continues. `none` turns that event off. If omitted, it is inherited
   */
  overdue_after?: string;
  /**
   * Only in `on_failure`: how often a recurring or manual job is reported again until it is healthy or a user pauses
   * it, from 1 hour to 30 days. `none` turns these reminders off. If omitted, it is inherited. Default: `none`
   */
  repeat_interval?: string;
  /**
   * The service that the URL belongs to: `cloudevents`, `slack`, `teams`, `discord`, `google_chat`, and in `on_failure`
   * also `pagerduty` or `alertmanager`. Default: `cloudevents`
   */
  format?: string;
  /** Additional request headers, at most 16 with 4096 characters in total. Values can contain `{secret:NAME}` */
  headers?: Record<string, string>;
  /**
   * The integration key of a PagerDuty service, or `{secret:NAME}`. Required for `pagerduty`, and not allowed otherwise
   */
  routing_key?: string;
  /** Only in `on_failure`, with a `url`: quote the end of the failed attempt's log or command output. Default: false */
  include_output?: boolean;
}

export interface RetryPolicy {
  give_up_after?: string;
  max_attempts: number;
  initial_backoff: string;
  multiplier: number;
  max_backoff: string;
  /** `none` or `full` */
  jitter: 'none' | 'full' | (string & {});
  max_age?: string;
  /** Omitted if the default applies */
  on?: string[];
  /** Omitted for the default policy */
  until_next_execution?: boolean;
  after_shutdown?: boolean;
}

export interface DueInstant {
  scheduled_at: string;
  local_time: string;
  /**
   * Why an edit of the schedule has left out the time before this one. Only in the response to a change or its dry run
   */
  reason?: string;
}

/** Whether the work of a recurring or manual job is being done. One-time and finished jobs have no health */
export interface JobHealth {
  /** `healthy` or `unhealthy` */
  status: 'healthy' | 'unhealthy' | (string & {});
  /** Why the job is unhealthy: `failed`, `failing`, `no_worker`, `blocked`, `overdue` or `paused` */
  reason?: 'failed' | 'failing' | 'no_worker' | 'blocked' | 'overdue' | 'paused' | (string & {});
  /** When the problem began */
  since?: string;
  /** A human-readable description of the problem, as it was found. Omitted for `failed` */
  detail?: string;
  /** When an execution last completed. Omitted if none has under release 1.4 or later */
  last_success_at?: string;
}

export interface ProblemError {
  /** A JSON Pointer into the request body, or `?name` for a query parameter */
  pointer: string;
  detail: string;
}

export interface JobResult {
  index: number;
  /**
   * 201 if the job was created, 200 for a repeated request, a duplicate or a dry run, and otherwise the status of the
   * problem
   */
  status: number;
  id?: string;
  next_due?: string;
  revision?: number;
  /** Present and true if a create returns this job because it holds the `unique_key` */
  duplicate?: boolean;
  /** Only for a duplicate, in a minimal response with `separate` */
  queue?: string;
  /** Only for a duplicate, in a minimal response with `separate` */
  handler?: string;
  job?: Job;
  problem?: Problem;
}

export interface Refusal {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /** The `code` of the problem that a request for this job alone would get */
  code?: string;
  detail: string;
}

export interface Affected {
  /** The ten most frequent job IDs in this page of a dry run */
  jobs: AffectedName[];
  /** How many were left out */
  more_jobs: number;
  /** The ten most frequent hosts in this page of a dry run */
  hosts: AffectedName[];
  /** How many were left out */
  more_hosts: number;
  /** The ten most frequent handlers in this page of a dry run */
  handlers: AffectedName[];
  /** How many were left out */
  more_handlers: number;
  /** How many of the executions to redeliver have unsuccessful children, which only `failed_children` repeats */
  parents: number;
  /** How many of them are children of a failed parent, which stays failed unless it is redelivered too */
  children: number;
}

/**
 * What started the execution: `scheduled`, `triggered` or `backfilled`, or `redelivered` if it was repeated after it
 * had an outcome
 */
export type Origin = 'scheduled' | 'triggered' | 'backfilled' | 'redelivered' | (string & {});

export interface ExplanationReason {
  /**
   * One of `schedule`, `field`, `interval`, `rule`, `timestamp`, `clock_forward`, `clock_back`, `start`, `end`,
   * `excluded`, `max_occurrences`, `zone_unknown`, `jitter`, `requested`, `earlier_schedule`, `attempt`, `outcome`,
   * `queue`, `concurrency_key`, `unique_key`, `overlap`, `misfire`, `cancelled`, `paused`, `deliveries_paused`, `over`,
   * `uncertain`, `retry`, `grant`, `under_way`, `scheduled`, `ahead`, `reckoned_otherwise`, `creation`, `no_record`,
   * `worker`, `sleep`, `children`, `event`, `lease`, `dependency`, `storage_hold`
   */
  code: 'schedule' | 'field' | 'interval' | 'rule' | 'timestamp' | 'clock_forward' | 'clock_back' | 'start' | 'end' | 'excluded' | 'max_occurrences' | 'zone_unknown' | 'jitter' | 'requested' | 'earlier_schedule' | 'attempt' | 'outcome' | 'queue' | 'concurrency_key' | 'unique_key' | 'dependency' | 'overlap' | 'misfire' | 'cancelled' | 'paused' | 'deliveries_paused' | 'storage_hold' | 'over' | 'uncertain' | 'retry' | 'grant' | 'under_way' | 'worker' | 'lease' | 'sleep' | 'children' | 'event' | 'scheduled' | 'ahead' | 'reckoned_otherwise' | 'creation' | 'no_record' | (string & {});
  text: string;
  /** The values in `text` in machine-readable form: strings, numbers and times */
  parameters: Record<string, unknown>;
}

export interface Execution {
  scheduled_at: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  origin: Origin;
  outcome?: Outcome;
  recorded_at?: string;
  /** Only in lists: when an execution with steps or suspensions first started */
  first_started_at?: string;
  reason?: string;
  attempts: Attempt[];
}

export interface SettledExecution {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  scheduled_at: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  origin: Origin;
  outcome?: Outcome;
  recorded_at?: string;
  /** Only in lists: when an execution with steps or suspensions first started */
  first_started_at?: string;
  reason?: string;
  attempts: Attempt[];
  /** The outcome, or `running`, `retrying`, `waiting` or `scheduled` while the execution is open */
  state?: string;
  /**
   * `queue`, `worker`, `sleep`, `children`, `event`, `earlier_execution`, `unique_key`, `job_paused`,
   * `deliveries_paused` or `capacity`
   */
  waiting_for?: string;
  /** When a retrying or scheduled execution starts its next attempt */
  next_attempt_at?: string;
  job_name?: string;
  queue?: string;
  handler?: string;
  /** The first 120 characters of the JSON payload that its latest attempt received, or that its first will receive */
  payload_preview?: string;
  /** The deadline of a suspended execution */
  resumes_at?: string;
  /** Present and true if the execution is suspended for a sleep, an event or children */
  sleeping?: boolean;
  concurrency_key?: string;
  unique_key?: string;
  /** The key of a child in its group */
  child_key?: string;
  /** The name of a child's group */
  child_group?: string;
  /** The `use` of that name, unless it is the first */
  child_group_use?: number;
}

/** A JSON Web Key (RFC 7517) */
export interface SigningKey {
  kty: string;
  kid: string;
  alg: string;
  use: string;
  /** The curve. Only EdDSA keys have `crv` and `x` */
  crv?: string;
  x?: string;
  /** An EdDSA key in the form of Standard Webhooks */
  whpk?: string;
  /** The modulus. Only RSA keys have `n` and `e` */
  n?: string;
  e?: string;
}

/** The maximum number of calls that start per period, spaced evenly. If omitted, the rate is unlimited */
export interface QueueRate {
  /** The number of calls, from 1 to 1000000 */
  starts: number;
  /** The period, from 1 s to 7 days */
  per: string;
  /**
   * How many calls can start at once after an idle period, from 1 to 1000000. Only for the `rate` and `key_rate` of a
   * queue
   */
  burst?: number;
}

/**
 * The limits of one concurrency key. `concurrency` replaces the queue's `key_concurrency`, and `rate` its `key_rate`.
 * The other keys don't need a limit
 */
export interface KeyOverride {
  /** The maximum number of concurrent jobs with this key, from 1 to 1000 */
  concurrency?: number;
  rate?: QueueRate;
}

export interface QueueWorker {
  /** Omitted for the workers that give no name */
  worker?: string;
  handlers: string[];
  leased: number;
  /** The time of its latest poll, lease or heartbeat */
  last_seen: string;
}

export interface WaitingHandler {
  handler: string;
  /** A lower bound if the backlog is large */
  waiting: number;
  /** The number of workers that offer the handler */
  workers: number;
}

export interface QueueObstacle {
  /**
   * `unknown_queue`, `no_worker`, `paused`, `deliveries_paused`, `storage_hold`, `held`, `concurrency`, `rate`, `keys`,
   * `quota` or `workers_busy`
   */
  code: string;
  text: string;
  handler?: string;
  /** The number of executions, unless the obstacle concerns the whole queue */
  waiting?: number;
}

export interface WaitingKey {
  key: string;
  /** Counted up to 100,000 */
  waiting: number;
  waiting_since: string;
  /** The end of a reported rate limit that holds the key */
  held_until?: string;
}

export interface ExcludedHours {
  from: string;
  to: string;
}

export interface ExcludedPeriod {
  from: string;
  to: string;
}

export interface ExclusionRule {
  /** A recurrence rule whose `FREQ` is `HOURLY` or longer */
  rrule: string;
  /** The start of the rule, as a date or a local time. Default: 2001-01-01 */
  start?: string;
  /** The length of each period, in wall-clock time. Default: `PT24H` */
  duration?: string;
  /** Overrides the time zone for this rule */
  time_zone?: string;
  /** The start times of instances that are not excluded */
  except?: string[];
}

export interface Attempt {
  attempt: number;
  node_id: string;
  fence: number;
  started_at: string;
  ended_at: string;
  /** The delay between the attempt's planned start and its actual start */
  lateness_ms: number;
  /** How long the attempt waited for its queue or its `concurrency_key` before its planned start */
  queued_ms?: number;
  http_status?: number;
  /** The delay that the receiver requested with `Retry-After` */
  retry_after_ms?: number;
  response_time_ms: number;
  response_excerpt?: string;
  /**
   * `timeout`, `connection_error`, `dns_error`, `tls_error`, `http_error`, `blocked`, `cancelled`, `unknown`,
   * `lease_expired` or `work_failed`
   */
  error_type?: 'timeout' | 'connection_error' | 'dns_error' | 'tls_error' | 'http_error' | 'blocked' | 'cancelled' | 'unknown' | 'lease_expired' | 'work_failed' | (string & {});
  error_message?: string;
  /** The name of the worker that held the lease */
  worker?: string;
  /** This and the following fields appear only in the response for a single execution */
  handler?: string;
  /** The lines of the reported stack trace */
  stack_trace?: string[];
  /** The last lines of the reported log */
  log?: string[];
  /** The reported result */
  result?: unknown;
  /** Present instead of a `result` that was not kept */
  result_truncated?: boolean;
  /** The link that `LOG_URL_TEMPLATE` defines */
  log_url?: string;
  /** True if the details are available only with `?attempt=` */
  details_omitted?: boolean;
  /** The name of the step whose error failed the attempt */
  failed_step?: string;
  /**
   * For a successful attempt, a step that failed an earlier one and was not reached again, so its work may be missing
   */
  unreached_step?: string;
  /** The attempt's trace, if it was sampled */
  trace_id?: string;
  /** The link that `TRACE_URL_TEMPLATE` defines */
  trace_url?: string;
}

/**
 * The request of an attempt. Credentials in headers and the URL are masked, and stored secrets appear as their
 * references. Signatures, a queue's OAuth token, `User-Agent`, `traceparent` and framing headers are omitted
 */
export interface AttemptRequest {
  attempt: number;
  /** False if the attempt is in flight or yet to start */
  sent: boolean;
  method: string;
  url: string;
  headers: RequestHeader[];
  /** The body, unless it is empty or binary */
  body?: string;
  /** The body of a job with `payload_base64` */
  body_base64?: string;
  /** Present if the job's request was edited after the attempt */
  job_changed?: boolean;
  /** Present if the job may have had another request at the time, which is no longer known */
  may_differ?: boolean;
}

export interface AttemptInput {
  attempt: number;
  handler: string;
  queue: string;
  /** The payload that the handler received */
  payload?: unknown;
  after?: Predecessor[];
  /** True if the job was edited after the attempt */
  job_changed?: boolean;
}

export interface ParentExecution {
  job_id: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  scheduled_at: string;
  group: string;
  /** From 2, if the parent has used the name of the group before */
  use?: number;
  key: string;
}

export interface Pass {
  attempt: number;
  started_at: string;
  /** Omitted while the lease is open */
  ended_at?: string;
}

export interface GraphJob {
  id: string;
  name?: string;
  /** Its predecessors, including those that were deleted or aren't listed */
  after?: string[];
  /** `completed`, `failed`, `any` or `upstream_failed` */
  after_outcome?: 'completed' | 'failed' | 'any' | 'upstream_failed' | (string & {});
  /**
   * `idle` if the job has no execution in the run. Otherwise `waiting`, `scheduled`, `running`, `retrying`, or the
   * outcome: `completed`, `failed`, `timeout`, `cancelled`, `skipped`, `missed` or `unknown`
   */
  state: 'idle' | 'waiting' | 'scheduled' | 'running' | 'retrying' | 'completed' | 'failed' | 'timeout' | 'cancelled' | 'skipped' | 'missed' | 'unknown' | (string & {});
  /** The scheduled time of its execution */
  scheduled_at?: string;
  /** The predecessors that haven't ended */
  waiting_for?: string[];
  reason?: string;
}

export interface Lease {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  /** Identifies the execution, and is the same for all its attempts */
  execution_id: string;
  /** The older name of `execution_id` */
  webhook_id: string;
  scheduled_at: string;
  attempt: number;
  /** The fencing token, which is greater for every later lease of the execution */
  fence: number;
  queue?: string;
  /** Omitted for a callback */
  handler?: string;
  worker?: string;
  leased_at: string;
  heartbeat_at?: string;
  expires_at: string;
  progress?: number;
  message?: string;
  /** Why the holder should stop: `cancelled` or `replaced` */
  stop?: 'cancelled' | 'replaced' | (string & {});
}

export interface ErrorGroup {
  /** The value for the parameter `error_group` */
  id: string;
  /** The message, with `*` for IDs and numbers */
  pattern: string;
  error_type?: string;
  http_status?: number;
  count: number;
  /** How many of the executions wait for a retry */
  retrying: number;
  /** How many of the executions have an outcome */
  finished: number;
  /** How many of those a bulk redelivery would take */
  redeliverable: number;
  /** The earliest end of these executions' last attempts */
  first_at: string;
  last_at: string;
  /** Up to five of the handlers */
  handlers: string[];
  /** Up to five of the queues */
  queues: string[];
  example: ErrorExample;
  /** The host that the jobs call, with its port unless that is the default */
  host?: string;
  /** How many of the executions to redeliver have unsuccessful children, which only `failed_children` repeats */
  parents?: number;
  /** How many of them are children of a failed parent, which stays failed unless it is redelivered too */
  children?: number;
}

export interface Step {
  name: string;
  /** From 2, if the handler has used the name before */
  use?: number;
  /** `step`, `sleep`, `children`, `event`, or `failure` for a step whose final failure the handler has caught */
  kind: 'step' | 'sleep' | 'children' | 'event' | 'failure' | (string & {});
  /** False until its wait is over */
  done: boolean;
  /** Its position in the order of finishing, once it is done */
  order?: number;
  /** The first three unsuccessful children of a group, with the start of their errors */
  failures?: Child[];
  attempt: number;
  /** For the kind `step`, the end of the previous step or the start of the lease */
  started_at: string;
  ended_at?: string;
  /** The deadline of its wait */
  until?: string;
  /** The value of a step or event. It is deleted when the execution completes */
  result?: unknown;
  /** Whether the group has been awaited and so accepts no new keys */
  sealed?: boolean;
  timed_out?: boolean;
  total?: number;
  open?: number;
  completed?: number;
  failed?: number;
  timeout?: number;
  cancelled?: number;
  skipped?: number;
  missed?: number;
  unknown?: number;
}

export interface AffectedName {
  name: string;
  count: number;
}

export interface RequestHeader {
  name: string;
  value: string;
}

export interface ErrorExample {
  job_id: string;
  /** Omitted in the default namespace */
  namespace?: string;
  scheduled_at: string;
  message: string;
}

export interface ListJobsQuery {
  /** Only jobs with one of these statuses. Repeat the parameter, or separate values with commas */
  status?: Status[];
  type?: 'one_time' | 'recurring' | 'unico' | 'recurrente';
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  /** Only jobs with this label, as `key:value`. If repeated, a job must have all the labels */
  label?: string[];
  queue?: string;
  /** Only jobs whose ID, name or URL contains this text, ignoring case */
  q?: string;
  /**
   * Only jobs whose latest execution, ignoring skipped and cancelled ones, had one of these outcomes: `completed`,
   * `failed`, `timeout`, `missed` or `unknown`. Repeat the parameter, or separate values with commas. For a one-time
   * job, the outcome follows from its status
   */
  last_outcome?: string[];
  /** Filter by whether an execution of the job has a failed attempt and will be retried */
  retrying?: boolean;
  /** Only the jobs that depend directly on the job with this ID */
  after?: string;
  /** Only jobs with this `health.status`. One-time and finished jobs match neither value */
  health?: 'healthy' | 'unhealthy';
  /**
   * `created`: oldest first. `-created`: newest first. `next_due`: earliest first, omitting jobs that have no next
   * scheduled time. With `next_due`, a page can be short or empty and still have a `next_cursor`
   */
  sort?: 'created' | '-created' | 'next_due';
  /** Only jobs whose next scheduled time is at or after this time. Implies `sort=next_due` */
  due_from?: string | Date;
  /** Only jobs whose next scheduled time is before this time */
  due_to?: string | Date;
  limit?: number;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface ChangeJobsQuery {
  /** Return the result that the request would have now, without changing any job */
  dry_run?: boolean;
  status?: Status[];
  type?: 'one_time' | 'recurring';
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  label?: string[];
  queue?: string;
  q?: string;
  last_outcome?: string[];
  retrying?: boolean;
  after?: string;
  health?: 'healthy' | 'unhealthy';
  /** The `next_cursor` of the previous page */
  cursor?: string;
  /** The maximum number of jobs to change */
  limit?: number;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface ListNextQuery {
  count?: number;
}

export interface ExplainJobQuery {
  /** The scheduled time to explain, in the past or the future */
  at: string | Date;
}

export interface ListExecutionsQuery {
  limit?: number;
}

export interface ListAllExecutionsQuery {
  /**
   * Only executions in one of these states. `waiting` stands for `queued` and `sleeping`, `open` for those, `running`
   * and `retrying`, `finished` for every outcome, and `all` for everything. Repeat the parameter, or separate values
   * with commas. Default: `failed,timeout`
   */
  status?: ExecutionStatus[];
  /** Only executions of the job with this ID */
  job?: JobId;
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  /** Only executions of jobs with this label, as `key:value`. If repeated, a job must have all the labels */
  label?: string[];
  /** Only executions of the jobs that are now in this queue */
  queue?: string;
  /**
   * Only executions whose last attempt has one of these error types. Repeat the parameter, or separate values with
   * commas
   */
  error_type?: string[];
  /**
   * Only executions that contain this text in their `reason` or their last attempt's `error_message`, ignoring case.
   * The last 1 KB of output of a failed command is searched too
   */
  error?: string;
  /** Only executions recorded at or after this time */
  from?: string | Date;
  /** Only executions recorded before this time */
  to?: string | Date;
  limit?: number;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /** Only executions in the error group with this `id` */
  error_group?: string;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface ListErrorGroupsQuery {
  /** Default: `failed,timeout,retrying` */
  status?: ExecutionStatus[];
  /** Only executions of the job with this ID */
  job?: JobId;
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  /** Only executions of jobs with this label, as `key:value`. If repeated, a job must have all the labels */
  label?: string[];
  /** Only executions of the jobs that are now in this queue */
  queue?: string;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /**
   * Only executions whose last attempt has one of these error types. Repeat the parameter, or separate values with
   * commas
   */
  error_type?: string[];
  /**
   * Only executions that contain this text in their `reason` or their last attempt's `error_message`, ignoring case.
   * The last 1 KB of output of a failed command is searched too
   */
  error?: string;
  /** Only executions in the error group with this `id` */
  error_group?: string;
  /** Only executions recorded at or after this time */
  from?: string | Date;
  /** Only executions recorded before this time */
  to?: string | Date;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface RedeliverAllExecutionsQuery {
  /**
   * Count the executions that would be redelivered now, without redelivering any. The count ignores the limit of 10,000
   * pending redeliveries per job
   */
  dry_run?: boolean;
  /**
   * Only executions with one of these outcomes. Repeat the parameter, or separate values with commas. Default:
   * `failed,timeout`
   */
  status?: Outcome[];
  /** Only executions of the job with this ID */
  job?: JobId;
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  /** Only executions of jobs with this label, as `key:value`. If repeated, a job must have all the labels */
  label?: string[];
  /** Only executions of the jobs that are now in this queue */
  queue?: string;
  /**
   * Only executions whose last attempt has one of these error types. Repeat the parameter, or separate values with
   * commas
   */
  error_type?: string[];
  /**
   * Only executions that contain this text in their `reason` or their last attempt's `error_message`, ignoring case.
   * The last 1 KB of output of a failed command is searched too
   */
  error?: string;
  /** Only executions recorded at or after this time */
  from?: string | Date;
  /** Only executions recorded before this time */
  to?: string | Date;
  /** The `next_cursor` of the previous page */
  cursor?: string;
  limit?: number;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /** Only executions in the error group with this `id` */
  error_group?: string;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface RetryAllExecutionsQuery {
  /** Only count the executions */
  dry_run?: boolean;
  /** Only executions of the job with this ID */
  job?: JobId;
  /** Only the children of the execution with this `execution_id` */
  parent?: string;
  /** Only executions of jobs with this label, as `key:value`. If repeated, a job must have all the labels */
  label?: string[];
  /** Only executions of the jobs that are now in this queue */
  queue?: string;
  /** Only jobs with this handler */
  handler?: string;
  /**
   * Text that the JSON payload must contain, ignoring case. `"id":42` doesn't match `"id":421`. Requires the scope
   * `read`
   */
  payload?: string;
  /**
   * Only executions whose last attempt has one of these error types. Repeat the parameter, or separate values with
   * commas
   */
  error_type?: string[];
  /**
   * Only executions that contain this text in their `reason` or their last attempt's `error_message`, ignoring case.
   * The last 1 KB of output of a failed command is searched too
   */
  error?: string;
  /** Only executions in the error group with this `id` */
  error_group?: string;
  /** Only executions recorded at or after this time */
  from?: string | Date;
  /** Only executions recorded before this time */
  to?: string | Date;
  /** The `next_cursor` of the previous page */
  cursor?: string;
  limit?: number;
  /** Text that the ID, name, URL, handler or JSON payload must contain, ignoring case. Requires the scope `read` */
  contains?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface EmptyQueueQuery {
  /** Only count the executions */
  dry_run?: boolean;
  /** Only jobs with this handler */
  handler?: string;
  /** The `next_cursor` of the previous page */
  cursor?: string;
  /** Only jobs with this concurrency key */
  concurrency_key?: string;
  /** Only jobs with this unique key */
  unique_key?: string;
  /** Only executions whose latest lease went to this worker. A job matches by its latest execution that has started */
  worker?: string;
}

export interface ListLeasesQuery {
  /** Only leases of jobs in this queue */
  queue?: JobId;
  /** Only executions of the job with this ID */
  job?: JobId;
  limit?: number;
}

export interface GetJobGraphQuery {
  /** The run of a recurring graph. The default is the newest run that has begun */
  scheduled_at?: string | Date;
}
