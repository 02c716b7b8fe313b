package io.scheduleddb.consensus;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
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
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Generates random commands of every type, with each field drawn from its whole range.
public final class Commands {
  private final Random random;

  public Commands(Random random) {
    this.random = random;
  }

  public List<Command> some() {
    return list(this::command, 4);
  }

  public Instant time() {
    return Instant.ofEpochMilli(
        random.nextInt(8) == 0 ? -random.nextLong(1L << 40) : random.nextLong(1L << 50));
  }

  private Command command() {
    return switch (random.nextInt(57)) {
      case 55 -> new DependencyCommand.UnblockDependents();
      case 56 -> new DependencyCommand.MarkRestored(number());
      case 0 -> create();
      case 1 ->
          new JobCommand.CancelJob(
              id(), maybe(this::text), list(this::time, 5), list(this::time, 5));
      case 2 ->
          random.nextBoolean()
              ? new JobCommand.DeleteJob(id())
              : new JobCommand.RestartJob(
                  id(), number(), maybe(this::time), number(), maybe(this::text));
      case 3 ->
          new PauseCommand.PauseJob(
              id(), maybe(this::text), list(this::time, 40), maybe(this::pause));
      case 4 -> new PauseCommand.ResumeJob(id(), time());
      case 5 -> new SlotCommand.GrantSlot(number(), number(), list(this::text, 5));
      case 6 ->
          random.nextBoolean()
              ? new SlotCommand.CloseSlot(number(), number())
              : new SlotCommand.ClaimCall(entry(), number());
      case 7 ->
          new SlotCommand.RelinquishGrants(
              number(), list(() -> new SlotCommand.InFlight(number(), time()), 3));
      case 8 -> new ExecutionCommand.AdvanceJob(number(), time(), maybe(this::time));
      case 9 ->
          new ExecutionCommand.RecordAttempt(entry(), attempt(), verdict(), random.nextBoolean());
      case 10 ->
          new ExecutionCommand.SkipExecutions(
              entry(),
              number(),
              list(this::time, 99),
              any(Outcome.values()),
              maybe(this::text),
              maybe(this::time));
      case 11 -> new HistoryCommand.CheckContent();
      case 18 ->
          new CalendarCommand.RescheduleJob(
              id(), maybe(this::time), maybe(this::time), list(this::time, 5));
      case 12 -> new ExecutionCommand.DeferExecution(entry(), number(), text(), maybe(this::time));
      case 13 ->
          new ExecutionCommand.ReplaceExecutions(
              id(), entry(), number(), list(this::time, 9), text());
      case 14 -> new JobCommand.CreateJobs(list(this::create, 3), maybe(this::key));
      case 15 -> new JobCommand.UseKey(key());
      case 16 -> replace();
      case 19 -> trigger();
      case 27 ->
          new PauseCommand.EndPause(
              id(), maybe(this::time), maybe(this::misfire), maybe(this::text));
      case 33 -> new PauseCommand.PassPause(id(), list(this::time, 99), time());
      case 20 ->
          new ManualRunCommand.RedeliverExecution(
              id(), time(), RedeliveryOptions.because(maybe(this::text)), maybe(this::key));
      case 21 ->
          new ManualRunCommand.RedeliverExecutions(
              list(() -> new HistoryCommand.Recorded(number(), time(), time()), 9),
              maybe(this::text),
              false);
      case 22 ->
          new ManualRunCommand.BackfillJob(
              id(),
              list(this::time, 99),
              maybe(() -> any(Policies.Overlap.values())),
              random.nextBoolean(),
              maybe(this::text),
              false);
      case 23 -> new CalendarCommand.PutCalendar(text(), calendar(), maybe(this::text));
      case 24 -> new CalendarCommand.DeleteCalendar(text());
      case 25 -> new CalendarCommand.FollowCalendar(text(), number(), maybe(this::number));
      case 26 -> Envelope.calendarChecked(number(), replace());
      case 28 -> new QueueCommand.PutQueue(queue(), random.nextBoolean());
      case 29 -> new QueueCommand.DeleteQueue(text());
      case 30 -> new QueueCommand.PauseQueue(text(), random.nextBoolean(), maybe(this::text));
      case 31 -> new QueueCommand.Enqueue(entry(), number(), maybe(this::time));
      case 32 -> new QueueCommand.Proceed(text());
      case 17 -> Envelope.conditional(id(), expected(), replace());
      case 34 -> new CalendarCommand.NoteZoneData(text());
      case 36 -> new QueueCommand.HoldQueue(text(), time(), null);
      case 37 -> new CredentialCommand.CreateKey(apiKey());
      case 38 -> new CredentialCommand.RotateKey(text(), keySecret(), time());
      case 39 -> new CredentialCommand.DeleteKey(text());
      case 40 -> new CredentialCommand.NoteKeyUse(text(), time());
      case 41 -> new CredentialCommand.PutSecret(text(), text(), time());
      case 42 -> new CredentialCommand.DeleteSecret(text());
      case 43 -> Envelope.audited(audited(), replace());
      case 44 ->
          new HistoryCommand.NoteAudit(
              list(
                  () ->
                      new AuditEntry(
                          audited(),
                          maybe(this::text),
                          any(AuditEntry.Result.values()),
                          random.nextInt()),
                  3));
      case 45 -> {
        Notification.Place last =
            new Notification.Place(text(), random.nextBoolean(), number(), number(), time());
        long index = 1L + random.nextInt(1_000);
        yield new NotificationCommand.SendNotifications(
            maybe(() ->
                new Notification.Place(
                    last.address(), last.summarizable(), index, number(), time())),
            last,
            list(this::create, 3),
            random.nextBoolean());
      }
      case 46 -> new NotificationCommand.SetDefaultNotifications(notifications());
      case 47 ->
          new NamespaceCommand.PutNamespace(
              namespace(),
              new Quota(
                  random.nextLong(Quota.MOST_JOBS),
                  maybe(this::rate),
                  maybe(this::rate),
                  random.nextInt(Queue.MAX_CONCURRENCY),
                  random.nextBoolean() ? 0 : random.nextLong(Quota.MAX_BYTES)));
      case 48 -> new NamespaceCommand.DeleteNamespace(namespace(), random.nextBoolean());
      case 49 ->
          new ManualRunCommand.RetryJob(
              new JobId("j" + random.nextInt(1_000)),
              maybe(() -> new IdempotencyKey(text(), text())),
              list(this::time, 3),
              false,
              List.of());
      case 54 ->
          new ManualRunCommand.CancelExecution(
              new JobId("j" + random.nextInt(1_000)), time(), text(), List.of(time()));
      case 50 -> new PauseCommand.PauseDeliveries(maybe(this::text), maybe(this::time));
      case 51 ->
          random.nextBoolean()
              ? new PauseCommand.ResumeDeliveries()
              : new PauseCommand.SetWriteBudget(
                  new WriteBudget(
                      WriteBudget.Stage.values()[random.nextInt(4)], number(), number(), number()));
      case 52 ->
          new HistoryCommand.PurgeSuccesses(
              list(() -> new HistoryCommand.Recorded(number(), time(), time()), 9));
      default ->
          new HistoryCommand.PurgeHistory(
              time(),
              time(),
              random.nextInt(),
              maybe(this::time),
              maybe(() -> new HistoryCommand.Recorded(number(), time(), time())));
    };
  }

