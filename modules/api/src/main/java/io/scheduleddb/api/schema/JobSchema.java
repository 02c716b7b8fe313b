package io.scheduleddb.api.schema;

import static io.scheduleddb.api.schema.JobPart.BOUNDS;
import static io.scheduleddb.api.schema.JobPart.LINE;
import static io.scheduleddb.api.schema.JobPart.POLICIES;
import static io.scheduleddb.api.schema.JobPart.RETRY;
import static io.scheduleddb.api.schema.JobPart.SPEC;
import static io.scheduleddb.api.schema.JobPart.TARGET;

import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The single definition of every job field: its type, its description, and its location in a
/// [JobSpec] and in the protobuf encoding. All readers and writers of jobs use these definitions.
/// `scripts/generate` also uses them to generate the matching parts of `log.proto`, the OpenAPI
/// file and `docs/reference/job-fields.md`.
///
/// Responses list the fields in this order. A field's protobuf number must never change. Fields
/// that define a [Schedule] have no number here, because [ScheduleCodec] encodes them.
public final class JobSchema {
  private static final List<JobField<?>> ROWS = new ArrayList<>();

  /// The name of the JSON object that holds the retry fields.
  public static final String RETRIES = "retry";

  /// The read-only fields of a response. `PUT` ignores them, so that it accepts the output of
  /// `GET`. A request to create a job is rejected if it contains them, because the job would run
  /// regardless of their values.
  public static final Set<String> SHOWN =
      Set.of(
          "namespace",
          "cron_normalized",
          "next",
          "jitter_offset",
          "status",
          "next_due",
          "last_outcome",
          "consecutive_failures",
          "health",
          "retrying",
          "next_attempt_at",
          "sleeping",
          "waiting_for",
          "resumes_at",
          "sleep_ended",
          "catch_up_times",
          "dropped_times",
          "attempts_made",
          "child_key",
          "attempts_limit",
          "created_at",
          "updated_at",
          "revision",
          "paused",
          "paused_until",
          "resume_policy",
          "reason",
          "duplicate");

  /// The upper limit for most durations.
  private static final Duration TEN_YEARS = Duration.ofDays(3650);

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MILLISECOND = Duration.ofMillis(1);

  private JobSchema() {}

  public static final JobField<String> ID =
      add(
          row("id", new FieldType.Name(NameSyntax.JOB))
              .from(spec -> spec.id().value())
              .required(SPEC, 1),
          """
          The job's ID, generated if omitted. Creating an identical job with the same ID again
          succeeds; a different job with that ID is rejected\
          """);

  public static final JobField<String> NAME =
      add(
          row("name", text(200)).from(JobSpec::name).optional(SPEC, 18),
          "A display name, which lists show and searches match. It doesn't have to be unique");

  public static final JobField<Boolean> TYPE =
      add(
          row("type", new FieldType.Flag("recurring", "one_time"))
              .from(spec -> spec.schedule().recurring()),
          """
          Inferred from the other fields, and required only if both `timestamp` and \
          `cron_expression` are set\
          """);

  public static final JobField<Instant> TIMESTAMP =
      add(
          row("timestamp", new FieldType.Moment())
              .from(spec -> spec.schedule() instanceof Schedule.Once once ? once.due() : null),
          """
          The scheduled time of a one-time job. With `cron_expression` and `type: recurring`, it is
          the time of the first execution, which starts immediately if that time has passed. The
          expression then schedules the later ones, and responses return this value as `start_date`\
          """);

  public static final JobField<Duration> DELAY =
      add(
          row("delay", new FieldType.Span(Duration.ZERO, TEN_YEARS))
              .from(spec ->
                  spec.schedule() instanceof Schedule.After after && !after.delay().isZero()
                      ? after.delay()
                      : null)
              .reply("Present only with `after`. Otherwise, it is shown as `timestamp`"),
          """
          How long after its creation a one-time job is due. With `after`, how long the job waits
          once its predecessors have ended\
          """);

  public static final JobField<Duration> MAX_DELAY =
      add(
          row("max_delay", new FieldType.Span(Duration.ZERO, TEN_YEARS)),
          """
          Limits how long repeated requests with `delay` can postpone a job: it is due at most this
          long after the first of them. Requires `delay`, and must not be shorter\
          """);

