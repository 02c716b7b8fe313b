package io.scheduleddb.consensus;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.secret.Secret;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Two samples of each command type: one with every field set, and a minimal one.
public final class LogSamples {
  public static final Instant TIME = Instant.ofEpochMilli(1_790_000_000_123L);
  private static final JobId ID = new JobId("order-17.retry~a_b");
  private static final SlotEntry ENTRY =
      new SlotEntry(179_000_000L, TIME, 42, TIME.minusMillis(7), 3);
  private static final LeaseTerms LEASE =
      new LeaseTerms(Duration.ofHours(2), Duration.ofSeconds(30));
  private static final Target.Http TARGET =
      new Target.Http(
          "https://receiver.example.com/hooks",
          "PUT",
          List.of(new Target.Header("x-a", "1"), new Target.Header("x-empty", "")),
          "{\"größe\":\"\uD83D\uDE00\"}",
          Target.Body.RAW,
          Duration.ofMillis(1_500));
  private static final Policies POLICIES =
      new Policies(Policies.Misfire.SKIP, Policies.Overlap.ALLOW, Policies.Guarantee.AT_MOST_ONCE);

  private static final TraceContext TRACE =
      new TraceContext("4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7", (byte) 1);

  private LogSamples() {}

  private static JobSpec signed() {
    JobSpec spec = full();
    Target.Http target =
        new Target.Http(
            TARGET.url(),
            TARGET.method(),
            TARGET.headers(),
            TARGET.payload(),
            TARGET.body(),
            TARGET.timeout(),
            new Target.Proof("billing", "https://receiver.example.com/"));
    return new JobSpec(
        spec.id(),
        spec.schedule(),
        spec.bounds(),
        spec.policies(),
        target,
        spec.retry(),
        spec.labels(),
        null);
  }

  private static OAuthClient oauth(String origin) {
    return new OAuthClient(
        "https://id.example.com/token",
        "scheduler",
        "{secret:billing}",
        OAuthClient.Authentication.POST,
        "read write",
        "billing",
        "urn:billing",
        origin);
  }

  private static JobSpec binary() {
    return full()
        .copy(it ->
            it.target =
                new Target.Http(
                    TARGET.url(),
                    "PUT",
                    List.of(),
                    "AP8NCg==",
                    Target.Body.BASE64,
                    TARGET.timeout()));
  }

  private static JobSpec named() {
    JobSpec spec = full();
    return spec.copy(it -> {
      it.metadata = new JobMetadata("Invoices of Malmö", null, spec.labels());
      it.notifications = JobNotifications.NONE;
    });
  }

  public static SortedMap<String, Command> all() {
    SortedMap<String, Command> all = new TreeMap<>();
    putClients(all);
    putSchedulers(all);
    return all;
  }

