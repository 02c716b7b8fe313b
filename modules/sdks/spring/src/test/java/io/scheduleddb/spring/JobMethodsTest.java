package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.RetryPolicy;
import io.scheduleddb.client.Task;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.Async;

class JobMethodsTest {
  static class Valid {
    Valid() {
      throw new AssertionError("finding methods must not create a lazy bean");
    }

    @ScheduledJob(fixedDelay = "90000", workTimeout = "2h", maxAttempts = "1")
    void poll() {}

    @JobHandler("mail")
    void mail(String address) {}
  }

  /** Is named and built like a class from Mockito's subclass mock maker. */
  static class Valid$MockitoMock$1 extends Valid {
    @Override
    void poll() {}
  }

  static class TwoSchedules {
    @ScheduledJob(cron = "@daily", fixedRate = "1h")
    void run() {}
  }

  static class FiveFields {
    @ScheduledJob(cron = "0 2 * * *")
    void run() {}
  }

  static class UnknownZone {
    @ScheduledJob(cron = "@daily", zone = "Berlin")
    void run() {}
  }

  static class TooFast {
    @ScheduledJob(fixedRate = "60")
    void run() {}
  }

  static class WithParameter {
    @ScheduledJob(fixedRate = "1h")
    void run(String payload) {}
  }

  static class InBackground {
    @Async
    @JobHandler("a")
    void run() {}
  }

  static class Reactive {
    @JobHandler("a")
    Flow.Publisher<String> run() {
      return _ -> {};
    }
  }

  static class SameName {
    @JobHandler("a")
    void run() {}

    @JobHandler("a")
    void run(String payload) {}
  }

  static class WithResult {
    @JobHandler("a")
    Object run() {
      return new Object();
    }
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface SchedulerLock {}

  static class Locked {
    @SchedulerLock
    @ScheduledJob(id = "default", fixedRate = "1h")
    void run() {}

    @SchedulerLock
    @ScheduledJob(id = "explicit", fixedRate = "1h", maxAttempts = "3")
    void retry() {}
  }

  static class Restartable {
    @ScheduledJob(id = "once", fixedRate = "1h", maxAttempts = "1", retryAfterShutdown = true)
    void run() {}
  }

  static class Keyed {
    @ScheduledJob(id = "close", fixedRate = "1h", concurrencyKey = "ledger", holdKey = "true")
    void close() {}

    @JobHandler(value = "post", holdKey = "false")
    void post() {}
  }

  static class Impatient {
    @ScheduledJob(id = "summary", fixedRate = "1d", giveUpAfter = "2h")
    void summary() {}

    @JobHandler(value = "bill", giveUpAfter = "1h", maxAttempts = "20")
    void bill() {}
  }

  static class EndlessRetries {
    @JobHandler(value = "a", giveUpAfter = "366d")
    void run() {}
  }

  static class UnclearKeyPolicy {
    @JobHandler(value = "a", holdKey = "yes")
    void run() {}
  }

  static class Nightly {
    @ScheduledJob(id = "once", cron = "0 30 2 * * *", zone = "Europe/Berlin", dstOverlap = "twice")
    void run() {}
  }

  static class UnclearOverlap {
    @ScheduledJob(cron = "@daily", dstOverlap = "never")
    void run() {}
  }

  static class NeverDue {
    @ScheduledJob(id = "never", cron = "0 0 5 31 2 ?")
    void run() {}
  }

  static class TooLong {
    @ScheduledJob(fixedRate = "1h", workTimeout = "31d")
    void run() {}
  }

  static class NotInEveryMonth {
    @ScheduledJob(cron = "0 0 0 31W * *")
    void run() {}
  }

  private static JobMethods find(Class<?> type) {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerBeanDefinition("bean", new RootBeanDefinition(type));
    return JobMethods.find(beans, new ApplicationQueue("shop"));
  }

  @Test
  void convertsAttributesToJobFields() {
    JobMethods methods = find(Valid.class);
    assertEquals(Set.of("mail", "shop.Valid.poll"), methods.handlers().keySet());
    assertEquals(
        JsonObject.parse(
            """
            {"fixed_delay":"PT1M30S","work_timeout":"PT2H","retry":{"max_attempts":1},
             "id":"shop.Valid.poll","queue":"shop","handler":"shop.Valid.poll"}
            """),
        methods.jobs().get("shop.Valid.poll").toJson(PayloadCodec.plain()));
  }

  @Test
  void aSubclassMockHasTheJobsOfItsClass() {
    assertEquals(
        Set.of("mail", "shop.Valid.poll"), find(Valid$MockitoMock$1.class).handlers().keySet());
  }

  @Test
  void aMethodUnderShedLockIsNotRetriedByDefault() {
    Map.of("default", 1L, "explicit", 3L)
        .forEach((id, attempts) ->
            assertEquals(
                Map.of("max_attempts", attempts),
                find(Locked.class).jobs().get(id).toJson(PayloadCodec.plain()).value("retry")));
  }

  @Test
  void aSingleAttemptCanOptInToARetryAfterAShutdown() {
    assertEquals(
        Map.of("max_attempts", 1L, "after_shutdown", true),
        find(Restartable.class).jobs().get("once").toJson(PayloadCodec.plain()).value("retry"));
  }