  public static final JobField<String> CRON_EXPRESSION =
      add(
          row("cron_expression", word(256))
              .from(
                  spec -> spec.schedule() instanceof Schedule.Cron cron ? cron.expression() : null),
          """
          A cron expression in the syntax of `cron_dialect`. `unix`: five fields or a macro;
          supports names, `L W #`, and `~` for a random value derived from the job's ID. `quartz`:
          six fields starting with seconds, and an optional year; exactly one day field must be
          `?`; Sunday is 1. `spring`: six fields starting with seconds, or a macro; Sunday is 0 or
          7\
          """);

  public static final JobField<Schedule.Dialect> CRON_DIALECT =
      add(
          row("cron_dialect", new FieldType.Choice<>(ProtoEnums.DIALECT))
              .from(spec -> spec.schedule() instanceof Schedule.Cron cron ? cron.dialect() : null)
              .standard("unix"),
          "The syntax and semantics of `cron_expression`");

  public static final JobField<JobInterval> INTERVAL =
      add(
          row("interval", new FieldType.Interval()).from(JobSchema::interval),
          """
          The time between executions. `PT15M` or `15m` is an exact duration. `P1D` and `P1M` are
          calendar intervals, which keep the time of day in `time_zone`\
          """);

  public static final JobField<Duration> FIXED_DELAY =
      add(
          row("fixed_delay", new FieldType.Span(Duration.ofSeconds(1), TEN_YEARS))
              .from(spec ->
                  spec.schedule() instanceof Schedule.FixedDelay fixed ? fixed.delay() : null),
          """
          The time from the end of one execution to the next scheduled time. The first execution is
          due at `start_date`, or immediately\
          """);

  public static final JobField<String> RRULE =
      add(
          row("rrule", word(1024))
              .from(
                  spec -> spec.schedule() instanceof Schedule.Recurrence rule ? rule.rule() : null)
              .reply("The rule in canonical form"),
          """
          An RFC 5545 recurrence rule, with or without the `RRULE:` prefix, evaluated in
          `time_zone`. The rule starts at `anchor` or at a `DTSTART` given on the preceding line;
          the default is `start_date`, or the creation time if that is not set. The start is a
          scheduled time only if it matches the rule. `COUNT` is limited to 10000 and `INTERVAL` to
          1000000\
          """);

  public static final JobField<List<String>> AFTER =
      add(
          row("after", new FieldType.Names(NameSyntax.JOB, 1_000))
              .from(spec ->
                  spec.schedule() instanceof Schedule.After after ? after.predecessors() : null),
          """
          The IDs of the jobs that this job depends on, instead of a schedule. They must be in the
          same namespace, and exist already or be in the same atomic batch. After one-time jobs, the
          job runs once; after recurring jobs, it runs once for each of their scheduled times\
          """);

  public static final JobField<AfterOutcome> AFTER_OUTCOME =
      add(
          row("after_outcome", new FieldType.Choice<>(ProtoEnums.AFTER_OUTCOME))
              .from(
                  spec -> spec.schedule() instanceof Schedule.After after ? after.outcome() : null)
              .standard("completed"),
          """
          When a job with `after` runs. `completed`: all predecessors have completed. `failed`: \
          one has failed. `upstream_failed`: one of them or any job before them has failed. `any`: \
          all have ended. Otherwise the execution is `skipped`\
          """);

  public static final JobField<Boolean> MANUAL =
      add(
          row("manual", new FieldType.Bool())
              .from(spec -> spec.schedule() instanceof Schedule.Manual ? true : null),
          """
          If `true`, the job has no schedule and runs only when it is triggered, any number of times.
          Its `type` is `recurring`\
          """);

  public static final JobField<Instant> ANCHOR =
      add(
          row("anchor", new FieldType.Moment()).from(JobSchema::anchor),
          """
          The first scheduled time of an `interval`, or the start of an `rrule` (in whole seconds).
          Defaults to `start_date`, or to the creation time if that is not set\
          """);

  public static final JobField<String> TIME_ZONE =
      add(
          row("time_zone", word(64)).from(spec -> spec.schedule().zone()).standard("UTC"),
          """
          An IANA time zone name, or an offset such as `+02:00`. Ignored if the schedule doesn't
          depend on a time zone\
          """);