  private static void putClients(Map<String, Command> all) {
    all.put("create-job-cron", new JobCommand.CreateJob(full(), TIME, "sha256:00ff", "key-1"));
    all.put("create-job-traced", new JobCommand.CreateJob(full(), TIME, null, null, TRACE));
    all.put("create-job-once", create(new Schedule.Once(TIME)));
    all.put("create-job-queue", create(policies(Policies.Overlap.QUEUE)));
    all.put("create-job-replace", create(policies(Policies.Overlap.REPLACE)));
    all.put("create-job-jitter", new JobCommand.CreateJob(spread(), TIME, null, null));
    all.put(
        "create-job-retry-on",
        new JobCommand.CreateJob(retrying("default", "404"), TIME, null, null));
    all.put("create-job-retry-on-nothing", new JobCommand.CreateJob(retrying(), TIME, null, null));
    all.put("create-job-uncalled", new JobCommand.CreateJob(uncalled(), TIME, null, null));
    all.put("create-job-signed", new JobCommand.CreateJob(signed(), TIME, null, null));
    all.put(
        "create-job-worker",
        new JobCommand.CreateJob(
            inLine().copy(it -> it.target = new Target.Worker("resize", "{}", LEASE)),
            TIME,
            null,
            null));
    all.put(
        "create-job-callback",
        new JobCommand.CreateJob(
            full()
                .copy(it ->
                    it.target =
                        new Target.Http(
                            TARGET.url(),
                            "POST",
                            List.of(),
                            null,
                            Target.Body.ENVELOPE,
                            TARGET.timeout(),
                            Target.Proof.NONE,
                            LEASE)),
            TIME,
            null,
            null));
    all.put("create-job-binary", new JobCommand.CreateJob(binary(), TIME, null, null));
    all.put(
        "create-job-oauth",
        new JobCommand.CreateJob(
            full().copy(it -> it.target = TARGET.with(oauth(""))), TIME, null, null));
    all.put("create-job-name", new JobCommand.CreateJob(named(), TIME, null, null));
    RetryPolicy lasting =
        new RetryPolicy(
            14,
            Duration.ofSeconds(1),
            3,
            Duration.ofDays(1),
            true,
            null,
            Duration.ofHours(1),
            RetryOn.DEFAULT,
            true,
            false);
    all.put(
        "create-job-give-up-after",
        new JobCommand.CreateJob(inLine().copy(it -> it.retry = lasting), TIME, null, null));
    all.put("create-job-line", new JobCommand.CreateJob(inLine(), TIME, null, null));
    all.put(
        "create-job-max-age",
        create(
            new Policies(
                Policies.Misfire.FIRE_ALL,
                Policies.Overlap.SKIP,
                Policies.Guarantee.AT_LEAST_ONCE,
                Duration.ofHours(6),
                0)));
    all.put(
        "create-job-hold-key",
        create(
            new Policies(
                Policies.Misfire.FIRE_ALL,
                Policies.Overlap.SKIP,
                Policies.Guarantee.AT_LEAST_ONCE,
                null,
                0,
                Policies.TriggeredRuns.WAIT,
                Policies.WorkerAbsence.WAIT,
                null,
                false)));
    all.put(
        "create-job-unique-release",
        create(
            new Schedule.Once(TIME),
            new Policies(
                Policies.Misfire.FIRE_ALL,
                Policies.Overlap.SKIP,
                Policies.Guarantee.AT_LEAST_ONCE,
                null,
                0,
                Policies.TriggeredRuns.WAIT,
                Policies.WorkerAbsence.WAIT,
                new Uniqueness("sync", null, Uniqueness.Release.STARTED),
                null)));
    all.put("create-job-every", create(new Schedule.Every(Duration.ofSeconds(90), TIME)));
    all.put(
        "create-job-period",
        create(new Schedule.EveryPeriod(Period.of(1, 2, 3), TIME, "Europe/Berlin")));
    all.put(
        "create-job-rrule",
        create(
            new Schedule.Recurrence(
                "FREQ=DAILY;COUNT=3",
                Instant.ofEpochSecond(1_790_000_000),
                "Europe/Berlin",
                LocalDateTime.parse("2026-09-23T19:33:20"))));
    all.put(
        "create-job-after",
        create(
            new Schedule.After(
                List.of("export", "import"), AfterOutcome.ANY, Duration.ofMinutes(5), true)));
    all.put(
        "create-job-after-unresolved",
        create(new Schedule.After(List.of("export"), AfterOutcome.FAILED, Duration.ZERO, null)));
    all.put("create-job-manual", create(new Schedule.Manual()));
    all.put("release-dependents", new DependencyCommand.UnblockDependents());
    all.put("mark-restored", new DependencyCommand.MarkRestored(7));
    all.put(
        "trigger-job-payload",
        new ManualRunCommand.TriggerJob(
            new JobId("report"), TIME, null, null, null, List.of(), "{}"));
    all.put("create-job-fixed-delay", create(new Schedule.FixedDelay(Duration.ofMinutes(5))));
    all.put(
        "create-job-debounced",
        create(
            new Schedule.Once(
                Instant.ofEpochSecond(1_790_000_060),
                new Schedule.Debounce(
                    Instant.ofEpochSecond(1_790_000_000), Duration.ofMinutes(5)))));
    all.put(
        "create-job-rrule-least",
        create(new Schedule.Recurrence("FREQ=DAILY", Instant.EPOCH, "UTC", null)));
    all.put(
        "create-job-cron-dialect",
        create(
            new Schedule.Cron(
                "0 0 2 ? * MON",
                "Europe/Berlin",
                Schedule.Dialect.QUARTZ,
                new DstRules(DstRules.Gap.SKIP, DstRules.Overlap.ONCE))));
    all.put(
        "create-job-period-dst",
        create(
            new Schedule.EveryPeriod(
                Period.ofDays(1),
                TIME,
                "Europe/Berlin",
                new DstRules(DstRules.Gap.SKIP, DstRules.Overlap.TWICE))));
    all.put(
        "cancel-job", new JobCommand.CancelJob(ID, "changed", List.of(TIME, TIME.plusMillis(1))));
    all.put(
        "cancel-job-passed",
        new JobCommand.CancelJob(ID, null, List.of(), List.of(TIME, TIME.plusSeconds(60))));
    all.put("cancel-job-least", new JobCommand.CancelJob(ID, null, List.of()));
    all.put("restart-job", new JobCommand.RestartJob(ID, 7, TIME, 5, "switched on"));
    all.put(
        "upgrade-jobs",
        new JobCommand.UpgradeJobs(
            List.of(
                new JobCommand.UpgradeJobs.Upgrade(
                    7, 100, Duration.ofMinutes(58), Duration.ofDays(1))),
            9));
    all.put(
        "put-queue-hold",
        new QueueCommand.PutQueue(
            Queue.unlimited("mail").copy(it -> it.keyBackoff = Queue.KeyBackoff.HOLD), false));
    all.put("delete-job", new JobCommand.DeleteJob(ID));
    all.put("pause-job", new PauseCommand.PauseJob(ID, "", List.of(TIME)));
    all.put("pause-job-least", new PauseCommand.PauseJob(ID, null, List.of()));
    all.put("resume-job", new PauseCommand.ResumeJob(ID, TIME));
    putIntake(all);
    putControls(all);
    putCalendars(all);
    putQueues(all);
    putKeys(all);
  }

