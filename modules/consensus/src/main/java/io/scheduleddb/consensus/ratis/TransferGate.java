package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;

/// Keeps the leader's log from growing during a leadership transfer, because the successor needs
/// the whole log to win the election. A transfer affects only the term in which it began. Each
/// successful `begin` call needs a matching `end` call. Thread-safe; no method waits.
final class TransferGate {
  record Transfer(long term, RaftPeerId successor) {}

  /// One element for each thread that is transferring leadership.
  private final List<Transfer> transfers = new ArrayList<>();

  private int appends;

  /// The term of each open change. Ratis may never end one of an earlier term.
  private final List<Long> membershipChanges = new ArrayList<>();

  /// Registers an append, or returns false if a transfer is in progress.
  synchronized boolean tryBeginAppend(long term) {
    if (transferIn(term).isPresent()) {
      return false;
    }
    appends++;
    return true;
  }

  synchronized void endAppend() {
    appends--;
  }

  /// Returns whether a registered append may still extend the log.
  synchronized boolean isAppending() {
    return appends > 0;
  }

  /// Registers a membership change, or throws if a transfer is in progress.
  synchronized void beginMembershipChange(long term) {
    transferIn(term).ifPresent(TransferGate::rejectBecauseOf);
    membershipChanges.removeIf(each -> each < term);
    membershipChanges.add(term);
  }

  synchronized void endMembershipChange(long term) {
    membershipChanges.remove(Long.valueOf(term));
  }

  /// Throws if a membership change that began in `term` is in progress.
  synchronized void requireNoMembershipChange(long term) {
    if (membershipChanges.contains(term)) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, "a membership change is in progress");
    }
  }

  /// Registers a transfer, or throws if a membership change or a transfer to a different successor
  /// is in progress.
  synchronized void beginTransfer(Transfer transfer) {
    requireNoMembershipChange(transfer.term);
    transferIn(transfer.term)
        .filter(other -> !other.equals(transfer))
        .ifPresent(TransferGate::rejectBecauseOf);
    transfers.add(transfer);
  }

  synchronized void endTransfer(Transfer transfer) {
    transfers.remove(transfer);
  }

  private Optional<Transfer> transferIn(long term) {
    return transfers.stream().filter(each -> each.term == term).findAny();
  }

  private static void rejectBecauseOf(Transfer transfer) {
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "a leadership transfer to " + transfer.successor + " is in progress");
  }
}