  public static final JobField<DstRules.Gap> DST_GAP =
      add(
          row("dst_gap", new FieldType.Choice<>(ProtoEnums.DST_GAP))
              .from(spec -> dst(spec).gap())
              .shownWhen((_, gap) -> gap != DstRules.UNSPECIFIED.gap())
              .standard("run_after")
              .reply("In lists, present only if it was set explicitly"),
          """
          How a cron expression or calendar interval handles local times that a daylight saving
          time transition skips. `run_after`: one execution runs at the moment of the transition.
          `skip`: none runs\
          """);

  public static final JobField<DstRules.Overlap> DST_OVERLAP =
      add(
          row(
                  "dst_overlap",
                  new FieldType.Choice<>(
                      ProtoEnums.DST_OVERLAP,
                      List.of(DstRules.Overlap.ONCE, DstRules.Overlap.TWICE)))
              .from(spec -> dst(spec).overlap())
              .shownWhen((_, overlap) -> overlap != DstRules.UNSPECIFIED.overlap())
              .reply("In lists, present only if it was set explicitly"),
          """
          Whether a cron expression or calendar interval runs once (the first time) or twice for a
          local time that a daylight saving time transition repeats. The default is `once`, or
          `twice` for a cron expression whose hour field covers every hour, or begins with `*`,
          `0/` or `0-23/`\
          """);

  public static final JobField<Instant> START_DATE =
      add(
          row("start_date", new FieldType.Moment())
              .from(spec -> spec.bounds().start())
              .optional(BOUNDS, 1),
          "The earliest time for which an execution is scheduled");

  public static final JobField<Instant> LAST_DATE =
      add(
          row("last_date", new FieldType.Moment())
              .from(spec -> spec.bounds().last())
              .optional(BOUNDS, 2),
          """
          The latest time for which an execution is scheduled. A date without a time means the end
          of that day\
          """);

  public static final JobField<Long> MAX_OCCURRENCES =
      add(
          row("max_occurrences", new FieldType.Whole(1, 1L << 53))
              .from(spec ->
                  spec.bounds().maxOccurrences() == 0 ? null : spec.bounds().maxOccurrences())
              .optional(BOUNDS, 3),
          "The number of executions after which the job ends. Missed executions don't count");

  public static final JobField<List<String>> EXCLUDE_CALENDARS =
      add(
          row("exclude_calendars", new FieldType.Names(NameSyntax.RESOURCE, 16))
              .from(
                  spec -> spec.exclude().calendars().isEmpty() ? null : spec.exclude().calendars())
              .optional(SPEC, 15),
          "Calendars whose excluded times are removed from the schedule. Recurring jobs only");

  public static final JobField<Exclusions> EXCLUDE =
      add(
          row("exclude", new FieldType.Times())
              .from(spec -> spec.exclude().own())
              .optional(SPEC, 16),
          """
          An inline calendar for this job only, with at most 100 times and rules. Its `time_zone`
          defaults to the job's\
          """);

  public static final JobField<JobExclusions.Policy> EXCLUDE_POLICY =
      add(
          row("exclude_policy", new FieldType.Choice<>(ProtoEnums.EXCLUDE_POLICY))
              .from(spec -> spec.exclude().movesTimes() ? spec.exclude().policy() : null)
              .optional(SPEC, 23)
              .standard("skip")
              .reply("Omitted if the default applies"),
          """
          What happens to a scheduled time that is excluded. `skip`: it is dropped. `next_day`: it \
          moves to the same local time on the next day that allows it, at most 60 days later. \
          `previous_day`: likewise, to an earlier day. The scheduled times must then be at least an \
          hour apart\
          """);

  public static final JobField<Misfire> MISFIRE_POLICY =
      add(
          row("misfire_policy", new FieldType.Choice<>(ProtoEnums.MISFIRE))
              .from(spec -> spec.policies().misfire())
              .required(POLICIES, 1),
          """
          Which overdue executions are delivered after an outage or a pause: all, only the newest,
          or none. With `fire_all`, `overlap_policy` skips none of the job's own times. The default
          is `fire_last` for a recurring job, and `fire_all` for a one-time job and with `after`\
          """);

  public static final JobField<Duration> MISFIRE_MAX_AGE =
      add(
          row("misfire_max_age", new FieldType.Span(Duration.ofSeconds(10), TEN_YEARS))
              .from(spec -> spec.policies().misfireMaxAge())
              .optional(POLICIES, 4),
          "Misfires older than this are recorded as `missed`, regardless of `misfire_policy`");