  private static void putKeys(Map<String, Command> all) {
    KeySecret secret = new KeySecret("00ff", "c0ffee", null);
    KeySecret before = new KeySecret("01", "decade", TIME.plusSeconds(60));
    KeyBinding binding =
        new KeyBinding(
            new TreeSet<>(List.of("mail", "sms")),
            new TreeMap<>(Map.of("team", "billing")),
            new TreeSet<>());
    ApiKey full =
        new ApiKey(
            "3fKx9QpZab12",
            "Billing of Malmö",
            Set.of(Scope.READ, Scope.TRIGGER),
            binding,
            List.of(secret, before),
            TIME,
            TIME.plusSeconds(3_600),
            TIME.plusSeconds(1));
    ApiKey least =
        new ApiKey(
            "k", "", Set.of(Scope.ADMIN), KeyBinding.NONE, List.of(secret), TIME, null, null);
    all.put("create-key", new CredentialCommand.CreateKey(full));
    all.put("create-key-least", new CredentialCommand.CreateKey(least));
    all.put(
        "create-key-namespace",
        new CredentialCommand.CreateKey(
            new ApiKey(
                "k",
                "",
                Set.of(Scope.READ),
                KeyBinding.NONE.in(new NamespaceName("billing")),
                List.of(secret),
                TIME,
                null,
                null)));
    all.put(
        "put-namespace",
        new NamespaceCommand.PutNamespace(
            new NamespaceName("billing"),
            new Quota(
                1_000_000,
                new Queue.Rate(100, Duration.ofSeconds(1)),
                new Queue.Rate(600, Duration.ofMinutes(1)),
                50)));
    all.put(
        "put-namespace-bytes",
        new NamespaceCommand.PutNamespace(
            new NamespaceName("b"), new Quota(0, null, null, 0, 1L << 33)));
    NotificationDestination pagerDuty =
        new NotificationDestination(
            "https://example.com/v2/enqueue",
            NotificationFormat.PAGERDUTY,
            List.of(new Target.Header("X-Team", "a & b")),
            "{secret:pagerduty}");
    JobNotifications notifications =
        new JobNotifications(
            new NotificationRule(2, pagerDuty), new NotificationRule("https://example.com/done"));
    all.put(
        "put-namespace-notices",
        new NamespaceCommand.PutNamespace(new NamespaceName("b"), Quota.NONE, notifications));
    all.put(
        "put-namespace-least",
        new NamespaceCommand.PutNamespace(new NamespaceName("b"), Quota.NONE));
    all.put(
        "delete-namespace",
        new NamespaceCommand.DeleteNamespace(new NamespaceName("billing"), true));
    all.put("rotate-key", new CredentialCommand.RotateKey(full.id(), secret, TIME));
    all.put("delete-key", new CredentialCommand.DeleteKey(full.id()));
    all.put(
        "retry-job",
        new ManualRunCommand.RetryJob(
            new JobId("report"), new IdempotencyKey("k", "f"), List.of(TIME), false, List.of()));
    all.put(
        "cancel-occurrence",
        new ManualRunCommand.CancelExecution(new JobId("report"), TIME, "obsolete", List.of(TIME)));
    all.put(
        "cancel-waiting-execution",
        new ManualRunCommand.CancelExecution(
            new JobId("report"), TIME, "obsolete", List.of(), "mail"));
    all.put(
        "cancel-overdue-execution",
        new ManualRunCommand.CancelExecution(new JobId("report"), TIME, "obsolete", List.of())
            .with(new ManualRunCommand.CancelExecution.Advance(7, 3, TIME.plusSeconds(60))));
    all.put("pause-deliveries", new PauseCommand.PauseDeliveries("maintenance", TIME));
    LeaseSamples.addTo(all, ENTRY, TIME);
    all.put("resume-deliveries", new PauseCommand.ResumeDeliveries());
    all.put(
        "set-write-budget",
        new PauseCommand.SetWriteBudget(new WriteBudget(WriteBudget.Stage.HELD, 1, 2, 3)));
    all.put("put-secret", new CredentialCommand.PutSecret("billing", "00ff.c0ffee", TIME));
    List<Secret.Sealed> previous = List.of(new Secret.Sealed("00ff.decade", TIME));
    all.put(
        "put-secret-unchanged",
        new CredentialCommand.PutSecret(
            "billing",
            "00ff.c0ffee",
            TIME,
            new CredentialCommand.PutSecret.Unchanged("00aa.facade", previous)));
    all.put("delete-secret", new CredentialCommand.DeleteSecret("billing"));
    AuditedRequest request =
        new AuditedRequest("billing", full.id(), "10.0.0.7", "DELETE /jobs/{id}");
    AuditedRequest keyless = new AuditedRequest("anyone", null, "::1", "GET /jobs");
    all.put("audited", Envelope.audited(request, new JobCommand.DeleteJob(ID)));
    all.put(
        "settings-checked",
        Envelope.settingsChecked(7, Envelope.audited(request, new JobCommand.DeleteJob(ID))));
    all.put("audited-least", Envelope.audited(keyless, new JobCommand.DeleteJob(ID)));
    all.put(
        "note-audit",
        new HistoryCommand.NoteAudit(
            List.of(
                new AuditEntry(request, "order-17", AuditEntry.Result.FORBIDDEN, 3),
                new AuditEntry(keyless, null, AuditEntry.Result.UNAUTHORIZED, 1))));
    all.put("note-key-use", new CredentialCommand.NoteKeyUse(full.id(), TIME));
  }

