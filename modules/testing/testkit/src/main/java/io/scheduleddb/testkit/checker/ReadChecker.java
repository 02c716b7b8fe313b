package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.checker.History.Cancel;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.Kind;
import io.scheduleddb.testkit.checker.History.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks that the reads of a [History] are linearizable, job by job. Once a job's creation has
/// been acknowledged or observed, every later read on any node must find the job. The same applies
/// to its cancellation and completion.
///
/// A job that was cancelled with a call in flight becomes completed if that call succeeds. If the
/// cancel response reported no call in flight, the job must stay cancelled.
public final class ReadChecker {
  private static final String CANCELLED = "cancelled";
  private static final String COMPLETED = "completed";

  private final Map<String, Instant> exists = new HashMap<>();
  private final Map<String, Instant> cancelled = new HashMap<>();
  private final Map<String, Instant> completed = new HashMap<>();
  private final Set<String> neverCalled = new HashSet<>();
  private final List<Violation> violations = new ArrayList<>();

  private ReadChecker(History history) {
    for (Create create : history.creates()) {
      if (create.kind() == Kind.OK) {
        since(exists, create.job(), create.responded());
      }
    }
    for (Cancel cancel : history.cancels()) {
      if (cancel.kind() == Kind.OK) {
        since(cancelled, cancel.job(), cancel.responded());
      }
      if (cancel.kind() == Kind.OK && cancel.certain()) {
        neverCalled.add(cancel.job());
      }
    }
  }

  /// Returns the stale reads in `history`.
  public static List<Violation> check(History history) {
    ReadChecker checker = new ReadChecker(history);
    history.reads().forEach(checker::learn);
    history.reads().forEach(checker::check);
    return List.copyOf(checker.violations);
  }

  private void learn(Read read) {
    if (read.status() != null) {
      since(exists, read.job(), read.responded());
    }
    if (CANCELLED.equals(read.status())) {
      since(cancelled, read.job(), read.responded());
    } else if (COMPLETED.equals(read.status())) {
      since(completed, read.job(), read.responded());
    }
  }

  private void check(Read read) {
    if (read.status() == null) {
      check(read, exists.get(read.job()), "present");
      return;
    }
    boolean succeeded = COMPLETED.equals(read.status());
    if (!succeeded) {
      check(read, completed.get(read.job()), COMPLETED);
    }
    boolean afterwards = succeeded && !neverCalled.contains(read.job());
    if (!CANCELLED.equals(read.status()) && !afterwards) {
      check(read, cancelled.get(read.job()), CANCELLED);
    }
  }

  private void check(Read read, @Nullable Instant known, String what) {
    if (known != null && read.asked().isAfter(known)) {
      String observed = read.status() == null ? "missing" : read.status();
      violations.add(
          new Violation(
              Violation.Kind.STALE_READ,
              read.job(),
              "was known to be %s at %s, but was %s at %s on %s"
                  .formatted(what, known, observed, read.asked(), read.node())));
    }
  }

  private static void since(Map<String, Instant> all, String job, Instant instant) {
    all.merge(job, instant, (a, b) -> a.isBefore(b) ? a : b);
  }
}