  public static final JobField<Overlap> OVERLAP_POLICY =
      add(
          row("overlap_policy", new FieldType.Choice<>(ProtoEnums.OVERLAP))
              .from(spec -> spec.policies().overlap())
              .shownWhen((spec, overlap) -> spec.schedule().recurring() || overlap != Overlap.SKIP)
              .required(POLICIES, 2)
              .standard("skip"),
          """
          What happens when a scheduled time is due while an earlier one is still open. `skip`: it
          is skipped. `allow`: both run. `queue`: one execution waits, and any more are skipped.
          `replace`: the earlier one ends as `cancelled`; its call is aborted, but may already have
          reached the receiver. With `skip` or `queue`, triggers and the executions of a one-time
          job all wait\
          """);

  public static final JobField<Policies.TriggeredRuns> TRIGGERED_RUNS =
      add(
          row("triggered_runs", new FieldType.Choice<>(ProtoEnums.TRIGGERED_RUNS))
              .from(spec -> spec.policies().triggeredRuns())
              .shownWhen((spec, _) ->
                  spec.schedule() instanceof Schedule.After after
                      && !Boolean.FALSE.equals(after.repeats())
                      && spec.policies().overlap() == Overlap.SKIP)
              .optional(POLICIES, 6),
          """
          Whether `overlap_policy: skip` skips the triggered runs of a job with `after`, or lets \
          them `wait` for each other. The default is `wait`\
          """);

  public static final JobField<Duration> JITTER =
      add(
          row("jitter", new FieldType.Span(MILLISECOND, DAY))
              .from(JobSpec::jitter)
              .optional(SPEC, 14),
          """
          Spreads out jobs that are due at the same time. Each execution is delayed by a fraction
          of this duration that is constant for the job; `scheduled_at` doesn't change. Must be
          shorter than the time between executions\
          """);

  public static final JobField<String> QUEUE =
      add(
          row("queue", new FieldType.Name(NameSyntax.RESOURCE))
              .from(spec -> spec.placement().queue())
              .optional(LINE, 1),
          "The queue whose limits apply to the job. It doesn't have to be created first");

  public static final JobField<Long> PRIORITY =
      add(
          row("priority", new FieldType.Whole(0, QueuePlacement.HIGHEST_PRIORITY))
              .from(spec -> (long) spec.placement().priority())
              .shownWhen((spec, priority) ->
                  spec.placement().queue() != null || priority != QueuePlacement.USUAL_PRIORITY)
              .required(LINE, 2)
              .standard("5"),
          """
          Among the jobs that are waiting in a queue, those with a higher priority start first. One
          level is equivalent to ten seconds of waiting\
          """);

  public static final JobField<String> CONCURRENCY_KEY =
      add(
          row("concurrency_key", word(256)).from(spec -> spec.placement().key()).optional(LINE, 3),
          """
          Jobs with the same queue and key run in order of scheduled time, one at a time or up to
          the queue's `key_concurrency`. With a limit of one, an execution holds the key until its
          outcome. Any other limit counts only running work\
          """);

  public static final JobField<Boolean> HOLD_KEY =
      add(
          row("hold_key", new FieldType.Bool())
              .from(spec -> spec.policies().holdKey())
              .optional(POLICIES, 10),
          """
          Whether an execution keeps its `concurrency_key` while it sleeps or waits, and lends it \
          only to its own descendants. The default is `true` for a key with a limit of one. \
          Requires `handler`\
          """);

  public static final JobField<String> UNIQUE_KEY =
      add(
          row("unique_key", word(256))
              .from(spec -> spec.policies().uniqueKey())
              .optional(POLICIES, 8),
          """
          A namespace has at most one unfinished job with this key. Creating another returns the \
          stored job with `duplicate: true`. Requires `timestamp` or `delay`, without `after`\
          """);

  public static final JobField<Duration> UNIQUE_FOR =
      add(
          row("unique_for", new FieldType.Span(Duration.ofSeconds(1), TEN_YEARS))
              .from(spec -> spec.policies().uniqueFor())
              .optional(POLICIES, 9),
          """
          The job holds its `unique_key` for at least this long after its creation, even if it \
          finishes earlier. At most the retention of the history\
          """);