  private static void putCalendars(Map<String, Command> all) {
    LocalDateTime noon = LocalDateTime.parse("2026-05-14T12:00");
    Exclusions full = exclusions(noon, Duration.ofHours(4), TIME);
    all.put("put-calendar", new CalendarCommand.PutCalendar("holidays", full, "of Bavaria"));
    Exclusions none = Exclusions.none("UTC");
    all.put("put-calendar-least", new CalendarCommand.PutCalendar("none", none, null));
    Exclusions floating = Exclusions.none(Exclusions.JOB_ZONE);
    all.put(
        "put-calendar-in-job-zone",
        new CalendarCommand.PutCalendar("floating", floating, "all jobs'"));
    all.put("delete-calendar", new CalendarCommand.DeleteCalendar("holidays"));
    all.put("follow-calendar", new CalendarCommand.FollowCalendar("holidays", 4_711, 42L));
    all.put("follow-calendar-least", new CalendarCommand.FollowCalendar("holidays", 4_711, null));
    JobSpec spec = full();
    JobSpec excluding =
        new JobSpec(
            ID,
            spec.schedule(),
            spec.bounds(),
            POLICIES,
            TARGET,
            spec.retry(),
            new JobMetadata(null, null, spec.labels()),
            null,
            new JobExclusions(List.of("holidays", "strikes"), full),
            QueuePlacement.NONE,
            JobNotifications.NONE);
    Command create = new JobCommand.CreateJob(excluding, TIME, null, null);
    JobExclusions moving =
        new JobExclusions(List.of("holidays"), null, JobExclusions.Policy.NEXT_DAY);
    all.put(
        "create-job-exclude-policy",
        new JobCommand.CreateJob(excluding.copy(it -> it.exclude = moving), TIME, null, null));
    JobExclusions early =
        new JobExclusions(moving.calendars(), moving.own(), JobExclusions.Policy.PREVIOUS_DAY);
    all.put(
        "create-job-previous-day",
        new JobCommand.CreateJob(excluding.copy(it -> it.exclude = early), TIME, null, null));
    all.put(
        "create-job-paused",
        new JobCommand.CreateJob(excluding, TIME, null, null, null, IdOrigin.CALLER, true));
    all.put("reckoned", Envelope.calendarChecked(4_711, create));
  }

  /// Returns one exclusion of each kind.
  static Exclusions exclusions(LocalDateTime time, Duration length, @Nullable Instant from) {
    return new Exclusions(
        "Europe/Berlin",
        new TreeSet<>(List.of(time.toLocalDate(), time.toLocalDate().plusDays(1))),
        new TreeSet<>(List.of(MonthDay.of(12, 25), MonthDay.of(2, 29))),
        new TreeSet<>(List.of(DayOfWeek.SUNDAY, DayOfWeek.SATURDAY)),
        List.of(new Exclusions.Hours(time.toLocalTime(), LocalTime.MIDNIGHT)),
        from == null
            ? List.of()
            : List.of(
                new Exclusions.Period.Exact(from, from.plusSeconds(1)),
                new Exclusions.Period.Local(time, time.plusDays(2))),
        List.of(
            new Exclusions.Rule("FREQ=WEEKLY", time, length, null, null, new TreeSet<>()),
            new Exclusions.Rule(
                "FREQ=DAILY;COUNT=2",
                time,
                length,
                "UTC",
                time.plusDays(1),
                new TreeSet<>(List.of(time, time.plusDays(1))))));
  }

