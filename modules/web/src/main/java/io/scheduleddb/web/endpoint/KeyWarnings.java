package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// Warns if new settings give the concurrency keys of a queue effects that the request didn't ask
/// for.
///
/// @param isStated whether the request has a field
record KeyWarnings(ApiRequest exchange, Queue before, Queue wanted, Predicate<String> isStated) {
  private static final String KEY_CONCURRENCY = "key_concurrency";

  /// A count examines only this many pages of a queue's oldest unfinished jobs.
  private static final int MAX_PAGES = 10;

  private static final int PAGE_SIZE = 500;

  private static final Set<JobStatus> UNFINISHED =
      Set.of(JobStatus.PENDING, JobStatus.IN_PROGRESS, JobStatus.PAUSED);

  private static final String LIMITED_KEYS =
      "with key_concurrency, a failing job holds its key, so new jobs with a concurrency_key get"
          + " the short retry policy (5 attempts within 15 s); set key_backoff to release if they"
          + " needn't run in order, or give them retry.give_up_after";

  List<String> ofPut() {
    List<String> warnings = new ArrayList<>();
    Queue.Rate rate = wanted.keyRate();
    if (rate != null && limitsOnlyRate()) {
      warnings.add(ofRate(rate));
    } else if (ordersFairKeys(wanted) && !ordersFairKeys(before) && !isStated.test("key_backoff")) {
      warnings.add(LIMITED_KEYS);
    }
    if (wanted.releasesKeys() && !before.releasesKeys()) {
      addCount(
          spec -> spec.retry().hasTimingOf(RetryPolicy.SHORT) && !isDelayedByFailures(spec),
          "the short retry policy (5 attempts within 15 s), because key_backoff affects only the"
              + " policy of jobs that are stored afterward; set retry.give_up_after to extend it",
          warnings);
    } else if (before.releasesKeys() && wanted.ordersKeys()) {
      addCount(
          spec -> spec.retry().isDefault(),
          "the default retry policy, with which a failing job now blocks its key for up to 3 days;"
              + " set retry.give_up_after to shorten that",
          warnings);
    }
    return warnings;
  }

  /// Also warns if a new order keeps a `key_concurrency` that isn't the default of that order.
  List<String> ofPatch() {
    List<String> warnings = ofPut();
    if (before.order().fair() != wanted.order().fair()
        && !isStated.test(KEY_CONCURRENCY)
        && wanted.keyConcurrency() > 0
        && !limitsOnlyRate()) {
      warnings.add(
          "key_concurrency is %d with the new order; set it to change how many jobs of one key run at once"
              .formatted(wanted.keyConcurrency()));
    }
    return warnings;
  }

  /// Returns whether the request sets a `key_rate`, and may overlook that keys run one job at a
  /// time.
  private boolean limitsOnlyRate() {
    return wanted.keyRate() != null
        && !wanted.keyRate().equals(before.keyRate())
        && wanted.keyConcurrency() == 1
        && !isStated.test(KEY_CONCURRENCY);
  }

  private String ofRate(Queue.Rate rate) {
    NamespaceName namespace = NamespaceName.of(wanted.name());
    return "each key also runs only one job at a time"
        + (wanted.ordersKeys() ? ", which by default gives up after 5 attempts within 15 s" : "")
        + "; set key_concurrency to 1 to confirm that, or for a limit per customer, run:"
        + " scheduled-db queues set %s --order fair --key-concurrency 2 --key-rate %d/%s"
            .formatted(NamespaceName.local(wanted.name()), rate.starts(), period(rate.period()))
        + (rate.burst() > 0 ? " --key-burst " + rate.burst() : "")
        + " --key-backoff release"
        + (namespace.isDefault() ? "" : " --namespace " + namespace);
  }

  /// Returns a period as `--key-rate` takes it, such as `s` or `10m`.
  private static String period(Duration period) {
    if (period.toMillisPart() != 0) {
      return period.toMillis() + "ms";
    }
    String text = period.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    return text.replaceFirst("^1(?=[hms]$)", "");
  }

  private static boolean ordersFairKeys(Queue queue) {
    return queue.order().fair() && queue.ordersKeys();
  }

  /// Returns whether a job gets the short retry policy whatever its queue's `key_backoff` is.
  private static boolean isDelayedByFailures(JobSpec spec) {
    return spec.policies().holdsKey() || JobSchema.FIXED_DELAY.of(spec) != null;
  }

  /// Adds a warning with the number of unfinished jobs with a key that keep `policy`, if any does.
  private void addCount(Predicate<JobSpec> hasPolicy, String policy, List<String> warnings) {
    JobService jobs = Objects.requireNonNull(exchange.node()).services().jobs();
    JobFilter filter = JobFilter.ALL.in(Map.of(), Set.of(wanted.name())).withStatuses(UNFINISHED);
    int count = 0;
    Long after = 0L;
    for (int pages = 0; after != null && pages < MAX_PAGES; pages++) {
      ResultPage<Job, Long> page =
          jobs.jobs(filter, after, PAGE_SIZE, exchange.query().consistency());
      while (page.items().hasNext()) {
        JobSpec spec = page.items().next().spec();
        count += spec.placement().key() != null && hasPolicy.test(spec) ? 1 : 0;
      }
      after = page.next();
    }
    if (count > 0) {
      warnings.add(
          "%s%d unfinished %s %s"
              .formatted(
                  after == null ? "" : "at least ",
                  count,
                  count == 1 ? "job keeps" : "jobs keep",
                  policy));
    }
  }
}