  public static final JobField<Uniqueness.Release> UNIQUE_RELEASE =
      add(
          row("unique_release", new FieldType.Choice<>(ProtoEnums.UNIQUE_RELEASE))
              .from(spec -> spec.policies().uniqueRelease())
              .optional(POLICIES, 11)
              .standard("finished")
              .reply("Omitted if the default applies"),
          """
          When the job frees its `unique_key`. `finished`: once it has ended and `unique_for` has \
          passed. `failed`: the same, but at once if it fails or is cancelled. `started`: when it \
          starts; can't be combined with `unique_for`\
          """);

  public static final JobField<String> WEBHOOK_URL =
      add(
          row("webhook_url", new FieldType.Address())
              .from(spec -> spec.target().url())
              .optional(TARGET, 1)
              .reply("Omitted, like the other `webhook_` fields, if the job makes no call"),
          """
          The http or https URL to call. It must not contain credentials or a fragment. If it is
          omitted, and the job has no `handler`, each execution is `completed` when it is due.
          Required with the other `webhook_` fields. A job in a `queue` needs it or `handler`\
          """);

  public static final JobField<String> WEBHOOK_METHOD =
      add(
          row("webhook_method", new FieldType.Method())
              .from(spec -> spec.target() instanceof Target.Http http ? http.method() : "POST")
              .shownWhen((spec, _) -> spec.target() instanceof Target.Http)
              .required(TARGET, 2)
              .standard("POST"),
          "The HTTP method (case-insensitive)");

  public static final JobField<List<Target.Header>> WEBHOOK_HEADERS =
      add(
          row("webhook_headers", new FieldType.Headers())
              .from(spec -> spec.target().headers())
              .shownWhen((spec, _) -> spec.target() instanceof Target.Http)
              .optional(TARGET, 3),
          """
          Additional request headers. Headers that the server sets itself are rejected, including
          `traceparent`, which it sends when tracing is enabled\
          """);

  public static final JobField<Target.Body> WEBHOOK_BODY =
      add(
          row(
                  "webhook_body",
                  new FieldType.Choice<>(
                      ProtoEnums.BODY, List.of(Target.Body.ENVELOPE, Target.Body.RAW)))
              .from(spec ->
                  body(spec) == Target.Body.ENVELOPE ? Target.Body.ENVELOPE : Target.Body.RAW)
              .shownWhen((spec, _) -> spec.target() instanceof Target.Http)
              .required(TARGET, 5)
              .standard("envelope"),
          """
          The format of the request body. `envelope`: the payload is wrapped in a JSON object that
          describes the execution. `raw`: only the payload is sent. If a raw payload is a string
          and `webhook_headers` sets a `Content-Type` other than JSON, it is sent without quotes,
          for example as a form, XML or plain text\
          """);

  public static final JobField<String> PAYLOAD =
      add(
          row("payload", new FieldType.Json())
              .from(spec -> body(spec) == Target.Body.BASE64 ? null : spec.target().payload())
              .optional(TARGET, 4),
          "The data to send to the receiver, at most 262144 bytes of compact JSON");

  public static final JobField<String> PAYLOAD_BASE64 =
      add(
          row("payload_base64", new FieldType.Bytes(256 << 10))
              .from(spec -> body(spec) == Target.Body.BASE64 ? spec.target().payload() : null)
              .optional(TARGET, 10),
          """
          A request body that is sent byte for byte, in base64. It replaces `payload` and implies
          `webhook_body: raw`. The `Content-Type` is `application/octet-stream` unless
          `webhook_headers` sets another\
          """);

  public static final JobField<String> SIGNING_SECRET =
      add(
          row("signing_secret", new FieldType.Name(NameSyntax.RESOURCE))
              .from(spec -> spec.target().proof().secret())
              .optional(TARGET, 8),
          """
          The name of the secret used to sign the calls. Defaults to the signing secret of the
          queue or the server, if there is one\
          """);

  public static final JobField<String> OIDC_AUDIENCE =
      add(
          row("oidc_audience", word(1024))
              .from(spec -> spec.target().proof().audience())
              .optional(TARGET, 9),
          """
          If set, each call carries an OpenID Connect token for this audience in
          `Authorization: Bearer`. Usually the receiver's URL\
          """);

  public static final JobField<OAuthClient> OAUTH2 =
      add(
          row("oauth2", new FieldType.OAuth())
              .from(spec -> spec.target().proof().oauth())
              .optional(TARGET, 11),
          """
          OAuth 2.0 client credentials. If set, each call carries an access token from `token_url`
          in `Authorization: Bearer`. Defaults to the credentials of the queue\
          """);

