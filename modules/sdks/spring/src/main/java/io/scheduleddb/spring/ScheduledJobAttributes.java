package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.StringUtils;

/** Validates the attributes of a {@link ScheduledJob} and converts them to a job. */
final class ScheduledJobAttributes {
  /** Every interval counts from this Monday, so that no restart or deployment can shift it. */
  private static final String ANCHOR = "2024-01-01T00:00:00Z";

  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST_WORK = Duration.ofDays(30);
  private static final Duration LONGEST_RETRIES = Duration.ofDays(365);

  private final Method method;
  private final ScheduledJob annotation;
  private final UnaryOperator<String> placeholders;

  ScheduledJobAttributes(
      Method method, ScheduledJob annotation, UnaryOperator<String> placeholders) {
    this.method = method;
    this.annotation = annotation;
    this.placeholders = placeholders;
  }

  String id(String defaultId) {
    String id = placeholders.apply(annotation.id());
    return ApplicationQueue.checkedId("id", id.isEmpty() ? defaultId : id);
  }

  /** Returns the job, or empty if the method is disabled or never due. */
  Optional<NewJob> job() {
    String cron = placeholders.apply(annotation.cron());
    String fixedRate = placeholders.apply(annotation.fixedRate());
    String fixedDelay = placeholders.apply(annotation.fixedDelay());
    String zone = placeholders.apply(annotation.zone());
    List<String> schedules =
        Stream.of(cron, fixedRate, fixedDelay).filter(each -> !each.isEmpty()).toList();
    if (schedules.size() != 1) {
      throw new IllegalArgumentException(
          "exactly one of cron, fixedRate and fixedDelay must be set, but found " + schedules);
    }
    if (schedules.get(0).equals("-")) {
      return Optional.empty();
    }
    String overlap = placeholders.apply(annotation.dstOverlap());
    if (!overlap.matches(cron.isEmpty() ? "" : "|once|twice")) {
      throw new IllegalArgumentException(
          "dstOverlap is \"" + overlap + "\"; expected once or twice, and only with cron");
    }
    if (!cron.isEmpty()) {
      return CronSchedule.job(cron, zone(zone))
          .map(job ->
              overlap.isEmpty() || zone(zone).getRules().isFixedOffset()
                  ? job
                  : job.set("dst_overlap", overlap))
          .map(this::withLimits);
    }
    return Optional.of(
        withLimits(
            fixedRate.isEmpty()
                ? NewJob.fixedDelay(duration("fixedDelay", fixedDelay))
                : NewJob.every(duration("fixedRate", fixedRate)).set("anchor", ANCHOR)));
  }

  /**
   * Describes the schedule in Spring's terms. The task never runs, because its registrar has no
   * scheduler.
   */
  ScheduledTask task(Runnable target) {
    ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
    String cron = placeholders.apply(annotation.cron());
    if (!cron.isEmpty()) {
      return Objects.requireNonNull(registrar.scheduleCronTask(new CronTask(target, cron)));
    }
    String fixedRate = placeholders.apply(annotation.fixedRate());
    String fixedDelay = placeholders.apply(annotation.fixedDelay());
    return Objects.requireNonNull(
        fixedRate.isEmpty()
            ? registrar.scheduleFixedDelayTask(
                new FixedDelayTask(target, duration("fixedDelay", fixedDelay), Duration.ZERO))
            : registrar.scheduleFixedRateTask(
                new FixedRateTask(target, duration("fixedRate", fixedRate), Duration.ZERO)));
  }

  private static ZoneId zone(String name) {
    return name.isEmpty()
        ? ZoneId.systemDefault()
        : StringUtils.parseTimeZoneString(name).toZoneId();
  }

  private NewJob withLimits(NewJob job) {
    String workTimeout = placeholders.apply(annotation.workTimeout());
    if (!workTimeout.isEmpty()) {
      Duration timeout = duration("workTimeout", workTimeout);
      if (timeout.compareTo(LONGEST_WORK) > 0) {
        throw new IllegalArgumentException(
            "workTimeout is \"" + workTimeout + "\"; expected at most 30 days");
      }
      job.workTimeout(timeout);
    }
    String key = placeholders.apply(annotation.concurrencyKey());
    if (!key.isEmpty()) {
      job.concurrencyKey(key);
    }
    String holdKey = placeholders.apply(annotation.holdKey());
    if (!holdKey.isEmpty()) {
      job.holdKey(flag("holdKey", holdKey));
    }
    Map<String, Object> retry = retry();
    return retry.isEmpty() ? job : job.set("retry", retry);
  }

  private Map<String, Object> retry() {
    Map<String, Object> retry = new TreeMap<>();
    if (annotation.retryAfterShutdown()) {
      retry.put("after_shutdown", true);
    }
    String giveUpAfter = placeholders.apply(annotation.giveUpAfter());
    if (!giveUpAfter.isEmpty()) {
      retry.put("give_up_after", giveUpAfter(giveUpAfter).toString());
    }
    String maxAttempts = placeholders.apply(annotation.maxAttempts());
    if (!maxAttempts.isEmpty()) {
      if (!maxAttempts.matches("[1-9]\\d?|100")) {
        throw new IllegalArgumentException(
            "maxAttempts is \"" + maxAttempts + "\"; expected a number from 1 to 100");
      }
      retry.put("max_attempts", Integer.parseInt(maxAttempts));
    } else if (hasSchedulerLock()) {
      // ShedLock skips a retry while the failed attempt's lock lasts, which looks like a success.
      retry.put("max_attempts", 1);
    }
    return retry;
  }

  private boolean hasSchedulerLock() {
    return MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
        .anyMatch(each -> each.getType().getSimpleName().equals("SchedulerLock"));
  }

  static Duration giveUpAfter(String text) {
    Duration length = duration("giveUpAfter", text);
    if (length.compareTo(LONGEST_RETRIES) > 0) {
      throw new IllegalArgumentException(
          "giveUpAfter is \"" + text + "\"; expected at most 365 days");
    }
    return length;
  }

  static boolean flag(String attribute, String text) {
    if (!text.matches("true|false")) {
      throw new IllegalArgumentException(
          attribute + " is \"" + text + "\"; expected true or false");
    }
    return text.equals("true");
  }

  static Duration duration(String attribute, String text) {
    try {
      Duration duration = DurationStyle.detectAndParse(text);
      if (duration.compareTo(SHORTEST) >= 0) {
        return duration;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        attribute + " is \"" + text + "\"; expected at least one second, such as 30s, 5m or PT1H");
  }
}
