package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Warns if new settings give the concurrency keys of a queue effects that the request didn't ask
/// for.
///
/// @param isStated whether the request has a field
record KeyWarnings(Queue before, Queue wanted, Predicate<String> isStated) {
  private static final String KEY_CONCURRENCY = "key_concurrency";

  List<String> ofPut() {
    List<String> warnings = new ArrayList<>();
    Queue.Rate rate = wanted.keyRate();
    if (rate != null && limitsOnlyRate()) {
      warnings.add(ofRate(rate));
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
        + "; set key_concurrency to 1 to confirm that, or for a limit per customer, run:"
        + " scheduled-db queues set %s --order fair --key-concurrency 2 --key-rate %d/%s"
            .formatted(NamespaceName.local(wanted.name()), rate.starts(), period(rate.period()))
        + (rate.burst() > 0 ? " --key-burst " + rate.burst() : "")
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
}