  public static final JobField<Duration> TIMEOUT =
      add(
          row("timeout", new FieldType.Span(MILLISECOND, HOUR))
              .from(spec -> spec.target().timeout())
              .required(TARGET, 6)
              .standard("30s")
              .reply("`PT0S` if the job has a `handler`, because no call is made"),
          "The time limit for one call, from connecting to the end of the response");

  public static final JobField<String> HANDLER =
      add(
          row("handler", new FieldType.Name(NameSyntax.JOB))
              .from(spec -> spec.target() instanceof Target.Worker worker ? worker.handler() : null)
              .optional(TARGET, 12),
          """
          The name by which workers fetch the job from its `queue`, which is required. It replaces
          `webhook_url` and the other settings of a call\
          """);

  public static final JobField<Policies.WorkerAbsence> WORKER_ABSENCE =
      add(
          row("worker_absence", new FieldType.Choice<>(ProtoEnums.WORKER_ABSENCE))
              .from(spec -> spec.policies().workerAbsence())
              .shownWhen((_, absence) -> absence != Policies.WorkerAbsence.WAIT)
              .optional(POLICIES, 7)
              .reply("Omitted if the default applies"),
          """
          What happens to scheduled executions while no worker offers the `handler`. `wait`, the \
          default: they wait. `misfire`: `misfire_policy: skip` drops them, as after an outage. A \
          busy worker isn't absent\
          """);

  public static final JobField<Target.Completion> COMPLETION =
      add(
          row("completion", new FieldType.Choice<>(ProtoEnums.COMPLETION))
              .from(spec ->
                  spec.target() instanceof Target.Http http && http.lease() != null
                      ? Target.Completion.CALLBACK
                      : null)
              .optional(TARGET, 13)
              .standard("response")
              .reply("Omitted if the default applies"),
          """
          What ends an attempt. `response`: the response to the call. `callback`: a 202 response
          opens a lease, and the receiver reports the result later\
          """);

  public static final JobField<Duration> WORK_TIMEOUT =
      add(
          row("work_timeout", new FieldType.Span(Duration.ofSeconds(1), Duration.ofDays(30)))
              .from(spec -> lease(spec, LeaseTerms::workTimeout))
              .optional(TARGET, 14),
          """
          The longest time that one lease lasts, `1h` by default. Requires `handler` or
          `completion: callback`\
          """);

  public static final JobField<Duration> HEARTBEAT_TIMEOUT =
      add(
          row("heartbeat_timeout", new FieldType.Span(Duration.ofSeconds(5), DAY))
              .from(spec -> lease(spec, LeaseTerms::heartbeatTimeout))
              .optional(TARGET, 15),
          """
          A lease expires after this long without a heartbeat. The default is `1m` with `handler`,
          and no limit with `completion: callback`. Requires one of the two\
          """);

  public static final JobField<Duration> GIVE_UP_AFTER =
      add(
          row("give_up_after", new FieldType.Span(Duration.ofSeconds(1), Duration.ofDays(365)))
              .in(RETRIES)
              .from(spec -> spec.retry().giveUpAfter())
              .optional(RETRY, 10),
          """
          How long to keep trying after the first failure. The attempts and backoffs that you omit \
          are chosen to last that long. The default is `1d` for a job that holds a \
          `concurrency_key` between attempts\
          """);

  public static final JobField<Long> MAX_ATTEMPTS =
      add(
          row("max_attempts", new FieldType.Whole(1, 100))
              .in(RETRIES)
              .from(spec -> (long) spec.retry().maxAttempts())
              .required(RETRY, 1)
              .standard("14"),
          """
          The maximum number of attempts, including the first. If omitted, it is raised as far as \
          the time limit or short backoffs require\
          """);

  public static final JobField<Duration> INITIAL_BACKOFF =
      add(
          row("initial_backoff", new FieldType.Span(Duration.ZERO, DAY))
              .in(RETRIES)
              .from(spec -> spec.retry().initialBackoff())
              .required(RETRY, 2)
              .standard("1s"),
          "The delay before the first retry");

  public static final JobField<Double> MULTIPLIER =
      add(
          row("multiplier", new FieldType.Decimal(1, 100))
              .in(RETRIES)
              .from(spec -> spec.retry().multiplier())
              .required(RETRY, 3)
              .standard("3"),
          "The factor by which the backoff grows after each retry");