  private static void putQueues(Map<String, Command> all) {
    Queue queue = new Queue("mail", new Queue.Rate(100, Duration.ofMinutes(1)), 7, 2, true, "full");
    all.put("put-queue", new QueueCommand.PutQueue(queue, true));
    JobNotifications notifications =
        new JobNotifications(
            new NotificationRule("https://example.com/alarms", 3),
            new NotificationRule("https://example.com/done"));
    all.put(
        "put-queue-signed",
        new QueueCommand.PutQueue(
            Queue.unlimited("mail").copy(it -> it.signingSecret = "billing"), false));
    all.put(
        "put-queue-telling",
        new QueueCommand.PutQueue(
            Queue.unlimited("mail").copy(it -> it.notifications = notifications), false));
    all.put(
        "put-queue-oauth",
        new QueueCommand.PutQueue(
            Queue.unlimited("mail").copy(it -> it.oauth = oauth("https://example.com")), false));
    Queue.Rate rate = new Queue.Rate(10, Duration.ofSeconds(1), 20);
    all.put(
        "put-queue-fair",
        new QueueCommand.PutQueue(
            new Queue(
                "mail",
                rate,
                0,
                0,
                false,
                null,
                null,
                JobNotifications.NONE,
                null,
                new Queue.Order(true, true),
                new Queue.Rate(2, Duration.ofMinutes(1), 3),
                Duration.ofHours(1),
                Queue.KeyBackoff.BY_LIMIT,
                KeyOverrides.NONE),
            false));
    Queue tenants =
        Queue.unlimited("crm")
            .copy(it -> {
              it.order = new Queue.Order(true, false);
              it.keyRate = new Queue.Rate(5, Duration.ofSeconds(1));
            });
    Queue releasing = tenants.copy(it -> it.keyBackoff = Queue.KeyBackoff.RELEASE);
    KeyOverrides overrides =
        new KeyOverrides(
            Map.of(
                "acme",
                new KeyOverrides.Limits(20, rate),
                "eve",
                new KeyOverrides.Limits(1, null)));
    all.put("put-queue-releasing", new QueueCommand.PutQueue(releasing, false, tenants));
    all.put("put-queue-holding-again", new QueueCommand.PutQueue(tenants, false, releasing));
    all.put(
        "put-queue-overrides",
        new QueueCommand.PutQueue(tenants.copy(it -> it.keyOverrides = overrides), false));
    all.put("hold-key", new QueueCommand.HoldQueue("mail", TIME, "eve"));
    Stall stall = new Stall(JobHealth.Reason.NO_WORKER, TIME, "it is waiting", true);
    all.put(
        "report-stalls",
        new IncidentCommand.ReportStalls(
            TIME, List.of(new IncidentCommand.Finding(7, stall, TIME.plusSeconds(1)))));
    all.put(
        "report-backlog",
        new IncidentCommand.ReportBacklog(
            "mail",
            Duration.ofHours(4),
            TIME,
            List.of(new IncidentCommand.OverdueGroup(7, TIME, 3))));
    all.put(
        "reconcile-incidents",
        new IncidentCommand.ReconcileIncidents(List.of(ID, new JobId("team/a"))));
    all.put("acknowledge-failure", new IncidentCommand.AcknowledgeFailure(ID));
    all.put("set-default-notices", new NotificationCommand.SetDefaultNotifications(notifications));
    all.put(
        "set-default-notices-least",
        new NotificationCommand.SetDefaultNotifications(JobNotifications.NONE));
    all.put(
        "send-notices",
        new NotificationCommand.SendNotifications(
            null,
            new Notification.Place("https://example.com/alarms", true, 4_711, 42, TIME),
            List.of(create(new Schedule.Once(TIME))),
            false));
    all.put(
        "send-notices-overflow",
        new NotificationCommand.SendNotifications(
            null,
            new Notification.Place("https://example.com/alarms", true, 4_711, 42, TIME),
            List.of(create(new Schedule.Once(TIME))),
            true));
    all.put(
        "send-notices-range",
        new NotificationCommand.SendNotifications(
            new Notification.Place("https://example.com/alarms", true, 4_700, 41, TIME),
            new Notification.Place("https://example.com/alarms", true, 4_711, 42, TIME),
            List.of(),
            false));
    all.put("create-job-telling", telling(notifications));
    all.put("put-queue-expected", new QueueCommand.PutQueue(queue, true, Queue.unlimited("mail")));
    all.put("put-queue-least", new QueueCommand.PutQueue(Queue.unlimited("mail"), false));
    all.put("delete-queue", new QueueCommand.DeleteQueue("mail"));
    all.put("pause-queue", new QueueCommand.PauseQueue("mail", true, "receiver is down"));
    all.put("pause-queue-least", new QueueCommand.PauseQueue("mail", false, null));
  }

