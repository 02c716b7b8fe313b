package io.scheduleddb.api.schema;

import static io.scheduleddb.api.schema.JobPart.BOUNDS;
import static io.scheduleddb.api.schema.JobPart.LINE;
import static io.scheduleddb.api.schema.JobPart.POLICIES;
import static io.scheduleddb.api.schema.JobPart.RETRY;
import static io.scheduleddb.api.schema.JobPart.SPEC;
import static io.scheduleddb.api.schema.JobPart.TARGET;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Every field of a job, each defined once: what it may hold, what it means, where a [JobSpec] has
/// it, and where the log's bytes do. What reads and writes jobs goes by these rows, and so do
/// `log.proto`, the OpenAPI file and `docs/job-fields.md`: `scripts/test -Dgolden.update` writes
/// their lines anew.
///
/// Answers show the fields in this order. A row that the bytes have keeps its place there for good.
/// The kinds of [Schedule] have a codec of their own ([ScheduleCodec]), so the fields that make one
/// have no place here.
public final class JobSchema {
  private static final List<JobField<?>> ROWS = new ArrayList<>();

  /// The object with the fields of retries.
  public static final String RETRIES = "retry";

  /// What an answer says of a job, and no request. `PUT` passes over them, so that it takes what
  /// `GET` answered; a new job with them is refused, because it would run whatever they say.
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
          "retrying",
          "next_attempt_at",
          "attempts_made",
          "attempts_limit",
          "created_at",
          "updated_at",
          "revision",
          "paused",
          "paused_until",
          "resume_policy",
          "reason");

  /// The longest that a duration may be, mostly.
  private static final Duration TEN_YEARS = Duration.ofDays(3650);

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration LEAST = Duration.ofMillis(1);

  private JobSchema() {}

  public static final JobField<String> ID =
      add(
          row("id", new FieldType.Name()).from(spec -> spec.id().value()).required(SPEC, 1, 1),
          """
          Generated if you leave it out. To send the same job again under the same id is no error; another job is refused\
          """);

  public static final JobField<String> NAME =
      add(
          row("name", text(200)).from(JobSpec::name).optional(SPEC, 18, 10),
          "For people: lists show it, and searches find it. It needn't be unique");

  public static final JobField<Boolean> TYPE =
      add(
          row("type", new FieldType.Flag("recurring", "one_time"))
              .from(spec -> spec.schedule().recurring()),
          """
          Needed only for a `timestamp` beside a `cron_expression`, else it follows from the other fields. `unico` and `recurrente` are the
          words of an older system. With them, empty strings count as left out, times without an offset (`2030-01-01 09:00:00`) are in UTC,
          and `cron_expression` and `last_date` of a one-time job are ignored\
          """);

  public static final JobField<Instant> TIMESTAMP =
      add(
          row("timestamp", new FieldType.Moment())
              .from(spec -> spec.schedule() instanceof Schedule.Once once ? once.due() : null),
          """
          When a one-time job is due. With `cron_expression` and the `type` `recurring`: the first run, which is at once if the time is past;
          the expression says when the others are. The reply has it as `start_date`\
          """);

  public static final JobField<Duration> DELAY =
      add(
          row("delay", new FieldType.Span(Duration.ZERO, TEN_YEARS)),
          "How long after its creation a one-time job is due");

  public static final JobField<String> CRON_EXPRESSION =
      add(
          row("cron_expression", word(256))
              .from(
                  spec -> spec.schedule() instanceof Schedule.Cron cron ? cron.expression() : null),
          """
          In the dialect that `cron_dialect` names. `unix`: five fields, names, `L W #`, `~` for a value drawn from the job's id, or a macro.
          `quartz`: six fields from the second on, and a year if wanted; `?` in exactly one of the day fields; Sunday is 1. `spring`: six fields
          from the second on, or a macro; Sunday is 0 or 7\
          """);

  public static final JobField<Schedule.Dialect> CRON_DIALECT =
      add(
          row("cron_dialect", new FieldType.Choice<>(ProtoEnums.DIALECT))
              .from(spec -> spec.schedule() instanceof Schedule.Cron cron ? cron.dialect() : null)
              .standard("unix"),
          "The rules that `cron_expression` follows");

  public static final JobField<JobInterval> INTERVAL =
      add(
          row("interval", new FieldType.Interval()).from(JobSchema::interval),
          "`PT15M` or `15m` is exact time. `P1D` and `P1M` keep the time of day in `time_zone`");

  public static final JobField<String> RRULE =
      add(
          row("rrule", word(1024))
              .from(
                  spec -> spec.schedule() instanceof Schedule.Recurrence rule ? rule.rule() : null)
              .reply("In normal form"),
          """
          A recurrence rule of RFC 5545, with or without `RRULE:`, in `time_zone`. It starts at its own `DTSTART`, which may stand on a line
          before it, or at `anchor`, else at `start_date`, else at the moment of creation; the start is due only when the rule says so. `COUNT` at most 10000, `INTERVAL` at most 1000000\
          """);

  public static final JobField<Instant> ANCHOR =
      add(
          row("anchor", new FieldType.Moment()).from(JobSchema::anchor),
          """
          With `interval`: its first instant; default `start_date`, else the moment of creation. With `rrule`: its start, whole seconds\
          """);

  public static final JobField<String> TIME_ZONE =
      add(
          row("time_zone", word(64)).from(spec -> spec.schedule().zone()).standard("UTC"),
          "A name of the IANA data, or an offset such as `+02:00`. It is ignored if the schedule needs no zone");

  public static final JobField<DstRules.Gap> DST_GAP =
      add(
          row("dst_gap", new FieldType.Choice<>(ProtoEnums.DST_GAP))
              .from(spec -> dst(spec).gap())
              .shownWhen((_, gap) -> gap != DstRules.UNSAID.gap())
              .standard("run_after")
              .reply("In lists: only when it was asked for"),
          """
          With `cron_expression` or an interval of the calendar: local times that a change of the clock leaves out are due at the moment of the
          change, as one occurrence, or aren't due\
          """);

  public static final JobField<DstRules.Overlap> DST_OVERLAP =
      add(
          row(
                  "dst_overlap",
                  new FieldType.Choice<>(
                      ProtoEnums.DST_OVERLAP,
                      List.of(DstRules.Overlap.ONCE, DstRules.Overlap.TWICE)))
              .from(spec -> dst(spec).overlap())
              .shownWhen((_, overlap) -> overlap != DstRules.UNSAID.overlap())
              .reply("In lists: only when it was asked for"),
          """
          With `cron_expression` or an interval of the calendar: local times that come twice are due the first time, or both times. Default
          `once`; `twice` for a `unix` expression whose hour field begins with `*`\
          """);

  public static final JobField<Instant> START_DATE =
      add(
          row("start_date", new FieldType.Moment())
              .from(spec -> spec.bounds().start())
              .optional(BOUNDS, 1, 1),
          "The job has no occurrence before it");

  public static final JobField<Instant> LAST_DATE =
      add(
          row("last_date", new FieldType.Moment())
              .from(spec -> spec.bounds().last())
              .optional(BOUNDS, 2, 1),
          "The job has no occurrence after it. A date without a time means the end of that day");

  public static final JobField<Long> MAX_OCCURRENCES =
      add(
          row("max_occurrences", new FieldType.Whole(1, 1L << 53))
              .from(spec ->
                  spec.bounds().maxOccurrences() == 0 ? null : spec.bounds().maxOccurrences())
              .optional(BOUNDS, 3, 1),
          "The job ends after so many occurrences. Those that were missed don't count");

  public static final JobField<List<String>> EXCLUDE_CALENDARS =
      add(
          row("exclude_calendars", new FieldType.Names(16))
              .from(
                  spec -> spec.exclude().calendars().isEmpty() ? null : spec.exclude().calendars())
              .optional(SPEC, 15, 5),
          "The job isn't due when one of these calendars excludes the time. For recurring jobs only");

  public static final JobField<Exclusions> EXCLUDE =
      add(
          row("exclude", new FieldType.Times())
              .from(spec -> spec.exclude().own())
              .optional(SPEC, 16, 5),
          "The same as a calendar, for this job alone, with at most 100 times and rules. Its `time_zone` is the job's unless it names another");

  public static final JobField<Misfire> MISFIRE_POLICY =
      add(
          row("misfire_policy", new FieldType.Choice<>(ProtoEnums.MISFIRE))
              .from(spec -> spec.policies().misfire())
              .required(POLICIES, 1, 1),
          """
          Which occurrences are delivered after an outage: all that it left behind, the newest, or none. The default is `fire_last`, but
          `fire_all` for a one-time job\
          """);

  public static final JobField<Duration> MISFIRE_MAX_AGE =
      add(
          row("misfire_max_age", new FieldType.Span(Duration.ofSeconds(10), TEN_YEARS))
              .from(spec -> spec.policies().misfireMaxAge())
              .optional(POLICIES, 4, 3),
          "Occurrences that an outage left behind are missed if they are older than this, whatever `misfire_policy` says");

  public static final JobField<Overlap> OVERLAP_POLICY =
      add(
          row("overlap_policy", new FieldType.Choice<>(ProtoEnums.OVERLAP))
              .from(spec -> spec.policies().overlap())
              .shownWhen((spec, overlap) -> spec.schedule().recurring() || overlap != Overlap.SKIP)
              .required(POLICIES, 2, 1)
              .standard("skip"),
          """
          What happens to an occurrence that is due, or triggered, while an earlier one isn't over. `queue`: one waits for it, and further ones
          are skipped. `replace`: the earlier one ends as `cancelled`; its call is broken off, but may have arrived\
          """);

  public static final JobField<Duration> JITTER =
      add(
          row("jitter", new FieldType.Span(LEAST, DAY)).from(JobSpec::jitter).optional(SPEC, 14, 3),
          """
          Spreads out jobs that are due together: each occurrence starts late by a part of this, which is always the same for a job.
          `scheduled_at` stays the due instant. Must be shorter than the time between two occurrences\
          """);

  public static final JobField<String> QUEUE =
      add(
          row("queue", new FieldType.Name())
              .from(spec -> spec.placement().queue())
              .optional(LINE, 1, 6),
          "The queue whose limits apply to the job. You needn't create it first");

  public static final JobField<Long> PRIORITY =
      add(
          row("priority", new FieldType.Whole(0, QueuePlacement.HIGHEST_PRIORITY))
              .from(spec -> (long) spec.placement().priority())
              .shownWhen((spec, priority) ->
                  spec.placement().queue() != null || priority != QueuePlacement.USUAL_PRIORITY)
              .required(LINE, 2, 6)
              .standard("5"),
          "Of the jobs that wait for the queue, those with a higher priority go first. A step is worth ten seconds of waiting");

  public static final JobField<String> CONCURRENCY_KEY =
      add(
          row("concurrency_key", word(256))
              .from(spec -> spec.placement().key())
              .optional(LINE, 3, 6),
          """
          Jobs of one queue with the same key run one after the other, in the order in which they are due, or as many at once as the queue's
          `key_concurrency` says. A job that fails holds up the others until its last attempt\
          """);

  public static final JobField<String> WEBHOOK_URL =
      add(
          row("webhook_url", new FieldType.Address())
              .from(spec -> spec.target().isCalled() ? spec.target().url() : null)
              .optional(TARGET, 1, 1)
              .reply(
                  "Left out, with the others that begin with `webhook_`, of a job that calls nobody"),
          """
          Who is called, by http or https. User names and fragments are refused. Without it nobody is called, and each occurrence is `completed`
          when it is due. A job in a queue needs it, and so do the other fields that begin with `webhook_`\
          """);

  public static final JobField<String> WEBHOOK_METHOD =
      add(
          row("webhook_method", new FieldType.Method())
              .from(spec -> spec.target().method())
              .shownWhen((spec, _) -> spec.target().isCalled())
              .required(TARGET, 2, 1)
              .standard("POST"),
          "In upper or lower case");

  public static final JobField<List<Target.Header>> WEBHOOK_HEADERS =
      add(
          row("webhook_headers", new FieldType.Headers())
              .from(spec -> spec.target().headers())
              .shownWhen((spec, _) -> spec.target().isCalled())
              .optional(TARGET, 3, 1),
          """
          Further headers of the call. Those that every call sets itself are refused, such as `traceparent`, which the node sends if it has
          traces\
          """);

  public static final JobField<Target.Body> WEBHOOK_BODY =
      add(
          row("webhook_body", new FieldType.Choice<>(ProtoEnums.BODY))
              .from(spec -> spec.target().body())
              .shownWhen((spec, _) -> spec.target().isCalled())
              .required(TARGET, 5, 1)
              .standard("envelope"),
          """
          `raw`: the payload alone. When it is a string, and `webhook_headers` have a `Content-Type` that isn't JSON, its text is sent
          without quotes: a form, XML, plain text\
          """);

  public static final JobField<String> PAYLOAD =
      add(
          row("payload", new FieldType.Json())
              .from(spec -> spec.target().payload())
              .optional(TARGET, 4, 1),
          "What the receiver gets, at most 262144 bytes of compact JSON");

  public static final JobField<String> SIGNING_SECRET =
      add(
          row("signing_secret", new FieldType.Name())
              .from(spec -> spec.target().proof().secret())
              .optional(TARGET, 8, 11),
          "The name of the secret that signs the calls. The default is that of the queue or of the nodes, if they have one");

  public static final JobField<String> OIDC_AUDIENCE =
      add(
          row("oidc_audience", word(1024))
              .from(spec -> spec.target().proof().audience())
              .optional(TARGET, 9, 11),
          """
          Each call has an OpenID Connect token for this audience, as `Authorization: Bearer`. Mostly it is the address of the receiver\
          """);

  public static final JobField<Duration> TIMEOUT =
      add(
          row("timeout", new FieldType.Span(LEAST, HOUR))
              .from(spec -> spec.target().timeout())
              .required(TARGET, 6, 1)
              .standard("30s"),
          "How long one attempt may take, from connecting to the end of the answer");

  public static final JobField<Long> MAX_ATTEMPTS =
      add(
          row("max_attempts", new FieldType.Whole(1, 100))
              .in(RETRIES)
              .from(spec -> (long) spec.retry().maxAttempts())
              .required(RETRY, 1, 1)
              .standard("5"),
          "How many attempts there are in all");

  public static final JobField<Duration> INITIAL_BACKOFF =
      add(
          row("initial_backoff", new FieldType.Span(Duration.ZERO, DAY))
              .in(RETRIES)
              .from(spec -> spec.retry().initialBackoff())
              .required(RETRY, 2, 1)
              .standard("1s"),
          "The pause after the first attempt");

  public static final JobField<Double> MULTIPLIER =
      add(
          row("multiplier", new FieldType.Decimal(1, 100))
              .in(RETRIES)
              .from(spec -> spec.retry().multiplier())
              .required(RETRY, 3, 1)
              .standard("2"),
          "How many times longer each pause is than the one before");

  public static final JobField<Duration> MAX_BACKOFF =
      add(
          row("max_backoff", new FieldType.Span(Duration.ZERO, Duration.ofDays(30)))
              .in(RETRIES)
              .from(spec -> spec.retry().maxBackoff())
              .required(RETRY, 4, 1)
              .standard("5m"),
          "The longest pause");

  public static final JobField<Boolean> RETRY_JITTER =
      add(
          row("jitter", new FieldType.Flag("full", "none"))
              .in(RETRIES)
              .from(spec -> spec.retry().jitter())
              .required(RETRY, 5, 1)
              .standard("full"),
          "`true` or `full`: drawn from zero to the backoff; `false` or `none`: the backoff");

  public static final JobField<Duration> MAX_AGE =
      add(
          row("max_age", new FieldType.Span(Duration.ZERO, TEN_YEARS))
              .in(RETRIES)
              .from(spec -> spec.retry().maxAge())
              .optional(RETRY, 6, 1),
          "No further attempt starts later than this after the due instant");

  public static final JobField<RetryOn> RETRY_ON =
      add(
          row("on", new FieldType.Causes())
              .in(RETRIES)
              .from(spec -> spec.retry().on().equals(RetryOn.DEFAULT) ? null : spec.retry().on())
              .optional(RETRY, 7, 10)
              .reply("Left out: the default"),
          """
          The failures that are tried again; any other one is final. Statuses (`404`), classes (`5xx`) and ranges (`500-504`) of them, and errors. `default` stands for
          `timeout`, `connection_error`, `dns_error`, `tls_error`, `unknown`, 408, 425, 429 and `5xx`\
          """);

  public static final JobField<Guarantee> DELIVERY =
      add(
          row("delivery", new FieldType.Choice<>(ProtoEnums.GUARANTEE))
              .from(spec -> spec.policies().delivery())
              .required(POLICIES, 3, 1)
              .standard("at_least_once"),
          "`at_most_once`: another attempt only when no byte of the request was sent");

  public static final JobField<NoticeRule> ON_FAILURE =
      add(
          row("on_failure", new FieldType.Notice(true))
              .from(spec -> spec.notices().onFailure())
              .optional(SPEC, 19, 12),
          "Who is told when an occurrence fails for good or is missed, and when the job works again");

  public static final JobField<NoticeRule> ON_SUCCESS =
      add(
          row("on_success", new FieldType.Notice(false))
              .from(spec -> spec.notices().onSuccess())
              .optional(SPEC, 20, 12),
          "Who is told of each occurrence that is completed");

  public static final JobField<Long> PAUSE_AFTER_FAILURES =
      add(
          row("pause_after_failures", new FieldType.Whole(1, NoticeRule.MOST_FAILURES))
              .from(spec -> {
                int most = spec.policies().pauseAfterFailures();
                return most == 0 ? null : (long) most;
              })
              .optional(POLICIES, 5, 12),
          "A recurring job is paused when so many of its occurrences have failed in a row");

  public static final JobField<Map<String, String>> LABELS =
      add(
          row("labels", new FieldType.Labels()).from(JobSpec::labels).optional(SPEC, 10, 1),
          "To find jobs by: lists, and changes of many jobs, can be limited to those with a label");

  public static final JobField<String> DESCRIPTION =
      add(
          row("description", text(1024)).from(JobSpec::description).optional(SPEC, 11, 1),
          "For people");

  private static final List<JobField<?>> FIELDS = List.copyOf(ROWS);

  /// Those that the first format of the log didn't have.
  private static final List<JobField<?>> LATER =
      FIELDS.stream().filter(field -> field.place() != null && field.place().since() > 1).toList();

  /// Those that say when a job is due: it has exactly one of them.
  public static final List<JobField<?>> SCHEDULES =
      List.of(TIMESTAMP, DELAY, CRON_EXPRESSION, INTERVAL, RRULE);

  /// All of them, in order; those of a group stand together.
  public static List<JobField<?>> fields() {
    return FIELDS;
  }

  /// The least format of the log in which a job can be written whole, but for its schedule.
  public static int since(JobSpec spec) {
    int newest = 1;
    for (JobField<?> field : LATER) {
      JobField.Place place = field.place();
      if (place != null
          && place.since() > newest
          && place.part().isIn(spec)
          && field.of(spec) != null) {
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
      case Schedule.Once _, Schedule.Cron _ -> null;
    };
  }

  private static DstRules dst(JobSpec spec) {
    return switch (spec.schedule()) {
      case Schedule.Cron cron -> cron.dst();
      case Schedule.EveryPeriod every -> every.dst();
      default -> DstRules.UNSAID;
    };
  }
}