  @Test
  void aKeyPolicyReachesDeclaredJobsAndThoseOfAHandler() {
    JobMethods methods = find(Keyed.class);
    JsonObject declared = methods.jobs().get("close").toJson(PayloadCodec.plain());
    assertEquals("ledger", declared.value("concurrency_key"));
    assertEquals(true, declared.value("hold_key"));
    NewJob job = NewJob.now();
    methods.options().get("post").applyTo(job);
    assertEquals(false, job.toJson(PayloadCodec.plain()).value("hold_key"));
  }

  @Test
  void aTimeLimitReachesDeclaredJobsAndThoseOfAHandler() {
    JobMethods methods = find(Impatient.class);
    assertEquals(Map.of("give_up_after", "PT2H"), retryOf(methods.jobs().get("summary")));
    NewJob job = NewJob.now();
    methods.options().get("bill").applyTo(job);
    assertEquals(Map.of("give_up_after", "PT1H", "max_attempts", 20L), retryOf(job));
  }

  @Test
  void aJobKeepsItsOwnRetryFieldsAndGetsTheOthersFromItsHandler() {
    NewJob job = NewJob.now().retry(new RetryPolicy().maxAttempts(3).set("jitter", "none"));
    find(Impatient.class).options().get("bill").applyTo(job);
    assertEquals(
        Map.of("give_up_after", "PT1H", "max_attempts", 3L, "jitter", "none"), retryOf(job));
  }

  private static Object retryOf(NewJob job) {
    return job.toJson(PayloadCodec.plain()).value("retry");
  }

  @Test
  void aJobInTheRepeatedHourCanRunTwice() {
    assertEquals(
        "twice",
        find(Nightly.class).jobs().get("once").toJson(PayloadCodec.plain()).value("dst_overlap"));
  }

  @ParameterizedTest
  @CsvSource({
    "0 30 2 * * *,Europe/Berlin,",
    "@daily,Europe/Berlin,",
    "0 30 * * * *,Europe/Berlin,twice",
    "0 */15 0-6 * * *,Europe/Berlin,twice",
    "@hourly,Europe/Berlin,twice",
    "@hourly,UTC,"
  })
  void onlyAPeriodicHourRunsTwice(String cron, ZoneId zone, String overlap) {
    NewJob job = CronSchedule.job(cron, zone).orElseThrow();
    assertEquals(overlap, job.toJson(PayloadCodec.plain()).value("dst_overlap"));
  }

  @Test
  void anImpossibleDateDisablesTheMethod() {
    assertEquals(Set.of("never"), find(NeverDue.class).disabled());
    assertEquals(Map.of(), find(NeverDue.class).handlers());
  }

  @Test
  void aResultThatCannotBeConvertedDoesNotFailFinishedWork() throws Exception {
    List<String> calls = new ArrayList<>();
    Object job =
        Proxy.newProxyInstance(
            JobContext.class.getClassLoader(),
            new Class<?>[] {JobContext.class},
            (_, method, arguments) -> {
              calls.add(method.getName());
              return PayloadCodec.plain().toJson(arguments[0]);
            });
    find(WithResult.class).handlers().get("a").handle((JobContext) job);
    assertEquals(List.of("result"), calls);
  }

  @Test
  void aMistakeFailsTheStartupAndNamesTheMethod() {
    Map<Class<?>, String> mistakes =
        Map.of(
            TwoSchedules.class,
            "exactly one of cron, fixedRate and fixedDelay",
            FiveFields.class,
            "6 fields",
            UnknownZone.class,
            "Berlin",
            TooFast.class,
            "fixedRate is \"60\"",
            TooLong.class,
            "at most 30 days",
            NotInEveryMonth.class,
            "instead of 31W, expected L, LW",
            WithParameter.class,
            "no parameter other than a JobContext",
            InBackground.class,
            "before it returns",
            Reactive.class,
            "before it returns",
            SameName.class,
            "also used by");
    mistakes.forEach((type, expected) -> {
      String message =
          assertThrows(BeanInitializationException.class, () -> find(type), expected).getMessage();
      assertTrue(message.contains(type.getName() + ".run") && message.contains(expected), message);
    });
  }

  static class Misnamed implements TaskHandler<String, String> {
    @Override
    public Task<String, String> task() {
      return Task.of("mail", String.class, String.class);
    }

    @Override
    @JobHandler("mial")
    public String handle(String address, JobContext job) {
      return address;
    }
  }

  static class WithoutSlots {
    @JobHandler(value = "a", concurrency = "0")
    void run() {}
  }

  @Test
  void anInvalidAttributeOfAHandlerFailsTheStartup() {
    Map.of(
            Misnamed.class,
            "the name is \"mial\"",
            WithoutSlots.class,
            "concurrency is 0",
            UnclearOverlap.class,
            "dstOverlap is \"never\"",
            EndlessRetries.class,
            "giveUpAfter is \"366d\"",
            UnclearKeyPolicy.class,
            "holdKey is \"yes\"")
        .forEach((type, expected) -> {
          String message =
              assertThrows(BeanInitializationException.class, () -> find(type)).getMessage();
          assertTrue(message.contains(expected), message);
        });
  }
}