  private NamespaceName namespace() {
    return new NamespaceName("n" + random.nextInt(1_000));
  }

  private Queue.Rate rate() {
    return new Queue.Rate(
        1 + random.nextInt(Integer.MAX_VALUE - 1),
        Duration.ofMillis(1 + random.nextLong(1L << 40)));
  }

  private AuditedRequest audited() {
    return new AuditedRequest(text(), maybe(this::text), text(), text());
  }

  private ApiKey apiKey() {
    SortedMap<String, String> labels = new TreeMap<>();
    list(this::text, 3).forEach(name -> labels.put(name, text()));
    List<Scope> scopes = new ArrayList<>(list(() -> any(Scope.values()), 3));
    scopes.add(any(Scope.values()));
    List<KeySecret> secrets = new ArrayList<>(list(this::keySecret, 2));
    secrets.add(keySecret());
    return new ApiKey(
        text(),
        text(),
        new HashSet<>(scopes),
        new KeyBinding(
            new TreeSet<>(list(this::text, 3)), labels, new TreeSet<>(list(this::text, 3))),
        secrets,
        time(),
        maybe(this::time),
        maybe(this::time));
  }

  private KeySecret keySecret() {
    return new KeySecret(text(), text(), maybe(this::time));
  }

  private Pause pause() {
    return new Pause(time(), maybe(this::misfire));
  }