  private static Command telling(JobNotifications notifications) {
    JobSpec spec = full();
    Policies policies =
        new Policies(
            Policies.Misfire.SKIP,
            Policies.Overlap.ALLOW,
            Policies.Guarantee.AT_MOST_ONCE,
            null,
            5);
    JobSpec telling =
        new JobSpec(
            ID,
            spec.schedule(),
            spec.bounds(),
            policies,
            TARGET,
            spec.retry(),
            JobMetadata.NONE,
            null,
            JobExclusions.NOTHING,
            QueuePlacement.NONE,
            notifications);
    return new JobCommand.CreateJob(telling, TIME, null, null);
  }

  private static void putIntake(Map<String, Command> all) {
    IdempotencyKey key = new IdempotencyKey("order-17", "sha256:00ff");
    all.put(
        "create-jobs",
        new JobCommand.CreateJobs(
            List.of(
                new JobCommand.CreateJob(full(), TIME, "sha256:01", "order-17\\0"),
                create(new Schedule.Once(TIME))),
            key));
    all.put("create-jobs-least", new JobCommand.CreateJobs(List.of(), null));
    all.put("use-key", new JobCommand.UseKey(key));
  }

  private static void putControls(Map<String, Command> all) {
    JobCommand.CreateJob job = new JobCommand.CreateJob(full(), TIME, "sha256:00ff", null);
    all.put(
        "replace-job",
        new JobCommand.ReplaceJob(
            job, TIME.minusMillis(1), List.of(TIME), List.of(TIME), List.of(TIME.minusMillis(2))));
    IdempotencyKey key = new IdempotencyKey("k-1", "sha256:00ff");
    all.put(
        "replace-job-with-key",
        new JobCommand.ReplaceJob(job, TIME, List.of(), List.of(), List.of()).withKey(key));
    JobCommand.ReplaceJob replace =
        new JobCommand.ReplaceJob(job, TIME, List.of(), List.of(), List.of());
    all.put("replace-job-declared", replace.withDeclaration(DeclarationState.DECLARED));
    all.put("replace-job-ended", replace.withDeclaration(DeclarationState.MARKER));
    all.put(
        "trigger-job",
        new ManualRunCommand.TriggerJob(
            ID, TIME, Policies.Overlap.ALLOW, "rerun", key, List.of(TIME), null));
    all.put(
        "trigger-job-least",
        new ManualRunCommand.TriggerJob(ID, TIME, null, null, null, List.of(), null));
    all.put(
        "redeliver-occurrence",
        new ManualRunCommand.RedeliverExecution(
            ID, TIME, RedeliveryOptions.because("mended"), key));
    all.put(
        "redeliver-occurrence-least",
        new ManualRunCommand.RedeliverExecution(ID, TIME, RedeliveryOptions.because(null), null));
    HistoryCommand.Recorded recorded = new HistoryCommand.Recorded(42, TIME, TIME.plusSeconds(1));
    all.put(
        "redeliver-occurrences",
        new ManualRunCommand.RedeliverExecutions(List.of(recorded, recorded), "mended", false));
    all.put("set-audit-mode", new HistoryCommand.SetAuditMode(AuditMode.SUMMARIES));
    all.put("set-audit-mode-all", new HistoryCommand.SetAuditMode(AuditMode.ALL_SUMMARIES));
    all.put(
        "purge-early", new HistoryCommand.PurgeEarly(PurgeStage.LAST_TRACES, List.of(recorded)));
    all.put(
        "confirm-creates",
        new HistoryCommand.ConfirmCreates(List.of("sdb-outbox.1", "sdb-outbox.2")));
    all.put(
        "set-audit-mode-extended", new HistoryCommand.SetAuditMode(AuditMode.EXTENDED_SUMMARIES));
    all.put("make-room", new HistoryCommand.MakeRoom(new NamespaceName("billing"), 500, true));
    all.put("request-room", new HistoryCommand.RequestRoom(500));
    all.put(
        "purge-history-continued",
        new HistoryCommand.PurgeHistory(TIME, TIME.minusSeconds(1), 500, null, recorded));
    all.put("purge-successes", new HistoryCommand.PurgeSuccesses(List.of(recorded, recorded)));
    all.put(
        "redeliver-occurrences-least",
        new ManualRunCommand.RedeliverExecutions(List.of(), null, false));
    all.put(
        "backfill-job",
        new ManualRunCommand.BackfillJob(
            ID,
            List.of(TIME, TIME.plusSeconds(1)),
            Policies.Overlap.ALLOW,
            true,
            "a new report",
            false));
    all.put(
        "backfill-job-least",
        new ManualRunCommand.BackfillJob(ID, List.of(), null, false, null, false));
    all.put(
        "pause-job-until",
        new PauseCommand.PauseJob(
            ID, null, List.of(), new Pause(TIME, Policies.Misfire.FIRE_LAST)));
    all.put(
        "end-pause",
        new PauseCommand.EndPause(ID, TIME, Policies.Misfire.FIRE_ALL, "maintenance over"));
    all.put("pause-job-holding", new PauseCommand.PauseJob(ID, null, List.of(), null, true));
    all.put("end-pause-least", new PauseCommand.EndPause(ID, null, null, null));
    all.put("pass-pause", new PauseCommand.PassPause(ID, List.of(TIME), TIME.plusSeconds(60)));
    JobCommand.DeleteJob delete = new JobCommand.DeleteJob(ID);
    all.put("conditional", Envelope.conditional(ID, new Precondition.Revision(7), delete));
    all.put(
        "conditional-absent",
        Envelope.conditional(
            ID,
            new Precondition.Absent(),
            new JobCommand.ReplaceJob(job, Instant.EPOCH, List.of(), List.of(), List.of())));
    all.put(
        "conditional-same-job",
        Envelope.conditional(
            ID, new Precondition.SameJob(42, new Precondition.Revision(7)), delete));
    all.put("conditional-present", Envelope.conditional(ID, new Precondition.Present(), delete));
  }