  public static final JobField<Duration> MAX_BACKOFF =
      add(
          row("max_backoff", new FieldType.Span(Duration.ZERO, Duration.ofDays(30)))
              .in(RETRIES)
              .from(spec -> spec.retry().maxBackoff())
              .required(RETRY, 4)
              .standard("24h"),
          """
          The maximum delay between attempts. If omitted, it is lower for a job that holds a \
          `concurrency_key` or has a `fixed_delay`\
          """);

  public static final JobField<Boolean> RETRY_JITTER =
      add(
          row("jitter", new FieldType.Flag("full", "none"))
              .in(RETRIES)
              .from(spec -> spec.retry().jitter())
              .required(RETRY, 5)
              .standard("full"),
          """
          `full` or `true`: shorten each backoff randomly by up to half. `none` or `false`: wait
          exactly the backoff\
          """);

  public static final JobField<Duration> MAX_AGE =
      add(
          row("max_age", new FieldType.Span(Duration.ZERO, TEN_YEARS))
              .in(RETRIES)
              .from(spec -> spec.retry().maxAge())
              .optional(RETRY, 6),
          """
          No retry is due later than this after the scheduled time, even if the job started late. \
          The job keeps trying until then. With `misfire_max_age`, no retry starts later either\
          """);

  public static final JobField<RetryOn> RETRY_ON =
      add(
          row("on", new FieldType.Causes())
              .in(RETRIES)
              .from(spec -> spec.retry().on().equals(RetryOn.DEFAULT) ? null : spec.retry().on())
              .optional(RETRY, 7)
              .reply("Omitted if the default applies"),
          """
          The failures to retry; any other failure is final. Accepts status codes (`404`), status
          classes (`5xx`), status ranges (`500-504`) and error types. `default` means `timeout`,
          `connection_error`, `dns_error`, `tls_error`, `unknown`, `lease_expired`, `work_failed`,
          408, 425, 429, `5xx`, and 404 for an hour\
          """);

  public static final JobField<Boolean> UNTIL_NEXT_EXECUTION =
      add(
          row("until_next_execution", new FieldType.Bool())
              .in(RETRIES)
              .from(spec -> {
                boolean stops = spec.retry().stopsAtNextExecution();
                return stops == spec.retry().isDefault() ? null : stops;
              })
              .shownAs(spec -> {
                boolean stops = spec.retry().stopsAtNextExecution();
                return stops && spec.retry().isDefault() ? null : stops;
              })
              .optional(RETRY, 8)
              .reply("Omitted for the default policy"),
          "If `true`, the default, retries stop at the job's next scheduled time");

  public static final JobField<Boolean> AFTER_SHUTDOWN =
      add(
          row("after_shutdown", new FieldType.Bool())
              .in(RETRIES)
              .from(spec -> spec.retry().afterShutdown() ? true : null)
              .optional(RETRY, 9),
          """
          If `true`, an attempt that a worker stops for its shutdown is repeated even with \
          `max_attempts: 1`. With more attempts, it always is\
          """);

  public static final JobField<Guarantee> DELIVERY =
      add(
          row("delivery", new FieldType.Choice<>(ProtoEnums.GUARANTEE))
              .from(spec -> spec.policies().delivery())
              .required(POLICIES, 3)
              .standard("at_least_once"),
          """
          The delivery guarantee. With `at_most_once`, an attempt is retried only if no byte of its
          request was sent\
          """);

  public static final JobField<NotificationRule> ON_FAILURE =
      add(
          row("on_failure", new FieldType.Notification(true))
              .from(spec -> spec.notifications().onFailure())
              .optional(SPEC, 19),
          """
          Where to send a notification when an execution fails permanently, is missed or is
          overdue, and when the job recovers\
          """);

  public static final JobField<NotificationRule> ON_SUCCESS =
      add(
          row("on_success", new FieldType.Notification(false))
              .from(spec -> spec.notifications().onSuccess())
              .optional(SPEC, 20),
          "Where to send a notification for each completed execution");

  public static final JobField<Long> PAUSE_AFTER_FAILURES =
      add(
          row("pause_after_failures", new FieldType.Whole(1, NotificationRule.MOST_FAILURES))
              .from(spec -> {
                int limit = spec.policies().pauseAfterFailures();
                return limit == 0 ? null : (long) limit;
              })
              .optional(POLICIES, 5),
          "Pauses a recurring job after this many consecutive failed executions");

