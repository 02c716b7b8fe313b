package io.scheduleddb.schedule.cron;

import java.util.ArrayList;
import java.util.List;

/// Resolves random values in `unix` expressions. Random values keep jobs with the same expression
/// from all running in the same minute. The notation is from OpenBSD's crontab(5): `~` is any value
/// of the field, `0~29` is a value in a range (either end is optional), and `~/15` is every 15th
/// value from a random offset below 15.
///
/// Like Jenkins' `H`, the values are derived from the job's ID. A job always gets the same values,
/// on every node, and the values are evenly distributed across jobs. Also as in Jenkins, a random
/// day of the month is at most 28 unless the expression gives an upper bound, so that the day
/// exists in every month.
final class CronRandomValues {
  /// The last day that every month has.
  private static final int SAFE_DAY = 28;

  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private CronRandomValues() {}

  /// Returns whether an expression contains random values.
  static boolean isIn(String expression) {
    return expression.indexOf('~') >= 0;
  }

  /// Replaces the random values in an expression with the values for a job.
  ///
  /// @throws IllegalArgumentException with a message for the user
  static String resolve(String expression, String job) {
    List<String> fields = new ArrayList<>(CronDialect.fields(expression));
    for (int i = 0; i < Math.min(fields.size(), UnixCron.FIELDS.size()); i++) {
      if (isIn(fields.get(i))) {
        fields.set(i, field(UnixCron.FIELDS.get(i), fields.get(i), hash(job, i)));
      }
    }
    return String.join(" ", fields);
  }

  private static String field(CronField field, String list, long hash) {
    List<String> elements = new ArrayList<>();
    for (String element : list.split(",", -1)) {
      elements.add(isIn(element) ? element(field, element, hash) : element);
    }
    return String.join(",", elements);
  }

  private static String element(CronField field, String element, long hash) {
    int slash = element.indexOf('/');
    String range = slash < 0 ? element : element.substring(0, slash);
    int tilde = range.indexOf('~');
    String low = range.substring(0, tilde);
    String high = range.substring(tilde + 1);
    int from = low.isEmpty() ? field.first() : field.value(low);
    int defaultEnd = field.equals(CronField.DAY_OF_MONTH) ? Math.max(SAFE_DAY, from) : field.last();
    int to = high.isEmpty() ? defaultEnd : field.value(high);
    if (from > to) {
      throw new IllegalArgumentException(
          "range %s in field %s ends before it starts".formatted(range, field.name()));
    }
    if (slash < 0) {
      return Long.toString(from + Long.remainderUnsigned(hash, to - from + 1));
    }
    int step = field.number(element.substring(slash + 1), 1, field.max(), "step");
    long start = from + Long.remainderUnsigned(hash, Math.min(step, to - from + 1));
    return start + "-" + to + "/" + step;
  }

  /// Hashes the ID with FNV-1a, then applies the SplitMix64 finalizer per field to make the fields
  /// independent. This must never change, because the scheduled times of stored jobs depend on it.
  private static long hash(String job, int field) {
    long hash = FNV_BASIS;
    for (int i = 0; i < job.length(); i++) {
      hash = (hash ^ job.charAt(i)) * FNV_PRIME;
    }
    hash += GOLDEN_RATIO * (field + 1);
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }
}
