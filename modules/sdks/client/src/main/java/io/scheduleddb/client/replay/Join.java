package io.scheduleddb.client.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** One call of {@code all}. It ends only after every branch has, so that nothing races with one. */
final class Join<T extends @Nullable Object> {
  static final int MAX_BRANCHES = 1000;

  private final PassState pass;
  private final FinalFailures failures;
  private final Branch parent;
  private final List<Branch> branches = new ArrayList<>();
  private final List<T> values = new ArrayList<>();

  /** The threads are created by the caller, so that they inherit from it and not from a sibling. */
  private final List<Thread> threads = new ArrayList<>();

  private int started;
  private int ended;

  Join(PassState pass, FinalFailures failures, Branch parent) {
    this.pass = pass;
    this.failures = failures;
    this.parent = parent;
  }

  /** Starts the first branches. The parent is joining until all have ended. */
  @SuppressWarnings("NullAway") // A value is read only after its branch has returned.
  void start(int concurrency, List<? extends Callable<T>> functions) {
    Object siblings = new Object();
    for (Callable<T> function : functions) {
      int index = branches.size();
      branches.add(new Branch(parent, concurrency > 1 ? siblings : new Object()));
      values.add(null);
      threads.add(
          Thread.ofVirtual().name("scheduled-db-branch").unstarted(() -> run(index, function)));
    }
    synchronized (pass) {
      pass.hadConcurrency |= functions.size() > 1;
      parent.isJoining = !functions.isEmpty();
      while (started < Math.min(concurrency, functions.size())) {
        startNext();
      }
    }
  }

  private void startNext() {
    Branch branch = branches.get(started);
    Thread thread = threads.get(started++);
    branch.isHandlingFailure = parent.isHandlingFailure;
    pass.forked.put(thread, branch);
    thread.start();
  }

  private void run(int index, Callable<T> function) {
    Branch branch = branches.get(index);
    Runnable removeThread = pass.host.addBranchThread();
    Throwable error = null;
    try {
      values.set(index, function.call());
      if (pass.locked(() -> markReturned(branch))) {
        failures.storeSeenBy(branch);
      }
    } catch (Throwable e) {
      error = e;
    }
    removeThread.run();
    synchronized (pass) {
      end(branch, error);
    }
  }

  /** Returns whether the branch has acted on its failures. Storing them counts as work. */
  private boolean markReturned(Branch branch) {
    branch.caller = Thread.currentThread();
    return pass.ending == null && !pass.host.isStopped();
  }

  private void end(Branch branch, @Nullable Throwable error) {
    pass.forked.remove(Thread.currentThread());
    ended++;
    if (error != null && !branch.isUnwound) {
      branch.error = error;
      pass.failedBranches.add(branch);
      if (pass.ending instanceof Ending.Probe) {
        // The error may be the reason why the history is missing.
        failures.retryFor(branch).forEach(pass::end);
      }
    }
    if (started < branches.size() && (pass.ending == null || pass.ending instanceof Ending.Probe)) {
      startNext();
    }
    if (started == ended) {
      parent.isJoining = false;
      parent.unpark();
    }
    pass.noteActivity();
  }

  /** Returns the values, or throws the exception of the first failed branch. */
  List<T> outcome() throws Exception {
    Throwable error;
    synchronized (pass) {
      pass.failedBranches.removeAll(branches);
      if (ended < branches.size() || branches.stream().anyMatch(each -> each.isUnwound)) {
        throw pass.unwind(parent);
      }
      Branch first = branches.stream().filter(each -> each.error != null).findFirst().orElse(null);
      branches.forEach(each -> failures.handOver(each, parent));
      parent.isHandlingFailure = first != null && first.isHandlingFailure;
      error = first == null ? null : first.error;
    }
    return switch (error) {
      case null -> Collections.unmodifiableList(values);
      case Error fatal -> throw fatal;
      case Exception exception -> throw exception;
      default -> throw new IllegalStateException(error);
    };
  }
}
