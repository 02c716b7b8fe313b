package io.scheduleddb.client.replay;

import io.scheduleddb.client.text.ErrorText;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The final failures of steps. One is stored only when the handler acts on it. So a redelivery runs
 * a step again if its failure has ended the execution, but never after an undo.
 */
final class FinalFailures {
  private final PassState pass;
  private final PassReports reports;
  private final List<Unstored> unstored = new ArrayList<>();

  /** The exceptions of plain steps, by those that the handler got instead. */
  private final IdentityHashMap<Throwable, Throwable> originals = new IdentityHashMap<>();

  /** The steps of the exceptions that the handler has received. */
  private final IdentityHashMap<Throwable, String> steps = new IdentityHashMap<>();

  private static final class Unstored {
    final String step;
    final Throwable error;
    final List<NewStep> records;
    final AtomicBoolean isTaken = new AtomicBoolean();
    final CompletableFuture<Boolean> sent = new CompletableFuture<>();
    Branch owner;

    Unstored(String step, Throwable error, List<NewStep> records, Branch owner) {
      this.step = step;
      this.error = error;
      this.records = records;
      this.owner = owner;
    }
  }

  FinalFailures(PassState pass, PassReports reports) {
    this.pass = pass;
    this.reports = reports;
  }

  /**
   * Returns the exception for the handler.
   *
   * @param record null if an earlier pass has stored it
   * @param original the exception to report if the handler doesn't catch this one
   */
  RuntimeException add(
      Branch branch,
      StepId id,
      String reason,
      @Nullable NewStep record,
      @Nullable Throwable original) {
    RuntimeException error = pass.host.newStepFailure(id.name(), reason);
    synchronized (pass) {
      List<NewStep> records =
          Stream.concat(Stream.ofNullable(record), Stream.of(FailureRecords.marker(id)))
              .filter(each -> !pass.stored.isDone(each.id()))
              .toList();
      if (!records.isEmpty()) {
        unstored.add(new Unstored(id.name(), error, records, branch));
      }
      if (original != null) {
        originals.put(error, original);
      }
      steps.put(error, id.name());
      branch.isHandlingFailure = true;
    }
    return error;
  }

  Throwable originalOf(Throwable thrown) {
    return originals.getOrDefault(thrown, thrown);
  }

  /** Passes the failures of a branch that has ended on to its parent. */
  void handOver(Branch branch, Branch parent) {
    unstored.stream()
        .filter(each -> each.owner.equals(branch))
        .forEach(each -> each.owner = parent);
  }

  /** Returns the step of an exception that no redelivery removes. */
  Optional<String> permanentStepOf(Throwable thrown) {
    return Optional.ofNullable(steps.get(thrown)).filter(_ -> causeOf(thrown).isEmpty());
  }

  /** Returns the step whose unstored failure has caused an exception. */
  Optional<String> causeOf(Throwable thrown) {
    List<Throwable> chain = ErrorText.chain(thrown);
    return unstored.stream()
        .filter(each -> chain.contains(each.error))
        .map(each -> each.step)
        .findFirst();
  }

  /** Returns the ending for the exception of a branch, unless the handler should get it later. */
  Stream<Ending.Retry> retryFor(Branch failed) {
    Throwable error = Objects.requireNonNull(failed.error);
    PassHost host = pass.host;
    boolean isKept =
        !host.isRateLimit(error)
            && (host.isFinal(error) || (host.isLastAttempt() && !host.isStopped()));
    return isKept ? Stream.empty() : Stream.of(new Ending.Retry(null, error));
  }

  /**
   * Stores the failures of a branch and its ancestors. Those of its siblings have no part in it.
   */
  void storeSeenBy(Branch branch) {
    store(each -> branch.lineage().anyMatch(each.owner::equals));
  }

  void storeAll() {
    store(_ -> true);
  }

  private void store(Predicate<Unstored> filter) {
    for (Unstored failure : pass.locked(() -> unstored.stream().filter(filter).toList())) {
      if (failure.isTaken.compareAndSet(false, true)) {
        try {
          if (failure.records.stream().allMatch(reports::store)) {
            pass.locked(() -> unstored.remove(failure));
          }
        } finally {
          failure.sent.complete(true);
        }
      }
      // Sibling branches share their parent's failures, and none may act before they are stored.
      failure.sent.join();
    }
  }
}