  private static void putSchedulers(Map<String, Command> all) {
    SlotEntry.Cause cause =
        new SlotEntry.Cause(SlotEntry.Origin.REDELIVERED, Policies.Overlap.QUEUE, 2, "rerun");
    SlotEntry asked = new SlotEntry(179_000_000L, TIME, 42, TIME.minusMillis(7), 3, cause);
    all.put(
        "skip-occurrences-asked-for",
        new ExecutionCommand.SkipExecutions(asked, 4_711, List.of(), Outcome.SKIPPED, null, null));
    all.put("claim-call", new SlotCommand.ClaimCall(asked, 4_711));
    all.put("grant-slot", new SlotCommand.GrantSlot(179_000_000L, 7, List.of("n1", "n2")));
    all.put("grant-slot-least", new SlotCommand.GrantSlot(0, 0, List.of()));
    all.put("close-slot", new SlotCommand.CloseSlot(-1, Long.MAX_VALUE));
    all.put("release-grants", new SlotCommand.RelinquishGrants(7, List.of()));
    all.put(
        "release-grants-under-way",
        new SlotCommand.RelinquishGrants(
            7,
            List.of(
                new SlotCommand.InFlight(179_000_000L, TIME),
                new SlotCommand.InFlight(179_000_001L, TIME.plusSeconds(10)))));
    all.put("advance-job", new ExecutionCommand.AdvanceJob(42, TIME, TIME.plusSeconds(60)));
    all.put(
        "advance-job-least",
        new ExecutionCommand.AdvanceJob(42, Instant.EPOCH.minusMillis(5), null));
    all.put("record-attempt-retry", record(fullResult(), new Verdict.Retry(TIME), false));
    all.put(
        "record-attempt-least", record(leastResult(), new Verdict.Final(Outcome.COMPLETED), true));
    all.put(
        "skip-occurrences",
        new ExecutionCommand.SkipExecutions(
            ENTRY, 0, List.of(TIME, TIME), Outcome.MISSED, "outage", TIME));
    all.put(
        "skip-occurrences-least",
        new ExecutionCommand.SkipExecutions(ENTRY, 0, List.of(), Outcome.SKIPPED, null, null));
    all.put(
        "skip-occurrences-fenced",
        new ExecutionCommand.SkipExecutions(
            ENTRY, 4_711, List.of(), Outcome.UNKNOWN, "stopped", TIME));
    all.put(
        "defer-occurrence", new ExecutionCommand.DeferExecution(ENTRY, 4_711, "one waits", TIME));
    all.put("defer-occurrence-least", new ExecutionCommand.DeferExecution(ENTRY, 0, "", null));
    all.put(
        "replace-occurrences",
        new ExecutionCommand.ReplaceExecutions(ID, ENTRY, 4_711, List.of(TIME), "replaced"));
    all.put(
        "replace-occurrences-least",
        new ExecutionCommand.ReplaceExecutions(ID, ENTRY, 0, List.of(), ""));
    all.put(
        "record-attempt-replaced",
        record(leastResult(), new Verdict.Final(Outcome.CANCELLED, "replaced"), false));
    all.put(
        "purge-history", new HistoryCommand.PurgeHistory(TIME, TIME.minusSeconds(1), 500, null));
    all.put(
        "purge-history-audit",
        new HistoryCommand.PurgeHistory(TIME, TIME.minusSeconds(1), 500, TIME.minusSeconds(2)));
    all.put(
        "reschedule-job",
        new CalendarCommand.RescheduleJob(ID, TIME, TIME.plusSeconds(60), List.of(TIME)));
    all.put("reschedule-job-least", new CalendarCommand.RescheduleJob(ID, null, null, List.of()));
    all.put("check-content", new HistoryCommand.CheckContent());
    all.put("note-zone-data", new CalendarCommand.NoteZoneData("2026a"));
    all.put("line-up", new QueueCommand.Enqueue(ENTRY, 4_711, TIME));
    all.put("line-up-least", new QueueCommand.Enqueue(ENTRY, 0, null));
    all.put("proceed", new QueueCommand.Proceed("mail"));
    all.put("hold-queue", new QueueCommand.HoldQueue("mail", TIME, null));
    Attempt waited =
        new Attempt(1, "n1", 7, Duration.ZERO, leastResult(), Duration.ofMillis(90_001));
    all.put(
        "record-attempt-waited",
        new ExecutionCommand.RecordAttempt(ENTRY, waited, new Verdict.Retry(TIME), false));
  }