  private Policies.Misfire misfire() {
    return any(Policies.Misfire.values());
  }

  private JobCommand.CreateJob create() {
    return new JobCommand.CreateJob(
        spec(), time(), maybe(this::text), maybe(this::text), maybe(this::trace));
  }

  private IdempotencyKey key() {
    return new IdempotencyKey(text(), text());
  }

  private JobCommand.ReplaceJob replace() {
    JobCommand.CreateJob job = create();
    JobCommand.CreateJob edited = job.with(job.spec().withEdit(maybe(this::edit)));
    return new JobCommand.ReplaceJob(
        edited, time(), list(this::time, 5), list(this::time, 5), list(this::time, 5));
  }

  private Precondition expected() {
    return random.nextInt(4) == 0 ? new Precondition.SameJob(number(), condition()) : condition();
  }

  private Precondition condition() {
    return switch (random.nextInt(4)) {
      case 0 -> Precondition.none();
      case 1 -> new Precondition.Absent();
      case 2 -> new Precondition.Present();
      default -> new Precondition.Revision(number());
    };
  }

  private TraceContext trace() {
    return new TraceContext(
        "%016x%016x".formatted(random.nextLong(), random.nextLong() | 1),
        "%016x".formatted(random.nextLong() | 1),
        (byte) random.nextInt());
  }

  private JobSpec spec() {
    SortedMap<String, String> labels = new TreeMap<>();
    list(this::text, 4).forEach(name -> labels.put(name, text()));
    Target.Body body = any(Target.Body.values());
    return new JobSpec(
        id(),
        schedule(),
        random.nextBoolean()
            ? Bounds.NONE
            : new Bounds(maybe(this::time), maybe(this::time), random.nextLong(1L << 40)),
        new Policies(
            any(Policies.Misfire.values()),
            any(Policies.Overlap.values()),
            any(Policies.Guarantee.values()),
            maybe(this::span),
            random.nextInt(3)),
        random.nextInt(8) == 0
            ? new Target.None(maybe(this::text), span().plusMillis(1), Target.Proof.NONE)
            : new Target.Http(
                "h" + text(),
                text(),
                list(() -> new Target.Header(text(), text()), 3),
                body == Target.Body.BASE64 ? text() : maybe(this::text),
                body,
                span().plusMillis(1)),
        new RetryPolicy(
            1 + random.nextInt(100),
            span(),
            1 + random.nextDouble() * 99,
            span(),
            random.nextBoolean(),
            maybe(this::span),
            null,
            random.nextBoolean()
                ? RetryOn.DEFAULT
                : new RetryOn(
                    list(
                        () -> random.nextBoolean() ? "timeout" : 300 + random.nextInt(300) + "",
                        3)),
            false,
            false),
        new JobMetadata(maybe(this::text), maybe(this::text), labels),
        maybe(() -> span().plusMillis(1)),
        new JobExclusions(list(this::text, 3), maybe(this::exclusions)),
        random.nextBoolean()
            ? QueuePlacement.NONE
            : new QueuePlacement(maybe(this::text), random.nextInt(10), maybe(this::text)),
        notifications());
  }

  private ScheduleEdit edit() {
    LocalDate date = LocalDate.ofInstant(time(), ZoneOffset.UTC);
    return new ScheduleEdit(
        time(),
        maybe(() -> new ScheduleEdit.Run(date, any(Cadence.values()))),
        maybe(this::time),
        maybe(this::time));
  }

  private Exclusions calendar() {
    return random.nextBoolean() ? exclusions() : Exclusions.none(Exclusions.JOB_ZONE);
  }

  private Exclusions exclusions() {
    return LogSamples.exclusions(
        LocalDateTime.ofInstant(time(), ZoneOffset.UTC), span().plusMillis(1), maybe(this::time));
  }

  private Queue queue() {
    Queue.Rate rate = new Queue.Rate(1 + random.nextInt(1_000), span().plusMillis(1));
    return Queue.unlimited(text())
        .copy(it -> {
          it.rate = random.nextBoolean() ? null : rate;
          it.concurrency = random.nextInt(1_001);
          it.keyConcurrency = 1 + random.nextInt(1_000);
          it.paused = random.nextBoolean();
          it.reason = maybe(this::text);
          it.signingSecret = maybe(this::text);
          it.notifications = notifications();
          if (random.nextInt(4) == 0) {
            it.order = new Queue.Order(true, false);
            it.keyRate = rate;
            it.keyBackoff = any(Queue.KeyBackoff.values());
            it.keyOverrides =
                new KeyOverrides(
                    Map.of(
                        text(),
                        new KeyOverrides.Limits(1 + random.nextInt(1_000), maybe(() -> rate))));
          }
        });
  }