  public static final JobField<Map<String, String>> LABELS =
      add(
          row("labels", new FieldType.Labels()).from(JobSpec::labels).optional(SPEC, 10),
          "Key-value pairs for selecting jobs in lists and bulk operations");

  public static final JobField<String> DESCRIPTION =
      add(
          row("description", text(1024)).from(JobSpec::description).optional(SPEC, 11),
          "A free-form description of the job");

  private static final List<JobField<?>> FIELDS = List.copyOf(ROWS);

  /// The fields that some of the supported log formats lack.
  private static final List<JobField<?>> ADDED_LATER =
      FIELDS.stream().filter(field -> field.place() != null && field.place().since() > 0).toList();

  /// The fields that define a schedule. A job has exactly one of them, but `delay` may accompany
  /// `after`.
  public static final List<JobField<?>> SCHEDULES =
      List.of(TIMESTAMP, DELAY, CRON_EXPRESSION, INTERVAL, FIXED_DELAY, RRULE, AFTER, MANUAL);

  /// The retry fields that set the number of attempts and their backoffs. A stored job has them
  /// all.
  public static final List<JobField<?>> RETRY_ATTEMPTS =
      List.of(MAX_ATTEMPTS, INITIAL_BACKOFF, MULTIPLIER, MAX_BACKOFF, RETRY_JITTER);

  /// The retry fields that limit the time.
  public static final List<JobField<?>> RETRY_LIMITS = List.of(MAX_AGE, GIVE_UP_AFTER);

  /// The retry fields that control the number and timing of attempts.
  public static final List<JobField<?>> RETRY_TIMING =
      Stream.concat(RETRY_ATTEMPTS.stream(), RETRY_LIMITS.stream()).toList();

  /// Returns all fields in order. The fields of a group are adjacent.
  public static List<JobField<?>> fields() {
    return FIELDS;
  }

  /// Returns the lowest log format that supports all fields of `spec`, not counting its schedule,
  /// or 0 if every format does.
  public static int since(JobSpec spec) {
    int newest = 0;
    for (JobField<?> field : ADDED_LATER) {
      JobField.Place place = field.place();
      if (place != null
          && place.since() > newest
          && place.part().isIn(spec)
          && field.isEncodedIn(spec)) {
        newest = place.since();
      }
    }
    return newest;
  }

  private static <T> JobField.Row<T> row(String name, FieldType<T> type) {
    return new JobField.Row<>(name, type);
  }

  private static <T> JobField<T> add(JobField.Row<T> row, String text) {
    JobField<T> field = row.build(ROWS.size(), text);
    ROWS.add(field);
    return field;
  }

  private static FieldType<String> text(int max) {
    return new FieldType.Text(max, false);
  }

  private static FieldType<String> word(int max) {
    return new FieldType.Text(max, true);
  }

  private static @Nullable JobInterval interval(JobSpec spec) {
    return switch (spec.schedule()) {
      case Schedule.Every every -> new JobInterval.Exact(every.interval());
      case Schedule.EveryPeriod every -> new JobInterval.Civil(every.interval());
      default -> null;
    };
  }

  private static @Nullable Instant anchor(JobSpec spec) {
    return switch (spec.schedule()) {
      case Schedule.Every every -> every.anchor();
      case Schedule.EveryPeriod every -> every.anchor();
      case Schedule.Recurrence rule -> rule.anchor();
      case Schedule.Once _,
          Schedule.FixedDelay _,
          Schedule.Cron _,
          Schedule.After _,
          Schedule.Manual _ ->
          null;
    };
  }

  private static DstRules dst(JobSpec spec) {
    return switch (spec.schedule()) {
      case Schedule.Cron cron -> cron.dst();
      case Schedule.EveryPeriod every -> every.dst();
      default -> DstRules.UNSPECIFIED;
    };
  }

  private static @Nullable Duration lease(
      JobSpec spec, Function<LeaseTerms, @Nullable Duration> limit) {
    LeaseTerms terms = spec.target().lease();
    return terms == null ? null : limit.apply(terms);
  }

  private static Target.Body body(JobSpec spec) {
    return spec.target() instanceof Target.Http http ? http.body() : Target.Body.ENVELOPE;
  }
}