  private static Policies policies(Policies.Overlap overlap) {
    return new Policies(Policies.Misfire.FIRE_ALL, overlap, Policies.Guarantee.AT_LEAST_ONCE);
  }

  private static JobCommand.CreateJob create(Schedule schedule) {
    return create(schedule, policies(Policies.Overlap.SKIP));
  }

  private static Command create(Policies policies) {
    return create(new Schedule.Every(Duration.ofSeconds(90), TIME), policies);
  }

  private static JobCommand.CreateJob create(Schedule schedule, Policies policies) {
    Target.Http least =
        new Target.Http(
            "http://a/", "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofMillis(1));
    JobSpec spec =
        new JobSpec(
            ID,
            schedule,
            Bounds.NONE,
            policies,
            least,
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    return new JobCommand.CreateJob(spec, TIME, null, null);
  }

  private static JobSpec spread() {
    JobSpec full = full();
    return new JobSpec(
        ID,
        full.schedule(),
        full.bounds(),
        POLICIES,
        TARGET,
        full.retry(),
        new JobMetadata(null, null, full.labels()),
        Duration.ofMinutes(10),
        JobExclusions.NOTHING,
        QueuePlacement.NONE,
        JobNotifications.NONE);
  }

  private static JobSpec uncalled() {
    JobSpec full = full();
    return new JobSpec(
        ID,
        full.schedule(),
        full.bounds(),
        POLICIES,
        new Target.None("{}", Duration.ofSeconds(30), Target.Proof.NONE),
        full.retry(),
        full.labels(),
        null);
  }

  static JobSpec retrying(String... causes) {
    JobSpec full = full();
    return new JobSpec(
        ID,
        full.schedule(),
        full.bounds(),
        POLICIES,
        TARGET,
        RetryPolicy.DEFAULT.with(new RetryOn(List.of(causes))),
        full.labels(),
        null);
  }

  private static JobSpec inLine() {
    JobSpec spread = spread();
    return new JobSpec(
        ID,
        spread.schedule(),
        spread.bounds(),
        POLICIES,
        TARGET,
        spread.retry(),
        new JobMetadata(null, null, spread.labels()),
        null,
        JobExclusions.NOTHING,
        new QueuePlacement("mail", 9, "customer 7"),
        JobNotifications.NONE);
  }

  private static JobSpec full() {
    return new JobSpec(
        ID,
        new Schedule.Cron("*/5 * * * *", "America/New_York"),
        new Bounds(TIME, TIME.plusSeconds(3_600), 12),
        POLICIES,
        TARGET,
        new RetryPolicy(7, Duration.ZERO, 1.5, Duration.ofHours(1), false, Duration.ofDays(1)),
        new TreeMap<>(Map.of("team", "billing", "empty", "")),
        "Every five minutes");
  }

  private static Command record(Attempt.Result result, Verdict verdict, boolean pause) {
    Attempt attempt = new Attempt(3, "n1", 4_711, Duration.ofMillis(-2), result);
    return new ExecutionCommand.RecordAttempt(ENTRY, attempt, verdict, pause);
  }

  private static Attempt.Result fullResult() {
    return new Attempt.Result(
        TIME,
        TIME.plusMillis(20),
        503,
        "busy",
        ErrorType.HTTP_ERROR,
        "503 from the receiver",
        Duration.ofSeconds(30));
  }

  private static Attempt.Result leastResult() {
    return new Attempt.Result(TIME, TIME, 0, null, null, null, null);
  }
}