  private JobNotifications notifications() {
    return JobNotifications.of(maybe(this::notification), maybe(this::notification));
  }

  private NotificationRule notification() {
    return new NotificationRule(
        maybe(this::text), 1 + random.nextInt(NotificationRule.MOST_FAILURES));
  }

  private Schedule schedule() {
    return switch (random.nextInt(7)) {
      case 0 -> new Schedule.Once(time());
      case 5 -> new Schedule.Manual();
      case 6 ->
          new Schedule.After(
              // A colon raises the format without a new field, which LogFormatTest checks
              // separately.
              List.of(text().replace(':', '-'), text().replace(':', '-')),
              any(AfterOutcome.values()),
              span(),
              maybe(random::nextBoolean));
      case 3 ->
          new Schedule.Recurrence(
              text(),
              time().truncatedTo(ChronoUnit.SECONDS),
              text(),
              maybe(() -> LocalDateTime.ofInstant(time(), ZoneOffset.UTC)));
      case 1 -> new Schedule.Cron(text(), text(), any(Schedule.Dialect.values()), dst());
      case 2 -> new Schedule.Every(span().plusSeconds(1), time());
      default ->
          new Schedule.EveryPeriod(
              Period.of(random.nextInt(9), random.nextInt(99), 1 + random.nextInt(999)),
              time(),
              text(),
              dst());
    };
  }

  private DstRules dst() {
    return new DstRules(any(DstRules.Gap.values()), any(DstRules.Overlap.values()));
  }

  private SlotEntry entry() {
    return new SlotEntry(number(), time(), number(), time(), random.nextInt(), cause());
  }

  private SlotEntry.Cause cause() {
    return random.nextBoolean()
        ? SlotEntry.Cause.SCHEDULE
        : new SlotEntry.Cause(
            any(SlotEntry.Origin.values()),
            maybe(() -> any(Policies.Overlap.values())),
            random.nextInt(9),
            maybe(this::text));
  }

  private ManualRunCommand.TriggerJob trigger() {
    return new ManualRunCommand.TriggerJob(
        id(),
        time(),
        maybe(() -> any(Policies.Overlap.values())),
        maybe(this::text),
        maybe(this::key),
        list(this::time, 5),
        null);
  }

  private Attempt attempt() {
    return new Attempt(
        random.nextInt(),
        text(),
        number(),
        span(),
        new Attempt.Result(
            time(),
            time(),
            random.nextInt(600),
            maybe(this::text),
            maybe(() ->
                any(
                    Arrays.stream(ErrorType.values())
                        .filter(error -> !error.isOfLease())
                        .toArray(ErrorType[]::new))),
            maybe(this::text),
            maybe(this::span)),
        span());
  }

  private Verdict verdict() {
    return random.nextBoolean()
        ? new Verdict.Final(any(Outcome.values()), maybe(this::text))
        : new Verdict.Retry(time());
  }

  private JobId id() {
    return new JobId("j" + Long.toUnsignedString(random.nextLong(), 36));
  }

  private long number() {
    return random.nextLong() >> random.nextInt(64);
  }

  private Duration span() {
    return Duration.ofMillis(random.nextLong(1L << (1 + random.nextInt(50))));
  }

  /// Returns text with UTF-8 sequences of every length, but no characters that headers forbid.
  private String text() {
    int length = random.nextInt(21) == 0 ? random.nextInt(40_000) : random.nextInt(12);
    boolean ascii = random.nextBoolean();
    return random
        .ints(length, 32, ascii ? 127 : 0x1_FFFF)
        .filter(c -> c < 0xD800 || c > 0xDFFF)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private <T> @Nullable T maybe(Supplier<T> value) {
    return random.nextBoolean() ? value.get() : null;
  }

  private <T> T any(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private <T> List<T> list(Supplier<T> element, int most) {
    List<T> list = new ArrayList<>();
    for (int left = random.nextInt(most + 1); left > 0; left--) {
      list.add(element.get());
    }
    return list;
  }
}
